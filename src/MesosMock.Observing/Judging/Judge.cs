using MesosMock.Protocol.V1;

namespace MesosMock.Observing.Judging;

/// <summary>
/// Says why one framework is not steady, and whether it is to blame. Each poll surveys the tasks,
/// looks for a problem and then for a doubt, and writes both into a <see cref="HealthHistory"/>,
/// from which <see cref="Recovery"/> makes the verdict. A judge sets no timer and writes no entry.
/// This folder's README.md defines its words, and docs/reference/VERDICTS.md has its rules.
/// </summary>
internal sealed class Judge
{
    private readonly Observers _observers;
    private readonly Presence _presence;
    private readonly TaskKinds _kinds;
    private readonly StatedHealth _health;
    private readonly Excuses _excuses;
    private readonly HealthRecorder _recorder;
    private readonly CallRate _calls = new();
    private Problem? _workProblem;
    private TaskSurvey _tasks;

    // The services when the framework was last steady.
    private List<ClusterTask> _steadyServices = [];

    private TimeSpan _changedAt;

    // The framework's live jobs when its stream ended.
    private List<ClusterTask> _liveJobs = [];

    public Judge(
        Framework framework, JudgeSettings expected, Observers observers, HealthHistory history)
    {
        _observers = observers;
        _presence = new(framework, observers);
        _presence.Poll(mayChangeId: false);
        _kinds = new(_presence, observers);
        _health = new(observers);
        _excuses = new(_presence, observers);
        Answers = new(_presence, observers);
        _recorder = new(history, observers);
        Jobs = new(_presence, observers);
        Evidence = new(_presence, Answers, observers);
        _tasks = new TaskSurvey(framework, observers.Cluster, IsService);
        Expect(expected, learnsAnew: false);
        _changedAt = Now;
    }

    public JudgeSettings Expected { get; private set; } = new();

    public Responsiveness Answers { get; }

    public Expectation Expectation => _kinds.Expectation;

    public HealthHistory History => _recorder.History;

    public PassEvidence Evidence { get; }

    public JobJudge Jobs { get; }

    /// <summary>The present on the time scale of <see cref="History"/>.</summary>
    public TimeSpan Now => _recorder.Now;

    /// <summary>The master's newest record of the framework.</summary>
    public Framework Framework => _presence.Framework;

    /// <summary>The steady workload that the framework is compared with; null until it is
    /// learned.</summary>
    public ExpectedWork? Steady { get; private set; }

    /// <summary>The user's <c>[framework]</c> settings, which describe the framework's
    /// design.</summary>
    public FrameworkDesign Design => Expectation.Stated;

    /// <summary>Whether a condition or a probe defines when the framework is healthy.</summary>
    public bool HasStatedHealth => !Expected.IsBystander && _health.IsGiven;

    /// <summary>Whether the user has described the framework's expected work, so that the judge
    /// need not learn it by watching.</summary>
    public bool IsWorkStated => HasStatedHealth || Design.Replicas is not null || IsQueue;

    /// <summary>Whether the framework has lost a task or its stream since it was last
    /// steady.</summary>
    public bool HasMetFailure => HasResubscribed || Lost.Any();

    /// <summary>Why the framework was not steady at the last poll; null if it was.</summary>
    public Problem? Problem { get; private set; }

    /// <summary>What is wrong right now. Unlike <see cref="Problem"/>, it leaves out a healthy task
    /// that was killed and runs again.</summary>
    public Problem? PresentProblem =>
        Problem is { IsFinal: true } && Problem == Steady?.Services.Harm ? _workProblem : Problem;

    /// <summary>The tasks that failed their health checks at the last poll; null for none.
    /// </summary>
    public Problem? Unhealthy => HasEnded ? null : _tasks.DescribeUnhealthy();

    /// <inheritdoc cref="Judgement.Differences"/>
    public IReadOnlyList<Problem> Differences => Verdicts.Merge(
        [.. Jobs.Differences, .. Steady?.Services.Differences ?? Learning.FindScaling(_observers)]);

    /// <summary>The time until a problem that may be a design makes the verdict unclear.</summary>
    public TimeSpan PatienceLeft => Steady?.Services.PatienceLeft ?? Jobs.PatienceLeft;

    /// <summary>When the oldest of the present problems began, on the scale of <see cref="Now"/>;
    /// null without one.</summary>
    public TimeSpan? OldestSince =>
        Now - ((Cluster.Now - FindBeginnings().Min()) / Cluster.Clock.Speed);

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

    private ServiceAccount Account => _observers.ServicesOf(Framework);

    private Learning Learning => new(this, _kinds);

    private string Name => Framework.Info.Name;

    private IEnumerable<ClusterTask> Lost => Steady?.FindLost(_excuses.SteadyAt, IsService)
        ?? Framework.UnreachableTasks.Concat(Framework.CompletedTasks);

    private bool HasNoWork => Steady is { Replicas: 0 } && !Undone.Any();

    private IEnumerable<string> Undone => Jobs.Owed.Union(_liveJobs.Select(job => job.Info.Name));

