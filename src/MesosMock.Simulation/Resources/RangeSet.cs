using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Resources;

/// <summary>
/// Numbers as closed ranges: <c>[1-5, 7-7]</c>. They stay as they were given until something is
/// added or taken away; the results are sorted, disjoint and joined. Immutable.
/// </summary>
/// <remarks>
/// Semantics of src/common/values.cpp (<c>coalesce</c> and the operators on Value::Ranges).
/// </remarks>
internal sealed class RangeSet : IEquatable<RangeSet>
{
    public static readonly RangeSet Empty = new([], isJoined: true);

    // Each range's begin and end in turn, in one array, so that an offer's port list takes one
    // memory allocation.
    private readonly ulong[] bounds;

    // The same numbers, sorted and joined; null until first use. A second computation gives the
    // same result, so concurrent readers do no harm.
    private RangeSet? joined;

    private RangeSet(ulong[] bounds, bool isJoined)
    {
        this.bounds = bounds;
        joined = isJoined ? this : null;
    }

    /// <summary>The same numbers as sorted, disjoint ranges; inverted ones are left out.</summary>
    public RangeSet Joined => joined ??= Join(bounds);

    public int RangeCount => bounds.Length / 2;

    public bool IsEmpty => bounds.Length == 0;

    /// <summary>How many numbers are in the set; wraps only for the full 64-bit range.</summary>
    public ulong Count
    {
        get
        {
            var count = 0UL;
            var sorted = Joined;
            for (var i = 0; i < sorted.RangeCount; i++)
            {
                var length = unchecked(sorted.EndOf(i) - sorted.BeginOf(i) + 1);
                count = unchecked(count + length);
            }

            return count;
        }
    }

    /// <summary>Creates a set from the ranges without sorting or merging them.</summary>
    public static RangeSet Of(ReadOnlySpan<ValueRange> ranges)
    {
        if (ranges.IsEmpty)
        {
            return Empty;
        }

        var bounds = new ulong[ranges.Length * 2];
        var isJoined = true;
        for (var i = 0; i < ranges.Length; i++)
        {
            var range = ranges[i];
            bounds[2 * i] = range.Begin;
            bounds[(2 * i) + 1] = range.End;

            var isInverted = range.Begin > range.End;
            var touchesPrevious = i > 0 && Touches(ranges[i - 1].End, range.Begin);
            if (isInverted || touchesPrevious)
            {
                isJoined = false;
            }
        }

        return new(bounds, isJoined);
    }

    public ulong BeginOf(int range) => bounds[2 * range];

    public ulong EndOf(int range) => bounds[(2 * range) + 1];

    public RangeSet Add(RangeSet other)
    {
        if (IsEmpty)
        {
            return other;
        }

        if (other.IsEmpty)
        {
            return this;
        }

        var mine = Joined;
        var others = other.Joined;
        var merged = new List<ulong>(mine.bounds.Length + others.bounds.Length);
        var left = 0;
        var right = 0;
        while (left < mine.RangeCount || right < others.RangeCount)
        {
            var isMineNext = right == others.RangeCount
                || (left < mine.RangeCount && mine.BeginOf(left) <= others.BeginOf(right));
            if (isMineNext)
            {
                Append(merged, mine.BeginOf(left), mine.EndOf(left));
                left++;
            }
            else
            {
                Append(merged, others.BeginOf(right), others.EndOf(right));
                right++;
            }
        }

        return Wrap(merged);
    }

    public RangeSet Subtract(RangeSet other)
    {
        if (IsEmpty || other.IsEmpty)
        {
            return this;
        }

        var mine = Joined;
        var cuts = other.Joined;
        if (cuts.IsEmpty)
        {
            return mine;
        }

        // Only the ranges between the first subtracted range and the last one can change.
        var firstAffected = mine.FindFirstRangeReaching(cuts.BeginOf(0));
        var endOfCuts = cuts.bounds[^1];
        var kept = new List<ulong>();
        var nextCut = 0;
        var range = firstAffected;
        while (range < mine.RangeCount && mine.BeginOf(range) <= endOfCuts)
        {
            nextCut = CutOut(kept, mine.BeginOf(range), mine.EndOf(range), cuts, nextCut);
            range++;
        }

        var untouchedBefore = mine.bounds.AsSpan(0, 2 * firstAffected);
        var untouchedAfter = mine.bounds.AsSpan(2 * range);
        ulong[] all = [.. untouchedBefore, .. kept, .. untouchedAfter];
        return all.Length == 0 ? Empty : new(all, isJoined: true);
    }

