namespace MesosMock.Simulation.Lint;

internal sealed class SubNoFailover : AttemptRule
{
    private SeenStream? _reported;

    public override LintRuleInfo Info => field ??= new()
    {
        Id = "SUB-NO-FAILOVER",
        Severity = Severity.Warning,
        Fires = "A stream ends without TEARDOWN, running tasks are killed because failover_timeout "
            + "is 0, and a framework of that name subscribes within 60 s.",
        Spares = "The framework does not return; no task was running; the stream ended with ERROR.",
        Remedy = "Set failover_timeout to your longest expected outage, such as a week.",
        Source = HighAvailability,
    };

    public override void OnAttempt(Attempt attempt)
    {
        var old = Caller.Frameworks.LastOrDefault(other => other != attempt.Framework);
        if (Caller.IsShared
            || attempt.Follower is not null
            || old is not { Record: { UnregisteredAt: not null, Info.FailoverTimeout: not > 0 } }
            || old.Streams[^1] is not { RunningAtEnd: > 0, Error: null } last
            || attempt.At - last.EndedAt > Repeats.Minute
            || last == _reported)
        {
            return;
        }

        _reported = last;
        Report(new(
            "",
            $"a broken connection killed {Counts.Of(last.RunningAtEnd, "task")} of {Name}, "
            + "since its failover_timeout is 0",
            last.EndEntry,
            attempt.Entry));
    }
}
