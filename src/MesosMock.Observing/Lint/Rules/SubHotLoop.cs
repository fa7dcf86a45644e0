namespace MesosMock.Observing.Lint;

internal sealed class SubHotLoop : AttemptRule
{
    private const int FailuresMin = 10;

    private const int Leader = 0;

    // The failed SUBSCRIBEs count as a hot loop if they fit into this window, which allows 1 s
    // between two.
    private static readonly TimeSpan Window = Seconds(FailuresMin - 1);

    // Failed SUBSCRIBEs are counted per master, since asking each master in turn is one attempt.
    private readonly Dictionary<int, Repeats> _failures = [];
    private string? _frameworkId;

    // When the first redirect came after the last SUBSCRIBE that reached the leader; null for none.
    private TimeSpan? _redirectedAt;

    public override LintRuleInfo Info => field ??= new()
    {
        Id = "SUB-HOT-LOOP",
        Severity = Severity.Warning,
        Fires = "10 SUBSCRIBEs to one master fail in a row, less than 1 s apart. Redirects count "
            + "as failures once the framework has not followed one for 2 s.",
        Spares = "A subscription succeeded in between; the pauses have grown to 1 s; a redirect "
            + "that is followed, or that a fault has corrupted.",
        Remedy = "Wait about 1 s, and double the pause after each failure, up to 15 s. Add "
            + "jitter.",
        Source = HttpApi,
        DependsOnTime = true,
    };

    public override void OnAttempt(Attempt attempt)
    {
        var hasSucceeded = attempt.Framework is not null;

        // Failed SUBSCRIBEs without an id may come from many clients that share a framework name,
        // which is no retry loop.
        var isAnonymous = _frameworkId is null && Caller.IsShared;
        if (hasSucceeded || attempt.Id != _frameworkId || isAnonymous)
        {
            _failures.Clear();
            _frameworkId = attempt.Id;
            _redirectedAt = null;
        }

        if (attempt.Follower is null)
        {
            _redirectedAt = null;
        }
        else if (attempt.Follower.IsRedirect)
        {
            _redirectedAt ??= attempt.At;
        }

        if (!hasSucceeded && !MayStillFollowRedirect(attempt))
        {
            CountFailure(attempt);
        }
    }

    private bool MayStillFollowRedirect(Attempt attempt) =>
        attempt.Follower is { IsRedirect: true }
        && _redirectedAt is { } redirectedAt
        && attempt.At - redirectedAt <= WatchedFramework.InFlight;

    private void CountFailure(Attempt attempt)
    {
        var master = attempt.Follower?.Master ?? Leader;
        var failures = _failures.GetValueOrDefault(master)
            .Increment(attempt.At, attempt.Entry, Window);
        var carriedOver = failures.ResetIfReached(FailuresMin);
        _failures[master] = carriedOver;
        if (failures.Count != FailuresMin || failures.PausesGrow)
        {
            return;
        }

        // The answers of a master that does not lead are not in the journal, so the finding's
        // message has to include them.
        var answer = attempt.Follower is { Status: var status }
            ? $"; master {master} answered {status}"
            : "";
        Report(new Claim(
            NoSubject,
            $"{Name} tried to subscribe {FailuresMin} times in {Text(failures.Span)}{answer}",
            failures.FirstEntry,
            attempt.Entry));
    }
}
