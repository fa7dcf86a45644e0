namespace MesosMock.Simulation.Faults;

/// <summary>Parameters of a fault that have no effect in some rules.</summary>
/// <param name="Parameters">The parameters.</param>
/// <param name="FindCause">Says what cancels them in a rule, such as <c>with flap=1</c>; null if
/// they have an effect.</param>
internal sealed record IgnoredParameters(
    IReadOnlyList<FaultParameter> Parameters, Func<FaultOptions, ClusterOptions, string?> FindCause)
{
    /// <summary>Parameters that certain values of another one cancel.</summary>
    public static IgnoredParameters With<T>(
        TypedParameter<T> cause, Func<T, bool> cancels, params FaultParameter[] parameters) =>
        new(parameters, (rule, _) => cancels(cause.ValueIn(rule))
            ? $"with {cause.Name}={cause.TextIn(rule)}"
            : null);

    /// <summary>Times that never pass if the rule heals before.</summary>
    public static IEnumerable<IgnoredParameters> AfterHealing(params FaultParameter[] times) =>
        times.Select(time => new IgnoredParameters([time], (rule, _) =>
            IsBeyondHealing(time.TextIn(rule), rule) ? DescribeHealing(rule) : null));

    /// <summary>A sentence for each key that a valid rule states in vain.</summary>
    public static IEnumerable<ActionSentence> Find(FaultOptions rule, ClusterOptions cluster)
    {
        var fault = FaultCatalogue.Find(rule.Fault)!; // the rule is valid
        return FindOptions(rule, fault)
            .Concat(FindRepeated(rule))
            .Concat(FindOwn(rule, fault, cluster))
            .DistinctBy(ignored => ignored.Key)
            .Select(ignored =>
                ActionSentence.OfField(ignored.Key, $" has no effect {ignored.Cause}"));
    }

    private static IEnumerable<(string Key, string Cause)> FindOptions(
        FaultOptions rule, FaultDefinition fault)
    {
        const string Once = "without every, since the fault then has one opportunity";
        var hasOneOpportunity = fault.ActsByItself && rule.Every is null;
        if (rule.Probability == 0)
        {
            yield return ("the rule", "with probability=0");
        }

        if (hasOneOpportunity && rule.Skip > 0)
        {
            yield return ("the rule", "with skip and without every: it skips its one opportunity");
        }

        if (hasOneOpportunity && rule.Max > 1)
        {
            yield return ("max", Once);
        }

        if (rule.Cooldown > TimeSpan.Zero && (hasOneOpportunity || rule.Max == 1))
        {
            yield return ("cooldown", hasOneOpportunity ? Once : "with max=1");
        }

        if (rule.Every?.Sample(0) >= rule.For)
        {
            yield return ("every", DescribeHealing(rule));
        }

        if (fault.CountsTargetsBy is { } share && rule.Mode != "one")
        {
            yield return ("mode", $"since {share.Name} says how many targets are hit");
        }
    }

    private static IEnumerable<(string Key, string Cause)> FindRepeated(FaultOptions rule) =>
        from given in rule.Parameters
        let last = rule.Parameters.Last(other => other.Key == given.Key)
        where given.Value != last.Value
        select ($"{given.Key}={given.Value}", $"with {last.Key}={last.Value}");

    /// <summary>A parameter at its default is left out, since forms and exported files spell
    /// defaults out.</summary>
    private static IEnumerable<(string Key, string Cause)> FindOwn(
        FaultOptions rule, FaultDefinition fault, ClusterOptions cluster) =>
        from ignored in fault.Ignored
        from parameter in ignored.Parameters
        where parameter.TextIn(rule) != parameter.Default
        let cause = ignored.FindCause(rule, cluster)
        where cause is not null
        select (KeyOf(parameter), cause);

    private static string KeyOf(FaultParameter parameter) =>
        parameter.Name == FaultDurations.For ? $"parameters.{parameter.Name}" : parameter.Name;

    private static bool IsBeyondHealing(string time, FaultOptions rule) =>
        DurationText.TryParse(time, out DurationDistribution? span, out _)
        && span?.Sample(0) > rule.For;

    private static string DescribeHealing(FaultOptions rule) =>
        $"with for={DurationText.Format(rule.For.GetValueOrDefault())}, which heals the rule first";
}
