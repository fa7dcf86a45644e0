using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Judging;

/// <summary>
/// Says why one framework is not steady, and whether it is to blame. Each poll surveys the tasks,
/// looks for a problem and then for a doubt, and writes both into a <see cref="HealthHistory"/>,
/// from which <see cref="Recovery"/> makes the verdict. A judge sets no timer and writes no entry.
/// docs/contributing/ARCHITECTURE.md defines its words, and docs/reference/VERDICTS.md has its
/// rules.</summary>
internal sealed class Judge
{
    private readonly Simulator _simulator;
    private readonly Presence _presence;
    private readonly TaskKinds _kinds;
    private readonly StatedHealth _health;
    private readonly Excuses _excuses;
    private readonly Responsiveness _answers;
    private readonly HealthRecorder _recorder;
    private readonly CallRate _calls = new();
    private ExpectedWork? _workload;
    private Problem? _workProblem;
    private TaskSurvey _tasks;
    private HealthyTasks _healthy;
    private KeptWeakness _kept = new();

    // Replaces _healthy if the action that is about to run has an effect. After an idle heal, a
    // kill must still count as the answer to the stream that broke just before.
    private HealthyTasks? _healthyForAction;

    // What the baseline's count of services rests on. If that changes, as with "expect set
    // kind=queue" or when a supposed service finishes, the services are counted again.
    private (FrameworkDesign Design, DurationDistribution? RunTime) _countedBy;
    private ServiceBasis _countedOn;
    private TimeSpan _changedAt;

    // How often an upgrade may still restart the time limit. Endless upgrades must get a verdict.
    private int _upgradeStepsLeft;
    private Instant _actionAt;

    // A number of services that the framework may want to reach again.
    private int _earlierReplicas;

    // The framework's live jobs when its stream ended.
    private List<ClusterTask> _liveJobs = [];

    public Judge(
        Framework framework, JudgeSettings expected, Simulator simulator, HealthHistory history)
    {
        _simulator = simulator;
        _presence = new(framework, simulator);
        _presence.Poll(mayChangeId: false);
        _kinds = new(_presence, simulator);
        _healthy = new(simulator);
        _health = new(simulator);
        _excuses = new(_presence, simulator);
        _answers = new(_presence, simulator);
        _recorder = new(history, simulator);
        Jobs = new(_presence, simulator);
        Evidence = new(_presence, _answers, simulator);
        _tasks = new TaskSurvey(framework, simulator, IsService);
        Expect(expected, learnsAnew: false);
        _changedAt = Now;
    }

    public JudgeSettings Expected { get; private set; } = new();

    public Expectation Expectation => _kinds.Expectation;

    public HealthHistory History => _recorder.History;

    public PassEvidence Evidence { get; }

    public JobJudge Jobs { get; }

    public ProblemClocks Clocks { get; private set; } = new();

    /// <summary>The present on the time scale of <see cref="History"/>.</summary>
    public TimeSpan Now => _recorder.Now;

    /// <summary>The master's newest record of the framework.</summary>
    public Framework Framework => _presence.Framework;

    /// <summary>The steady workload that the framework is compared with; null until it is
    /// learned.</summary>
    public WorkComparison? Steady => _workload?.Baseline;

    /// <summary>The user's <c>[framework]</c> settings, which describe the framework's
    /// design.</summary>
    public FrameworkDesign Design => Expectation.Stated;

    /// <summary>Whether a condition or a probe defines when the framework is healthy.</summary>
    public bool HasStatedHealth => !Expected.IsBystander && _health.IsGiven;

    /// <summary>Whether the user has described the framework's expected work, so that the judge
    /// need not learn it by watching.</summary>
    public bool IsWorkStated => HasStatedHealth || Design.Replicas is not null || IsQueue;

    /// <inheritdoc cref="ExpectedWork.TakesCensus"/>
    public bool TakesCensus { get; set; } = true;

    /// <summary>Whether the framework has lost a task or its stream since it was last
    /// steady.</summary>
    public bool HasMetFailure => HasResubscribed || Lost.Any();

