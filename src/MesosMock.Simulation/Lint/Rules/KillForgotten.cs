using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Lint;

internal sealed class KillForgotten : FrameworkRule
{
    private static readonly TimeSpan Limit = Seconds(120);

    private readonly Dictionary<TaskId, (TimeSpan At, long Entry)> _lost = [];

    public override LintRuleInfo Info => field ??= new()
    {
        Id = "KILL-FORGOTTEN",
        Severity = Severity.Error,
        Fires = "A KILL was lost, the task runs for 2 more min, and no KILL or RECONCILE follows.",
        Spares = "The task is being killed, however slowly.",
        Remedy = "Retry a KILL until you get a terminal state.",
        Source = "d2iq-archive/marathon#623",
    };

    public override Traffic Watches => Traffic.Kill | Traffic.Reconcile;

    public override void OnCall(in SeenCall seen)
    {
        if (seen.Kill is { } kill)
        {
            // A framework may rely only on a KILL that was answered with 202.
            var isRepeated = _lost.Remove(kill.TaskId) || Framework.Tasks.Find(kill.TaskId)
                is not { IsKillAsked: false };
            if (!isRepeated && seen is { IsTouched: true, Reply.IsSuccess: true })
            {
                _lost.Add(kill.TaskId, (Now, seen.Entry));
            }
        }
        else if (seen.Reconcile is { Tasks.IsEmpty: true })
        {
            _lost.Clear();
        }

        foreach (var task in seen.Reconcile?.Tasks ?? [])
        {
            _lost.Remove(task.TaskId);
        }
    }

    public override Owed? FindOwed(SeenStream stream) => _lost
        .Where(lost => Framework.Tasks.Find(lost.Key) is { State: TaskState.Running })
        .Select(lost => new Owed(
            lost.Value.Entry,
            $"no second KILL yet, {Progress(Framework.Since(lost.Value.At), Limit)}"))
        .FirstOrDefault();

    public override void OnTick(SeenStream stream)
    {
        foreach (var (id, (at, entry)) in _lost)
        {
            if (Framework.Since(at) > Limit
                && _lost.Remove(id)
                && Framework.Tasks.Find(id) is { State: TaskState.Running } task
                && Framework.Tasks.FindRunning(task) is not null)
            {
                Report(id.Value, $"{Name} asked once to kill {id.Value}, which still runs", entry);
            }
        }
    }
}
