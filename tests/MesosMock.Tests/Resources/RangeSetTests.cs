using MesosMock.Protocol.V1;

namespace MesosMock.Tests.Resources;

public sealed class RangeSetTests
{
    private const int Numbers = 24;

    [Fact]
    public void Adjacent_and_overlapping_resource_ranges_are_merged()
    {
        var ranges = RangeSet.Of([new(7, 7), new(1, 3), new(4, 5), new(2, 4)]);

        Assert.Equal("[7-7, 1-3, 4-5, 2-4]", ranges.ToString());
        Assert.Equal("[1-5, 7-7]", ranges.Joined.ToString());
        Assert.Equal(6UL, ranges.Count);
    }

    [Fact]
    public void A_range_that_ends_at_the_highest_integer_does_not_merge_with_one_from_zero()
    {
        var top = RangeSet.Of([new(ulong.MaxValue - 1, ulong.MaxValue)]);

        var both = top.Add(RangeSet.Of([new(0, 1)]));

        Assert.Equal(2, both.RangeCount);
        Assert.Equal(RangeSet.Of([new(0, 1)]), both.Subtract(top));
    }

    [Fact]
    public void Range_set_arithmetic_agrees_with_plain_sets_of_numbers()
    {
        for (var seed = 1; seed <= 3000; seed++)
        {
            var random = new Random(seed);
            var (a, b) = (Next(random), Next(random));
            var (left, right) = (Of(a), Of(b));
            var message = $"seed {seed}: {left} and {right}";

            Assert.True(left.Add(right).Equals(Of([.. a.Union(b)])), message);
            Assert.True(left.Subtract(right).Equals(Of([.. a.Except(b)])), message);
            Assert.True(left.Contains(right) == b.IsSubsetOf(a), message);
            Assert.True(left.Count == (ulong)a.Count, message);
        }
    }

    private static HashSet<ulong> Next(Random random) =>
        [.. Enumerable.Range(0, Numbers).Where(_ => random.Next(3) > 0).Select(n => (ulong)n)];

    private static RangeSet Of(HashSet<ulong> numbers) =>
        RangeSet.Of([.. numbers.Select(number => new ValueRange(number, number))]);
}
