namespace MesosMock.Scenarios.Files;

/// <summary>Reads and changes the agents of a line that fails them. An action has selectors for
/// that, and a fault has a target and a mode.</summary>
internal static class AgentFailureLines
{
    /// <summary>Whether a line fails agents that are known as soon as it runs.</summary>
    public static bool FailsAgents(this ParsedAction action) => action.Action.Info.FailsAgents
        || (AddFault.FindOptions(action) is { } rule && AgentFault.FiresAtOnce(rule));

    /// <summary>Whether a draw picks some of the selected targets.</summary>
    public static bool DrawsTargets(this ParsedAction action) =>
        AddFault.FindOptions(action) is { } rule
            ? TargetMode.TryParse(rule.Mode, out var mode) && mode != TargetMode.All
            : action.Mode != TargetMode.All;

    public static IReadOnlyList<Selector> SelectorsOf(ParsedAction action)
    {
        if (AddFault.FindOptions(action) is not { } rule)
        {
            return action.Selectors;
        }

        var target = Selector.TryParse(rule.Target ?? "", out var valid, out _) ? valid : null;
        return [target ?? Selector.All];
    }

    public static Selector Select(IEnumerable<string> ids) =>
        new(TargetKind.Agent, [.. ids.Select(id => new Glob(id))], []);

    /// <summary>The same failure of exactly these agents.</summary>
    public static ParsedAction WithAgents(this ParsedAction action, IEnumerable<string> ids)
    {
        var agents = Select(ids);
        if (AddFault.FindOptions(action) is not { } rule)
        {
            return action with { Selectors = [agents] };
        }

        var arguments = action.Arguments
            .With(AddFault.Target, $"{agents}")
            .With(ActionNames.Mode.Name, $"{TargetMode.All}");
        if (rule.Probability < 1)
        {
            arguments = arguments.With("probability", "1");
        }

        var isOfShare = FaultCatalogue.Find(rule.Fault)?.CountsTargetsBy is not null;
        return action with
        {
            Arguments = arguments,
            Pairs = isOfShare ? [.. AgentsMassLoss.ForAllTargets(rule.Parameters)] : action.Pairs,
        };
    }
}
