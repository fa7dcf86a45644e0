using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Stories;

/// <summary>
/// Compares one framework with how it was before an action, by the rules of <c>steady</c> in
/// scenarios. A scenario keeps all tasks running. Here the mock may also end tasks by itself: such
/// jobs are not counted, and are only missed if they were lost and not launched again.
/// </summary>
internal sealed class RecoveryCheck
{
    private const int NamesMax = 3;

    private static readonly TimeSpan ServiceTimeMin = TimeSpan.FromHours(1);

    private readonly Simulator _simulator;
    private readonly Instant _learnedAt;
    private readonly KnownWork? _known;
    private readonly double _usualRate;

    // A framework that was still launching may need more tasks than it had then.
    private readonly bool _mayGrow;

    private (Instant Since, long Calls, double Rate) _window;
    private bool _hasWorkLeft;
    private bool _needsNewId;

    /// <param name="framework">A connected framework without trouble.</param>
    /// <param name="simulator">The cluster.</param>
    /// <param name="takesCensus">Whether to learn which tasks do the same work.</param>
    public RecoveryCheck(Framework framework, Simulator simulator, bool takesCensus)
    {
        (_simulator, _learnedAt) = (simulator, simulator.Now);
        (Id, Name) = (framework.Id, framework.Info.Name);

        var newest = framework.RegisteredAt;
        foreach (var task in framework.Tasks)
        {
            if (IsService(task, simulator) && !task.IsKillAsked
                && task.State is TaskState.Staging or TaskState.Starting or TaskState.Running)
            {
                Level++;
                newest = task.LaunchedAt > newest ? task.LaunchedAt : newest;
            }
        }

        _hasWorkLeft = Level > 0;
        _mayGrow = simulator.Now - newest < Steadiness.LearningTime * simulator.Clock.Speed;
        _known = takesCensus ? TakeCensus(ofServices: true).Learn() : null;
        _window = (simulator.Now, framework.Metrics.AllCalls, 0);
        _usualRate = RateOf(framework.Metrics.AllCalls, framework.RegisteredAt);
    }

    public FrameworkId Id { get; private set; }

    public string Name { get; }

    /// <summary>How many services it keeps running.</summary>
    public int Level { get; private set; }

    /// <summary>Whether the framework also had jobs at the last check.</summary>
    public bool HasJobs { get; private set; }

    /// <summary>Whether a job that was lost need not be launched again.</summary>
    public bool IgnoresJobs { get; init; }

    /// <summary>Whether the mock lets a task run until somebody ends it.</summary>
    public static bool IsService(ClusterTask task, Simulator simulator) => task.IsKnownAsService
        || (task.Plan?.RunFor ?? simulator.Ratios.DelayTaskNextState).Sample(0) >= ServiceTimeMin;

    /// <summary>If an action has just removed the framework, it has to come back with a new id.
    /// </summary>
    public void NoteRemovalByAction() =>
        _needsNewId |= _simulator.FrameworkTable.Known.Find(Id) is null;

    /// <summary>Takes the id with which a removed framework has come back, if it has.</summary>
    public bool TryTakeNewId()
    {
        if (!_needsNewId || FindSuccessor() is not { } successor)
        {
            return false;
        }

        (Id, _needsNewId) = (successor.Id, false);
        _window = (_simulator.Now, successor.Metrics.AllCalls, 0);
        return true;
    }

    /// <summary>Why the framework is not steady now; null if it is.</summary>
    /// <param name="takesCensus">Whether to compare pieces of work, and not only numbers.</param>
    public Trouble? CheckSteadiness(bool takesCensus)
    {
        if (_simulator.FrameworkTable.Known.Find(Id) is not { IsConnected: true } framework)
        {
            return FindAbsence();
        }

        if (_simulator.Faults.Shapes.IsSilent(framework.StreamId))
        {
            return new($"the stream of {Name} is still silent") { IsForced = true };
        }

        var trouble = ExamineServices(framework, takesCensus)
            ?? (takesCensus && !IgnoresJobs ? ExamineJobs(framework) : null)
            ?? ExamineCalls(framework);
        _hasWorkLeft = Level > 0 || trouble is { IsTransient: false };
        return framework.IsStarved && trouble is not null
            ? trouble with { IsForced = true }
            : trouble;
    }

    private static string List(IReadOnlyList<string> names) =>
        string.Join(", ", names.Take(NamesMax).Select(ShortId.Words))
        + (names.Count > NamesMax ? ", …" : "");

    private static Trouble Busy(ClusterTask task) =>
        new($"{ShortId.Words(task.Id.Value)} still {EnumNames<TaskState>.ShortName(task.State)}")
        {
            IsTransient = true,
        };

    private static Trouble Missing(int count, IReadOnlyList<string> names) =>
        new($"{Counts.Of(count, "task")} still missing", List(names));

