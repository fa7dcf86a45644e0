using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;
using MesosMock.Simulation.Journal;
using MesosMock.Simulation.Master;

namespace MesosMock.Scenarios.Grading;

/// <summary>Says what the framework did wrong, and what to change.</summary>
internal sealed class CauseText(Cause cause)
{
    public string Title => cause.Alternative?.Mistake.Kind switch
    {
        null => MainTitle,
        MistakeKind.DroppedWorkAtRestart => $"{MainTitle}; or it forgot the work at its restart",
        _ => $"{MainTitle}; or it forgot the work when it subscribed again",
    };

    /// <summary>What to change; empty if nothing on the wire shows the cause.</summary>
    public string Remedy => cause.Alternative is { } other
        ? $"{MainRemedy} If that works at other times: {new CauseText(other).Remedy}"
        : MainRemedy;

    private string MainTitle => cause.Mistake.Kind switch
    {
        MistakeKind.BrokeRule => $"{First.Finding?.Finding.Message} ({Subject})",
        MistakeKind.WrongStreamId =>
            $"its calls lacked the Mesos-Stream-Id of its newest subscription ({Subject})",
        MistakeKind.Exited when First.Last is null => "its process exited",
        MistakeKind.Exited => $"its process exited after {ListWithOr(Suspects)}",
        MistakeKind.NoSubscribe when Fault is "" =>
            "no SUBSCRIBE reached the leading master after its stream had ended",
        MistakeKind.NoSubscribe => "it sent no further SUBSCRIBE after one had failed",
        MistakeKind.KeptSilentStream => "it sent no SUBSCRIBE when the heartbeats stopped",
        MistakeKind.ShortFailoverTimeout => "its failover_timeout ran out before it was back",
        MistakeKind.KeptRemovedId =>
            "it neither exited nor took a new id after ERROR had told it of its removal",
        MistakeKind.KeptRemovedTasks => "it took a new id after its removal, but launched nothing",
        MistakeKind.IgnoredState when cause.Handled is [] =>
            $"it did not replace a task after {States}",
        MistakeKind.IgnoredState =>
            $"it replaced a task after {HandledStates}, but not after {States}",
        MistakeKind.IgnoredReason =>
            $"it replaced a task after {States}, but not when the update had {Reasons}",
        MistakeKind.IgnoredSort => $"it replaced other tasks after {States}, but not {Subject}",
        MistakeKind.DroppedWork =>
            $"it replaced a task after {States} at other times, but not here",
        MistakeKind.DroppedWorkAtSubscribe =>
            $"it replaced a task after {States}, but not once it had subscribed again",
        MistakeKind.DroppedWorkAtRestart =>
            $"it replaced a task after {States}, but not once its process was restarted",
        MistakeKind.NoRevive =>
            $"it sent no REVIVE after {States}, so its own {Obstacle} kept the offers away",
        MistakeKind.NoSecondRevive =>
            $"it sent REVIVE and launched nothing, but then its own {Obstacle} kept offers away",
        MistakeKind.HeldOffers =>
            "it neither accepted nor declined offers, so their resources were not offered again",
        MistakeKind.ExcludedAgents => $"it asked for offers, but its {Obstacle} kept them away",
        MistakeKind.DeclinedOffers => $"it asked for offers after {States}, but used none of them",
        MistakeKind.NoRetry => $"it did not repeat a {Subject} that was refused",
        MistakeKind.NoLaunchTimeout => "it kept waiting for a launch that got no update",
        MistakeKind.NoExplicitReconcile =>
            "it sent no RECONCILE with its task ids, although it may have missed updates",
        MistakeKind.NoImplicitReconcile =>
            "a replaced task came back unreported, and it sent no RECONCILE that finds it",
        MistakeKind.NoSecondReconcile =>
            "its RECONCILE got no answer for a task, and it did not ask again",
        MistakeKind.NoKill => "it sent no KILL when a task that it had replaced came back",
        MistakeKind.NoSecondKill => "it did not repeat a KILL, although the task ran on",
        MistakeKind.NeedlessLaunch => "it launched work that it had launched already",
        MistakeKind.OtherWork =>
            $"it launched {First.Swap?.Launched} in place of {First.Swap?.Missing}",
        MistakeKind.Hung => "it stayed subscribed, but stopped answering offers and updates",
        MistakeKind.LaunchAtSubscribe => "it launched the same work again after a new SUBSCRIBE",
        MistakeKind.LaunchAtRestart => "it launched the same work again after its restart",
        MistakeKind.KillAtSubscribe => "it sent a KILL for a healthy task after a new SUBSCRIBE",
        MistakeKind.NeedlessKill => "it sent a KILL for a healthy task",
        MistakeKind.Slow => "it was slow to replace a task",
        MistakeKind.GaveUpJob => $"it gave up {First.Job?.Name} after {First.Job?.Failures} tries",
        MistakeKind.RepeatedJob => "it launched a job again that had finished",
        MistakeKind.RepeatedJobAtRestart => "after its restart, it launched a finished job again",
        MistakeKind.ReactedToLongJob => "it copied or killed a job that ran longer than usual",
        _ => cause.Simplest.Outcome,
    };

