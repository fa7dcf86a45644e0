namespace MesosMock.Simulation.Lint;

internal sealed class KillEnded : FrameworkRule
{
    private const int KillsMin = 3;

    private readonly RecentMap<(long EndEntry, int Count)> _kills = new();

    public override LintRuleInfo Info => field ??= new()
    {
        Id = "KILL-ENDED",
        Severity = Severity.Warning,
        Fires = "A task gets three KILLs after a terminal state or TASK_UNKNOWN was sent for it.",
        Spares = "KILLs in flight; a lost task that may come back.",
        Remedy = "Treat every terminal state, and TASK_UNKNOWN, as a successful KILL. An unknown "
            + "or lost task may be reported running later: KILL it again then.",
        Source = "d2iq-archive/marathon#4039",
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
        if (count >= KillsMin)
        {
            Report(id, $"{id} has ended, and {Name} still kills it", task.StateEntry, seen.Entry);
        }
    }
}
