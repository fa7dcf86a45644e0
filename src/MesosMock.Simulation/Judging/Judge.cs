using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Judging;

/// <summary>
/// Says why one framework is not steady, and whether it is to blame. Stories, waits, scenarios and
/// checks all ask it, and a <see cref="Deadline"/> makes the verdict. It only observes: it sets no
/// timer and writes no entry. docs/VERDICTS.md has its rules in plain words.
/// </summary>
internal sealed class Judge
{
    private readonly Simulator _simulator;
    private readonly Presence _presence;
    private readonly HealthyTasks _healthy;
    private readonly CallRate _calls = new();
    private TaskSurvey _tasks;
    private bool _jobsAreReplicas;
    private TimeSpan _calmSince;
    private Instant _steadyAt;
    private long _launchesWhenSteady;

    // What it had yet to do when it was last subscribed.
    private IReadOnlyList<string> _missing = [];
    private List<ClusterTask> _liveJobs = [];

    public Judge(Framework framework, Simulator simulator)
    {
        _simulator = simulator;
        _presence = new(framework, simulator);
        _presence.Look(mayChangeId: false);
        _healthy = new(simulator);
        _tasks = new TaskSurvey(framework, simulator, countsJobs: false);
        _calmSince = Now;
    }

    public Expectation Expected { get; private set; } = new();

    /// <summary>The framework's newest record.</summary>
    public Framework Framework => _presence.Framework;

    /// <summary>What the framework is compared with; null until that is learned.</summary>
    public WorkComparison? Steady { get; private set; }

    /// <summary>Why it was not steady at the last look; null if it was.</summary>
    public Problem? Problem { get; private set; }

    /// <summary>Why it is not to blame for that; null if it is, or has no problem.</summary>
    public Doubt? Doubt { get; private set; }

    /// <summary>Whether it has had tasks that end by themselves.</summary>
    public bool HasJobs { get; private set; }

    /// <summary>Whether it has only jobs, and some of them were not done.</summary>
    public bool HasWorkUndone => Steady is { Replicas: 0 } && Undone.Any();

    /// <summary>How long its stream and services have stayed the same.</summary>
    public TimeSpan CalmFor => Now - _calmSince;

    private TimeSpan Now => _simulator.Observers.RealTime.Now;

    private string Name => Framework.Info.Name;

    private bool HasNoWork => Steady is { Replicas: 0 } && !Undone.Any();

    private IEnumerable<string> Undone => _missing.Union(_liveJobs.Select(job => job.Info.Name));

    /// <summary>A new test begins, which does not inherit harm to healthy tasks.</summary>
    public void Expect(Expectation expected, bool learnsAnew)
    {
        Expected = expected;
        if (learnsAnew)
        {
            Steady = null;
        }

        if (learnsAnew || Problem is { IsOfHealthyTask: true })
        {
            _healthy.AllowReplacing();
        }
    }

    /// <summary>Restarts the calm time after an action. Call <see cref="Look"/> next.</summary>
    /// <param name="givesWork">Whether it has given the framework work, and broken nothing.</param>
    public void OnAction(bool givesWork = false)
    {
        _calmSince = Now;
        _healthy.OnAction();
        if (givesWork && Problem is not { IsOfHealthyTask: true })
        {
            _healthy.AllowReplacing();
        }
    }

    /// <summary>Takes the state of the last look, which had no problem, as the steady one.
    /// </summary>
    public WorkComparison Learn()
    {
        _calls.Usual = _calls.Current;
        return Adopt(learnsWork: true);
    }

