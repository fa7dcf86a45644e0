using MesosMock.Protocol.V1;

namespace MesosMock.Observing.Lint;

internal sealed class KillForgotten : FrameworkRule
{
    private static readonly TimeSpan Limit = Seconds(120);

    private readonly Dictionary<TaskId, LostKill> _lostKills = [];

    // Reported in d2iq-archive/marathon#623.
    public override LintRuleInfo Info => field ??= new()
    {
        Id = "KILL-FORGOTTEN",
        Severity = Severity.Error,
        Fires = "A KILL was lost, the task runs for 2 more min, and no KILL follows. If the "
            + "framework reconciles the task, the 2 min count from its first such RECONCILE.",
        Spares = "The task is being killed, however slowly; a fault affected a RECONCILE.",
        Remedy = "Retry a KILL with backoff until you get a terminal state. RECONCILE repeats no "
            + "KILL.",
        Source = "seen in Marathon",
        DependsOnTime = true,
    };

    public override Traffic Watches => Traffic.Kill | Traffic.Reconcile;

    public override void OnCall(in SeenCall seen)
    {
        if (seen.Kill is { } kill)
        {
            if (_lostKills.Remove(kill.TaskId))
            {
                // The framework has retried the lost KILL.
                return;
            }

            var isFirstKill = Framework.Tasks.Find(kill.TaskId) is { IsKillAsked: false };

            // A framework may rely only on a KILL that was answered with 202.
            if (isFirstKill && seen.HasFaultFired && seen.Reply.IsSuccess)
            {
                _lostKills.Add(kill.TaskId, new LostKill(Now, seen.Entry, IsReconciled: false));
            }
        }
        else if (seen.Reconcile is { Tasks.IsEmpty: true })
        {
            foreach (var id in _lostKills.Keys.ToArray())
            {
                OnReconcile(id, seen);
            }
        }

        foreach (var task in seen.Reconcile?.Tasks ?? [])
        {
            OnReconcile(task.TaskId, seen);
        }
    }

    public override Owed? FindOwed(SeenStream stream)
    {
        foreach (var (id, kill) in _lostKills)
        {
            if (Framework.Tasks.Find(id) is { State: TaskState.Running })
            {
                var progress = Progress(Framework.Since(kill.At), Limit);
                return new Owed(kill.Entry, $"no second KILL yet, {progress}");
            }
        }

        return null;
    }

    public override TimeSpan? FindTimeToError(SeenStream stream) => Limit - _lostKills
        .Where(kill => Framework.Tasks.Find(kill.Key) is { State: TaskState.Running })
        .Max(kill => (TimeSpan?)Framework.Since(kill.Value.At));

    public override bool IsWaiting(SeenStream stream) => _lostKills.Count > 0;

    public override void OnTick(SeenStream stream)
    {
        foreach (var (id, (at, entry, _)) in _lostKills)
        {
            if (Framework.Since(at) <= Limit)
            {
                continue;
            }

            _lostKills.Remove(id);
            if (Framework.Tasks.Find(id) is { State: TaskState.Running } task
                && Framework.Tasks.FindRunning(task) is not null)
            {
                var message = $"{Name} asked once to kill {LabelOf(id.Value)}, which still runs";
                Report(new Claim(id.Value, message, entry) { Waited = Limit });
            }
        }
    }

    /// <summary>The answer to a RECONCILE says that the task still runs, so the framework still has
    /// to repeat its KILL.</summary>
    private void OnReconcile(TaskId id, in SeenCall seen)
    {
        if (!_lostKills.TryGetValue(id, out var kill) || kill.IsReconciled)
        {
            return;
        }

        if (seen.HasFaultFired)
        {
            _lostKills.Remove(id);
            return;
        }

        _lostKills[id] = kill with { At = Now, IsReconciled = true };
    }

    private sealed record LostKill(TimeSpan At, long Entry, bool IsReconciled);
}
