using MesosMock.Simulation;

namespace MesosMock.Scenarios.Files;

/// <summary>Checks lines of the action language before a cluster runs them.</summary>
internal static class ActionLines
{
    private const int BadRequest = 400;

    /// <summary>Why an action line is too dangerous for a scenario to run; null if it is
    /// allowed.</summary>
    public static string? FindDanger(string line)
    {
        return Parse(line)?.Action.Info is { Role: ActionRole.File } info
            ? $"{info.Name} is about a file, and a scenario writes none"
            : null;
    }

    /// <returns>Null if the line is not a valid action.</returns>
    public static ParsedAction? Parse(string line)
    {
        var refusal = ActionLineParser.Parse(line, out var parsed);
        return refusal is null ? parsed : null;
    }

    /// <summary>Whether a line is such as <c>restart</c> or <c>scheduler kill</c>.</summary>
    public static bool ChangesProcess(string line) =>
        Step.IsStop(line) || Parse(line)?.Action.Info.Noun == SchedulerActions.Noun;

    /// <summary>The expression of the breakpoint that a line sets; null for other lines.</summary>
    public static string? FindBreakpoint(string line) =>
        Parse(line) is { Action.Info.Name: BreakActions.Noun } parsed
            ? parsed.Arguments.Text(BreakActions.Expression)
            : null;

    /// <summary>Whether an action is <c>fault add</c> for the fault with this id.</summary>
    public static bool AddsFault(this ParsedAction action, string id) =>
        action.Action is AddFault && action.Arguments.Text("id") == id;

    /// <summary>The error in a line's key-value pairs or its fault; null for none.</summary>
    public static string? FindPairProblem(string action, ActionInfo info)
    {
        if (!info.TakesPairs)
        {
            return null;
        }

        // Keys such as those of ratios are only validated when the action runs, so it is tried in a
        // new cluster.
        var cluster = new ObservedCluster(new ClusterOptions(), Instant.Epoch);
        var reply = cluster.Apply(new Command.Act(action));
        return reply.Status == BadRequest ? reply.Body : null;
    }
}
