using System.Globalization;

namespace MesosMock.Simulation.Selectors;

/// <summary>How many of the selected targets an action or fault affects: one, all, a count or a
/// share.</summary>
/// <param name="Count">The count; null for all or a share.</param>
/// <param name="Percent">The share in percent, rounded up; null for all or a count.</param>
internal readonly record struct TargetMode(int? Count, int? Percent)
{
    /// <summary>The allowed text forms of a target mode, for error messages.</summary>
    public const string Allowed = "one, all, a count such as 3, or a share such as 30%";

    /// <summary>The target mode that affects every selected target.</summary>
    public static TargetMode All => default;

    /// <summary>The target mode that affects any one of the selected targets.</summary>
    public static TargetMode One => new(Count: 1, Percent: null);

    /// <summary>Parses a target mode: one, all, a count or a percentage.</summary>
    /// <param name="text"><c>one</c>, <c>all</c>, <c>3</c> or <c>30%</c>.</param>
    /// <param name="mode">The mode.</param>
    /// <returns>Whether the text is valid.</returns>
    public static bool TryParse(string text, out TargetMode mode)
    {
        mode = default;
        if (text is "one" or "all")
        {
            mode = text == "one" ? One : All;
            return true;
        }

        var isShare = text.EndsWith('%');
        var digits = isShare ? text[..^1] : text;
        var numberMax = isShare ? 100 : int.MaxValue;
        var isNumber = int.TryParse(
            digits, NumberStyles.None, CultureInfo.InvariantCulture, out var number);
        if (!isNumber || number == 0 || number > numberMax)
        {
            return false;
        }

        mode = isShare ? new(Count: null, Percent: number) : new(Count: number, Percent: null);
        return true;
    }

    /// <inheritdoc/>
    public override string ToString()
    {
        if (Percent is { } percent)
        {
            return $"{percent}%";
        }

        return Count is { } count ? $"{count}" : "all";
    }

    /// <summary>Whether the target mode affects all selected targets, so that no random draw is
    /// needed.</summary>
    internal bool TakesAll(int count) => Wanted(count) >= count;

    /// <summary>
    /// Takes the wanted number of targets by random draw and keeps their order. The draw depends on
    /// the targets and the occurrence alone.
    /// </summary>
    internal IReadOnlyList<T> Pick<T>(
        IReadOnlyList<T> targets, Func<T, string> idOf, DeterministicRandom random, long occurrence)
    {
        var wanted = Wanted(targets.Count);
        if (wanted >= targets.Count)
        {
            return targets;
        }

        var drawn = targets.Index()
            .OrderBy(candidate => DrawRank(candidate.Item))
            .Take(wanted)
            .OrderBy(candidate => candidate.Index);
        return [.. drawn.Select(candidate => candidate.Item)];

        ulong DrawRank(T target) =>
            random.Bits("target", DeterministicRandom.Subject(idOf(target)), occurrence);
    }

    internal int Wanted(int total)
    {
        if (Count is { } count)
        {
            return count;
        }

        if (Percent is { } percent)
        {
            // Adding 99 rounds the share up.
            var hundredths = (long)total * percent;
            return (int)((hundredths + 99) / 100);
        }

        return total;
    }
}
