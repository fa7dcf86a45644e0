using MesosMock.Protocol.V1;

namespace MesosMock.Observing.Lint;

internal sealed class KillEnded : FrameworkRule
{
    private const int KillsMin = 3;

    private static readonly TimeSpan RepeatAfter = Seconds(10);

    private readonly RecentMap<(long EndEntry, int Count)> _kills = new();

    // Reported in d2iq-archive/marathon#4039.
    public override LintRuleInfo Info => field ??= new()
    {
        Id = "KILL-ENDED",
        Severity = Severity.Warning,
        Fires = "A task gets three KILLs after a terminal state or TASK_UNKNOWN was sent for it. A "
            + "single KILL is enough if the framework has killed the task before, has acknowledged "
            + "its end, and that end was more than 10 s ago.",
        Spares = "KILLs in flight; a lost task that may come back; one retry of a refused KILL, or "
            + "after a new subscription.",
        Remedy = "Stop repeating a KILL at every terminal state, and at TASK_UNKNOWN. An unknown "
            + "or lost task may be reported running later: KILL it again then.",
        Source = "Marathon looped, since it took a second TASK_LOST for no change",
        DependsOnTime = true,
    };

    public override Traffic Watches => Traffic.Kill;

    public override void OnCall(in SeenCall seen)
    {
        if (!seen.IsAccepted || seen.Kill is not { } kill)
        {
            return;
        }

        var task = Framework.Tasks.Find(kill.TaskId);
        if (task is null || !task.IsEnded || task.IsDisturbed)
        {
            return;
        }

        var mayComeBack = Framework.Record.UnreachableTasks.Contains(task.Id);
        if (mayComeBack || !Framework.HasReceived(task.StateSince))
        {
            return;
        }

        var id = SubjectOf(task.Id);
        var earlier = _kills.Find(id);
        var isSameEnd = earlier.EndEntry == task.StateEntry;
        var count = isSameEnd ? earlier.Count + 1 : 1;
        _kills.Set(id, (task.StateEntry, count));
        if (count >= KillsMin || RepeatsSuccessfulKill(task))
        {
            var what = task.LaunchedAt is null ? "is unknown to the master" : "has ended";
            var message = $"{LabelOf(id)} {what}, and {Name} still kills it";
            Report(id, message, task.StateEntry, seen.Entry);
        }
    }

    // The master keeps an ended task until its last update is acknowledged.
    private bool RepeatsSuccessfulKill(SeenTask task) =>
        task is { IsLastKillAccepted: true, State: not (TaskState.Unknown or TaskState.Lost) }
        && !Framework.Record.Tasks.Contains(task.Id)
        && task.StateEntry > Framework.LastStream.SubscribedEntry
        && Framework.Since(task.StateSince) > RepeatAfter;
}
