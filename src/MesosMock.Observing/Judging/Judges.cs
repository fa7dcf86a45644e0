namespace MesosMock.Observing.Judging;

/// <summary>
/// The judges of all frameworks, for stories and waits. They compare each framework with how it was
/// before an action. The oldest framework is the one under test.
/// </summary>
internal sealed class Judges(Observers observers)
{
    // With more frameworks that have tasks, only a task's name says which work it does.
    private const int CensusFrameworksMax = 8;

    // How much more a poll costs if it compares the work of jobs. Without this factor, polls took
    // 3 % of the processor time of a load in which a tenth of the tasks fails.
    private const int CensusCost = 20;

    private readonly List<WatchedFramework> _watched = [];
    private readonly WorkGlance _glance = new(observers);
    private TimeSpan _nextPollAt;

    // The judge of the tested framework after that has left, until another framework subscribes.
    private Judge? _departed;

    public AwaitedFramework Awaited => field ??= new(observers, this);

    public HealthLines Lines => field ??= new(observers, this);

    /// <summary>The worst weak or failed verdict since the last action on a framework that a
    /// failure has hit, other than the one under test; null for none.</summary>
    public Judgement? BystanderVerdict { get; set; }

    /// <summary>Whether an action has caused the failure, so that a test may be waiting for its
    /// verdict. After a failure by the configuration, waits keep their own judge, and these judges
    /// poll less often.</summary>
    public bool ServesWaits { get; set; }

    /// <summary>The judges that waits may use.</summary>
    public IEnumerable<Judge> ForWaits => ServesWaits ? All : [];

    public PollPauses Pauses => observers.Pauses;

    public bool IsSmallEnoughForCensus =>
        Pauses.Cost <= Steadiness.CensusTasksMax
        && Cluster.FrameworkTable.Known.Count(one => one.Tasks.Count > 0) <= CensusFrameworksMax;

    public IEnumerable<Judge> All => _watched.Select(watched => watched.Judge);

    /// <summary>The judges of the frameworks that the open stories are about.</summary>
    public IEnumerable<Judge> OfHit =>
        _watched.Where(watched => !watched.IsSpared).Select(watched => watched.Judge);

    /// <inheritdoc cref="WatchedFramework.IsAway"/>
    public bool IsTestedAway => _watched is [{ IsAway: true }];

    /// <summary>Whether a sentence must say which framework it is about.</summary>
    public bool AreSeveral => Owners.AreSeveral(
        Cluster.FrameworkTable.Names.Concat(All.Select(judge => judge.Framework.Info.Name)));

    /// <summary>The framework under test; null without one.</summary>
    public Framework? Tested => All.FirstOrDefault()?.Framework
        ?? Cluster.FrameworkTable.Known.FirstOrDefault(known => known.HasSubscribed);

    /// <summary>Its judge, also after it has left; null without one.</summary>
    public Judge? TestedJudge => All.FirstOrDefault() ?? _departed;

    /// <summary>Whether enough time has passed for the judges to poll again without slowing the
    /// cluster.</summary>
    public bool MayPoll => observers.RealTime.Now >= _nextPollAt;

    private IClusterFacts Cluster => observers.Cluster;

    /// <inheritdoc cref="Decision.IsLate"/>
    public bool IsLate(Predicate<Judge> isMeant) =>
        _watched.Exists(watched => watched.IsLate && isMeant(watched.Judge));

    /// <summary>The oldest judge of some frameworks, also after the tested one has left; null for
    /// none.</summary>
    public Judge? FindFirst(Func<Judge, bool> isMeant) =>
        All.Append(_departed).OfType<Judge>().FirstOrDefault(isMeant);

    /// <summary>Takes the present state of each framework as its baseline.</summary>
    /// <param name="learnsWork">Whether to learn which tasks do the same work.</param>
    public void AssumeBaselines(bool learnsWork)
    {
        PlanNextPoll();
        Lines.OnStoriesOver();
        var takesCensus = IsSmallEnoughForCensus;
        KeepFailedBaselineForWaits();
        var shared = ServesWaits ? FindSharedJudge(isBeforeAction: learnsWork) : null;
        _departed = _watched is [{ HasFailed: false } first, ..] ? first.Judge : _departed;
        _watched.RemoveAll(watched => !watched.Judge.Framework.CanAnswer);
        _watched.RemoveAll(watched => watched.Judge.Framework == shared?.Framework);
        if (shared is not null)
        {
            _watched.Insert(0, new WatchedFramework(shared));
        }

        foreach (var watched in _watched.Where(watched => watched.Judge != shared))
        {
            Renew(watched, learnsWork && takesCensus);
        }

        AddNewFrameworks(learnsWork && takesCensus);
    }