    public bool Contains(RangeSet other)
    {
        var all = Joined;
        var wanted = other.Joined;
        for (var i = 0; i < wanted.RangeCount; i++)
        {
            var candidate = all.FindFirstRangeReaching(wanted.BeginOf(i));
            var isCovered = candidate < all.RangeCount
                && all.BeginOf(candidate) <= wanted.BeginOf(i)
                && wanted.EndOf(i) <= all.EndOf(candidate);
            if (!isCovered)
            {
                return false;
            }
        }

        return true;
    }

    /// <summary>Whether both sets have the same numbers.</summary>
    public bool Equals(RangeSet? other) =>
        ReferenceEquals(this, other)
        || (other is not null && Joined.bounds.AsSpan().SequenceEqual(other.Joined.bounds));

    public override bool Equals(object? obj) => Equals(obj as RangeSet);

    public override int GetHashCode()
    {
        var hash = StableHash.Seed;
        foreach (var bound in Joined.bounds)
        {
            hash = StableHash.Add(hash, unchecked((long)bound));
        }

        return hash;
    }

    /// <summary>Mesos's print form: <c>[31000-31005, 31007-31007]</c>.</summary>
    public override string ToString()
    {
        var ranges = Enumerable.Range(0, RangeCount).Select(i => $"{BeginOf(i)}-{EndOf(i)}");
        return $"[{string.Join(", ", ranges)}]";
    }

    /// <summary>The first of these joined ranges that does not end before a number.</summary>
    private int FindFirstRangeReaching(ulong number)
    {
        var place = bounds.AsSpan().BinarySearch(number);
        var firstBoundNotBelow = place < 0 ? ~place : place;
        return firstBoundNotBelow / 2;
    }

    private static RangeSet Join(ulong[] bounds)
    {
        var sorted = new (ulong Begin, ulong End)[bounds.Length / 2];
        for (var i = 0; i < sorted.Length; i++)
        {
            sorted[i] = (bounds[2 * i], bounds[(2 * i) + 1]);
        }

        sorted.AsSpan().Sort(static (left, right) => left.Begin.CompareTo(right.Begin));
        var merged = new List<ulong>(bounds.Length);
        foreach (var (begin, end) in sorted)
        {
            if (begin <= end)
            {
                Append(merged, begin, end);
            }
        }

        return Wrap(merged);
    }

    private static RangeSet Wrap(List<ulong> bounds) =>
        bounds.Count == 0 ? Empty : new([.. bounds], isJoined: true);

    /// <summary>Whether there is no gap between a range and the one before it.</summary>
    private static bool Touches(ulong previousEnd, ulong begin) =>
        begin <= previousEnd || begin - 1 == previousEnd;

    // Appends a range, or extends the last one if they touch or overlap. Ranges must come in
    // ascending order.
    private static void Append(List<ulong> merged, ulong begin, ulong end)
    {
        if (merged is [.., var lastEnd] && Touches(lastEnd, begin))
        {
            merged[^1] = Math.Max(lastEnd, end);
            return;
        }

        merged.Add(begin);
        merged.Add(end);
    }

    // Appends what a subtraction leaves of one range; returns the index of the first subtracted
    // range that a later range may still overlap.
    private static int CutOut(List<ulong> kept, ulong begin, ulong end, RangeSet cuts, int cut)
    {
        while (cut < cuts.RangeCount && cuts.EndOf(cut) < begin)
        {
            cut++;
        }

        var restBegin = begin;
        while (cut < cuts.RangeCount && cuts.BeginOf(cut) <= end)
        {
            if (cuts.BeginOf(cut) > restBegin)
            {
                kept.Add(restBegin);
                kept.Add(cuts.BeginOf(cut) - 1);
            }

            if (cuts.EndOf(cut) >= end)
            {
                return cut;
            }

            restBegin = cuts.EndOf(cut) + 1;
            cut++;
        }

        kept.Add(restBegin);
        kept.Add(end);
        return cut;
    }
}
