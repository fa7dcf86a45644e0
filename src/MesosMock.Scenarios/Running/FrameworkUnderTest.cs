using MesosMock.Protocol.V1;
using MesosMock.Simulation;
using MesosMock.Simulation.Journal;
using MesosMock.Simulation.Master;
using MesosMock.Simulation.Selectors;

namespace MesosMock.Scenarios.Running;

/// <summary>The framework under test, through all scenarios on one mock. Knows whether it is
/// steady.</summary>
internal sealed class FrameworkUnderTest(IScenarioHost host, IClusterJournal journal)
    : IScenarioFacts
{
    /// <summary>How long a job that stays must run no task before its work counts as over. A
    /// service that is slow to launch again is not to look like one.</summary>
    public static readonly TimeSpan JobEndTime = TimeSpan.FromSeconds(35);

    /// <summary>How long a level that is known from before must hold at a start.</summary>
    public static readonly TimeSpan StartTime = TimeSpan.FromSeconds(2);

    // The end of a process and that of its stream are seen this far apart, in either order.
    private static readonly TimeSpan ExitTime = TimeSpan.FromSeconds(2);

    private readonly JournalCursor _cursor = new(journal, 0);
    private readonly Queue<TimeSpan> _calls = new();
    private readonly HashSet<string> _faults = [];
    private Simulator _simulator = null!; // set by Begin
    private TimelineRecorder _recorder = null!; // set by Begin
    private FrameworkId _id;
    private TimeSpan _now;
    private TimeSpan _calmSince;
    private TimeSpan _connectedAt;
    private TimeSpan? _exitedAt;
    private (int Count, int Hash) _running;
    private double _callRate;
    private bool _isDisturbed;
    private bool _hasPods;
    private bool _hasVolumes;
    private string? _firstId;
    private bool _hasCalled;

    /// <summary>That of the current scenario.</summary>
    public Assumptions Assumptions { get; private set; } = new();

    /// <summary>What it has subscribed with; null until it has.</summary>
    public FrameworkInfo? Info { get; private set; }

    /// <summary>Null until a framework has subscribed.</summary>
    public string? Name => Info?.Name;

    /// <summary>How many tasks it keeps running; null until that is learned.</summary>
    public int? Level { get; private set; }

    /// <summary>How its work is told apart; null until that is learned.</summary>
    public string? Naming { get; private set; }

    public KnownWork? KnownWork { get; private set; }

    /// <summary>Why it was not steady when that was last asked; null if it was.</summary>
    public Problem? Problem { get; private set; }

    public bool IsStarted => host.IsStarted;

    /// <summary>Null while it runs, and if its supervisor starts it again.</summary>
    public int? ExitCode => host.ExitCode is { } code && !IsRestartedAfter(code) ? code : null;

    public bool IsRestartDue => host.ExitCode is { } code && IsRestartedAfter(code);

    /// <summary>Whether the process has exited with 0 and left the framework running.</summary>
    public bool IsDetached { get; private set; }

    /// <summary>Whether the framework has gone with its process.</summary>
    public bool HasExited =>
        Name is not null && _exitedAt is not null && !IsDetached && Record?.CanAnswer != true;

    public Timeline Timeline => _recorder.Close();

    private JobOutcome Job => new([.. _recorder.Finished], IsDetached ? null : ExitCode);

    /// <summary>Only a service surely loses something with its id.</summary>
    private bool MayChangeId => Assumptions.Kind != FrameworkKind.Service;

    private Framework? Record => Name is null ? null : _simulator.FrameworkTable.Known.Find(_id);

    private IEnumerable<Framework> Clients => _simulator.FrameworkTable.Known
        .Concat(_simulator.FrameworkTable.Completed).Where(known => !known.IsPhantom);

    private IEnumerable<ClusterTask> Running =>
        Record?.Tasks.Where(task => task.State == TaskState.Running) ?? [];

    private double CallRate => _calls.Count / Steadiness.CalmTime.TotalSeconds;

    /// <summary>A scenario begins.</summary>
    public void Begin(Assumptions assumptions, Simulator simulator)
    {
        (Assumptions, _simulator) = (assumptions, simulator);
        _recorder = new(simulator.Now, keepsFinished: assumptions.Kind == FrameworkKind.Batch);
        Problem = null;
        if (assumptions.FollowsGap)
        {
            // The next look finds a change, so the calm time starts again.
            _running = (-1, 0);
        }

        if (assumptions.LearnsAnew)
        {
            (Level, KnownWork, _isDisturbed) = (null, null, false);
        }
    }

    /// <summary>Looks at the cluster after a turn.</summary>
    /// <param name="now">Real time.</param>
    /// <param name="isDown">Whether the scenario has killed or paused its process.</param>
    public void Observe(TimeSpan now, bool isDown)
    {
        _now = now;
        if (Info is null
            && Clients.FirstOrDefault(known =>
                (Assumptions.Name ?? known.Info.Name) == known.Info.Name)
                is { } first)
        {
            (_id, Info) = (first.Id, first.Info);
        }

        _id = MayChangeId ? FindSuccessor()?.Id ?? _id : _id;
        _cursor.Read(Observe);
        _recorder.Observe(
            _simulator,
            [.. _simulator.FrameworkTable.Known.Where(known => known.Info.Name == Name)],
            KnownWork);
        while (_calls.TryPeek(out var oldest) && now - oldest > Steadiness.CalmTime)
        {
            _calls.Dequeue();
        }

        var isConnected = Record is { IsConnected: true };
        var running = Running.Aggregate(
            (Count: 0, Hash: 0), (sum, task) => (sum.Count + 1, sum.Hash ^ task.GetHashCode()));
        var hasChanged = Assumptions.FindProblem is { } find
            ? find(_simulator) is not null
            : running != _running;
        if (hasChanged || !isConnected || isDown)
        {
            (_running, _calmSince) = (running, now);
        }

        _connectedAt = isConnected ? now : _connectedAt;
        _exitedAt = ExitCode is null ? null : _exitedAt ?? now;
        IsDetached |= ExitCode == 0 && Record?.CanAnswer == true && now - _exitedAt > ExitTime;
    }

    /// <summary>A line of a <c>do</c> begins.</summary>
    public void MarkStart(string line)
    {
        if (line is Step.Work or Step.Restart or Step.Pause)
        {
            _recorder.Mark(line);
        }
    }

    /// <summary>A line was done: what was calm before says nothing now.</summary>
    public void Disturb(string line)
    {
        _calmSince = _now;
        _isDisturbed |= line != Step.Work;
    }

    public bool? IsSteady(out string whyNot)
    {
        if (Assumptions.FindProblem is { } find)
        {
            Problem = find(_simulator) ?? FindRecentChange(Steadiness.CalmTime);
            whyNot = Problem?.Text ?? "";
            return Problem is null;
        }

        var isJob = Assumptions.Kind == FrameworkKind.Batch;
        if (Level is null && _isDisturbed && !isJob)
        {
            whyNot = "its level was not learned before the first do";
            return null;
        }

        Problem = isJob ? ExamineJob() : FindAbsence() ?? ExamineService();
        whyNot = Problem?.Text ?? "";
        if (Problem is null && Level is null && !isJob)
        {
            var census = CountWork();
            (Level, _callRate) = (_running.Count, CallRate);
            (KnownWork, Naming) = (census.Learn(), census.Naming);
            _hasPods = Running.Any(task => task.Executor?.Info.Type == ExecutorInfoType.Default);
            _hasVolumes = Running.Any(
                task => task.Info.Resources.Any(part => part.Disk?.Persistence is not null));
        }

        return Problem is null;
    }

    /// <summary>The timeline, with the lanes marked that show damage now.</summary>
    public Timeline MarkDamage()
    {
        var timeline = Timeline;
        var problem = Problem ?? (Name is null ? null : FindAbsence() ?? FindCopies());
        var named = timeline.Lanes.Where(lane => problem switch
        {
            { Damage: Damage.Dead } => lane.Kind == LaneKind.Stream,
            { Tasks: var tasks } => tasks.Contains(lane.Name) || tasks.Contains(lane.Work),
            null => false,
        });
        foreach (var lane in problem?.Damage == Damage.Lost
            ? named.GroupBy(lane => lane.Work).Select(work => work.Last())
            : named)
        {
            lane.Damage = problem?.Damage;
        }

        return timeline;
    }

    /// <summary>What is known of it now.</summary>
    public SeenFramework Describe() => new(Info, Level, Naming)
    {
        ExitCode = ExitCode,
        HasExited = HasExited,
        HasProcess = IsStarted && !IsDetached,
        Job = Job,
        FirstId = _firstId,
        Faults = [.. _faults],
        HasPods = _hasPods,
        HasVolumes = _hasVolumes,
        Others =
            [.. Clients.Select(known => known.Info.Name).Where(name => name != Name).Distinct()],
    };

    /// <summary>An addition to the message that it has not subscribed; may be empty.</summary>
    public string DescribeOthers() => Describe().Others is { Count: > 0 } others
        ? $" under the name {Assumptions.Name}; only {Problem.List(others)} has"
        : "";

    /// <summary>The value of a ready-made variable now; null if it has none yet.</summary>
    public string? Find(string variable) => variable switch
    {
        Template.Framework => Name is null ? null : SelectorWriter.Quote(_id.Value),
        Template.Agent => Running.CountBy(task => task.Agent)
            .OrderByDescending(agent => agent.Value).ThenBy(agent => agent.Key.Index)
            .Select(agent => SelectorMatcher.ShortIdOf(agent.Key)).FirstOrDefault(),
        Template.Task =>
            Running.Select(task => SelectorWriter.Quote(task.Id.Value)).FirstOrDefault(),
        _ => Level is not null || IsSteady(out _) == true ? $"{Level}" : null,
    };

    private void Observe(JournalEntry entry)
    {
        var isOwn = Name is not null && entry.Framework == Name;
        _recorder.Observe(entry, isOwn);
        if (entry.Kind == JournalKind.Call && isOwn)
        {
            _calls.Enqueue(_now);
        }

        if (entry.Kind == JournalKind.Fault
            && entry.State == EnumNames<FaultMoment>.Name(FaultMoment.Fired))
        {
            _faults.Add(entry.Type);
        }

        if (entry.Kind == JournalKind.Call && !_hasCalled)
        {
            // The first call is a SUBSCRIBE, whose detail is the id that it asks for.
            (_hasCalled, _firstId) = (true, entry.Detail);
        }
    }

    /// <summary>A batch job that has succeeded is not started again.</summary>
    private bool IsRestartedAfter(int code) => Assumptions.IsSupervised && Name is not null
        && (code != 0 || Assumptions.Kind != FrameworkKind.Batch);

    private WorkCensus CountWork() => new(_simulator, task => task.Framework.Id == _id, KnownWork);

    /// <summary>Why it is not there with the id that it had; null if it is.</summary>
    private Problem? FindAbsence()
    {
        if (Record is { IsConnected: true })
        {
            return null;
        }

        if (HasExited)
        {
            return new(Damage.Dead, $"the process has exited with code {ExitCode}", true);
        }

        // If its process is about to exit, the verdict is not to depend on which is seen first.
        var isFinal = _now - _connectedAt > ExitTime;
        var gone = _simulator.FrameworkTable.Completed.FirstOrDefault(known => known.Id == _id);
        if (gone is { HasLeft: true })
        {
            return new(Damage.Dead, $"{Name} has left by a TEARDOWN", isFinal);
        }

        if (gone is not null && !MayChangeId)
        {
            return new(Damage.Lost, $"the master has removed {Name} and killed its tasks; its "
                + $"failover_timeout is {gone.Info.FailoverTimeout:0.###} s", isFinal);
        }

        return FindSuccessor() is not null
            ? new(
                Damage.Lost, $"{Name} came back with a new id, and left its tasks behind", isFinal)
            : new(Damage.Dead, $"{Name ?? "the framework"} is not subscribed");
    }

    /// <summary>A framework of its name that has subscribed since it went away.</summary>
    private Framework? FindSuccessor() =>
        Clients.FirstOrDefault(known => known.Id == _id) is { IsConnected: false } own
        && (own.DisconnectedAt ?? own.UnregisteredAt) is { } left
            ? Clients.FirstOrDefault(
                known => known.Info.Name == Name && known.IsConnected && known.RegisteredAt >= left)
            : null;

    private Problem? ExamineService()
    {
        var hasTasks = Assumptions.Kind != FrameworkKind.Idle;
        if (hasTasks && (FindWrongNumber() ?? FindBusyTask()) is { } ofTasks)
        {
            return ofTasks;
        }

        if (Level is null)
        {
            return FindRecentChange(Assumptions.Level is null ? Steadiness.LearningTime : StartTime)
                ?? FindLateAcknowledgement();
        }

        return FindRecentChange(Steadiness.CalmTime) ?? FindLateAcknowledgement()
            ?? (hasTasks ? FindCopies() : null) ?? FindFlood();
    }

    /// <summary>A job is steady when it is over, and has done what it does without trouble.
    /// </summary>
    private Problem? ExamineJob()
    {
        var (job, usual) = (Job, Assumptions.Job);
        var difference = usual is null ? null : job.CompareWith(usual);
        if (HasExited)
        {
            return usual is not null && usual.ExitCode != ExitCode
                ? FindAbsence()
                : difference is null ? null : difference with { IsFinal = true };
        }

        // A job may leave before its process exits.
        var hasLeft =
            _simulator.FrameworkTable.Completed.Any(known => known.Id == _id && known.HasLeft);
        if (((hasLeft ? null : FindAbsence()) ?? difference) is { } found)
        {
            return found;
        }

        if (usual?.ExitCode is not null)
        {
            return new(Damage.Dead, "its work is done, and it does not exit");
        }

        if (Record?.TaskCounts.Living > 0 || job.Finished.Count == 0)
        {
            return new(Damage.Twice, "it still has tasks");
        }

        var isExitUnseen = hasLeft && (IsDetached || !IsStarted);
        return isExitUnseen
            ? null
            : FindRecentChange(usual is null ? JobEndTime : Steadiness.CalmTime);
    }

    private Problem? FindWrongNumber()
    {
        if ((Level ?? Assumptions.Level) is not { } level)
        {
            return _running.Count == 0 ? new(Damage.Lost, "no task runs") : null;
        }

        var count = $"{Counts.Of(_running.Count, "task")} running, not {level}";
        if (_running.Count >= level)
        {
            return _running.Count == level ? null : FindCopies() ?? new(Damage.Twice, count);
        }

        return CountWork().FindMissing() is { Count: > 0 } missing
            ? new(Damage.Lost, $"{Problem.List(missing)} did not run again: {count}")
            {
                Tasks = missing,
            }
            : new(Damage.Lost, count);
    }

    private Problem? FindBusyTask() => Record?.Tasks.FirstOrDefault(Steadiness.IsBusy) is { } busy
        ? new(Damage.Wrong, $"{busy.Id.Value} is {EnumNames<TaskState>.Name(busy.State)}")
        {
            IsPassing = true,
        }
        : null;

    private Problem? FindRecentChange(TimeSpan calm) => _now - _calmSince < calm
        ? new(
            Damage.Wrong,
            $"its stream and tasks have not stayed the same for {DurationText.Format(calm)}")
        {
            IsPassing = true,
        }
        : null;

    private Problem? FindLateAcknowledgement() =>
        Steadiness.FindLateAcknowledgement(_id, _simulator) is { } late
            ? new(Damage.Wrong, $"an update of {late} is not acknowledged")
            : null;

    private Problem? FindCopies() => CountWork().FindCopies() is { Count: > 1 } copies
        ? new(Damage.Twice, $"{Problem.List(copies)} run for the same work") { Tasks = copies }
        : null;

    private Problem? FindFlood() => Steadiness.IsFlood(CallRate, _callRate)
        ? new(Damage.Wrong, $"it makes {CallRate:0} calls a second; before it made {_callRate:0}")
        : null;
}
