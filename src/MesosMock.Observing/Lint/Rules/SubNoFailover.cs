namespace MesosMock.Observing.Lint;

internal sealed class SubNoFailover : AttemptRule
{
    private SeenStream? _reportedStream;

    public override LintRuleInfo Info => field ??= new()
    {
        Id = "SUB-NO-FAILOVER",
        Severity = Severity.Warning,
        Fires = "A stream ends without TEARDOWN, running tasks are killed because failover_timeout "
            + "is 0, and a framework of that name subscribes within 60 s.",
        Spares = "The framework does not return; no task was running; the stream ended with ERROR.",
        Remedy = "Set failover_timeout to your longest expected outage, such as a week, and "
            + "subscribe again with your framework id.",
        Source = HighAvailability,
    };

    public override void OnAttempt(Attempt attempt)
    {
        if (Caller.IsShared || attempt.Follower is not null)
        {
            return;
        }

        var predecessor = Caller.Frameworks.LastOrDefault(other => other != attempt.Framework);
        if (predecessor is null || !WasRemovedWithoutTimeout(predecessor.Record))
        {
            return;
        }

        var lastStream = predecessor.LastStream;
        var brokeWithTasks = lastStream.RunningAtEnd > 0 && lastStream.Error is null;
        var isLongAgo = attempt.At - lastStream.EndedAt > Repeats.Minute;
        if (!brokeWithTasks || isLongAgo || lastStream == _reportedStream)
        {
            return;
        }

        _reportedStream = lastStream;
        Report(new Claim(
            NoSubject,
            $"a broken connection killed {Counts.Of(lastStream.RunningAtEnd, "task")} of {Name}, "
            + "since its failover_timeout is 0",
            lastStream.EndEntry,
            attempt.Entry));
    }

    private static bool WasRemovedWithoutTimeout(Framework record)
    {
        var hasTimeout = record.Info.FailoverTimeout > 0;
        return record.UnregisteredAt is not null && !hasTimeout;
    }
}
