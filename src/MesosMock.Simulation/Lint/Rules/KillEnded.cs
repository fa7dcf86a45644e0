namespace MesosMock.Simulation.Lint;

internal sealed class KillEnded : FrameworkRule
{
    private readonly RecentMap<(long End, int Count)> _kills = new();

    public override LintRuleInfo Info => field ??= new()
    {
        Id = "KILL-ENDED",
        Severity = Severity.Warning,
        Fires = "A task gets three KILLs after a terminal state or TASK_UNKNOWN was sent for it.",
        Spares = "KILLs in flight; a lost task that may come back.",
        Remedy = "Treat every terminal state, and TASK_UNKNOWN, as a successful KILL.",
        Source = "d2iq-archive/marathon#4039",
    };

    public override Traffic Watches => Traffic.Kill;

    public override void OnCall(in SeenCall seen)
    {
        if (seen is not { Kill: { } kill, IsTaken: true }
            || Framework.Tasks.Find(kill.TaskId) is not { IsEnded: true, IsDisturbed: false } task
            || !Framework.Knows(task.StateSince)
            || Framework.Record.UnreachableTasks.Contains(task.Id))
        {
            return;
        }

        var id = SubjectOf(task.Id);
        var (end, count) = _kills.Find(id);
        count = end == task.StateEntry ? count + 1 : 1;
        _kills.Set(id, (task.StateEntry, count));
        if (count >= 3)
        {
            Report(id, $"{id} has ended, and {Name} still kills it", task.StateEntry, seen.Entry);
        }
    }
}