    private string MainRemedy => cause.Mistake.Kind switch
    {
        MistakeKind.BrokeRule when Subject is "ACK-MISSING" && First.IsFlooded => "",
        MistakeKind.BrokeRule when Subject is "LAUNCH-SAME-ID" && cause.Simplest.HasRestart =>
            "Store each launch before its ACCEPT, and load it at the start, so that ids stay new.",
        MistakeKind.BrokeRule or MistakeKind.WrongStreamId => First.Finding?.Finding.Remedy ?? "",
        MistakeKind.Exited => RemedyOfExit,
        MistakeKind.NoSubscribe when cause.Checks.All(one => one.Result.Check.NeedsFollowers) =>
            "Follow the Location of each 307, which has no scheme: //host:port/path. Go back to "
            + "the other masters if that one is down.",
        MistakeKind.NoSubscribe when Fault is not "" => "Give each SUBSCRIBE a time limit, and "
            + "repeat it with backoff, however it fails.",
        MistakeKind.NoSubscribe =>
            "Whenever the stream ends or a call gets 403, subscribe again with backoff until "
            + "that succeeds. Follow a 307, and go back to the other masters if one is down.",
        MistakeKind.KeptSilentStream =>
            "After five missed heartbeats, close the stream and subscribe again with the same id.",
        MistakeKind.ShortFailoverTimeout =>
            "Set failover_timeout in FrameworkInfo to more than any outage, such as a week.",
        MistakeKind.KeptRemovedId => "Subscribe without an id after ERROR \"Framework has been "
            + "removed\", or exit with an error.",
        MistakeKind.KeptRemovedTasks =>
            "Forget the tasks of a removed id, since they are gone, and launch the work again.",
        MistakeKind.IgnoredState => RemedyOfIgnoredState,
        MistakeKind.IgnoredReason =>
            "Act on the state of every update, whatever its reason, and also if it has no uuid.",
        MistakeKind.IgnoredSort => $"Launch {Subject} again after {States}, as you do other tasks. "
            + $"If it need not run again, state what healthy means in [{FrameworkDesign.Table}].",
        MistakeKind.DroppedWork => "Keep each piece of work until it runs again, however late the "
            + "update or the offer comes and however many tasks end. Limit your backoff.",
        MistakeKind.DroppedWorkAtSubscribe => "Keep waiting work and its timers when the stream "
            + "ends. After SUBSCRIBED, handle updates and offers as before, and send REVIVE.",
        MistakeKind.DroppedWorkAtRestart => "Store waiting work before you acknowledge an update. "
            + "After a restart, reconcile the stored tasks, and launch all that do not run.",
        MistakeKind.NoRevive => "Send REVIVE whenever there is work to launch. If the code does "
            + $"that already, make it count {States} as the end of a task.",
        MistakeKind.NoSecondRevive => "Repeat REVIVE with backoff while work waits, and launch on "
            + "any offer that fits. Do not send SUPPRESS until all work is launched.",
        MistakeKind.HeldOffers => "DECLINE each offer that you do not use, also one that is too "
            + "small, comes when no work waits, or was in a refused call. REVIVE brings no "
            + "unanswered offer back.",
        MistakeKind.ExcludedAgents => "Subscribe with offer constraints and capabilities that "
            + "allow other agents, or give the cluster a spare agent that fits.",
        MistakeKind.DeclinedOffers =>
            "Launch the replacement on any offer that fits, also of another agent or agent id.",
        MistakeKind.NoRetry => $"Check the status of each {Subject}, and retry it with backoff.",
        MistakeKind.NoLaunchTimeout => "Time out the wait for a task's first update, also across "
            + "a new subscription. Then reconcile the task, and launch again with a new task id.",
        MistakeKind.NoExplicitReconcile => "After each SUBSCRIBED, and periodically, send "
            + "RECONCILE with all your task ids, and then one with an empty list.",
        MistakeKind.NoImplicitReconcile => "After each SUBSCRIBED, and periodically, also send "
            + "RECONCILE with an empty list. Kill the tasks that you do not want.",
        MistakeKind.NoSecondReconcile =>
            "Repeat RECONCILE with backoff until each of your tasks has an answer.",
        MistakeKind.NoKill => "When TASK_RUNNING comes for a task that you have replaced or do "
            + "not know, kill it or its replacement.",
        MistakeKind.NoSecondKill => "Remember each KILL, also across a new subscription, and "
            + "repeat it with backoff until the task's terminal update comes.",
        MistakeKind.NeedlessLaunch => "Launch work again only when an update says that its current "
            + "task id has ended. If in doubt, reconcile first.",
        MistakeKind.OtherWork => "Launch a replacement with the work of the task that has ended.",
        MistakeKind.LaunchAtSubscribe => "Keep your tasks across subscriptions and restarts, and "
            + "reconcile them. Launch again only after an update says that a task was lost.",
        MistakeKind.LaunchAtRestart => "Store each launch before its ACCEPT, and each update "
            + "before its ACKNOWLEDGE. After a restart, load that and reconcile before you launch.",
        MistakeKind.KillAtSubscribe => "Keep your list of tasks across subscriptions and restarts, "
            + "so that reconciliation does not make them look unknown.",
        MistakeKind.NeedlessKill =>
            "Match each update by its task id, and kill only tasks that you no longer want.",
        MistakeKind.Slow => "Launch sooner after the end of a task, or give a longer timeout.",
        _ => RemedyOfJob,
    };