    /// <summary>Why the framework was not steady at the last poll; null if it was.</summary>
    public Problem? Problem { get; private set; }

    /// <summary>What is wrong right now. Unlike <see cref="Problem"/>, it leaves out a healthy task
    /// that was killed and runs again.</summary>
    public Problem? PresentProblem =>
        Problem is { IsOfHealthyTask: true } && Jobs.Harm is null ? _workProblem : Problem;

    /// <summary>The tasks that failed their health checks at the last poll; null for none.
    /// </summary>
    public Problem? Unhealthy => HasEnded ? null : _tasks.DescribeUnhealthy();

    /// <summary>What looks wrong, but may be the framework's design; null for nothing. It rules out
    /// a pass while it lasts, and never fails the framework. The user's own condition decides in
    /// its place.</summary>
    public Problem? Suspicion =>
        HasStatedHealth || HasEnded || Steady is null ? null : Unhealthy ?? Steady.Suspicion;

    /// <inheritdoc cref="Judgement.Weakness"/>
    public Problem? Weakness =>
        Jobs.Weakness ?? _kept.Find(HasStatedHealth ? null : Steady) ?? Clocks.UnkilledCopy;

    /// <summary>The time until a problem that is weak at worst gets that verdict.</summary>
    public TimeSpan PatienceLeft =>
        (Steady?.Fewer.PossibleDaemon is null ? null : Steady.Fewer.TimeLeft) ?? Jobs.PatienceLeft;

    /// <summary>How many services ran at the last poll.</summary>
    public int Running => _tasks.Running;

    /// <inheritdoc cref="TaskSurvey.Unconfirmed"/>
    public int Unconfirmed => _tasks.Unconfirmed;

    /// <summary>How many services of the baseline neither run nor start.</summary>
    public int Lack => Math.Max(0, (Steady?.Replicas ?? 0) - Running - _tasks.Starting);

    /// <summary>Why the framework is not to blame for its problem; null if it is, or has no
    /// problem.</summary>
    public Doubt? Doubt { get; private set; }

    /// <summary>Whether its process has exited as <see cref="AllowsExit"/> says.</summary>
    public bool HasAllowedExit { get; private set; }

    /// <summary>Whether the framework had left or exited at the last poll.</summary>
    public bool HasEnded { get; private set; }

    /// <inheritdoc cref="TaskKinds.HasJobs"/>
    public bool HasJobs => _kinds.HasJobs;

    /// <summary>Whether the framework runs only jobs, and some of them have not
    /// finished.</summary>
    public bool HasWorkUndone => Steady is { Replicas: 0 } && Undone.Any();

    /// <summary>How long the framework's stream and services have stayed the same.</summary>
    public TimeSpan UnchangedFor => Now - _changedAt;

    private bool HasResubscribed => Framework.ReregisteredAt > _excuses.SteadyAt;

    private bool IsQueue => Expectation is { IsKindKnown: true, Kind: FrameworkKind.Queue };

    private bool IsIdle => Expectation is { IsKindKnown: true, Kind: FrameworkKind.Idle };

    private bool ExpectsWholeJob => Expected.Kind == FrameworkKind.Batch;

    private bool MayGiveUp => !ExpectsWholeJob && Expectation.MayFinish;

    private string Name => Framework.Info.Name;

    private IEnumerable<ClusterTask> Lost =>
        Steady?.Lost ?? Framework.UnreachableTasks.Concat(Framework.CompletedTasks);

    private bool HasNoWork => Steady is { Replicas: 0 } && !Undone.Any();

    private IEnumerable<string> Undone => Jobs.Owed.Union(_liveJobs.Select(job => job.Info.Name));

    /// <summary>Sets what the judge expects in a new test, and forgets earlier harm to healthy
    /// tasks.</summary>
    public void Expect(JudgeSettings expected, bool learnsAnew)
    {
        Expected = expected;
        _kept = new();
        Clocks.ForgetEnded();
        UpdateExpectation();
        Jobs.BeginTest(ExpectsWholeJob);
        if (learnsAnew)
        {
            _workload = null;
        }

        if (learnsAnew || Problem is { IsOfHealthyTask: true })
        {
            _healthy.AllowReplacing();
            _workload?.ForgetCopies();
        }
    }

