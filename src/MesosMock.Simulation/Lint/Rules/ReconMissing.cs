namespace MesosMock.Simulation.Lint;

internal sealed class ReconMissing : FrameworkRule
{
    private static readonly TimeSpan Limit = Seconds(120);

    private bool _isOwed;

    public override LintRuleInfo Info => field ??= new()
    {
        Id = "RECON-MISSING",
        Severity = Severity.Warning,
        Fires = "A framework with live tasks subscribes again, and sends no RECONCILE for 2 min. "
            + "This is an error if it has missed the end of a task.",
        Spares = "The first subscription; a framework without tasks.",
        Remedy = "Send RECONCILE after each SUBSCRIBED.",
        Source = Reconciliation,
    };

    public override Traffic Watches => Traffic.Reconcile;

    public override void OnSubscribed(SeenStream stream) => _isOwed = stream.Attempt.Id is not null;

    public override void OnCall(in SeenCall seen) => _isOwed &= seen.Reconcile is null;

    public override Owed? FindOwed(SeenStream stream) =>
        _isOwed && Framework.Record.TaskCounts.Living > 0
            ? new(
                stream.SubscribedEntry,
                $"no RECONCILE yet, {Progress(Framework.Since(stream.SubscribedAt), Limit)}")
            : null;

    public override void OnTick(SeenStream stream)
    {
        if (!_isOwed || Framework.Since(stream.SubscribedAt) <= Limit)
        {
            return;
        }

        _isOwed = false;
        var message = $"{Name} did not reconcile after it reconnected";
        if (Framework.Tasks.FindUnreportedEnd() is { } ended && ended.ToldAt < stream.SubscribedAt)
        {
            message += $", and does not know that {ended.Id.Value} has ended";
            Report(new("", message, ended.StateEntry, stream.SubscribedEntry)
            {
                Severity = Severity.Error,
            });
        }
        else if (Framework.Tasks.All.Any(task => task.LaunchedAt < stream.Attempt.At
            && task is { IsLive: true, IsDisturbed: false }
                and not { State: null, IsLaunchIntercepted: true }))
        {
            Report("", message, stream.SubscribedEntry);
        }
    }
}
