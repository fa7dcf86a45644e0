using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Lint;

internal sealed class KillReconnected : FrameworkRule
{
    private readonly Dictionary<string, (TaskInfo Info, long Entry)> _killed = [];
    private Dictionary<string, int>? _copies;
    private int _running;

    public override LintRuleInfo Info => field ??= new()
    {
        Id = "KILL-RECONNECTED",
        Severity = Severity.Warning,
        Fires = "Within 10 s of subscribing again, a framework kills at least two tasks and half "
            + "of its running ones, and then launches the same tasks again.",
        Spares = "The tasks were duplicates or unhealthy; the framework launches nothing, as in a "
            + "shutdown, or another command, container or executor, as in an upgrade.",
        Remedy = "Tasks keep running while you are disconnected: reconcile and adopt them.",
        Source = HighAvailability,
    };

    public override Traffic Watches => Traffic.Use | Traffic.Kill;

    public override void OnSubscribed(SeenStream stream)
    {
        _killed.Clear();
        _running = Framework.Streams.Count > 1
            ? Framework.Record.TaskCounts.Tracked(TaskState.Running)
            : 0;
        _copies = null;
    }

    public override void OnCall(in SeenCall seen)
    {
        if (_running < 2 || Framework.Stream is not { } stream || !seen.IsTaken)
        {
            return;
        }

        var age = Now - stream.SubscribedAt;
        if (age <= Seconds(10) && seen.Kill is { } kill)
        {
            NoteKill(kill.TaskId, stream, seen.Entry);
        }

        if (age <= Repeats.Minute && _killed.Count >= 2 && 2 * _killed.Count >= _running
            && seen.Launches.FirstOrDefault(IsKilledWork) is { } again)
        {
            Report(
                "",
                $"{Name} killed {_killed.Count} of {_running} healthy tasks after it reconnected, "
                    + "and launches them anew",
                stream.SubscribedEntry,
                _killed[again.Name].Entry,
                seen.Entry);
            _running = 0;
        }
    }

    private bool IsKilledWork(TaskInfo task) => _killed.TryGetValue(task.Name, out var killed)
        && task.Command == killed.Info.Command
        && task.Container == killed.Info.Container
        && task.Executor?.Command == killed.Info.Executor?.Command;

    private void NoteKill(TaskId id, SeenStream stream, long entry)
    {
        // Tasks that came back with an agent while it was away are known only to the master.
        _copies ??= Framework.Record.Tasks.Concat(Framework.Record.UnreachableTasks)
            .CountBy(task => task.Info.Name).ToDictionary();
        if (Framework.Tasks.Find(id) is { State: TaskState.Running, Name: { } name } task
            && task is { IsKillAsked: false, IsDisturbed: false }
            && task.StateSince < stream.SubscribedAt
            && _copies.GetValueOrDefault(name) == 1
            && Framework.Record.Tasks.Find(id) is { Healthy: not false, Info: var info })
        {
            _killed[name] = (info, entry);
        }
    }
}
