using MesosMock.Protocol.V1;

namespace MesosMock.Tests.Resources;

/// <summary>The algorithms for large resource sets give the same results as the simple
/// ones.</summary>
public sealed class LargeSetTests
{
    [Fact]
    public void Summing_resource_sets_at_once_gives_the_same_items_and_order_as_one_by_one()
    {
        var random = new Random(1);
        ResourceSet[] sets =
        [
            .. Enumerable.Range(0, 1500).Select(port => ResourceSetText.Parse(
                $"cpus(r{random.Next(200)}):1;ports(r{random.Next(3)}):[{port}-{port}]").Resources),
        ];

        var plain = sets.Aggregate((sum, set) => sum.Add(set));

        Assert.Equal(plain.Print(), ResourceSet.Sum(sets).Print());
    }

    [Fact]
    public void Validating_unordered_ranges_agrees_with_pairwise_comparison()
    {
        var random = new Random(1);
        for (var round = 0; round < 2000; round++)
        {
            ValueRange[] ranges =
            [
                .. Enumerable.Range(0, 5).Select(_ => (ulong)random.Next(5, 60))
                    .Select(begin => new ValueRange(begin, begin + (ulong)random.Next(9) - 1)),
            ];
            var expected = ranges.Select((range, i) => range.Begin > range.End ? "begin > end"
                : ranges.Skip(i + 1).Any(one => range.Begin <= one.Begin && one.Begin <= range.End)
                    ? "overlapping ranges"
                : null).FirstOrDefault(error => error is not null);

            var found = ResourceValidation.Validate(new Resource
            {
                Name = "ports",
                Type = ValueKind.Ranges,
                Ranges = new() { Range = [.. ranges] },
            });

            Assert.Equal(expected, found?.Split(": ")[^1]);
        }
    }
}
