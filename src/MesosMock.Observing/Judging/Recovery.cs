namespace MesosMock.Observing.Judging;

/// <summary>
/// Decides whether a framework has recovered. <see cref="Decide"/> is a pure function of a history
/// and a question: it has no cluster, no clock and no story. An instance lasts for one call.
/// </summary>
internal sealed class Recovery
{
    private const int UnverifiedMax = 8;

    // A shorter standstill does not change what a failure tests.
    private static readonly TimeSpan StandstillMin = TimeSpan.FromSeconds(2);

    private readonly RecoveryQuestion _question;
    private readonly RecoveryTimes _times;
    private readonly List<string> _unverified = [];
    private bool _lacksOnlyCalm;
    private bool _isLate;
    private bool _wasLate;
    private bool _hadDifference;

    // The value of RecoveryTimes.Ran when the framework became steady; null while it is not.
    private TimeSpan? _steadySince;

    private Recovery(RecoveryQuestion question)
    {
        _question = question;
        _times = new(question.Since);
    }

    private Limits Limits => _question.Limits;

    private VerdictPolicy Policy => _question.Policy;

    private bool IsPatienceOver => _times.Elapsed >= _question.Patience;

    private bool IsOverdue => _times.SinceLastPlannedDelay >= 2 * Limits.Timeout;

    /// <summary>Gives the verdict at the history's last poll. A failure stays one, whatever came
    /// later.</summary>
    public static Decision Decide(HealthHistory history, RecoveryQuestion question)
    {
        var recovery = new Recovery(question);
        recovery.ReadFailureSoFar(history);
        var decision = Decision.Open;
        foreach (var poll in history.Since(question.Since))
        {
            decision = recovery.Read(poll);
            if (decision.Judgement.Verdict == Verdict.Fail)
            {
                break;
            }
        }

        var isUntestable = question.Policy.IsPrecondition && decision.LintError is null;
        return isUntestable
            ? decision with { Judgement = Verdicts.OfPrecondition(decision.Judgement) }
            : decision;
    }

    public static Decision Failed(Problem problem) => new(new(Verdict.Fail, problem), true);

    /// <summary>Whether a framework has a problem that it must end itself, and nothing keeps it
    /// from that.</summary>
    public static bool IsOwed(Problem? problem, Doubt? doubt) =>
        problem is { EndsByItself: false } && doubt is null;

    private static bool WaitsForReturn(Problem? problem, PlannedStep? planned) =>
        problem?.Guess == Guess.ReplacesUnreachable && planned is { IsReturn: true };

    /// <summary>Reads the polls between the newest failure and the question. That time does not
    /// count towards the limits. But a test that asks only after an agent's return must still learn
    /// that the framework has waited for it, and replaced nothing.</summary>
    private void ReadFailureSoFar(HealthHistory history)
    {
        var newest = history.Last?.Failures.Newest;
        var ofFailure = history.Polls.Where(poll => poll.Failures.Newest == newest);
        if (newest > _question.FailuresAfter)
        {
            foreach (var poll in ofFailure.TakeWhile(poll => poll.At <= _question.Since))
            {
                _times.Advance(poll, isAgentAway: poll.Failures.Planned is { IsReturn: true });
                var planned = poll.Failures.Planned;
                var waits = poll.Doubt is null && WaitsForReturn(poll.Problem, planned);
                _times.Excuse(waits ? ExcuseKind.WaitsForReturn : ExcuseKind.None);
            }
        }

        _times.BeginQuestion();
    }

    private Decision Read(Poll poll)
    {
        var awaited = poll.StepDueAt - _question.Since <= _question.Horizon
            ? poll.Failures.Planned
            : null;
        _times.Advance(poll, isAgentAway: awaited is { IsReturn: true });

        poll = Policy.IsPrecondition ? poll with { Differences = [] } : WeighLongCopies(poll);
        var lacksCalm = poll.Problem is null && poll.Calm < poll.CalmNeeded;
        var problem = lacksCalm ? poll.LackOfCalm : poll.Problem;
        var decision = problem is null
            ? DecideSteady(poll, awaited)
            : DecideUnsteady(problem, poll, awaited);
        if (decision.Judgement is { Verdict: Verdict.Open or Verdict.Unclear, IsAsked: false })
        {
            // A difference is certain, even if further failures never leave the framework calm.
            var open = decision.Judgement with { Differences = poll.Differences };
            decision = decision with { Judgement = open };
        }

        // A lost job that has made the verdict unclear may yet run again, but late.
        _wasLate |= _hadDifference && poll.Differences is [];
        _hadDifference = poll.Differences.Any(one => one.Damage == Damage.Lost);
        _lacksOnlyCalm = lacksCalm;
        if (poll.LintError is { } mistake && mistake.Entry > _question.LintAfter
            && poll.Doubt is not { Kind: DoubtKind.MissingCapability })
        {
            var failed = Verdicts.Weigh(decision.Judgement, new() { Finding = Severity.Error });
            return new(failed.Judgement, IsFinal: true) { LintError = mistake };
        }

        return decision;
    }

