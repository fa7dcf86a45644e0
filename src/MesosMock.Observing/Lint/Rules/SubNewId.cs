namespace MesosMock.Observing.Lint;

internal sealed class SubNewId : AttemptRule
{
    // Abandoned framework ids to check later: a new master learns of their tasks only when the
    // agents re-register.
    private readonly List<(WatchedFramework Old, SeenStream Last, long Entry)> _abandoned = [];

    public override LintRuleInfo Info => field ??= new()
    {
        Id = "SUB-NEW-ID",
        Severity = Severity.Error,
        Fires = "A SUBSCRIBE has no id, while a disconnected framework with the same name, user "
            + "and principal has live tasks.",
        Spares = "Two frameworks of that name were once connected together; the old one was "
            + "removed, got ERROR, or has no task.",
        Remedy = "Store the id of SUBSCRIBED, and send it as framework_id and framework_info.id.",
        Source = HighAvailability,
    };

    public override void OnAttempt(Attempt attempt)
    {
        var isNewFramework = attempt.Id is null && attempt.Framework is not null;
        if (!isNewFramework || Caller.IsShared)
        {
            return;
        }

        _abandoned.Clear();
        foreach (var old in Caller.Frameworks.Where(old => HasSameOwner(old, attempt)))
        {
            _abandoned.Add((old, old.LastStream, attempt.Entry));
        }

        ReportAbandonedTasks();
    }

    public override void OnTick() => ReportAbandonedTasks();

    private void ReportAbandonedTasks()
    {
        _abandoned.RemoveAll(item => Caller.IsShared || !IsAwaySince(item.Old, item.Last));
        foreach (var (old, last, entry) in _abandoned.Where(item => LeftTasks(item.Old)))
        {
            Report(new Claim(
                old.Id.Value,
                $"{Name} came back without its id: nobody looks after "
                    + $"{Counts.Of(old.Record.TaskCounts.Living, "task")} "
                    + $"of its old id {old.Id.Value}",
                last.SubscribedEntry,
                last.EndEntry,
                entry));
        }

        // Each framework is reported once.
        _abandoned.RemoveAll(item => LeftTasks(item.Old));
    }

    private static bool HasSameOwner(WatchedFramework old, Attempt attempt) =>
        old.Record.Info.User == attempt.Info.User
        && old.Record.Info.Principal == attempt.Info.Principal;

    private static bool IsAwaySince(WatchedFramework old, SeenStream last) =>
        old is { Stream: null, Record.UnregisteredAt: null }
        && old.LastStream == last
        && last.Error is null;

    private static bool LeftTasks(WatchedFramework old) =>
        !old.Record.IsConnected && old.Record.TaskCounts.Living > 0;
}
