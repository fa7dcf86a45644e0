namespace MesosMock.Observing.Judging;

/// <summary>
/// The framework that a wait for <c>steady</c> refers to: the oldest one. Its baseline follows the
/// workload while nothing is broken, and is frozen from a failure until the recovery. The stories
/// share its judge, except while that learns its baseline or waits for a recovery that has failed.
/// </summary>
internal sealed class AwaitedFramework(Observers observers, Judges judges)
{
    // While no wait for steady is under way, the framework need not be judged after each turn.
    private static readonly TimeSpan IdlePause = TimeSpan.FromMilliseconds(100);

    // The history of the time in which no framework has subscribed.
    private readonly HealthHistory _absence = new();

    private bool _isWanted;
    private bool _hasBaseline;
    private bool _isDisturbed;
    private TimeSpan _polledAt = TimeSpan.MinValue;
    private TimeSpan _pause;
    private TimeSpan _idlePause;

    /// <summary>The awaited framework's judge; null before the first wait for steady, and without a
    /// framework.</summary>
    public Judge? Judge { get; private set; }

    /// <summary>The judge, if it has a baseline that fits the framework's present tasks; else
    /// null.</summary>
    public Judge? HealthyJudge =>
        _hasBaseline && Judge?.Problem is null or { Kind: ProblemKind.RecentChange } ? Judge : null;

    /// <summary>The journal entry up to which a wait has had its verdict.</summary>
    public long JudgedUpTo
    {
        get;
        set
        {
            field = value;
            JudgedAt = observers.Cluster.Now;
        }
    }

    /// <summary>When that was; null before.</summary>
    public Instant? JudgedAt { get; private set; }

    public HealthHistory History =>
        (Judge ?? judges.ForWaits.FirstOrDefault())?.History ?? _absence;

    /// <summary>Whether the framework has left or exited, so that a wait may be meant for the next
    /// one.</summary>
    public bool IsGone => History.Last?.Problem is { IsExit: true };

    // Created at its first use, since it reads observers that do not exist before.
    private PollSource AbsencePolls => field ??= new(observers);

    private TimeSpan Now => observers.RealTime.Now;

    private bool AreStoriesOpen => observers.Failures.IsFollowing;

    public void BeforeAction()
    {
        PollBetweenWaits(judges.IsSmallEnoughForCensus ? TimeSpan.Zero : _idlePause);
        if (!_hasBaseline)
        {
            // The stories' judge takes the baseline for this action.
            Judge = null;
        }
        else if (HasNewWorkload() || HasOutdatedBaseline())
        {
            Judge?.AssumeBaseline(judges.IsSmallEnoughForCensus);
        }
    }

    public void AfterAction()
    {
        _isDisturbed = true;
        Judge?.OnAction();

        // Poll again at once, so that the next wait for steady does not get the verdict from before
        // the action.
        _pause = TimeSpan.Zero;
    }

    /// <summary>Keeps the baseline from before a failure, unless there is one already.</summary>
    public void KeepBaselineOf(Judge judge)
    {
        if (!_hasBaseline)
        {
            Judge = judge;
            _hasBaseline = true;
            _isDisturbed = true;
        }
    }

    public void OnTurnEnded()
    {
        if (!AreStoriesOpen)
        {
            PollBetweenWaits(_idlePause);
        }
    }

    /// <summary>Brings the history up to date for a wait. While stories are open, their polls do
    /// that.</summary>
    public void OnAwaited()
    {
        var isFirstPoll = !_isWanted || (Judge is null && !AreStoriesOpen);
        _isWanted = true;
        if (isFirstPoll || (!AreStoriesOpen && Now >= _polledAt + _pause))
        {
            Poll(isPolled: false);
        }
    }

    /// <summary>The verdict on the awaited framework. A pass also needs the other frameworks that
    /// the failure has hit to have recovered.</summary>
    public Decision Decide(RecoveryQuestion question)
    {
        var decision = DecideForAll(question);
        return judges.AreSeveral
            ? decision with { Judgement = ProblemOwners.Name(decision.Judgement) }
            : decision;
    }

    /// <param name="isPolled">Whether the stories have just polled their judges.</param>
    public void Poll(bool isPolled)
    {
        if (!_isWanted && !_hasBaseline)
        {
            return;
        }

        _polledAt = Now;
        _pause = judges.Pauses.OfVerdicts;
        _idlePause = IdlePause + judges.Pauses.Uncapped;
        ChooseFramework();
        if (Judge is not { } judge)
        {
            var absence = new Problem(ProblemKind.NotSubscribed, "the framework");
            _absence.Add(AbsencePolls.Take() with { Problem = absence });
            return;
        }

        if (!isPolled || !judges.All.Contains(judge))
        {
            var facts = observers.Scheduler.FactsFor(judge);
            judge.Poll(facts with { MayBeReplaced = !_hasBaseline });
        }

        if (_hasBaseline)
        {
            FollowWorkload(judge);
        }
        else if (judge.Problem is null)
        {
            judge.LearnBaseline();
            _hasBaseline = true;
            _isDisturbed = false;
        }
    }