    /// <summary>Takes the present state as the steady one, without having watched it.</summary>
    /// <param name="learnsWork">Whether to learn which tasks do the same work.</param>
    /// <param name="earlierReplicas">A number of replicas that it may want to reach again.</param>
    public void Presume(bool learnsWork, int earlierReplicas)
    {
        Refresh(HostFacts.Unknown);
        _healthy.Look(_presence, copies: []);
        var before = Steady;
        var steady = Adopt(learnsWork);
        var realAge = (_simulator.Now - Framework.RegisteredAt) / _simulator.Clock.Speed;
        steady.MayGrow = steady.Replicas == 0
            || steady.Replicas < earlierReplicas
            || realAge < Steadiness.LearningTime
            || IsGrowing(before, steady)
            || LacksOffersFor(_tasks.Services[0]);

        // The rate was not watched. Its estimate allows one more call a second for each replica.
        var averageCallRate = Framework.Metrics.AllCalls / Math.Max(1, realAge.TotalSeconds);
        _calls.Usual = averageCallRate + steady.Replicas;
        Problem = FindRecentChange(Steadiness.CalmTime);
        Doubt = null;
        NoteUndone();
    }

    /// <summary>Looks at the cluster after a turn.</summary>
    public void Look(HostFacts host)
    {
        var absence = Refresh(host);
        if (host.ExitCode is { } code && _presence.Stream is null)
        {
            var mayLeave = code == 0 && _presence.IsTakenOver;
            absence = new(ProblemKind.ProcessEnded, Name) { Found = code, IsFinal = !mayLeave };
        }

        Problem = Expected.Kind == FrameworkKind.Batch
            ? ExamineJob(absence, host)
            : ExamineService(absence);
        Doubt = Problem is { IsFinal: false } problem ? FindDoubt(problem, host) : null;
        if (absence is null)
        {
            NoteUndone();
        }

        if (Problem is null)
        {
            OnSteady();
        }
    }

    private bool IsGrowing(WorkComparison? before, WorkComparison now)
    {
        // A recent launch that has only restored the replicas is no sign of more to come.
        if (before is { MayGrow: false } && now.Replicas <= before.Replicas)
        {
            return false;
        }

        var recently = Steadiness.LearningTime * _simulator.Clock.Speed;
        return _tasks.Services.Exists(task => _simulator.Now - task.LaunchedAt < recently);
    }

    private bool LacksOffersFor(ClusterTask task) =>
        new Obstacles(Framework, _simulator).FindLackOfOffers([task]) is not null;

    /// <summary>Updates what is known of the framework's stream, tasks and calls.</summary>
    /// <returns>Why the framework is not there; null if it is.</returns>
    private Problem? Refresh(HostFacts host)
    {
        var streamBefore = _presence.Stream;
        var runningBefore = _tasks.RunningFingerprint;
        if (streamBefore is not null)
        {
            // A job may have finished between the last look and the end of the stream.
            _liveJobs.RemoveAll(job => job.State == TaskState.Finished);
        }

        // A first SUBSCRIBE may time out before the framework has read its id.
        var isUnused = Steady is null && Framework is { Launches: 0, Tasks.Count: 0 };
        var mayChangeId = Expected.Kind != FrameworkKind.Service || HasNoWork || isUnused;
        var absence = _presence.Look(mayChangeId);
        _tasks = new TaskSurvey(Framework, _simulator, _jobsAreReplicas);
        HasJobs |= _tasks.Jobs.Count > 0;
        _calls.Sample(Now, Framework.Metrics.AllCalls);
        var hasChanged =
            _presence.Stream != streamBefore || _tasks.RunningFingerprint != runningBefore;
        var isStopped = host.IsStopped || _simulator.Breakpoints.IsStopped;
        if (hasChanged || absence is not null || isStopped)
        {
            _calmSince = Now;
        }

        return absence;
    }

    private WorkComparison Adopt(bool learnsWork)
    {
        // Before the first action, nothing has given it a reason to kill a task.
        if (_simulator.Observers.Stories.IsEmpty
            && Framework.CompletedTasks.Any(task => task.IsKillAsked))
        {
            _healthy.KillsByDesign = true;
        }

        Steady = new WorkComparison(_presence, _simulator, _tasks, _jobsAreReplicas, learnsWork);
        OnSteady();
        return Steady;
    }

