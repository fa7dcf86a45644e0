namespace MesosMock.Simulation.Lint;

internal sealed class SubNewId : AttemptRule
{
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
        if (attempt is not { Id: null, Framework: not null } || Caller.IsShared)
        {
            return;
        }

        foreach (var old in Caller.Frameworks.Where(framework => IsOrphaned(framework, attempt)))
        {
            var last = old.Streams[^1];
            Report(new(
                old.Id.Value,
                $"{Name} came back without its id: nobody looks after "
                    + $"{Counts.Of(old.Record.TaskCounts.Living, "task")} of {old.Id.Value}",
                last.SubscribedEntry,
                last.EndEntry,
                attempt.Entry));
        }
    }

    private static bool IsOrphaned(WatchedFramework old, Attempt attempt) =>
        old is { Stream: null, Streams: [.., { Error: null }] }
        && old.Record is { IsConnected: false, UnregisteredAt: null, TaskCounts.Living: > 0 }
        && old.Record.Info.User == attempt.Info.User
        && old.Record.Info.Principal == attempt.Info.Principal;
}