    private Trouble? FindAbsence()
    {
        if (_simulator.Masters.IsRecovering)
        {
            return new("still no leading master") { IsTransient = true, IsForced = true };
        }

        if (!_needsNewId
            && _simulator.FrameworkTable.Completed
                .FirstOrDefault(other => other.Id == Id) is { } gone)
        {
            // A framework that has only run jobs may leave when they are done.
            return gone.HasLeft && !_hasWorkLeft ? null : new(gone.HasLeft
                ? $"{Name} has left by a TEARDOWN"
                : $"the master has removed {Name} and killed its tasks")
            {
                IsFinal = true,
            };
        }

        return FindSuccessor() is not null
            ? new($"{Name} came back with a new id") { IsFinal = true }
            : new($"{Name} still not subscribed");
    }

    private Framework? FindSuccessor() => _simulator.FrameworkTable.Known.FirstOrDefault(
        other => other is { IsConnected: true, IsPhantom: false }
            && other.Info.Name == Name && other.RegisteredAt > _learnedAt);

    private Trouble? ExamineServices(Framework framework, bool takesCensus)
    {
        var (running, starting) = (0, 0);
        ClusterTask? busy = null;
        HasJobs = false;
        foreach (var task in framework.Tasks)
        {
            if (!IsService(task, _simulator))
            {
                HasJobs = true;
                continue;
            }

            running += task.State == TaskState.Running ? 1 : 0;
            starting += task.State is TaskState.Staging or TaskState.Starting ? 1 : 0;
            busy ??= Steadiness.IsBusy(task) ? task : null;
        }

        var census = takesCensus ? TakeCensus(ofServices: true) : null;
        if (running + starting < Level)
        {
            return Missing(Level - running - starting, census?.FindMissing() ?? []);
        }

        if (census?.FindCopies() is { Count: > 1 } copies && !(_mayGrow && census.HasNameless))
        {
            return new("the same work still runs twice", List(copies)) { IsCopy = true };
        }

        if (running > Level && !_mayGrow)
        {
            return new($"still {running} tasks running, not {Level}");
        }

        Level = Math.Max(Level, busy is null ? running : 0);
        return busy is null ? null : Busy(busy);
    }

    private Trouble? ExamineJobs(Framework framework)
    {
        var lost = framework.UnreachableTasks.Concat(framework.CompletedTasks)
            .Concat(framework.Tasks)
            .Where(task => task.OverAt >= _learnedAt && task.State != TaskState.Finished
                && !task.IsKillAsked && !IsService(task, _simulator))
            .Select(task => task.Info.Name).ToHashSet();
        if (lost.Count == 0)
        {
            return null;
        }

        return TakeCensus(ofServices: false).FindMissing() is { Count: > 0 } missing
            ? Missing(missing.Count, missing)
            : framework.Tasks.FirstOrDefault(
                task => Steadiness.IsBusy(task) && lost.Contains(task.Info.Name)) is { } busy
            ? Busy(busy)
            : null;
    }

    private Trouble? ExamineCalls(Framework framework)
    {
        var calls = framework.Metrics.AllCalls;
        if (_simulator.Now - _window.Since >= Steadiness.CalmTime * _simulator.Clock.Speed)
        {
            _window = (_simulator.Now, calls, RateOf(calls - _window.Calls, _window.Since));
        }

        // The calls that replace many tasks at once are no flood.
        return Steadiness.FindLateAcknowledgement(Id, _simulator) is { } late
            ? new($"an update of {ShortId.Words(late)} still not acknowledged")
            : Steadiness.IsFlood(_window.Rate, _usualRate + Level)
            ? new($"{Name} still makes {_window.Rate:0} calls a second")
            : null;
    }

    /// <summary>Calls for each second of real time.</summary>
    private double RateOf(long calls, Instant since) =>
        calls / Math.Max(1, (_simulator.Now - since).TotalSeconds / _simulator.Clock.Speed);

    private WorkCensus TakeCensus(bool ofServices) => new(
        _simulator,
        task => task.Framework.Id == Id && IsService(task, _simulator) == ofServices
            && (task.OverAt is not { } over || over >= _learnedAt
                || task.State == TaskState.Running),
        ofServices ? _known : null);
}

/// <summary>Why a framework is not steady.</summary>
/// <param name="Text">Words that a time may follow, such as <c>2 tasks still missing</c>.</param>
/// <param name="Names">The tasks or the work that it is about; may be empty.</param>
internal sealed record Trouble(string Text, string Names = "")
{
    /// <summary>Whether the framework can no longer recover.</summary>
    public bool IsFinal { get; init; }

    /// <summary>
    /// Whether the problem usually ends without the framework doing anything more.
    /// </summary>
    public bool IsTransient { get; init; }

    /// <summary>Whether several tasks run for one piece of work.</summary>
    public bool IsCopy { get; init; }

    /// <summary>Whether the mock keeps the framework from recovering.</summary>
    public bool IsForced { get; init; }
}
