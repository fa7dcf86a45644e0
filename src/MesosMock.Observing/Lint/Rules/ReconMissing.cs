namespace MesosMock.Observing.Lint;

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
        Remedy = "After each SUBSCRIBED, send RECONCILE with the ids of your live tasks. An "
            + "implicit RECONCILE says nothing of tasks that have ended.",
        Source = Reconciliation,
        DependsOnTime = true,
    };

    public override Traffic Watches => Traffic.Reconcile;

    /// <summary>A SUBSCRIBE with a framework id is a resubscription, so a RECONCILE must
    /// follow.</summary>
    public override void OnSubscribed(SeenStream stream) => _isOwed = stream.Attempt.Id is not null;

    public override void OnCall(in SeenCall seen)
    {
        if (seen.Reconcile is not null)
        {
            _isOwed = false;
        }
    }

    public override Owed? FindOwed(SeenStream stream)
    {
        // A task of the new stream needs no RECONCILE, so its launch must not reopen a story.
        if (!_isOwed || (!HasOlderTask(stream) && FindMissedEnd(stream) is null))
        {
            return null;
        }

        var progress = Progress(Framework.Since(stream.SubscribedAt), Limit);
        return new Owed(stream.SubscribedEntry, $"no RECONCILE yet, {progress}");
    }

    public override TimeSpan? FindTimeToError(SeenStream stream) =>
        _isOwed && FindMissedEnd(stream) is not null
            ? Limit - Framework.Since(stream.SubscribedAt)
            : null;

    public override bool IsWaiting(SeenStream stream) => _isOwed;

    public override void OnTick(SeenStream stream)
    {
        if (!_isOwed || Framework.Since(stream.SubscribedAt) <= Limit)
        {
            return;
        }

        _isOwed = false;
        var message = $"{Name} did not reconcile after it reconnected";
        if (FindMissedEnd(stream) is { } ended)
        {
            message += $", and does not know that {LabelOf(ended.Id.Value)} has ended";
            Report(new Claim(NoSubject, message, ended.StateEntry, stream.SubscribedEntry)
            {
                Severity = Severity.Error,
                Waited = Limit,
            });
        }
        else if (HasOlderTask(stream))
        {
            Report(new Claim(NoSubject, message, stream.SubscribedEntry) { Waited = Limit });
        }
    }

    private SeenTask? FindMissedEnd(SeenStream stream) =>
        Framework.Tasks.FindUnreportedEnd() is { } ended && ended.LastUpdateAt < stream.SubscribedAt
            ? ended
            : null;

    private bool HasOlderTask(SeenStream stream) =>
        Framework.Tasks.All.Any(task => NeedsReconciliation(task, stream));

    private static bool NeedsReconciliation(SeenTask task, SeenStream stream)
    {
        var isOlderThanStream = task.LaunchedAt is { } launchedAt && launchedAt < stream.Attempt.At;
        var mayNotExist = task.State is null && task.IsLaunchIntercepted;
        return isOlderThanStream && task.IsLive && !task.IsDisturbed && !mayNotExist;
    }
}
