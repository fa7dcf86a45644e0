namespace MesosMock.Snapshots.Views;

/// <summary>The action that the undo key would take back.</summary>
/// <param name="Sequence">Its number in the journal.</param>
/// <param name="Label">What the undo would do, such as <c>bring S3 back</c>.</param>
/// <param name="BriefLabel">The same for a narrow key bar.</param>
internal sealed record NextUndo(long Sequence, string Label, string BriefLabel);

/// <summary>
/// Decides what a key or a button does, where that differs from its typed line. It only reads, and
/// the line that it chooses is the command. So a record replays without the framework's process,
/// on whose state the choice depends. Actions themselves may not read that state.
/// </summary>
internal static class KeyActions
{
    public static NextUndo? FindNextUndo(ObservedCluster cluster) =>
        FindNewestActive(cluster) is { } past
            ? new(
                past.Result.Sequence,
                UndoText.LabelOf(past, cluster.Simulator),
                UndoText.BriefLabelOf(past))
            : null;

    /// <summary>Chooses the line to run for a key. An undo takes back the newest action that still
    /// acts, and a failure that would add nothing is refused.</summary>
    /// <returns>That line, and the reply instead if nothing is to run.</returns>
    public static (string Line, CallReply? Refusal) Choose(string line, ObservedCluster cluster)
    {
        var simulator = cluster.Simulator;
        if (line == UndoAction.Name)
        {
            return FindNewestActive(cluster) is { } past
                ? ($"{UndoAction.Name} {past.Result.Sequence}", null)
                : (line, RefuseUndo(simulator.Actions.History.Newest));
        }

        ActionLineParser.Parse(line, out var parsed);
        var refusal = parsed is null ? null : RefuseAsIdle(parsed, simulator);
        return (line, refusal);
    }

    /// <summary>Programs may rely on it that these lines are accepted, but a key would seem to
    /// succeed and change nothing.</summary>
    private static CallReply? RefuseAsIdle(ParsedAction line, Simulator simulator)
    {
        if (FindSameFault(line, simulator) is { } same)
        {
            return Refuse($"active already: {same.Details.Name}", Remedy.EndFailure);
        }

        // A drain is an operator's call, and not a failure, but it ends tasks as well.
        var info = line.Action.Info;
        var failsAgents = info is { Targets: TargetKind.Agent, Role: ActionRole.Failure };
        if (!failsAgents && info.Name != "agents drain")
        {
            return null;
        }

        var agents = line.Selectors.SelectMany(simulator.ActionTargets.Agents).ToList();
        var haveAllEnded = agents.Count > 0 && !agents.Exists(agent => agent.KeepsItsId);
        return haveAllEnded && AgentRefusals.OfEnded(agents[0]) is { } reason
            ? ActionRunner.Refuse(ActionRefusal.FromReason(reason))
            : null;
    }

    private static PastAction? FindNewestActive(ObservedCluster cluster)
    {
        var state = cluster.Observers.Scheduler.View?.State;
        var isProcessDecided = false;
        foreach (var past in cluster.Simulator.Actions.History.NewestFirst)
        {
            if (past.IsActive || (!isProcessDecided && StopsProcess(past, state)))
            {
                return past;
            }

            isProcessDecided |= past.Info.Noun == SchedulerActions.Noun;
        }

        return null;
    }

    private static bool StopsProcess(PastAction past, SchedulerState? state) => !past.IsDone
        && (past.Info.Name, state)
            is (SchedulerActions.Kill, SchedulerState.Killed)
            or (SchedulerActions.Pause, SchedulerState.Paused);

    private static PastAction? FindSameFault(ParsedAction line, Simulator simulator)
    {
        if (line.Action is not (FaultShortcut or AddFault))
        {
            return null;
        }

        var written = ActionFormatter.Of(line);
        return simulator.Actions.History.NewestFirst.FirstOrDefault(
            past => past.Result.Line == written && past.IsActive);
    }

    private static CallReply RefuseUndo(PastAction? newest)
    {
        var why = newest switch
        {
            null or { IsDone: true } or { Info.Danger: Danger.None } => null,
            { WasActive: true } => UndoAction.RefuseAsOver(newest),
            { Result.UndoAction: null } => UndoAction.RefuseAsFinal(newest),
            _ => null,
        };
        return Refuse(UndoAction.RefuseAll(why).Message, Remedy.ListActive);
    }

    private static CallReply Refuse(string reason, Remedy remedy) =>
        ActionRunner.Refuse(ActionRefusal.FromReason(new(reason) { Remedy = remedy }));
}