    /// <summary>Notes the frameworks whose stories have all ended since the last poll.</summary>
    public void Spare(Predicate<Judge> isOver) =>
        _watched.ForEach(watched => watched.IsSpared |= isOver(watched.Judge));

    /// <summary>A failure is about to hit frameworks that no open story is about. What those have
    /// done meanwhile was their own business, so they get new baselines.</summary>
    public void RenewSpared(Predicate<Judge> isHit)
    {
        foreach (var watched in _watched.FindAll(one => one.IsSpared && isHit(one.Judge)))
        {
            watched.IsSpared = false;
            if (watched == _watched[0])
            {
                KeepFailedBaselineForWaits();
            }

            if (!watched.Judge.Framework.CanAnswer)
            {
                _watched.Remove(watched);
            }
            else if (watched.Judge != Awaited.HealthyJudge)
            {
                Renew(watched, IsSmallEnoughForCensus);
            }
        }
    }

    /// <summary>Takes the baseline of a framework that has left its tasks running, if no other is
    /// subscribed. When it comes back, it must replace what it has lost meanwhile.</summary>
    public void WatchAbsentFramework()
    {
        var framework = Cluster.FrameworkTable.Known
            .LastOrDefault(known => known is { HasSubscribed: true, Tasks.Count: > 0 });
        if (_watched is [] && framework is not null)
        {
            Watch(framework, IsSmallEnoughForCensus).IsAway = true;
        }
    }

    /// <summary>Nobody waits for an absent framework once it is removed, or another one has come.
    /// </summary>
    public bool IsAbsenceFinal()
    {
        if (_watched is not [{ IsAway: true, Judge.Framework: var absent }])
        {
            return false;
        }

        var present = Cluster.FrameworkTable.Known.FirstOrDefault(known => known.CanAnswer);
        return present is null ? absent.UnregisteredAt is not null : present.Id != absent.Id;
    }

    /// <summary>What is seen of the tested framework, for people to read.</summary>
    public TestedWork Observe()
    {
        if (_watched is [var tested, ..])
        {
            var seen = tested.Judge.Expectation.Seen;
            var services = Math.Max(seen.Services, tested.ReplicasAtFailure);
            var hasOnlyJobs = seen.HasOnlyJobs && services == 0;
            var work = seen with { Services = services, HasOnlyJobs = hasOnlyJobs };
            return new(tested.Judge.Framework.Id, work);
        }

        if (Tested is not { } framework)
        {
            return new(Framework: null, SeenWork.Of(Cluster.Options));
        }

        return new(framework.Id, _glance.Take(framework));
    }

    /// <inheritdoc cref="ActionStory.Work"/>
    public SeenWork? DescribeWork()
    {
        if (_watched.FirstOrDefault() is not { } tested
            || tested.Judge.DescribeWork() is not { } work)
        {
            return null;
        }

        // If an earlier failure has left two of three services, a replay still starts with three.
        var before = tested.ReplicasAtFailure;
        return before > work.Services ? work with { Running = before, Services = before } : work;
    }

    /// <summary>An action has run, so the time limits for recovery begin anew.</summary>
    /// <param name="isHit">Chooses the frameworks whose limits do so; null for all.</param>
    public void OnAction(Predicate<Judge>? isHit = null)
    {
        BystanderVerdict = null;
        foreach (var watched in _watched)
        {
            watched.Judge.OnAction();
            if (isHit?.Invoke(watched.Judge) ?? true)
            {
                watched.RestartLimit();
            }
        }
    }

    /// <summary>Handles a delayed effect of an earlier action. A framework gets more time to
    /// recover only if it reacted to the previous effect.</summary>
    /// <param name="wasIdle">Whether no story was open before the effect.</param>
    /// <param name="mayRepeat">Whether the cause fires again and again. It then gives no more time
    /// to the problems that are there already.</param>
    public void OnEffect(bool wasIdle, bool mayRepeat = false)
    {
        foreach (var watched in _watched)
        {
            var problem = watched.Judge.Problem;
            var hasReacted = problem is not null && (problem.IsSettling || watched.HasProgressed);
            if (wasIdle || (hasReacted && !mayRepeat))
            {
                watched.RestartLimit();
            }
            else if (hasReacted)
            {
                watched.OnRepeatedHit();
            }
        }
    }