    /// <summary>A step of a scenario may allow more time than a story does.</summary>
    private Poll WeighLongCopies(Poll poll)
    {
        var allowed = Limits.TimeForPass(poll.CalmNeeded).TotalSeconds;
        var kept = poll.Differences.Where(
            one => one.Kind != ProblemKind.CopyLasted || one.Found > allowed);

        return poll.Differences is [] ? poll : poll with { Differences = [.. kept] };
    }

    private Decision DecideSteady(Poll poll, PlannedStep? awaited)
    {
        if (_steadySince is null && !TryBecomeSteady(poll))
        {
            return Failed(poll.LackOfCalm);
        }

        _times.Excuse(ExcuseKind.None);
        if (_times.Ran - _steadySince < _question.Hold)
        {
            return Decision.Open;
        }

        // The time that a difference gets is no sign of a slow framework.
        _isLate &= poll.Differences is [];
        _wasLate |= _isLate;
        var room = UnverifiedMax - _unverified.Count;
        _unverified.AddRange(poll.Unverified.Except(_unverified).Take(room).ToList());
        _times.RestartLimit();

        // An outage also goes on if its end is too far away to be awaited.
        var isFailureOver = awaited is null && poll.Failures.Planned is not { IsReturn: true };
        var soFar = JudgeSoFar(poll, isFailureOver);
        var pending = FindPending(poll, awaited);
        var judgement = pending is null ? Complete(soFar, poll) : new(Verdict.Open, pending);
        return new(judgement, IsFinal: pending is null)
        {
            SoFar = soFar,
            SteadyAfter = _steadySince.GetValueOrDefault(),
            Excuse = judgement.Doubt,
        };
    }

    /// <summary>Finds the moment at which the calm time was over. It may lie between two polls, and
    /// the verdict must not depend on when they came.</summary>
    /// <returns>False if that was too late.</returns>
    private bool TryBecomeSteady(Poll poll)
    {
        var surplus = _lacksOnlyCalm ? poll.Calm - poll.CalmNeeded : TimeSpan.Zero;
        _steadySince = Durations.Max(TimeSpan.Zero, _times.Ran - surplus);
        if (!_lacksOnlyCalm)
        {
            return true;
        }

        var took = _times.IsExcused ? _times.Counted : _times.Counted - surplus;
        _isLate = took > Limits.Prompt;
        return took <= Limits.Timeout + Limits.Grace;
    }

    private Judgement JudgeSoFar(Poll poll, bool isFailureOver)
    {
        // If most of an outage has passed in a stall, the framework had no time to react to it.
        var stood = _times.StoodInOutage;
        var hasMissedOutage = stood >= StandstillMin && stood > _times.RanInOutage;
        if (isFailureOver && hasMissedOutage && !_times.HasRecoveredInOutage && !Limits.AreOff)
        {
            return new(Verdict.Unclear, Doubt: Doubt.OfSlowComputer(stood));
        }

        var hasWaited = _times.Waited > TimeSpan.Zero;
        var hasWaitedLong = hasWaited && _times.Waited >= Limits.Prompt;
        var mayHaveWaitedLong = hasWaitedLong || (hasWaited && Limits.AreOff);
        var hasNeverReplaced = mayHaveWaitedLong && !_times.HasRecoveredInOutage;
        string[] ofWaiting = hasNeverReplaced ? [JudgementText.ReplacesUnreachable] : [];
        var isSlow = _wasLate || (hasWaitedLong && poll.Differences is []);
        var pass = new Judgement(isSlow ? Verdict.Weak : Verdict.Pass)
        {
            Unverified = [.. _unverified, .. ofWaiting],
        };

        return Verdicts.WithDifferences(pass, poll.Differences);
    }

    /// <summary>What the verdict on a steady framework still waits for; null for nothing.</summary>
    private Problem? FindPending(Poll poll, PlannedStep? awaited)
    {
        var isLeftToTest = awaited is { IsDefaultReturn: true } && !Policy.AwaitsDefaultReturn;
        if (Policy.AwaitsEnd && awaited is not null && !isLeftToTest && !poll.HasEnded)
        {
            return new(ProblemKind.FailureNotOver, poll.Framework) { Detail = awaited.Text };
        }

        if (Policy.AwaitsEnd && poll.OwedCall is { } call && !Limits.AreOff)
        {
            return new(ProblemKind.FindingDue, poll.Framework) { Detail = call };
        }

        var hasTime = _times.Elapsed < _question.Horizon && !IsPatienceOver
            && _times.Ran - _steadySince < Limits.Timeout;
        if (poll.WatchesJobs && (Policy.AwaitsEnd || _question.AwaitsJobs) && hasTime)
        {
            return new(ProblemKind.JobNotOver, poll.Framework);
        }

        if (_times.Ran < _question.WatchTime)
        {
            var seconds = _question.WatchTime.TotalSeconds;
            return new(ProblemKind.WatchTooShort, poll.Framework) { Expected = seconds };
        }

        return null;
    }