    /// <summary>After an action, restarts the period for which the framework must stay healthy.
    /// Call <see cref="Poll"/> next.</summary>
    /// <param name="givesWork">Whether the action has given the framework work, and broken
    /// nothing.</param>
    public void OnAction(bool givesWork = false)
    {
        RestartCalmTime();
        _recorder.OnAction();
        _changedAt = Now;
        Evidence.OnAction();
        _answers.OnStep();
        _healthy = _healthyForAction ?? _healthy;
        _healthy.OnAction();
        _excuses.OnAction();
        Jobs.OnAction(isFailure: !givesWork, isNewTest: !Expected.IsOneTest);
        _actionAt = _simulator.Now;
        _upgradeStepsLeft = (Steady?.Replicas ?? 0) + 1;
        if (!Expected.IsOneTest)
        {
            _kept = new();
        }

        // Amid a recovery the earlier stories go on, and need their record.
        if (!Expected.IsOneTest && Problem is null or { Kind: ProblemKind.RecentChange })
        {
            Clocks.ForgetEnded();
        }

        if (givesWork && Problem is not { IsOfHealthyTask: true })
        {
            _healthy.AllowReplacing();
        }
    }

    /// <inheritdoc cref="PollSource.Skip"/>
    public void Skip(TimeSpan span) => _recorder.Skip(span);

    /// <summary>Shortens the judge's time to learn the workload of a framework that has long been
    /// unchanged.</summary>
    public void BackdateLastChange()
    {
        var launches = _tasks.Services.Select(task => task.LaunchedAt);
        var lastChange = launches.Append(Framework.RegisteredAt).Max();
        _recorder.AssumeCalm((_simulator.Now - lastChange) / _simulator.Clock.Speed);
    }

    /// <summary>Takes the framework's workload at the last poll as its baseline.</summary>
    public WorkComparison LearnBaseline()
    {
        _calls.Usual = _calls.Current;
        _recorder.AssumeCalm(UnchangedFor);
        return SetBaseline(learnsWork: true);
    }

    /// <summary>Takes the framework's present workload as its baseline at once, without waiting for
    /// it to stay unchanged.</summary>
    /// <param name="learnsWork">Whether to learn which tasks do the same work.</param>
    /// <param name="earlierReplicas">A number of replicas that the framework may want to reach
    /// again.</param>
    /// <param name="earlier">The baseline of the judge that this one replaces; null for none.
    /// </param>
    public void AssumeBaseline(bool learnsWork, int earlierReplicas, WorkComparison? earlier = null)
    {
        if (Design.Replicas is null)
        {
            _kinds.FollowStatement();
        }

        UpdateJobs(Refresh(HostFacts.Unknown), HostFacts.Unknown);
        _answers.Learn();
        _healthy.Poll(_presence, _tasks, baseline: null);
        _kept = new();
        var before = Steady;
        var steady = before is not null && _simulator.Observers.Failures.IsFollowing
            ? SetBaselineAmidStory(learnsWork)
            : SetBaseline(learnsWork);

        earlier ??= before;
        if (earlier is not null && !steady.IsStated)
        {
            steady.DiscountKeptCopies(earlier);
        }

        _earlierReplicas = earlierReplicas;

        // A recent launch that has answered a failure is no sign of scaling up. Nor is the young
        // age that a framework has at a new master.
        var isComplete = earlier is { MayGrow: false, HasNewApp: false }
            && (steady.Replicas <= earlier.Replicas || earlier.HasChangedAtFailure);
        var realAge = (_simulator.Now - Framework.RegisteredAt) / _simulator.Clock.Speed;
        if (!IsWorkStated)
        {
            steady.MayGrow = steady.Replicas == 0
                || steady.Replicas < earlierReplicas
                || (!isComplete && (realAge < Steadiness.LearningTime || MayBeStarting()));
        }

        _calls.EstimateUsual(Framework.Metrics.AllCalls, realAge, steady.Replicas);
        Problem = FindRecentChange(Design.CalmTime);
        Doubt = null;
        _recorder.Write(this);
        NoteUndone();
    }

