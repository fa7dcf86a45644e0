using MesosMock.Protocol;

namespace MesosMock.Observing.Lint;

/// <summary>A lint rule about statuses that wait for their acknowledgement.</summary>
internal abstract class AcknowledgementRule : FrameworkRule
{
    private static readonly TimeSpan WarningAfter = Seconds(10);
    private static readonly TimeSpan ErrorAfter = Seconds(30);

    // A younger status is on its way, and would make a story's countdown jump.
    private static readonly TimeSpan UsualDelay = Seconds(1);

    // One status for each task or operation: its agent sends no other status until this one is
    // acknowledged.
    private readonly Dictionary<string, PendingStatus> _pending = [];

    /// <summary>Forgets the unacknowledged statuses at a new subscription, since agents resend them
    /// on the new stream.</summary>
    public override void OnSubscribed(SeenStream stream) => _pending.Clear();

    public override TimeSpan? FindTimeToError(SeenStream stream)
    {
        var oldest = _pending.Values.Max(status => (TimeSpan?)Framework.Since(status.At));
        return oldest >= UsualDelay ? ErrorAfter - oldest : null;
    }

    public override bool IsWaiting(SeenStream stream) => _pending.Count > 0;

    public override void OnTick(SeenStream stream)
    {
        if (Cluster.Masters.RefusesCallsOf(Framework.Record))
        {
            // Forget the unacknowledged updates: while a fault refuses its calls, the framework may
            // have tried to acknowledge, and now waits for a resend.
            _pending.Clear();
        }

        foreach (var (id, status) in _pending)
        {
            var waited = Framework.Since(status.At);
            if (waited > ErrorAfter)
            {
                _pending.Remove(id);
                ReportOverdue(id, status, waited, Severity.Error);
            }
            else if (waited > WarningAfter && !status.IsWarned)
            {
                ReportOverdue(id, status, waited, Severity.Warning);
                _pending[id] = status with { IsWarned = true };
            }
        }
    }

    /// <summary>Starts waiting for a status update's acknowledgement; a resend does not restart the
    /// wait.</summary>
    protected void OnStatusSent(string id, Bytes uuid, string state, long entry)
    {
        var isResend = _pending.TryGetValue(id, out var status) && status.Uuid == uuid;
        if (!isResend && !Cluster.Masters.RefusesCallsOf(Framework.Record))
        {
            _pending[id] = new PendingStatus(uuid, state, Now, entry, IsWarned: false);
        }
    }

    /// <summary>Counts a status as acknowledged once the framework has tried, even if its call
    /// failed.</summary>
    protected void OnAcknowledged(string id, Bytes uuid)
    {
        // Removing first saves a second lookup in the usual case, where the uuid matches.
        var wasPending = _pending.Remove(id, out var status);
        if (wasPending && status.Uuid != uuid)
        {
            // The acknowledgement had another uuid, so this status is still pending.
            _pending.Add(id, status);
        }
    }

    private void ReportOverdue(string id, PendingStatus status, TimeSpan waited, Severity severity)
    {
        var message = $"{Name} has not acknowledged {status.State} of {LabelOf(id)} for "
            + $"{Text(waited)}, so later updates of it are held back";
        Report(new Claim(id, message, status.Entry) { Severity = severity, Waited = waited });
    }

    private readonly record struct PendingStatus(
        Bytes Uuid, string State, TimeSpan At, long Entry, bool IsWarned);
}