    private void OnSteady()
    {
        _steadyAt = _simulator.Now;
        _launchesWhenSteady = Framework.Launches;
        _healthy.OnSteady(_tasks, _presence);
        Steady?.OnSteady();
    }

    private void NoteUndone()
    {
        _missing = Problem is { Kind: ProblemKind.WorkMissing } ? Problem.Tasks : [];
        _liveJobs = Expected.IgnoresJobs ? [] : _tasks.Jobs.FindAll(job => !job.IsKillAsked);
    }

    private Problem? ExamineService(Problem? absence)
    {
        if (Steady is not { } steady)
        {
            return absence ?? ExamineStart();
        }

        var shouldRunWork = absence is null && Expected.Kind != FrameworkKind.Idle;
        var workProblem = shouldRunWork ? steady.Compare(_tasks, Expected.IgnoresJobs) : null;
        var harm = Expected.MayReplaceTasks ? null : _healthy.Look(_presence, steady.Copies);
        var runsTasks = HasJobs || Expected.Kind != FrameworkKind.Idle;
        var hasOnlyJobs = runsTasks && steady.Replicas == 0;
        if (hasOnlyJobs && absence is { Kind: ProblemKind.Left })
        {
            // A framework that has only jobs may leave when they are done.
            return HasNoWork ? null : absence with { Tasks = [.. Undone] };
        }

        var hasLastingWorkProblem = workProblem is { EndsByItself: false };
        if (!hasLastingWorkProblem && FindAgentAway() is { } agentAway)
        {
            workProblem = agentAway;
        }

        var problem = absence ?? harm ?? workProblem;
        if (problem is not null)
        {
            _calmSince = Now;
            return problem;
        }

        return FindLateAcknowledgement() ?? FindRecentChange(Steadiness.CalmTime) ?? FindFlood();
    }

    /// <summary>Why the steady state cannot be learned yet; null if it can.</summary>
    private Problem? ExamineStart()
    {
        // Jobs are only told apart beside services. Otherwise all tasks count as replicas.
        var allTasks = Framework.Tasks.Concat(Framework.CompletedTasks);
        var isMixed = Framework.Tasks.Any(task => task.IsService(_simulator))
            && allTasks.Any(IsJob);
        _jobsAreReplicas = !Expected.IgnoresJobs && !isMixed;
        if (Expected.Kind != FrameworkKind.Idle && FindWrongReplicas() is { } wrong)
        {
            return wrong;
        }

        if (_tasks.Busy is { } busy)
        {
            return WorkComparison.Changing(busy);
        }

        var calm = Expected.Replicas is null ? Steadiness.LearningTime : Steadiness.StartTime;
        return FindRecentChange(calm) ?? FindLateAcknowledgement();
    }

    private bool IsJob(ClusterTask task) => task.Plan is not null && !task.IsService(_simulator);

    private Problem? FindWrongReplicas()
    {
        if (Expected.Replicas is not { } replicas)
        {
            return _tasks.Running == 0 ? new(ProblemKind.NoTask, Name) : null;
        }

        if (_tasks.Running == replicas)
        {
            return null;
        }

        var kind = _tasks.Running < replicas ? ProblemKind.WorkMissing : ProblemKind.TooManyTasks;
        return new(kind, Name) { Found = _tasks.Running, Expected = replicas };
    }