    /// <inheritdoc cref="ActionStory.Work"/>
    public SeenWork? DescribeWork() => !IsWorkStated && Steady is { } steady
        ? _tasks.Describe(steady, Expectation.Seen)
        : null;

    /// <summary>Checks before a failure is injected that the user's health condition holds.
    /// Otherwise the failure tests nothing.</summary>
    public void CheckPrecondition() =>
        _excuses.ProblemBefore = HasStatedHealth ? _health.FindProblem(Name) : null;

    /// <inheritdoc cref="Excuses.AllowsExit"/>
    public bool AllowsExit(int code) => HasAllowedExit || _excuses.AllowsExit(code)
        || (code != 0 && MayGiveUp && Jobs.HasGivenUp);

    /// <summary>Lets the judge inspect the framework's state after a simulator turn.</summary>
    public void Poll(HostFacts host)
    {
        var absence = Refresh(host);
        var exitCode = _presence.Stream is null ? host.ExitCode : null;
        if (exitCode is { } code)
        {
            absence = new(ProblemKind.ProcessEnded, Name) { Found = code, IsFinal = true };
        }

        UpdateJobs(absence, host);
        HasEnded = absence is { IsExit: true };
        if (absence is { IsExit: true } && exitCode != 0 && MayGiveUp)
        {
            absence = absence with { Guess = Jobs.GuessAgainstExit };
        }

        HasAllowedExit = exitCode is not null && AllowsExit(exitCode.Value);
        Problem = HasAllowedExit ? Jobs.Harm : Examine(absence, host);
        var ofCapability = Problem is null ? null : _excuses.FindMissingCapability();
        if ((host.MayBeReplaced || ofCapability is not null) && Problem is { IsFinal: true } final)
        {
            Problem = final with { IsFinal = false };
        }

        _excuses.Update();
        Doubt = Problem is { IsFinal: false } problem
            ? ofCapability ?? FindDoubt(problem, host)
            : null;
        if (Doubt is { IsOfRatio: false })
        {
            Jobs.Account.Waits.OnHindered();
        }

        FollowProblems(isPresent: absence is null, host);
        if (absence is null)
        {
            NoteUndone();
        }

        if (Problem is null)
        {
            _excuses.ProblemBefore = null;
            OnSteady();
            var hasOnlyJobs = (HasJobs || IsQueue) && Steady is { Replicas: 0 };
            Evidence.Collect(_workload, _tasks, hasOnlyJobs, Clocks.HasUntestedCopy);
        }

        _recorder.Write(this);
    }

    /// <summary>Whether a task must stay for the framework to be steady. For the whole work of a
    /// batch framework, every task counts.</summary>
    public bool IsService(ClusterTask task) => ExpectsWholeJob || _kinds.IsService(task);

    private void UpdateExpectation()
    {
        var options = _simulator.Options;
        var stated = Expected.Design is { } own ? options.Changes.ApplyTo(own) : options.Design;
        var services = Steady?.Replicas ?? _tasks.Services.Count;
        _kinds.Update(Expected, Expected.IsBystander ? new() : stated, services);
        _healthy.Design = Design;
    }

    /// <summary>Counts the services of the baseline again if the user has changed what they are, or
    /// some have turned out to be jobs. What was lost since the baseline stays lost.</summary>
    private void FollowExpectation()
    {
        var statements = (Design.WithTimeout(null), _simulator.Options.Changes.RunTime);
        var isRestated = statements != _countedBy;
        var hasNewJobs = _kinds.Basis != _countedOn && Steady is { HasJobs: true };
        _countedBy = statements;
        _countedOn = _kinds.Basis;
        if (_workload is not { } workload || !(isRestated || hasNewJobs))
        {
            return;
        }

        _kinds.FollowStatement();
        _tasks = new TaskSurvey(Framework, _simulator, IsService);
        workload.Baseline.Recount(_tasks, Design.Replicas);
        _workload = workload.Restate(Design, HasStatedHealth ? _health : null);
        _healthy.ForgetJobs(IsService);
    }