    private string RemedyOfJob => cause.Mistake.Kind switch
    {
        MistakeKind.GaveUpJob when cause.Simplest.Verdict == Verdict.Fail =>
            "Retry the job until it finishes, or report that it has failed: a batch framework "
            + "must then exit with an error.",
        MistakeKind.GaveUpJob =>
            "Nothing, if that is its retry limit. Otherwise retry a job after each failure.",
        MistakeKind.RepeatedJob => "Take a job off the queue at its TASK_FINISHED, also if that "
            + "comes late, twice or from a reconciliation.",
        MistakeKind.RepeatedJobAtRestart => "Store each launch before its ACCEPT, and that a job "
            + "has finished before the ACKNOWLEDGE. After a restart, load that and reconcile.",
        MistakeKind.ReactedToLongJob => "Nothing, if it has a time limit, speculative copies or "
            + "overlapping runs. Otherwise leave a job alone until an update ends its task.",
        _ => RemedyOfSymptom,
    };

    private Blame First => cause.Checks[0];

    private string Subject => cause.Mistake.Subject;

    private string Fault => cause.Mistake.Fault;

    private IEnumerable<JournalEntry> Messages =>
        cause.Checks.Select(check => check.Last).OfType<JournalEntry>();

    /// <summary>The kinds of messages that may have caused an exit.</summary>
    private string[] Suspects =>
        [.. cause.Checks.SelectMany(check => check.Together).Select(NameOf).Distinct()];

    private string States => ListStates(Messages);

    private string HandledStates => ListStates(cause.Handled.Select(end => end.Update));

    private string Reasons => ListWithOr(Messages.Select(update => update.Reason ?? "no reason"));