    /// <summary>A batch job is steady when it is over, and has done what it does without faults.
    /// </summary>
    private Problem? ExamineJob(Problem? absence, HostFacts host)
    {
        _jobsAreReplicas = true;
        var usual = Expected.Job;
        var job = new JobOutcome(host.Finished, host.ExitCode)
        {
            RepeatsAllowed = host.RepeatsAllowed,
        };
        var difference = usual is null ? null : job.CompareWith(usual, Name);
        if (absence is { Kind: ProblemKind.ProcessEnded })
        {
            var hasOtherExitCode = usual is not null && usual.ExitCode != job.ExitCode;
            if (hasOtherExitCode)
            {
                return absence;
            }

            return difference is null ? null : difference with { IsFinal = true };
        }

        // A job that has left can do no more work, but its process may yet report that.
        var mayYetReport = host.HasProcess && _presence.AbsentFor <= Steadiness.JobEndTime;
        var isOver = absence is { Kind: ProblemKind.Left } && !mayYetReport;
        if (isOver && difference is not null)
        {
            return difference with { IsFinal = true };
        }

        // A job may leave before its process exits.
        var isAbsentWithoutTeardown = absence is not null && !Framework.HasLeft;
        if (isAbsentWithoutTeardown)
        {
            return absence;
        }

        if (difference is not null)
        {
            return difference;
        }

        var shouldExit = usual?.ExitCode is not null;
        if (shouldExit)
        {
            return new(ProblemKind.NoExit, Name);
        }

        if (Framework.TaskCounts.Living > 0 || job.Finished.Count == 0)
        {
            return new(ProblemKind.JobNotOver, Name);
        }

        if (Framework.HasLeft && !host.HasProcess)
        {
            return null;
        }

        return FindRecentChange(usual is null ? Steadiness.JobEndTime : Steadiness.CalmTime);
    }

    private Problem? FindAgentAway() => _tasks.Away is { } task
        ? new(ProblemKind.AgentAway, Name) { Tasks = [task.Id.Value] }
        : null;

    private Problem? FindRecentChange(TimeSpan calm) => CalmFor < calm
        ? new(ProblemKind.RecentChange, Name) { Expected = calm.TotalSeconds }
        : null;

    private Problem? FindLateAcknowledgement()
    {
        var limit = Steadiness.AcknowledgementTime * _simulator.Clock.Speed;
        var late = _simulator.PendingStatuses.Views
            .TakeWhile(wait => _simulator.Now - wait.Since > limit)
            .FirstOrDefault(wait => wait.FrameworkId == Framework.Id);
        if (late is null)
        {
            return null;
        }

        var subject = late.TaskId?.Value ?? "an operation";
        return new(ProblemKind.UpdateUnacknowledged, Name) { Tasks = [subject] };
    }

    private Problem? FindFlood() => _calls.IsFlood
        ? new(ProblemKind.CallFlood, Name) { Found = _calls.Current, Expected = _calls.Usual }
        : null;

    private Doubt? FindDoubt(Problem problem, HostFacts host)
    {
        if (Framework.HasLeft || problem.Kind is ProblemKind.Removed or ProblemKind.NewId)
        {
            return null;
        }

        if (host.IsStopped)
        {
            return new(DoubtKind.FaultActive, "a restart or pause of its process");
        }

        if (_presence.IsTakenOver)
        {
            return new(DoubtKind.TakenOver, Name);
        }

        var obstacles = new Obstacles(Framework, _simulator)
        {
            Since = _steadyAt,
            HasLaunched = Framework.Launches != _launchesWhenSteady,
        };
        var doubt = obstacles.Find(problem, _tasks, () => FindUnplaced(problem));
        if (doubt is not null)
        {
            return doubt;
        }

        var mayBeDone = problem.Kind == ProblemKind.NotSubscribed && HasJobs && HasNoWork;
        return mayBeDone ? new Doubt(DoubtKind.MayBeDone, Name) : null;
    }

    /// <summary>The last tasks of the work that is missing, which show what it needs.</summary>
    private List<ClusterTask> FindUnplaced(Problem problem)
    {
        var lost = Steady?.Lost ?? Framework.UnreachableTasks.Concat(Framework.CompletedTasks);
        var ended = _healthy.Tasks.Union(lost).Where(task => !Steadiness.IsLive(task)).ToList();
        var names = problem.Tasks.ToHashSet();
        var named = ended.FindAll(IsNamedByProblem);
        return named is [] ? ended : named;

        bool IsNamedByProblem(ClusterTask task) =>
            names.Contains(task.Id.Value)
            || names.Contains(WorkCensus.PieceOf(task, Steady?.Known));
    }
}