    private void RestartCalmTime()
    {
        _recorder.OnChange();
        _health.OnChange();
    }

    /// <summary>Whether more services may follow, or wait for an offer.</summary>
    private bool MayBeStarting() => _tasks.Services is not [var task, ..]
        || _tasks.HasRecentLaunch()
        || new Obstacles(Framework, _simulator).FindLackOfOffers([task]) is not null;

    /// <summary>Updates what is known of the framework's stream, tasks and calls.</summary>
    /// <returns>Why the framework is absent; null if it is present.</returns>
    private Problem? Refresh(HostFacts host)
    {
        _healthyForAction = null;
        var hasFailureStepped = _recorder.BeginPoll();
        var streamBefore = _presence.Stream;
        var runningBefore = _tasks.RunningFingerprint;
        if (streamBefore is not null)
        {
            // A job may have finished between the last poll and the end of the stream.
            _liveJobs.RemoveAll(job => job.State == TaskState.Finished);
        }

        // A framework without any launch may change its id: its first SUBSCRIBE may time out before
        // it has read the id.
        var isUnused = Steady is null && Framework is { Launches: 0, Tasks.Count: 0 };
        var keepsTasks = Expected.Kind is not (FrameworkKind.Batch or FrameworkKind.Idle);
        var mayChangeId = !keepsTasks || (HasNoWork && !IsQueue) || isUnused;
        var absence = _presence.Poll(mayChangeId);
        SurveyTasks();
        var isTested = Expected is { IsBystander: false, OnlyWatches: false };
        _health.Update(Framework, isTested, Expectation.LacksRunTime);
        _calls.Sample(Now, Framework.Metrics.AllCalls);

        // If the user defined a health condition, tasks may come and go as long as it holds.
        var followsTasks = !HasStatedHealth || ExpectsWholeJob;
        var haveTasksChanged = followsTasks && _tasks.RunningFingerprint != runningBefore;
        var hasChanged = _presence.Stream != streamBefore || haveTasksChanged;
        var isStopped = host.IsStopped || (_simulator.Breakpoints.IsStopped && !host.SkipsStop);
        if (hasChanged || absence is not null || isStopped)
        {
            RestartCalmTime();
            _changedAt = Now;
        }

        if (hasFailureStepped || _presence.Stream != streamBefore)
        {
            RestartCalmTime();
            _answers.OnStep();
            Jobs.OnStep();
        }

        _answers.Update();
        return absence;
    }

    private void UpdateJobs(Problem? absence, HostFacts host)
    {
        if (ExpectsWholeJob)
        {
            Jobs.UpdateWholeWork(Design);
        }
        else if (Expected.IgnoresJobs || _kinds.TakesJobsAsServices)
        {
            Jobs.Clear();
        }
        else
        {
            Jobs.Update(Expectation, _tasks, absence, host, _recorder.Unhindered);
        }
    }

    /// <summary>The expectation and the survey depend on each other: the expectation says which
    /// tasks are services, and the tasks show what kind of framework this is.</summary>
    private void SurveyTasks()
    {
        // The user may have stated something since the last poll.
        UpdateExpectation();
        if (Design.Replicas is not null && Steady is null)
        {
            _kinds.FollowStatement();
        }

        // A task that has finished may show that the framework runs jobs.
        _tasks = new TaskSurvey(Framework, _simulator, IsService);
        _kinds.Observe(_tasks, isLearning: Steady is null);
        UpdateExpectation();

        // The baseline may now count fewer services, and that number is part of the expectation.
        FollowExpectation();
        UpdateExpectation();
    }

