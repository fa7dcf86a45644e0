using MesosMock.Protocol.V1;

namespace MesosMock.Observing.Lint;

internal sealed class LaunchUnconfirmed : FrameworkRule
{
    private static readonly TimeSpan Limit = Seconds(300);

    private readonly Dictionary<TaskId, (TimeSpan At, long Entry)> _unconfirmed = [];
    private TimeSpan _fullSpeedSince;

    // The launched tasks that still had no status update at the last implicit RECONCILE.
    private TaskId[] _reconciled = [];

    public override LintRuleInfo Info => field ??= new()
    {
        Id = "LAUNCH-UNCONFIRMED",
        Severity = Severity.Warning,
        Fires = "A launch gets no update for 5 min, and no RECONCILE or KILL names the task.",
        Spares = "The framework was disconnected; simulated time is paused or slowed; an implicit "
            + "RECONCILE was followed by a launch, or affected by a fault.",
        Remedy = "Reconcile such a task by its id: an implicit RECONCILE says nothing of a lost "
            + "launch. If the task is unknown or lost, launch it with a new id.",
        Source = Reconciliation,
        DependsOnTime = true,
    };

    public override Traffic Watches =>
        Traffic.Accept | Traffic.Kill | Traffic.Reconcile | Traffic.Update;

    public override void OnCall(in SeenCall seen)
    {
        if (seen is { UsesOffers: true, Reply.IsSuccess: true })
        {
            // The framework may have noticed that these tasks were absent from the RECONCILE
            // answers, and be replacing them now.
            ForgetReconciled();
            foreach (var task in seen.Launches)
            {
                _unconfirmed[task.TaskId] = (Now, seen.Entry);
            }
        }
        else if (seen.Kill is { } kill)
        {
            _unconfirmed.Remove(kill.TaskId);
        }
        else if (seen.Reconcile is { Tasks.IsEmpty: true })
        {
            _reconciled = [.. _unconfirmed.Keys];
            if (seen.HasFaultFired)
            {
                ForgetReconciled();
            }
        }

        foreach (var task in seen.Reconcile?.Tasks ?? [])
        {
            _unconfirmed.Remove(task.TaskId);
        }
    }

    public override void OnEvent(in SeenEvent seen)
    {
        if (seen.Status is { } status)
        {
            _unconfirmed.Remove(status.TaskId);
        }
    }

    public override bool IsWaiting(SeenStream stream) => _unconfirmed.Count > 0;

    public override void OnTick(SeenStream stream)
    {
        // No status update can be expected while simulated time is paused or slowed.
        if (Cluster.Clock.IsPaused || Cluster.Clock.Speed < 1)
        {
            _fullSpeedSince = Now;
        }

        if (Framework.Since(_fullSpeedSince) <= Limit)
        {
            return;
        }

        foreach (var (id, (at, entry)) in _unconfirmed)
        {
            if (Framework.Since(at) > Limit)
            {
                _unconfirmed.Remove(id);
                var task = SubjectOf(id);
                var message =
                    $"{LabelOf(task)} was launched {Text(Now - at)} ago, and has had no update";
                Report(new Claim(task, message, entry) { Waited = Limit });
            }
        }
    }

    private void ForgetReconciled()
    {
        foreach (var id in _reconciled)
        {
            _unconfirmed.Remove(id);
        }

        _reconciled = [];
    }
}