    private IClusterFacts Cluster => _observers.Cluster;

    /// <summary>Sets what the judge expects in a new test, which is not to blame for anything so
    /// far.</summary>
    public void Expect(JudgeSettings expected, bool learnsAnew)
    {
        Expected = expected;
        UpdateExpectation();
        Jobs.BeginTest(ExpectsWholeJob);
        Jobs.FollowsFlow = !expected.SetsFlow;
        Steady = Steady is { } steady && !learnsAnew
            ? CreateWorkload(steady.Baseline.From(Cluster.Now))
            : null;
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
        Answers.OnStep();
        _excuses.OnAction();
        Jobs.OnAction(isFailure: !givesWork, isNewTest: !Expected.IsOneTest);
    }

    /// <inheritdoc cref="PollSource.Skip"/>
    public void Skip(TimeSpan span) => _recorder.Skip(span);

    /// <summary>Shortens the judge's time to learn the workload of a framework that has long been
    /// unchanged.</summary>
    public void BackdateLastChange()
    {
        var launches = _tasks.Services.Select(task => task.LaunchedAt);
        var lastChange = launches.Append(Framework.RegisteredAt).Max();
        _recorder.AssumeCalm((Cluster.Now - lastChange) / Cluster.Clock.Speed);
    }

    /// <summary>Takes the framework's workload at the last poll as its baseline.</summary>
    public ExpectedWork LearnBaseline()
    {
        _calls.Usual = _calls.Current;
        _recorder.AssumeCalm(UnchangedFor);
        return SetBaseline(learnsWork: true);
    }

    /// <summary>Takes the framework's present workload as its baseline at once, without waiting for
    /// it to stay unchanged.</summary>
    /// <param name="learnsWork">Whether to learn which tasks do the same work.</param>
    /// <param name="earlier">The workload of the judge that this one replaces; null for none.
    /// </param>
    public void AssumeBaseline(bool learnsWork, ExpectedWork? earlier = null)
    {
        if (Design.Replicas is null)
        {
            _kinds.FollowStatement();
        }

        UpdateJobs(Refresh(HostFacts.Unknown), HostFacts.Unknown);
        Answers.Learn();
        earlier ??= Steady;
        earlier?.NoteSurplus(this, _tasks);
        var steady = SetBaseline(learnsWork);

        steady.AssumeStart(earlier, _tasks, IsWorkStated);
        var realAge = (Cluster.Now - Framework.RegisteredAt) / Cluster.Clock.Speed;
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

        if (absence is null)
        {
            NoteUndone();
        }

        if (Problem is null)
        {
            _excuses.ProblemBefore = null;
            OnSteady();
            var hasOnlyJobs = (HasJobs || IsQueue) && Steady is { Replicas: 0 };
            var ofServices = Steady?.FindUnverified(HasStatedHealth) ?? [];
            Evidence.Collect([.. ofServices, .. Jobs.Unverified], _tasks, hasOnlyJobs);
        }

        _recorder.Write(this);
    }

    /// <summary>Whether a task must stay for the framework to be steady. For the whole work of a
    /// batch framework, every task counts.</summary>
    public bool IsService(ClusterTask task) => ExpectsWholeJob || _kinds.IsService(task);

    private void UpdateExpectation()
    {
        var options = Cluster.Options;
        var stated = Expected.Design is { } own ? options.Changes.ApplyTo(own) : options.Design;
        var services = Steady?.Replicas ?? _tasks.Services.Count;
        _kinds.Update(Expected, Expected.IsBystander ? new() : stated, services);
    }

    private void RestartCalmTime()
    {
        _recorder.OnChange();
        _health.OnChange();
    }

    /// <summary>Updates what is known of the framework's stream, tasks and calls.</summary>
    /// <returns>Why the framework is absent; null if it is present.</returns>
    private Problem? Refresh(HostFacts host)
    {
        var hasFailureStepped = _recorder.BeginPoll();
        var streamBefore = _presence.Stream;
        var runningBefore = Learning.FindFingerprint(_tasks);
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
        var haveTasksChanged = followsTasks && Learning.FindFingerprint(_tasks) != runningBefore;
        var hasChanged = _presence.Stream != streamBefore || haveTasksChanged;
        var isStopped = host.IsStopped || (Cluster.IsAtBreakpoint && !host.SkipsStop);
        if (hasChanged || absence is not null || isStopped)
        {
            RestartCalmTime();
            _changedAt = Now;
        }

        if (hasFailureStepped || _presence.Stream != streamBefore)
        {
            RestartCalmTime();
            Answers.OnStep();
            Jobs.OnStep();
        }

        Answers.Update();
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
        var before = _tasks;
        _tasks = new TaskSurvey(Framework, Cluster, IsService);
        _kinds.Observe(_tasks, isLearning: Steady is null);
        UpdateExpectation();

        // The baseline may now count fewer services, and that number is part of the expectation.
        if (Steady?.FollowKinds(_kinds, before, IsService) is { } recounted)
        {
            _tasks = recounted;
        }

        UpdateExpectation();
    }