    private Problem? Examine(Problem? absence, HostFacts host) =>
        ExpectsWholeJob ? ExamineBatchJob(absence, host) : ExamineService(absence);

    private Problem? ExamineService(Problem? absence)
    {
        var hasLeft = Expectation.MayFinish && absence
            is { Kind: ProblemKind.Left }
            or { Kind: ProblemKind.ProcessEnded, Found: 0 };
        if (_workload is not { } workload)
        {
            var hasWorked = Expectation is { IsKindKnown: true, Seen.HasFinishedJob: true };
            return hasLeft && hasWorked && !Undone.Any() ? null : absence ?? ExamineStart();
        }

        workload.TakesCensus = TakesCensus;
        workload.Baseline.ForbidsMore = Expected.CountsServices;
        workload.Baseline.IsProven = Expected.HasRunUndisturbed;
        workload.Baseline.ReplacesUnreachable = Design.UnreachableWait is not null;
        FollowUpgrades(workload.Baseline);
        var shouldRunWork = absence is null && (!IsIdle || HasStatedHealth);
        var workProblem = shouldRunWork ? workload.Examine(Framework, _tasks, Jobs.Problem) : null;
        _workProblem = workProblem;
        FollowNumbers(workload.Baseline);
        var harm = TrackHarm(workload.Baseline, workProblem);
        if (harm is { IsFinal: false })
        {
            _kept.OnNeedlessKill(harm);
            harm = null;
        }

        var hasOnlyJobs = (HasJobs || !IsIdle) && workload.Baseline.Replicas == 0;
        if (hasOnlyJobs && hasLeft && absence is not null)
        {
            // A framework that has only jobs may leave or exit when they are done.
            var isDone = HasNoWork || (Jobs.HasGivenUp && absence.Kind == ProblemKind.Left);
            var undone = isDone ? null : absence.About(_presence.LabelsOf(Undone));
            return undone ?? Jobs.Harm ?? FindUnmetCondition();
        }

        var hasLastingWorkProblem = workProblem is { EndsByItself: false };
        if (!hasLastingWorkProblem && FindAgentAway() is { } agentAway)
        {
            workProblem = agentAway;
        }

        var problem = absence ?? harm ?? workProblem;
        if (problem is not null)
        {
            RestartCalmTime();
            return problem;
        }

        if (workload.Baseline.MayGrow && workload.Baseline.Replicas >= _earlierReplicas
            && UnchangedFor >= Steadiness.LearningTime && !MayBeStarting())
        {
            workload.Baseline.MayGrow = false;
        }

        // The further tasks of an app may yet turn out to be jobs, whose ends a test must await.
        if (workload.Baseline.Growth is null)
        {
            Jobs.OnHealthy(_tasks);
        }

        // A recovery may have a burst of calls, so a flood counts only after the calm time.
        var wasFlooding = Problem is { Kind: ProblemKind.CallFlood };
        var silence = FindSilence();
        return _answers.FindLateAcknowledgement()
            ?? (wasFlooding ? _calls.FindFlood(Name) : null)
            ?? (silence is { Kind: ProblemKind.Unanswered } ? silence : null)
            ?? FindRecentChange(Design.CalmTime)
            ?? silence
            ?? _calls.FindFlood(Name);
    }

    private void FollowNumbers(WorkComparison baseline)
    {
        var passed = Doubt is { IsOfRatio: true } ? _recorder.Ran : _recorder.Unhindered;
        var isTimed = !_simulator.Observers.TimeLimits.AreOff;
        baseline.PassTime(isTimed ? passed : TimeSpan.Zero, Limits.TimeForPass(Design));
        baseline.NoteChange(isAmidFailure: _recorder.IsInFailure || HasResubscribed
            || _simulator.Observers.Failures.IsFollowing);
        _kept.Follow(baseline);
    }