    /// <summary>The user has answered a question, so the time in which the framework has only had
    /// its difference does not make it slow.</summary>
    public void OnExpectationChanged() => _watched
        .FindAll(watched => watched.Judge is { Problem: null, Differences: not [] })
        .ForEach(watched => watched.RestartLimit());

    /// <summary>Lets the judges inspect the current state of all frameworks.</summary>
    public void Poll()
    {
        PlanNextPoll();
        foreach (var judge in All)
        {
            judge.Poll(observers.Scheduler.FactsFor(judge));
        }

        // Drop departed frameworks that are not to blame: while a verdict stays unclear, any number
        // of batch frameworks may come and go.
        if (_watched.Count > CensusFrameworksMax)
        {
            _watched.RemoveAll(watched => IsGoneWithoutBlame(watched.Judge));
        }

        AddNewFrameworks(learnsWork: false);
        if (ServesWaits)
        {
            Awaited.Poll(isPolled: true);
        }
    }

    /// <summary>Judges the frameworks of the open stories after a poll. No time limit runs for the
    /// others, and their lines on the board watch them as between two stories.</summary>
    /// <param name="isHit">Whether an open story is about a framework.</param>
    /// <param name="changedAt">When tasks or streams last changed.</param>
    public List<(Judge Judge, Judgement Judgement)> Decide(
        Predicate<Judge> isHit, Instant changedAt)
    {
        List<(Judge, Judgement)> judgements = [];
        foreach (var watched in _watched)
        {
            watched.IsSpared = !isHit(watched.Judge);
            if (watched.IsSpared)
            {
                watched.IsLate = false;
                watched.RestartLimit();
            }
            else
            {
                judgements.Add((watched.Judge, Decide(watched)));
            }
        }

        Lines.OnStoryPoll(judgements, changedAt);
        return judgements;
    }

    private void PlanNextPoll()
    {
        var unhurried = Pauses.Uncapped * (IsSmallEnoughForCensus ? CensusCost : 1);
        var pause = ServesWaits ? Pauses.OfVerdicts : unhurried;
        _nextPollAt = observers.RealTime.Now + pause;
    }

    /// <summary>The judge of the waits, so that a story and a wait agree. Null if it still misses a
    /// task of an earlier failure, for which a new story must not fail.</summary>
    private Judge? FindSharedJudge(bool isBeforeAction)
    {
        var staysShared = !isBeforeAction
            && _watched is [{ HasFailed: false } first, ..]
            && first.Judge == Awaited.Judge;
        var judge = staysShared ? Awaited.Judge : Awaited.HealthyJudge;
        return judge is { Framework.CanAnswer: true } ? judge : null;
    }

    private void Renew(WatchedFramework watched, bool learnsWork)
    {
        var framework = watched.Judge.Framework;
        var earlier = watched.Judge.Steady;
        var expected = SettingsOf(framework);
        var isKeptForWaits = watched.Judge == Awaited.Judge;
        if (watched.HasFailed || isKeptForWaits || expected != watched.Judge.Expected)
        {
            watched.Judge = new Judge(framework, expected, observers, new HealthHistory());
        }

        watched.HasFailed = false;
        watched.IsSpared = false;
        watched.Judge.AssumeBaseline(learnsWork, earlier);
        watched.RestartLimit();
    }

    /// <summary>A wait still expects what the tested framework had before it failed.</summary>
    private void KeepFailedBaselineForWaits()
    {
        if (ServesWaits && _watched.FirstOrDefault() is { } tested
            && (tested.HasFailed || tested.Judge.Doubt is { Kind: DoubtKind.TakenOver }))
        {
            Awaited.KeepBaselineOf(tested.Judge);
        }
    }

    private JudgeSettings SettingsOf(Framework framework) =>
        new() { IsBystander = _watched is [var first, ..] && first.Judge.Framework != framework };

    private void AddNewFrameworks(bool learnsWork)
    {
        var judged = All.Select(judge => judge.Framework.Id).ToHashSet();
        foreach (var framework in Cluster.FrameworkTable.Known)
        {
            if (framework.CanAnswer && !judged.Contains(framework.Id))
            {
                Watch(framework, learnsWork);
            }
        }

        _departed = _watched is [] ? _departed : null;
    }

    private WatchedFramework Watch(Framework framework, bool learnsWork)
    {
        var judge = new Judge(framework, SettingsOf(framework), observers, new HealthHistory());
        judge.AssumeBaseline(learnsWork);
        _watched.Add(new WatchedFramework(judge));
        return _watched[^1];
    }