    private Problem? Examine(Problem? absence, HostFacts host) =>
        ExpectsWholeJob ? ExamineBatchJob(absence, host) : ExamineService(absence);

    private Problem? ExamineService(Problem? absence)
    {
        var hasLeft = Expectation.MayFinish && absence
            is { Kind: ProblemKind.Left }
            or { Kind: ProblemKind.ProcessEnded, Found: 0 };
        if (Steady is not { } workload)
        {
            var hasWorked = Expectation is { IsKindKnown: true, Seen.HasFinishedJob: true };
            return hasLeft && hasWorked && !Undone.Any() ? null : absence ?? ExamineStart();
        }

        var shouldRunWork = absence is null && (!IsIdle || HasStatedHealth);
        var workProblem = shouldRunWork ? ExamineWork(workload) : null;
        var harm = workload.Services.Harm;
        _workProblem = workProblem;
        var hasOnlyJobs = (HasJobs || !IsIdle) && workload.Replicas == 0;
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

        Jobs.OnHealthy(_tasks);

        // A recovery may have a burst of calls, so a flood counts only after the calm time.
        var wasFlooding = Problem is { Kind: ProblemKind.CallFlood };
        var silence = Answers.FindProblem(_recorder.IsInFailure, Account.FailedAt);
        return Answers.FindLateAcknowledgement()
            ?? (wasFlooding ? _calls.FindFlood(Name) : null)
            ?? (silence is { Damage: Damage.Dead } ? silence : null)
            ?? FindRecentChange(Design.CalmTime)
            ?? _calls.FindFlood(Name)
            ?? silence
            ?? (_recorder.IsInFailure ? Answers.FindOpenAcknowledgement(UnchangedFor) : null);
    }

    private Problem? ExamineWork(ExpectedWork workload)
    {
        var ofHealth = HasStatedHealth ? _health.FindProblem(Name) : null;
        if (ofHealth is not null && Problem is not { IsOfStatedHealth: true })
        {
            Account.UnhealthyAt = Cluster.Now;
        }

        var passed = Doubt is { IsOfRatio: true } ? _recorder.Ran : _recorder.Unhindered;
        workload.Update(this, _tasks, passed, _recorder.IsInFailure || HasResubscribed);
        if (workload.Services.RestartsLimit)
        {
            _recorder.RestartLimit();
        }

        return workload.FindProblem(_tasks, ofHealth, Jobs.Problem);
    }

    /// <summary>Why the framework's steady workload cannot be learned yet; null if it
    /// can.</summary>
    private Problem? ExamineStart()
    {
        Answers.Learn();
        _kinds.Learn(Expected.IgnoresJobs);
        _tasks = new TaskSurvey(Framework, Cluster, IsService);
        if (_health.FindProblem(Name) is { } unhealthy)
        {
            RestartCalmTime();
            return unhealthy;
        }

        if (!IsIdle && Learning.FindWrongReplicas(_tasks) is { } wrong)
        {
            return wrong;
        }

        if (_tasks.Busy is { } busy && !Learning.IsFree(busy))
        {
            return ServiceJudge.Changing(busy);
        }

        return Answers.FindLateAcknowledgement() ?? FindRecentChange(Learning.FindTime());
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
        var tasks = _steadyServices.Union(Lost);
        var agents = tasks.Select(task => task.Agent).Concat(Jobs.AgentsOfLost);
        var doubt = _excuses.Find(problem, host, _tasks, tasks, Steady?.Baseline.Known)
            ?? _excuses.FindWait(problem, Design, agents);
        var mayBeDone = problem.Kind == ProblemKind.NotSubscribed && HasJobs && HasNoWork
            && !IsWorkStated && !Design.SpeaksOfJobs();
        return doubt is null && mayBeDone ? new Doubt(DoubtKind.MayBeDone, Name) : doubt;
    }

    private Instant?[] FindBeginnings() =>
    [
        Steady?.Services.OldestSince,
        Jobs.OldestOwedSince,
        _workProblem is { IsOfStatedHealth: true } && Lack > 0
            ? Lost.Where(task => !task.IsReplaced).Min(task => task.OverAt)
            : null,
    ];

    private ExpectedWork SetBaseline(bool learnsWork)
    {
        var workload = CreateWorkload(
            ServiceBaseline.Take(Framework, _tasks.Services, IsService, learnsWork, _observers));
        Steady = workload;
        UpdateExpectation();
        OnSteady();

        return workload;
    }

    private ExpectedWork CreateWorkload(ServiceBaseline baseline) =>
        new(baseline, _presence, _observers) { Services = { StatedReplicas = Design.Replicas } };

    private void OnSteady()
    {
        _excuses.OnSteady();
        _steadyServices = _tasks.Services;
        Jobs.OnSteady();
    }

    private void NoteUndone() =>
        _liveJobs = Expected.IgnoresJobs ? [] : _tasks.Jobs.FindAll(job => !job.IsKillAsked);
}
