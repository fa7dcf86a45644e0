using MesosMock.Protocol;

namespace MesosMock.Simulation.Lint;

/// <summary>A lint rule about statuses that wait for their acknowledgement.</summary>
internal abstract class AcknowledgementRule : FrameworkRule
{
    private static readonly TimeSpan WarningAfter = Seconds(10);
    private static readonly TimeSpan ErrorAfter = Seconds(30);

    // One status for each task or operation: its agent sends no other status until this one is
    // acknowledged.
    private readonly Dictionary<string, PendingStatus> _pending = [];

    /// <summary>Agents resend the statuses that are still pending on the new stream.</summary>
    public override void OnSubscribed(SeenStream stream) => _pending.Clear();

    public override void OnTick(SeenStream stream)
    {
        if (Simulator.Masters.RefusesCallsOf(Framework.Record))
        {
            // The framework may have tried to acknowledge, and now waits for the status to be
            // resent.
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

    /// <summary>A status was sent; a copy that is sent again changes nothing.</summary>
    protected void OnStatusSent(string id, Bytes uuid, string state, long entry)
    {
        var isResend = _pending.TryGetValue(id, out var status) && status.Uuid == uuid;
        if (!isResend && !Simulator.Masters.RefusesCallsOf(Framework.Record))
        {
            _pending[id] = new PendingStatus(uuid, state, Now, entry, IsWarned: false);
        }
    }

    /// <summary>The framework has tried to acknowledge, whatever became of its call.</summary>
    protected void OnAcknowledged(string id, Bytes uuid)
    {
        // Removing first saves a second lookup in the usual case, where the uuid matches.
        var wasPending = _pending.Remove(id, out var status);
        if (wasPending && status.Uuid != uuid)
        {
            // The call was about another status, so this one is still pending.
            _pending.Add(id, status);
        }
    }

    private void ReportOverdue(string id, PendingStatus status, TimeSpan waited, Severity severity)
    {
        var message = $"{Name} has not acknowledged {status.State} of {id} for {Text(waited)}, "
            + "so later updates of it are held back";
        Report(new Claim(id, message, status.Entry) { Severity = severity });
    }

    private readonly record struct PendingStatus(
        Bytes Uuid, string State, TimeSpan At, long Entry, bool IsWarned);
}