    private static bool IsGoneWithoutBlame(Judge judge)
    {
        var hasLeftInOrder = judge.Framework.HasLeft && judge.Problem is null;
        return hasLeftInOrder || judge.Doubt is { IsFinal: true };
    }

    private Judgement Decide(WatchedFramework watched)
    {
        if (watched.IsAway)
        {
            watched.RestartLimit();
            if (watched.Judge is { Framework.CanAnswer: false, Problem: { } absence })
            {
                return Verdicts.OfEarlierAbsence(absence);
            }

            watched.IsAway = false;
        }

        watched.FollowOldestProblem();
        var limits = observers.TimeLimits;
        var since = limits.AreOff ? watched.Since : Durations.Max(watched.Since, limits.OnSince);
        var question = new RecoveryQuestion(since, limits.OfStories, VerdictPolicy.WholeFailure);
        var decision = Recovery.Decide(watched.Judge.History, question);

        // A story shows a recovery at once, and is opened again by the failure's next step.
        var judgement = decision.SoFar ?? decision.Judgement;
        if (judgement.HasRecovered && watched.Judge.Jobs.AwaitsFlow)
        {
            var wait = new Problem(ProblemKind.RecentChange, watched.Judge.Framework.Info.Name);
            var isSlow = judgement is { Verdict: Verdict.Weak, Difference: null };
            decision = decision with { IsLate = isSlow };
            judgement =
                Verdicts.Postpone(judgement, wait with { Detail = JudgementText.AwaitsFlow });
        }

        if (watched.Judge.Expected.IsBystander)
        {
            judgement = Verdicts.WithoutGuesses(judgement);
        }

        watched.IsLate = decision.IsLate;
        watched.HasFailed = judgement.Verdict == Verdict.Fail;
        if (watched.HasFailed)
        {
            watched.OnFailure();
        }

        var isWorse = watched.HasFailed
            || (judgement.IsRemarkable
                && BystanderVerdict is not ({ Verdict: Verdict.Fail } or { IsAsked: true }));
        if (isWorse && ServesWaits && watched.Judge.Expected.IsBystander)
        {
            BystanderVerdict = judgement;
        }

        return judgement;
    }

    /// <summary>A framework's judge, and the time that the framework has to recover.</summary>
    private sealed class WatchedFramework(Judge judge)
    {
        // The framework's launch count and stream id when its time limit began.
        private (long Launches, string? Stream) _progress = ProgressOf(judge);

        private (int Count, ClusterTask? Example) _servicesAtFailure;
        private TimeSpan _hitAt;

        public Judge Judge { get; set; } = judge;

        /// <summary>When the framework's time limit began.</summary>
        public TimeSpan Since { get; private set; } = judge.Now;

        public bool HasProgressed => _progress != ProgressOf(Judge);

        public bool HasFailed { get; set; }

        public bool IsLate { get; set; }

        /// <summary>Whether no open story was about the framework at the last poll.</summary>
        public bool IsSpared { get; set; }

        /// <summary>Whether the framework has been away since before the failure.</summary>
        public bool IsAway { get; set; }

        /// <summary>The expected replica count when the framework failed to recover. It is kept,
        /// since the unreplaced tasks may still come back, unless they turn out to be jobs.
        /// </summary>
        public int ReplicasAtFailure =>
            _servicesAtFailure is (var count, { } task) && Judge.IsService(task) ? count : 0;

        public void OnFailure()
        {
            if (Judge.Steady is { } steady && steady.Replicas > ReplicasAtFailure)
            {
                _servicesAtFailure = (steady.Replicas, steady.Baseline.Services.FirstOrDefault());
            }
        }

        public void RestartLimit()
        {
            Since = Judge.Now;
            _progress = ProgressOf(Judge);
        }

        public void OnRepeatedHit()
        {
            _hitAt = Judge.Now;
            _progress = ProgressOf(Judge);
            Since = Durations.Max(Since, Judge.OldestSince ?? _hitAt);
        }

        /// <summary>Once the oldest problem has ended, the limit is that of the next one.</summary>
        public void FollowOldestProblem()
        {
            if (Judge.OldestSince is { } oldest)
            {
                Since = Durations.Max(Since, Durations.Min(oldest, _hitAt));
            }
        }

        private static (long Launches, string? Stream) ProgressOf(Judge judge) =>
            (judge.Framework.Launches, judge.Framework.StreamId);
    }
}