    private Decision DecideForAll(RecoveryQuestion question)
    {
        var own = Recovery.Decide(History, question);
        if (!own.Judgement.HasRecovered)
        {
            return own;
        }

        if (judges.BystanderVerdict is { Verdict: Verdict.Fail, Problem: { } failure })
        {
            return Recovery.Failed(failure);
        }

        // Each failure has its own baseline, and its story has what differs from that.
        var failures = observers.Failures;
        var after = question.Policy.IsPrecondition ? null : question.FailuresAfter;
        if (after is not null && failures.FindWorkDoneTwice(after.Value) is { } twice)
        {
            return Recovery.Failed(twice);
        }

        var others = AreStoriesOpen ? judges.OfHit.Where(IsOfOtherFramework) : [];
        var ofOthers = others.Select(other => Recovery.Decide(other.History, question)).ToList();
        if (ofOthers.Find(other => other.SoFar is null) is { } unsteady)
        {
            return unsteady;
        }

        var awaitingFlow = others.Where(other => other.Jobs.AwaitsFlow)
            .Select(other => Recovery.Decide(other.History, question));
        if (awaitingFlow.FirstOrDefault(other => !other.IsFinal) is { } unproven)
        {
            return unproven;
        }

        var ofStories = after is null ? [] : failures.FindDifferences(after.Value);
        var ofBystanders = ofOthers.Select(other => other.SoFar)
            .Prepend(judges.BystanderVerdict)
            .OfType<Judgement>()
            .Where(other => other.IsRemarkable && !question.Policy.IsPrecondition)
            .Select(Verdicts.WithoutGuesses)
            .ToList();
        var pass = ofBystanders.Exists(other => other.Verdict == Verdict.Weak)
            ? Verdicts.Weaken(own.Judgement)
            : own.Judgement;
        var differences = ofStories.Concat(ofBystanders.SelectMany(other => other.Differences));

        return own with { Judgement = Verdicts.WithDifferences(pass, differences) };
    }

    private bool IsOfOtherFramework(Judge other) => other.Framework != Judge?.Framework;

    private void PollBetweenWaits(TimeSpan pause)
    {
        if (_hasBaseline && Now >= _polledAt + pause)
        {
            Poll(isPolled: false);
        }
    }

    private void FollowWorkload(Judge judge)
    {
        var isStable = judge.UnchangedFor >= Steadiness.LearningTime;
        if (judge.Problem is not { } problem)
        {
            _isDisturbed = false;
        }
        else if (AreStoriesOpen || problem.Damage == Damage.Dead || judge.HasMetFailure)
        {
            // A dead framework, or a lost task or stream, freezes the baseline even without an
            // action: the test may restart its framework, and the configuration may have faults.
            _isDisturbed = true;
        }

        // An app that has changed its number at a failure stays unclear until the next action.
        if (HasNewWorkload() && isStable && judge.Steady is { HasChangedAtFailure: false })
        {
            var tasks = Counts.Of(judge.LearnBaseline().Replicas, "task");
            judge.Evidence.Notes = [$"that it meant to change its workload to {tasks}"];
        }
    }

    private bool HasNewWorkload() => !_isDisturbed && !AreStoriesOpen
        && (Judge?.Problem is { Guess: Guess.SameTasks, Found: > 0 }
            || Judge?.Steady is { HasNewNumber: true });

    /// <summary>Whether the next failure is compared with the present, although no wait needs a new
    /// baseline.</summary>
    private bool HasOutdatedBaseline() => !AreStoriesOpen
        && (HealthyJudge is not null || (!_isDisturbed && Judge?.Problem is { AtWorst: not null }));

    /// <summary>Chooses the framework that a wait for steady refers to. One mock may serve several
    /// tests in turn, each with its own framework.</summary>
    private void ChooseFramework()
    {
        // Jobs need no learning, and only the judge of the stories knows which of them were hit.
        // Nor would a new judge know that an app has another number of tasks.
        var ofStories = AreStoriesOpen ? judges.All.FirstOrDefault() : null;
        if (ofStories is { HasJobs: true, Steady.Replicas: 0 } or { Steady.HasNewNumber: true })
        {
            KeepBaselineOf(ofStories);
        }

        // A baseline must not be learned from the tasks of a framework that is still recovering.
        if (!_hasBaseline && ofStories is { Problem: not null })
        {
            Judge = null;
            return;
        }

        if (FindNextFramework() is not { } framework)
        {
            return;
        }

        var history = History.Copy();
        var notes = Judge is null ? judges.ForWaits.FirstOrDefault()?.Evidence.OfLastPass : null;
        if (_hasBaseline)
        {
            // A new framework means that another test begins, so forget the previous test's
            // failures.
            judges.BystanderVerdict = null;
            JudgedUpTo = observers.Cluster.Journal.Last;
        }

        Judge = new Judge(framework, new JudgeSettings(), observers, history);
        Judge.Evidence.Notes = notes ?? [];
        Judge.BackdateLastChange();
        _hasBaseline = false;
    }

    /// <returns>Null if the present judge stays, or there is no framework.</returns>
    private Framework? FindNextFramework()
    {
        var candidates = observers.Cluster.FrameworkTable.Known.Where(known => known.CanAnswer);
        if (Judge?.Framework is not { } current)
        {
            return candidates.FirstOrDefault();
        }

        if (!_hasBaseline)
        {
            return current.CanAnswer ? null : candidates.FirstOrDefault();
        }

        // While a story is open, a TEARDOWN is the framework's answer to the failure, and one that
        // an action has removed may yet return under a new id.
        var isTornDown = current is { UnregisteredAt: not null, HasTimedOut: false };
        return isTornDown && !AreStoriesOpen
            ? candidates.FirstOrDefault(next => next.RegisteredAt >= current.UnregisteredAt)
            : null;
    }
}