    private string Obstacle => cause.Simplest.Wire.OwnObstacle switch
    {
        NoOfferCause.Suppressed => "SUPPRESS",
        NoOfferCause.Constraint => "offer constraints",
        NoOfferCause.LacksGpuResources => "lack of the capability GPU_RESOURCES",
        NoOfferCause.LacksRegionAware => "lack of the capability REGION_AWARE",
        _ => "refuse_seconds",
    };

    private string RemedyOfIgnoredState
    {
        get
        {
            var remedy = $"Launch the work again after {States}, with a new task id.";
            var wire = cause.Simplest.Wire;
            var hasAskedOrLaunched = First.Last is { } end && wire.After(end)
                .Any(entry => entry.Is(CallType.Revive) || entry.Is(CallType.Accept));
            if (cause.Handled is [] && wire.NeedsRevive && !hasAskedOrLaunched)
            {
                remedy += $" Send REVIVE then, since your {Obstacle} keeps offers away.";
            }

            return Messages.Any(update => update.TaskState == TaskState.Unreachable)
                ? $"{remedy} If it waits for unreachable tasks by design, state "
                    + $"{FrameworkDesign.UnreachableWaitKey} in [{FrameworkDesign.Table}]."
                : remedy;
        }
    }

    private string RemedyOfExit => First.Last?.Kind switch
    {
        null => "",

        // At the first events, any part of a framework runs for the first time.
        _ when First.HasExitedLater || cause.Simplest.Check == CheckCatalogue.Baseline => "",

        // The journal shows an event as the master made it, and not how a fault changed it.
        _ when FaultCatalogue.Find(cause.Simplest.Fault)
            is ({ Target: FaultTargetKind.Event } or { Id: "wire.fragment" }) and var fault =>
            First.Together.All(IsSentByFault) ? fault.Must : "",
        _ when Suspects.Length > 1 => $"Fix the code that handles {ListWithOr(Suspects)}. "
            + "These came together; its output may show which one it was.",
        JournalKind.End => "Subscribe again with backoff, however the stream ends.",
        JournalKind.Event => "Fix the code that handles this event.",
        _ => "Do not exit when a call fails.",
    };

    private string RemedyOfSymptom => cause.Simplest.Problem?.Kind switch
    {
        ProblemKind.Left => "Send TEARDOWN only when all work is done, and not at SIGTERM.",
        ProblemKind.NoExit => "Count each finished piece of work once, and exit after the last.",
        ProblemKind.NewId when !cause.Simplest.Check.RemovesFramework =>
            "Store the id of SUBSCRIBED, and send it with each later SUBSCRIBE.",
        ProblemKind.CallFlood => "Pause between repeated calls, and let the pauses grow.",
        ProblemKind.UpdateUnacknowledged when !First.IsFlooded =>
            "Acknowledge each update that has a uuid.",
        _ => "",
    };

    private bool IsSentByFault(JournalEntry message) => cause.Simplest.Wire.Entries
        .Any(entry => entry.Kind == JournalKind.Fault && entry.Sequence == message.Cause);

    /// <summary>Lists task states with the prefix only on the first, as in "TASK_LOST or
    /// GONE".</summary>
    private static string ListStates(IEnumerable<JournalEntry> updates)
    {
        const string Prefix = "TASK_";
        var states = updates.Select(update => update.State).OfType<string>()
            .Select(state => state.Replace(Prefix, "", StringComparison.Ordinal));
        return Prefix + ListWithOr(states);
    }

    private static string ListWithOr(IEnumerable<string> words)
    {
        string[] all = [.. words.Distinct()];
        return all.Length > 1 ? $"{string.Join(", ", all[..^1])} or {all[^1]}" : string.Concat(all);
    }

    private static string NameOf(JournalEntry message) => message switch
    {
        { Kind: JournalKind.End } => "the end of its stream",
        { Kind: JournalKind.Refusal } => $"a refused {message.Type}",
        { Kind: JournalKind.Event } => message.State ?? message.Type,
        _ => "a refused SUBSCRIBE",
    };
}
