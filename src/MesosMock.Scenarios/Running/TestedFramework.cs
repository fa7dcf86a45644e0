using MesosMock.Protocol.V1;
using MesosMock.Simulation.Journal;
using MesosMock.Simulation.Master;
using EventType = MesosMock.Protocol.V1.Scheduler.EventType;

namespace MesosMock.Scenarios.Running;

/// <summary>Tracks the framework under test through all scenarios on one mock. Reports the state of
/// the framework's process to the judge, and keeps the timeline.</summary>
internal sealed class TestedFramework(IScenarioHost host, IClusterJournal journal)
    : IScenarioFacts
{
    private readonly JournalCursor _cursor = new(journal, 0);
    private readonly HashSet<string> _faults = [];
    private readonly TaskSorts _sorts = new();
    private readonly HashSet<TaskSort> _hitSorts = [];
    private Observers _observers = null!; // set by Begin
    private TimelineRecorder _recorder = null!; // set by Begin
    private Judge? _judge;
    private HostFacts _facts = HostFacts.Unknown;
    private TimeSpan? _exitedAt;
    private TimeSpan _blamelessAt;
    private TimeSpan _standstillBefore;
    private bool _hasNewWork;
    private bool _hasPods;
    private bool _hasVolumes;
    private bool _hasOperations;
    private int _runningMax;
    private bool _hasSpareAgent;
    private string? _firstId;
    private bool _hasCalled;

    public Assumptions Assumptions { get; private set; } = new();

    /// <summary>The FrameworkInfo that the framework subscribed with; null until it
    /// subscribes.</summary>
    public FrameworkInfo? Info { get; private set; }

    /// <summary>The framework's name; null until a framework has subscribed.</summary>
    public string? Name => Info?.Name;

    /// <summary>How many tasks the framework keeps running; null until that is learned.</summary>
    public int? Replicas => _judge?.Steady?.Replicas;

    /// <inheritdoc cref="SeenFramework.Jobs"/>
    public JobsView? Jobs => _judge?.Jobs.Account.View;

    /// <inheritdoc cref="JobJudge.ExplainCounts"/>
    public IReadOnlyList<string> JobReasons => _judge?.Jobs.ExplainCounts() ?? [];

    /// <inheritdoc cref="TaskSuccession.Begun"/>
    public int BegunWork => Record?.Succession.Begun ?? 0;

    public IEnumerable<Simulation.Master.Offer> Offers => Record?.Offers.AsEnumerable() ?? [];

    public KnownWork? KnownWork => _judge?.Steady?.Baseline.Known;

    /// <summary>Why the framework was not steady at the last poll; null if it was.</summary>
    public Problem? Problem => _judge?.Problem;

    /// <summary>Why the framework is not to blame for being unsteady; null if it is to
    /// blame.</summary>
    public Doubt? Doubt => _judge?.Doubt;

    /// <summary>Whether the framework's health could be judged only by the number of its tasks, not
    /// by their names.</summary>
    public bool IsByNumber
    {
        get
        {
            if (Assumptions is { Kind: FrameworkKind.Batch, Job: { } usual })
            {
                return Job.IsByNumber(usual);
            }

            return _judge?.Steady is { Services.IsByNumber: true };
        }
    }

    /// <inheritdoc cref="Judgement.Unverified"/>
    public IReadOnlyList<string> Unverified => Assumptions.Kind == FrameworkKind.Batch && IsByNumber
        ? [JudgementText.SameWork]
        : _judge?.Evidence.OfLastPass ?? [];

    /// <summary>Says how long the mock has stalled in this scenario; null if it has not.</summary>
    public Doubt? Standstill
    {
        get
        {
            var lost = _observers.RealTime.Standstill - _standstillBefore;
            return lost > TimeSpan.Zero ? Doubt.OfSlowComputer(lost) : null;
        }
    }

    /// <summary>Whether the framework has launched nothing, although no obstacle prevents
    /// it.</summary>
    public bool LacksWork =>
        Record is { Launches: 0 } && Problem is { Damage: not Damage.Dead, EndsByItself: false }
        && Doubt is null;

    /// <summary>Whether the framework owes an answer or a SUBSCRIBE, and does not send it.
    /// </summary>
    public bool IsSilent => (Problem is { Damage: Damage.Dead, IsFinal: false } && Doubt is null)
        || (Record is { } record && _observers.Silences.Find(record) is not null);

    /// <inheritdoc cref="Recovery.IsOwed"/>
    public bool IsBlamed => Recovery.IsOwed(Problem, Doubt);

    /// <summary>Whether the judge's history can say if the framework is steady. It cannot if a
    /// failure came before the replicas were learned.</summary>
    public bool MayBeJudged => _judge is not null && !IsTooLateToLearn;

    /// <summary>The judge's history. Read it only if <see cref="MayBeJudged"/>.</summary>
    public HealthHistory History => _judge!.History; // as the summary says

    /// <summary>The present on the time scale of <see cref="History"/>.</summary>
    public TimeSpan JudgeTime => _judge?.Now ?? Now;

    /// <summary>Whether a failure has a planned step that is yet to come.</summary>
    public bool IsFailureUnderWay =>
        _observers.Failures.State.Planned is { At: not null };

    /// <summary>Whether this scenario has restarted or paused the framework's process.</summary>
    public bool WasStopped { get; private set; }

    /// <inheritdoc cref="JobJudge.DescribeWatch"/>
    public string? JobWatch => _judge?.Jobs.DescribeWatch();

    public bool IsStarted => host.IsStarted;

    /// <summary>The framework's exit code; null while the process runs, or if its supervisor
    /// restarts it.</summary>
    public int? ExitCode => host.ExitCode switch
    {
        { } code when !IsRestartedAfter(code) => code,
        _ => null,
    };

    /// <summary>Whether the process has exited with 0 and left the framework running.</summary>
    public bool IsDetached { get; private set; }

    /// <summary>Whether the framework's process has exited without leaving the framework running in
    /// the background.</summary>
    public bool HasExited
    {
        get
        {
            var hasSubscribed = Name is not null;
            var hasProcessEnded = _exitedAt is not null;
            return hasSubscribed && hasProcessEnded && !OutlivesProcess;
        }
    }

    public Timeline Timeline => _recorder.Close();

    public bool IsCheckOfJobs => Assumptions
        is { KnowsEndOfFailure: true, Kind: FrameworkKind.Queue or FrameworkKind.Batch };

    private bool IsLearning => Replicas is null && Assumptions.Kind != FrameworkKind.Batch;

    private bool IsTooLateToLearn =>
        IsLearning && IsDisturbed && _judge is not { IsWorkStated: true };

    /// <summary>Whether the scenario has run an action since the baseline.</summary>
    public bool IsDisturbed { get; private set; }

    private bool OutlivesProcess => IsDetached || CanAnswer;

    private bool CanAnswer => Record is { CanAnswer: true };

    private JobOutcome Job =>
        _judge?.Jobs.DescribeRun(IsDetached ? null : ExitCode) ?? new([], ExitCode);

    private Framework? Record =>
        _judge is null ? null : _observers.Cluster.FrameworkTable.Known.Find(_judge.Framework.Id);

    private IEnumerable<Framework> Clients => _observers.Cluster.FrameworkTable.Known
        .Concat(_observers.Cluster.FrameworkTable.Completed).Where(known => known.HasSubscribed);

    private IEnumerable<ClusterTask> Running =>
        Record?.Tasks.Where(task => task.State == TaskState.Running) ?? [];

    private TimeSpan Now => _observers.RealTime.Now;

    /// <summary>Called when a scenario begins.</summary>
    public void Begin(Assumptions assumptions, Observers observers)
    {
        Assumptions = assumptions;
        _observers = observers;
        _recorder = new TimelineRecorder(observers.Cluster.Now);
        _standstillBefore = observers.RealTime.Standstill;
        WasStopped = false;
        _hitSorts.Clear();
        if (assumptions.LearnsAnew)
        {
            IsDisturbed = false;
        }

        _judge?.Expect(assumptions, assumptions.LearnsAnew);
    }

    /// <inheritdoc cref="PollSource.Skip"/>
    public void Skip(TimeSpan span)
    {
        _judge?.Skip(span);
        _blamelessAt += span;
    }

    /// <summary>Updates what is known about the framework after a turn of the cluster's
    /// loop.</summary>
    /// <param name="isDown">Whether the scenario has killed or paused the framework's
    /// process.</param>
    /// <param name="skipsStop">Whether the user has stopped the cluster.</param>
    public void Observe(bool isDown, bool skipsStop = false)
    {
        if (_judge is null && Clients.FirstOrDefault(IsUnderTest) is { } first)
        {
            Info = first.Info;
            _judge = new Judge(first, Assumptions, _observers, new HealthHistory());
        }

        if (!IsDisturbed)
        {
            _sorts.Observe(Running, _observers);
            ObserveRoom();
        }

        _cursor.Read(ObserveEntry);
        _recorder.Observe(
            _observers.Cluster,
            [.. _observers.Cluster.FrameworkTable.Known.Where(known => known.Info.Name == Name)],
            KnownWork);
        var exitCode = ExitCode;
        ObserveExit(exitCode);
        _facts = new HostFacts
        {
            HasProcess = IsStarted && !IsDetached,
            IsStopped = isDown,
            SkipsStop = skipsStop,
            ExitCode = IsDetached ? null : exitCode,
        };
        _judge?.Poll(_facts);

        // The stories see the same moment, so that they have their verdicts when a step has.
        _observers.Stories.Poll();
        var isDeadByOwnFault = Problem is { Damage: Damage.Dead } && Doubt is null;
        if (!isDeadByOwnFault)
        {
            _blamelessAt = Now;
        }
    }

    /// <summary>Records that an action line of a <c>do</c> step begins.</summary>
    public void MarkStart(string line)
    {
        // A scenario that has not waited for steady is judged like a story, by the present tasks.
        // So is each later failure, if the earlier ones have left nothing to report.
        var isLikeStory = line != Step.Work && !Assumptions.KnowsEndOfFailure;
        var isAsBefore = !IsFailureUnderWay && _judge
            is { Steady: not null, Problem: null, Differences: [], Evidence.OfLastPass: [] };
        if (isLikeStory && (IsDisturbed ? isAsBefore : IsLearning))
        {
            _judge?.AssumeBaseline(learnsWork: true);
        }

        if (line == Step.Work || Step.IsStop(line))
        {
            _recorder.Mark(line, givesWork: line == Step.Work);
        }
    }

    /// <summary>Records that an action line was run, which restarts the quiet period that
    /// <c>steady</c> requires.</summary>
    public void Disturb(string line, bool changesProcess)
    {
        if (changesProcess)
        {
            // The "restart" and "pause" steps are not cluster actions, so the health observer must
            // be told directly.
            _observers.Health?.RestartCounts();
        }

        _hasNewWork = line == Step.Work && Problem is null or { Kind: ProblemKind.RecentChange };
        _judge?.OnAction(givesWork: line == Step.Work);
        _judge?.Poll(_facts);
        IsDisturbed |= line != Step.Work;
        WasStopped |= changesProcess;
    }

    /// <summary>Learns the steady state again after new work was submitted, since the framework may
    /// now want other tasks.</summary>
    public void ForgetBaselineAfterWork()
    {
        if (_hasNewWork && Replicas is not null)
        {
            IsDisturbed = false;
            _judge?.Expect(Assumptions, learnsAnew: true);
            _judge?.Poll(_facts);
        }

        _hasNewWork = false;
    }

    /// <summary>Evaluates whether the framework is steady. The first time that it is, also learns
    /// its number of replicas.</summary>
    /// <returns>Unknown if it is too late to learn the replicas.</returns>
    public Truth EvaluateSteady(out string whyNot)
    {
        if (IsTooLateToLearn)
        {
            whyNot = "its replicas were not counted before the first do";
            return Truth.Unknown;
        }

        if (_judge is null || Problem is not null)
        {
            whyNot = Problem?.Text ?? "the framework is not subscribed";
            return Truth.False;
        }

        if (IsLearning)
        {
            _judge.LearnBaseline();
            _hasPods = Running.Any(TaskTraits.IsInPod);
            _hasVolumes = Running.Any(TaskTraits.HasVolume);
        }

        whyNot = "";
        return Truth.True;
    }

    /// <summary>The failed tasks without a replacement that may explain a problem: those that it
    /// names, or else all. A framework may also exit at its retry limit.</summary>
    public IReadOnlyList<ClusterTask> FindMissing(Problem? problem)
    {
        if (_judge is null || problem is not { Damage: Damage.Lost or Damage.Dead }
            || problem.IsOfFlow)
        {
            return [];
        }

        var names = problem.Tasks.ToHashSet();
        var open = _judge.Framework.Succession.Open.ToList();
        var named =
            open.FindAll(task => names.Contains(task.Id.Value) || names.Contains(task.Info.Name));
        return named is [] ? open : named;
    }

    /// <summary>Whether a time limit of a lint rule runs, or may begin with the calls by which the
    /// framework has yet to recover.</summary>
    public bool MayYetBreak(string rule) => !HasExited && _judge?.Framework.Id is { } id
        && (IsBlamed || _observers.Linter?.Find(id)?.IsWaiting(rule) is true);

    /// <summary>Whether failures were injected after the given journal entry, but none of them had
    /// any effect.</summary>
    public bool IsUntested(long entry) =>
        !WasStopped && _observers.Failures.State.HasOnlyMissed(entry);

    /// <returns>Null if the mock has not stalled.</returns>
    public Circumstances? FindStall()
    {
        if (Standstill is not { } doubt)
        {
            return null;
        }

        var lint = _observers.Linter?.View ?? LintView.Off;
        return new()
        {
            Disturbance = doubt,
            HasCrashed = HasExited,
            HasLintError = lint.From(Severity.Error).Any(),
        };
    }

    /// <summary>The timeline, with a mark on each row that shows the framework's current
    /// problem.</summary>
    public Timeline MarkDamage()
    {
        var timeline = Timeline;
        if (Problem is { EndsByItself: false } problem)
        {
            timeline.MarkDamage(problem);
        }

        return timeline;
    }

    /// <summary>The facts currently known about the framework.</summary>
    public SeenFramework Describe() => new(Info, Replicas, _judge?.Steady?.Baseline.Naming)
    {
        Expectation = _judge?.Expectation,
        Problem = Problem,
        LacksWork = LacksWork,
        DeadFor = Now - _blamelessAt,
        IsByNumber = IsByNumber,
        ExitCode = ExitCode,
        HasExited = HasExited,
        HasProcess = IsStarted && !IsDetached,
        Job = Job,
        Jobs = Jobs,
        JobReasons = JobReasons,
        FirstId = _firstId,
        Faults = [.. _faults],
        HasStatedHealth = _judge is { HasStatedHealth: true },
        HasJobs = _judge is { HasJobs: true },
        HasPods = _hasPods,
        HasVolumes = _hasVolumes,
        HasSpareAgent = _hasSpareAgent,
        HasCustomExecutors = _sorts.Seen.Any(sort => sort.HasCustomExecutor),
        HasOperations = _hasOperations,
        Sorts = _sorts.Seen,
        HitSorts = [.. _hitSorts],
        Others =
            [.. Clients.Select(known => known.Info.Name).Where(name => name != Name).Distinct()],
    };

    /// <summary>Text to append to the message that the framework has not subscribed; may be
    /// empty.</summary>
    public string DescribeOthers() => Describe().Others is { Count: > 0 } others
        ? $" under the name {Assumptions.Name}; only {JudgementText.List(others)} has"
        : "";

    /// <summary>The value of a built-in variable now; null if it has none yet.</summary>
    public string? Find(string variable) => variable switch
    {
        Template.Framework => _judge is null
            ? null
            : SelectorWriter.Quote(_judge.Framework.Id.Value),
        Template.Agent => ChooseAgent(),
        Template.Task => ChooseTask(),
        _ => LearnReplicas(),
    };

    private ClusterTask? FindVictim()
    {
        var sort = Assumptions.Victim;
        var candidates = sort is null
            ? Running
            : Running.Where(task => SortOf(task) == sort)
                .DistinctBy(task => task.Group?[0] ?? task);

        // Among jobs target the newest, since the oldest may end before the action runs.
        var wantsJob = Replicas == 0 || sort is { IsJob: true } || (IsCheckOfJobs && IsDisturbed);
        var ordered = wantsJob ? candidates.Reverse() : candidates;
        return IsCheckOfJobs ? ordered.MinBy(CountFailures) : ordered.FirstOrDefault();

        // Failures of one job would add up to its retry limit.
        int CountFailures(ClusterTask task) =>
            _judge?.Jobs.Account.FindLaunch(task.Id)?.Job.Launches.Count(one => one.WasLost) ?? 0;
    }

    private string? ChooseTask()
    {
        if (FindVictim() is not { } task)
        {
            return null;
        }

        _hitSorts.Add(SortOf(task));
        return SelectorWriter.Quote(task.Id.Value);
    }

    private string? ChooseAgent()
    {
        var agent = Assumptions.Victim is null ? FindBusiestAgent() : FindVictim()?.Agent;
        _hitSorts.UnionWith(Running.Where(task => task.Agent == agent).Select(SortOf));
        return agent is null ? null : SelectorMatcher.ShortIdOf(agent);
    }

    /// <summary>The agent with the most running tasks. If none runs yet, an unreachable agent on
    /// which the framework has an operation.</summary>
    private Agent? FindBusiestAgent()
    {
        var withTasks = Running
            .CountBy(task => task.Agent)
            .OrderByDescending(count => count.Value)
            .ThenBy(count => count.Key.Index)
            .Select(count => count.Key);
        var withOperations = Record?.Operations.Select(operation => operation.Agent) ?? [];
        return withTasks.Concat(withOperations.Where(agent => !agent.IsReachable)).FirstOrDefault();
    }

    private TaskSort SortOf(ClusterTask task) => TaskSorts.Of(task, _observers);

    private string? LearnReplicas()
    {
        // EvaluateSteady learns the replicas when it first holds.
        var isLearned = Replicas is not null || EvaluateSteady(out _) == Truth.True;
        return isLearned ? $"{Replicas}" : null;
    }

    /// <summary>The room for moved tasks is smallest when most tasks run.</summary>
    private void ObserveRoom()
    {
        if (Assumptions.SeeksSpareAgent && Running.Count() > _runningMax)
        {
            _runningMax = Running.Count();
            _hasSpareAgent = SpareAgents.Exist(Running, _observers);
        }
    }

    private void ObserveExit(int? exitCode)
    {
        if (exitCode is null)
        {
            _exitedAt = null;
            return;
        }

        _exitedAt ??= Now;
        if (exitCode == 0 && CanAnswer && Now - _exitedAt > Steadiness.ExitTime)
        {
            IsDetached = true;
        }
    }

    private void ObserveEntry(JournalEntry entry)
    {
        var isOwn = Name is not null && entry.Framework == Name;
        _recorder.Observe(entry, isOwn);
        _hasOperations |= isOwn && entry.EventType == EventType.UpdateOperationStatus;
        if (entry.FaultMoment == FaultMoment.Fired)
        {
            _faults.Add(entry.Type);
        }

        if (entry.Kind == JournalKind.Call && !_hasCalled)
        {
            // The framework's first call is a SUBSCRIBE, whose journal entry has the requested
            // framework ID as its detail.
            _hasCalled = true;
            _firstId = entry.Detail;
        }
    }

    /// <summary>Whether the framework is restarted after this exit code. A batch framework that has
    /// succeeded is not.</summary>
    public bool IsRestartedAfter(int code)
    {
        var isFinishedJob =
            SchedulerWatch.MayBeDone(code, runsServices: Assumptions.Kind != FrameworkKind.Batch);
        return Assumptions.IsSupervised && Name is not null && !isFinishedJob;
    }

    private bool IsUnderTest(Framework framework)
    {
        var matchesId = Assumptions.Id is null || Assumptions.Id == framework.Id;
        var matchesName = Assumptions.Name is null || Assumptions.Name == framework.Info.Name;
        return matchesId && matchesName;
    }
}
