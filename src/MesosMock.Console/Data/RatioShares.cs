namespace MesosMock.Console.Data;

/// <summary>Changes several ratios that share 100%. FINISHED gets the rest; locked ratios do not
/// change.</summary>
internal static class RatioShares
{
    /// <summary>100% as an integer, so that many small steps add up without rounding
    /// errors.</summary>
    public const int Whole = 10_000;

    public const int Percent = Whole / 100;

    /// <summary>Gives the whole unlocked share to one ratio.</summary>
    public static int[] Only(
        IReadOnlyList<int> values, IReadOnlyList<bool> isLocked, int row)
    {
        int[] shares = [.. values.Select((value, i) => isLocked[i] ? value : 0)];
        shares[row] = Whole - LockedBesides(values, isLocked, row);
        return shares;
    }

    /// <summary>Makes all unlocked ratios equal, including FINISHED.</summary>
    public static int[] Even(IReadOnlyList<int> values, IReadOnlyList<bool> isLocked)
    {
        // TASK_FINISHED is not in the list of ratios, but gets an equal share, too.
        var parts = isLocked.Count(locked => !locked) + 1;
        var lockedSum = values.Where((_, i) => isLocked[i]).Sum();
        var part = (Whole - lockedSum) / parts;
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
        int[] others = [.. Enumerable.Range(0, raised.Length)
            .Where(i => i != row && !isLocked[i])];
        var excess = Math.Max(0, raised.Sum() - Whole);
        Subtract(raised, others, excess);
        return raised;
    }

    /// <summary>Takes a sum from several ratios in proportion. The largest rounding errors are
    /// corrected, so that the parts add up exactly.</summary>
    private static void Subtract(int[] values, int[] others, int excess)
    {
        long total = others.Sum(i => values[i]);
        if (excess == 0 || total == 0)
        {
            return;
        }

        var left = excess;
        List<(int Row, long Remainder)> parts = [];
        foreach (var row in others)
        {
            var (taken, remainder) = Math.DivRem((long)values[row] * excess, total);
            values[row] -= (int)taken;
            left -= (int)taken;
            parts.Add((row, remainder));
        }

        foreach (var (row, _) in parts.OrderByDescending(part => part.Remainder).Take(left))
        {
            values[row]--;
        }
    }

    private static int LockedBesides(
        IReadOnlyList<int> values, IReadOnlyList<bool> isLocked, int row) =>
        values.Where((_, i) => isLocked[i] && i != row).Sum();
}
