namespace MesosMock.Simulation.Faults;

/// <summary>Relates a fault rule's duration option <c>for</c> to the parameter <c>for</c> that some
/// faults have.</summary>
internal static class FaultDurations
{
    public const string For = "for";

    private const string Then = "then";

    /// <summary>Copies a fault rule's <c>for</c> to the fault's own duration parameter, unless the
    /// rule repeats or sets that parameter.</summary>
    /// <param name="rule">The rule.</param>
    /// <param name="time">The rule's <c>for</c>, which may be "never"; null if not given.</param>
    public static FaultOptions PassOn(FaultOptions rule, string? time)
    {
        if (time is null || rule.Every is not null || GivenValue(rule, For) is not null)
        {
            return rule;
        }

        var takesTime = FindOwn(rule, For) is { } own && own.Check(time) is null;
        return takesTime
            ? rule with { Parameters = [.. rule.Parameters, KeyValuePair.Create(For, time)] }
            : rule;
    }

    /// <summary>Why the fault rule would heal before it has its configured effect; null if it would
    /// not.</summary>
    /// <param name="rule">A result of <see cref="PassOn"/>.</param>
    public static string? FindEarlyHealing(FaultOptions rule)
    {
        if (rule.For is not { } life)
        {
            return null;
        }

        var time = DurationText.Format(life);
        var start = rule.IsArmed ? rule.At : null;
        if (start >= life)
        {
            return $"for={time} counts from when the rule is armed, and heals it before it fires; "
                + "make it longer than at";
        }

        if (GivenValue(rule, Then) is not { } ending || FindOwn(rule, For) is not { } own)
        {
            return null;
        }

        var usualEnding = FindOwn(rule, Then)?.Default;
        var endsAsUsual = ending.Equals(usualEnding, StringComparison.OrdinalIgnoreCase);
        var ownTime = GivenValue(rule, For) ?? own.Default;
        var isFixed = TextTypes.Duration.Read(ownTime, out var span) is null;
        var healsFirst = isFixed && start.GetValueOrDefault() + span >= life;
        return healsFirst && !endsAsUsual
            ? $"for={time} heals the rule before then={ending} comes; "
                + $"write parameters.for={ownTime} without for"
            : null;
    }

    private static FaultParameter? FindOwn(FaultOptions rule, string name) =>
        FaultCatalogue.Find(rule.Fault)?.Parameters.FirstOrDefault(own => own.Name == name);

    private static string? GivenValue(FaultOptions rule, string name) =>
        rule.Parameters.LastOrDefault(given => given.Key == name).Value;
}