    /// <summary>An upgrade kills healthy tasks on purpose, and takes time for each of them.
    /// </summary>
    private void FollowUpgrades(WorkComparison baseline)
    {
        var upgrades = baseline.Upgrades;
        var killsBefore = upgrades.Kills;
        upgrades.Update(_tasks, TakesCensus);
        if (upgrades.Kills > killsBefore && _upgradeStepsLeft > 0)
        {
            _upgradeStepsLeft--;
            _recorder.RestartLimit();
        }

        // Only an upgrade from before the failure excuses kills. A restarted scheduler that
        // relaunches all tasks with its new port in their commands looks like an upgrade, too.
        var isUpgrading = baseline.IsUpgrading && upgrades.HadBegunBy(_actionAt);
        if (isUpgrading && Design.ReplacesHealthyTasks is not false)
        {
            _healthy.AllowReplacing();
        }
    }

    /// <summary>A framework that hangs keeps its tasks, so during a failure it must also answer its
    /// offers. Between failures, the judge learns whether it holds them by design.</summary>
    private Problem? FindSilence()
    {
        if (_recorder.IsInFailure)
        {
            return _answers.FindProblem();
        }

        _answers.Learn();
        return null;
    }

    /// <summary>Detects that the framework has killed or relaunched healthy tasks that no failure
    /// affected.</summary>
    private Problem? TrackHarm(WorkComparison baseline, Problem? workProblem)
    {
        if (Expected.MayReplaceTasks)
        {
            return null;
        }

        var harm = _healthy.Poll(_presence, _tasks, baseline);
        if (harm is not { Guess: not Guess.None } || !HasStatedHealth)
        {
            return harm;
        }

        Evidence.ToleratedKills = harm.Tasks;
        return _healthy.HasHurtStatedHealth(Framework, workProblem) ? harm : null;
    }

    /// <summary>Why the framework's steady workload cannot be learned yet; null if it
    /// can.</summary>
    private Problem? ExamineStart()
    {
        _answers.Learn();
        _kinds.Learn(Expected.IgnoresJobs);
        _tasks = new TaskSurvey(Framework, _simulator, IsService);
        if (_health.FindProblem(Name) is { } unhealthy)
        {
            RestartCalmTime();
            return unhealthy;
        }

        var learning = new Learning(this, _kinds);
        if (!IsIdle && learning.FindWrongReplicas(_tasks) is { } wrong)
        {
            return wrong;
        }

        if (_tasks.Busy is { } busy)
        {
            return WorkComparison.Changing(busy);
        }

        return _answers.FindLateAcknowledgement() ?? FindRecentChange(learning.FindTime());
    }

    private Problem? ExamineBatchJob(Problem? absence, HostFacts host)
    {
        var batch = new BatchJob(_presence, Expected.Job, Jobs.DescribeRun(host.ExitCode));
        var harm = Expected.Job is null ? null : Jobs.Harm;
        if ((harm ?? batch.Examine(absence, host)) is { } problem)
        {
            return problem;
        }

        var hasExited = absence is { Kind: ProblemKind.ProcessEnded };
        if (hasExited || (Framework.HasLeft && !host.HasProcess))
        {
            return FindUnmetCondition();
        }

        var unhealthy = HasStatedHealth ? _health.FindProblem(Name) : null;
        var quietTime = Expected.Job is null ? Steadiness.JobEndTime : Design.CalmTime;
        return unhealthy ?? FindRecentChange(quietTime);
    }

    /// <summary>Checks the health condition of a framework that has left. It can no longer be
    /// probed, so a probe that passed earlier is enough.</summary>
    private Problem? FindUnmetCondition()
    {
        var unmet = HasStatedHealth ? _health.FindProblem(Name) : null;
        return unmet is { Kind: ProblemKind.ProbeFailed } && _health.HasProbeHeld ? null : unmet;
    }

    private Problem? FindAgentAway() => _tasks.Away is { } task
        ? new Problem(ProblemKind.AgentAway, Name).About(task.Label)
        : null;

    private Problem? FindRecentChange(TimeSpan calm)
    {
        if (_recorder.FindLackOfCalm(calm, this) is { } lack)
        {
            _health.OnCalmTimeLeft(_tasks);
            return lack;
        }

        var pending = HasStatedHealth ? _health.TrackPending() : null;
        return pending is null ? null : new(ProblemKind.RecentChange, Name) { Detail = pending };
    }