    /// <summary>Adds to a pass what the failures have not tested.</summary>
    private Judgement Complete(Judgement soFar, Poll poll)
    {
        if (!soFar.HasRecovered)
        {
            return soFar;
        }

        var failures = poll.Failures;
        var after = _question.FailuresAfter ?? long.MaxValue;
        if (Policy.NeedsHit && failures.HasOnlyMissed(after) && soFar.Verdict == Verdict.Pass)
        {
            return new(Verdict.Unclear, Doubt: failures.Miss);
        }

        var pass = Verdicts.WithUntested(
            soFar,
            isNoticed: failures.Newest <= after || failures.NewestNoticed > after,
            failures.NewestShortened > after ? failures.FullOutage : null);
        if (Policy.AwaitsEnd && poll.LacksExitCode)
        {
            pass = Verdicts.With(pass, JudgementText.Exits);
        }

        return Policy.AwaitsEnd ? Verdicts.WithUnseen(pass, failures.Planned) : pass;
    }

    private Decision DecideUnsteady(Problem problem, Poll poll, PlannedStep? awaited)
    {
        _steadySince = null;
        _isLate = _times.Counted >= Limits.Prompt;
        if (problem.IsFinal && !MayBeRevived(problem))
        {
            return Failed(problem);
        }

        if (poll.Doubt is { } doubt)
        {
            var hasKnownEnd = doubt.EndsByItself || awaited is not null;
            _times.Excuse(hasKnownEnd ? ExcuseKind.PlannedDelay : ExcuseKind.Doubt);
            return new(new(Verdict.Unclear, problem, doubt), IsOverdue) { Excuse = doubt };
        }

        // The verdict stays open instead of unclear, since most frameworks will soon replace the
        // unreachable tasks.
        if (Policy.AwaitsEnd && WaitsForReturn(problem, awaited))
        {
            _times.Excuse(ExcuseKind.WaitsForReturn);
            var timeLeft = poll.StepDueAt - poll.At + Limits.Timeout - _times.Counted;
            return StayOpen(problem, problem.AtWorst is null ? timeLeft : null);
        }

        _times.Excuse(ExcuseKind.None);
        var limit = problem.IsSettling ? Limits.Timeout + Limits.Grace : Limits.Timeout;
        var isOutOfTime = _times.Counted >= limit || IsPatienceOver;
        Problem[] differences = problem switch
        {
            { AtWorst: { } atWorst } => [atWorst, .. poll.Differences],
            { IsSettling: true } => [.. poll.Differences],
            _ => [],
        };
        if (differences is not [] && isOutOfTime && limit > TimeSpan.Zero)
        {
            var asked = Verdicts.WithDifferences(new(Verdict.Pass), differences);
            return new(asked, IsFinal: true) { SoFar = asked, SteadyAfter = _times.Ran };
        }

        if (_times.Counted >= limit)
        {
            return Failed(problem);
        }

        if (IsOverdue && _times.Lost > _times.Excused)
        {
            var slow = Doubt.OfSlowComputer(_times.Lost);
            return new(new(Verdict.Unclear, problem, slow), IsFinal: true) { Excuse = slow };
        }

        var patience = problem.AtWorst is null ? limit : poll.PatienceLeft;
        return StayOpen(problem, Durations.Min(limit - _times.Counted, patience));
    }

    private bool MayBeRevived(Problem problem) => _question.Revival switch
    {
        Revival.Any => true,
        Revival.AfterExit => problem.IsExit,
        _ => false,
    };

    private Decision StayOpen(Problem problem, TimeSpan? timeLeft)
    {
        var excused = _times.Excused + _times.Lost;
        var wasNearlySteady = excused > TimeSpan.Zero && problem.EndsByItself;
        var isUsedUp = (excused > _times.Elapsed / 2 || wasNearlySteady) && !problem.IsExit;
        var countdown = Limits.AreOff ? null : timeLeft;
        return new(new(Verdict.Open, problem) { TimeLeft = countdown }, IsFinal: false)
        {
            IsLate = problem.Kind == ProblemKind.RecentChange
                && _times.Counted + problem.CalmLeft > Limits.Prompt,
            Excuse = isUsedUp ? ExplainUsedUpTime() : null,
        };
    }

    private Doubt ExplainUsedUpTime() => _times.Lost > _times.Excused
        ? Doubt.OfSlowComputer(_times.Lost)
        : new(DoubtKind.TimeUsedUp, SpanText.Rough(_times.Excused + _times.Lost));
}
