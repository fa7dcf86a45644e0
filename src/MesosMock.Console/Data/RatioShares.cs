namespace MesosMock.Console.Data;

/// <summary>Changes several ratios that share 100%. FINISHED gets the rest; locked ratios do not
/// change.</summary>
internal static class RatioShares
{
    /// <summary>100% as an integer, so that many small steps add up without rounding
    /// errors.</summary>
    public const int Whole = 10_000;

    public const int Percent = Whole / 100;

    /// <summary>Gives everything that is not locked to one ratio.</summary>
    public static int[] Only(
        IReadOnlyList<int> values, IReadOnlyList<bool> isLocked, int row)
    {
        var room = Whole - LockedBesides(values, isLocked, row);
        return [.. values.Select((value, i) => i == row ? room : isLocked[i] ? value : 0)];
    }

    /// <summary>Makes all unlocked ratios equal, including FINISHED.</summary>
    public static int[] Even(IReadOnlyList<int> values, IReadOnlyList<bool> isLocked)
    {
        var parts = isLocked.Count(locked => !locked) + 1;
        var part = (Whole - LockedBesides(values, isLocked, -1)) / parts;
        return [.. values.Select((value, i) => isLocked[i] ? value : part)];
    }

    /// <summary>Raises one ratio. If the sum exceeds 100%, the other unlocked ratios shrink in
    /// proportion.</summary>
    public static int[] Raise(
        IReadOnlyList<int> values, IReadOnlyList<bool> isLocked, int row, int step)
    {
        var target = Math.Min(
            values[row] + step, Whole - LockedBesides(values, isLocked, row));
        int[] raised = [.. values];
        raised[row] = target;
        int[] givers = [.. Enumerable.Range(0, raised.Length)
            .Where(i => i != row && !isLocked[i])];
        Take(raised, givers, Math.Max(0, raised.Sum() - Whole));
        return raised;
    }

    /// <summary>Takes a sum from several ratios in proportion. The largest rounding errors are
    /// corrected, so that the parts add up exactly.</summary>
    private static void Take(int[] values, int[] givers, int sum)
    {
        long all = givers.Sum(i => values[i]);
        if (sum == 0 || all == 0)
        {
            return;
        }

        var left = sum;
        var parts = givers.Select(i => (Row: i, Exact: (long)values[i] * sum)).ToArray();
        foreach (var (row, exact) in parts)
        {
            values[row] -= (int)(exact / all);
            left -= (int)(exact / all);
        }

        foreach (var (row, _) in parts.OrderByDescending(part => part.Exact % all).Take(left))
        {
            values[row]--;
        }
    }

    private static int LockedBesides(
        IReadOnlyList<int> values, IReadOnlyList<bool> isLocked, int row) =>
        values.Where((_, i) => isLocked[i] && i != row).Sum();
}