    private Doubt? FindDoubt(Problem problem, HostFacts host)
    {
        var tasks = _healthy.Tasks.Union(Lost);
        var agents = tasks.Select(task => task.Agent).Concat(Jobs.AgentsOfLost);
        var doubt = _excuses.Find(problem, host, _tasks, tasks, Steady?.Known)
            ?? _excuses.FindWait(problem, Design, agents);
        var mayBeDone = problem.Kind == ProblemKind.NotSubscribed && HasJobs && HasNoWork
            && !IsWorkStated && !Design.SpeaksOfJobs();
        return doubt is null && mayBeDone ? new Doubt(DoubtKind.MayBeDone, Name) : doubt;
    }

    private void FollowProblems(bool isPresent, HostFacts host)
    {
        var copies = _workload?.ListCopies(_tasks).FindAll(tasks => tasks.Length > 1) ?? [];
        var canKill = copies is not [] && isPresent && !_simulator.Observers.TimeLimits.AreOff
            && FindDoubt(new(ProblemKind.WorkTwice, Name), host) is null;
        Clocks.FollowCopies(copies, Now, _recorder.Ran, canKill);

        // The further tasks of a framework that keeps its copies are no sign of its start.
        Steady?.MayGrow &= Clocks.UnkilledCopy is null;
        if (isPresent)
        {
            Clocks.FollowMissing(FindMissing(), Now);
            Clocks.FollowSurplus(_workProblem is { Kind: ProblemKind.TooManyTasks }, Now);
        }
    }

    /// <summary>The ended tasks for whose replacements the time limit runs.</summary>
    private IEnumerable<ClusterTask> FindMissing()
    {
        if (_workProblem is not { Damage: Damage.Lost })
        {
            return [];
        }

        Problem?[] problems = [_workProblem, Jobs.Problem];
        var names = problems.SelectMany(one => one is { AtWorst: null } ? one.Tasks : [])
            .ToHashSet();
        var named = Framework.Succession.Ended
            .Where(task => names.Contains(task.Id.Value) || names.Contains(task.Info.Name));
        var lacksService = Lack > 0 || Steady?.HasOtherTasks(_tasks) is true;
        var services = lacksService ? Framework.Succession.Open.Where(IsService) : [];
        return named.Union(services).Where(task => task.OverAt >= _excuses.SteadyAt);
    }

    private WorkComparison SetBaseline(bool learnsWork)
    {
        Clocks = new();

        // Before the first action, nothing has given the framework a reason to kill a task.
        if (_simulator.Observers.Failures.IsEmpty
            && Framework.CompletedTasks.Any(task => task.IsKillAsked))
        {
            _healthy.KillsByDesign = true;
        }

        var baseline = new WorkComparison(_presence, _simulator, _tasks, IsService, learnsWork);
        baseline.Replicas = Design.Replicas ?? baseline.Replicas;
        baseline.IsStated = Design.Replicas is not null;
        var health = HasStatedHealth ? _health : null;
        _workload = new ExpectedWork(baseline, Design, health, IsService, _simulator.Now);
        UpdateExpectation();
        OnSteady();
        return baseline;
    }

    private WorkComparison SetBaselineAmidStory(bool learnsWork)
    {
        var ofStory = _healthy;
        _healthy = new(_simulator) { KillsByDesign = ofStory.KillsByDesign };
        var baseline = SetBaseline(learnsWork);
        _healthyForAction = _healthy;
        _healthy = ofStory;
        return baseline;
    }

    private void OnSteady()
    {
        _excuses.OnSteady();
        _healthy.OnSteady(_tasks, _presence);
        _workload?.OnSteady(_simulator.Now);
        Jobs.OnSteady();
    }

    private void NoteUndone() =>
        _liveJobs = Expected.IgnoresJobs ? [] : _tasks.Jobs.FindAll(job => !job.IsKillAsked);
}
