namespace MesosMock.Simulation.Lint;

internal sealed class SubHotLoop : AttemptRule
{
    private const int FailuresMin = 10;

    // By master, since asking each in turn is one try. The leader has the number 0 here.
    private readonly Dictionary<int, Repeats> _failures = [];
    private string? _id;

    // The first redirect since an attempt has reached the leader; null for none.
    private TimeSpan? _redirectedAt;

    public override LintRuleInfo Info => field ??= new()
    {
        Id = "SUB-HOT-LOOP",
        Severity = Severity.Warning,
        Fires = "10 SUBSCRIBEs to one master fail in a row, less than 1 s apart. Redirects count "
            + "as failures once the framework has not followed one for 2 s.",
        Spares = "A subscription succeeded in between; the pauses have grown to 1 s; a redirect "
            + "that is followed, or that a fault has spoilt.",
        Remedy = "Double the pause after each failure, up to 15 s, and add jitter.",
        Source = HttpApi,
    };

    public override void OnAttempt(Attempt attempt)
    {
        // Many clients of one name may each fail once.
        if (attempt.Framework is not null || attempt.Id != _id || (_id is null && Caller.IsShared))
        {
            _failures.Clear();
            (_id, _redirectedAt) = (attempt.Id, null);
        }

        var isRedirect = attempt.Follower is { IsRedirect: true };
        _redirectedAt = attempt.Follower is null ? null
            : isRedirect ? _redirectedAt ?? attempt.At
            : _redirectedAt;
        if (attempt.Framework is null
            && (!isRedirect || attempt.At - _redirectedAt > WatchedFramework.InFlight))
        {
            CountFailure(attempt);
        }
    }

    private void CountFailure(Attempt attempt)
    {
        var master = attempt.Follower?.Master ?? 0;
        var failures = _failures.GetValueOrDefault(master)
            .With(attempt.At, attempt.Entry, Seconds(FailuresMin - 1));
        _failures[master] = failures.Count < FailuresMin ? failures : default;
        if (failures is not { Count: FailuresMin, PausesGrow: false })
        {
            return;
        }

        // A follower's answers are not in the journal, so the message has to tell them.
        var answer = attempt.Follower is { Status: var status }
            ? $"; master {master} answered {status}"
            : "";
        Report(new(
            "",
            $"{Name} tried to subscribe {FailuresMin} times in {Text(failures.Span)}{answer}",
            failures.FirstEntry,
            attempt.Entry));
    }
}
