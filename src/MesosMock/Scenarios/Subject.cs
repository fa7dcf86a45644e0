using MesosMock.Protocol.V1;
using MesosMock.Simulation;
using MesosMock.Simulation.Journal;
using MesosMock.Simulation.Master;
using MesosMock.Simulation.Selectors;

namespace MesosMock.Scenarios;

/// <summary>The framework under test: the first that subscribed. Knows whether it is steady.
/// </summary>
internal sealed class Subject(IStage stage, IClusterJournal journal) : IScenarioFacts
{
    // A framework that starts one task for each round of offers pauses for 5 s.
    private static readonly TimeSpan LearningTime = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan CalmTime = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan AcknowledgementTime = TimeSpan.FromSeconds(10);

    private readonly JournalCursor _cursor = new(journal, 0);
    private readonly Queue<TimeSpan> _calls = new();
    private Simulator? _simulator;
    private FrameworkId _id;
    private TimeSpan _now;
    private TimeSpan _calmSince;
    private (int Count, int Hash) _running;
    private double _callRate;
    private bool _isDisturbed;

    /// <summary>Null until a framework has subscribed.</summary>
    public string? Name { get; private set; }

    /// <summary>How many tasks it keeps running; null until that is learned.</summary>
    public int? Level { get; private set; }

    /// <summary>How its work is told apart; null until that is learned.</summary>
    public string? Naming { get; private set; }

    public KnownWork? KnownWork { get; private set; }

    public bool IsStarted => stage.IsStarted;

    public int? ExitCode => stage.ExitCode;

    private Framework? Record =>
        Name is null ? null : _simulator?.FrameworkTable.Known.Find(_id);

    private IEnumerable<ClusterTask> Running =>
        Record?.Tasks.Where(task => task.State == TaskState.Running) ?? [];

    private double CallRate => _calls.Count / CalmTime.TotalSeconds;

    /// <summary>Looks at the cluster after a turn.</summary>
    public void Observe(Simulator simulator, TimeSpan now)
    {
        (_simulator, _now) = (simulator, now);
        if (Name is null
            && simulator.FrameworkTable.Known.Concat(simulator.FrameworkTable.Completed)
                .FirstOrDefault(one => !one.IsPhantom) is { } first)
        {
            (_id, Name) = (first.Id, first.Info.Name);
        }

        _cursor.Read(CountCall);
        while (_calls.TryPeek(out var oldest) && now - oldest > CalmTime)
        {
            _calls.Dequeue();
        }

        var running = Running.Aggregate(
            (Count: 0, Hash: 0), (sum, task) => (sum.Count + 1, sum.Hash ^ task.GetHashCode()));
        if (running != _running || Record is not { IsConnected: true })
        {
            (_running, _calmSince) = (running, now);
        }
    }

    /// <summary>Something was done: what was calm before says nothing now.</summary>
    /// <param name="isTrouble">Whether it was an action, and not new work.</param>
    public void Disturb(bool isTrouble)
    {
        _calmSince = _now;
        _isDisturbed |= isTrouble;
    }

    public bool? IsSteady(out string whyNot)
    {
        if (Level is null && _isDisturbed)
        {
            whyNot = "its level was not learned before the first do";
            return null;
        }

        whyNot = FindTrouble() ?? "";
        if (whyNot.Length == 0 && Level is null)
        {
            var census = TakeCensus();
            (Level, _callRate) = (_running.Count, CallRate);
            (KnownWork, Naming) = (census.Learn(), census.Naming);
        }

        return whyNot.Length == 0;
    }

    /// <summary>The value of a ready-made variable now; null if it has none yet.</summary>
    public string? Find(string variable) => variable switch
    {
        Template.Framework => Name is null ? null : SelectorWriter.Quote(_id.Value),
        Template.Agent => Running.CountBy(task => task.Agent)
            .OrderByDescending(one => one.Value).ThenBy(one => one.Key.Index)
            .Select(one => SelectorMatcher.ShortIdOf(one.Key)).FirstOrDefault(),
        Template.Task =>
            Running.Select(task => SelectorWriter.Quote(task.Id.Value)).FirstOrDefault(),
        _ => Level is not null || IsSteady(out _) == true ? $"{Level}" : null,
    };

    private void CountCall(JournalEntry entry)
    {
        if (entry.Kind == JournalKind.Call && entry.Framework == Name)
        {
            _calls.Enqueue(_now);
        }
    }

    private WorkCensus TakeCensus() => // asked only after a look at the cluster
        new(_simulator!, task => task.Framework.Id == _id, KnownWork);

    private string? FindTrouble()
    {
        if (Record is not { IsConnected: true } record)
        {
            return $"{Name ?? "the framework"} is not connected with the id that it had";
        }

        if (Level is null ? _running.Count == 0 : _running.Count != Level)
        {
            return Level is null
                ? "no task runs"
                : $"{Counts.Of(_running.Count, "task")} running, not {Level}"
                    + List("missing", TakeCensus().FindMissing(), 1)
                    + List("for the same work", TakeCensus().FindCopies(), 2);
        }

        if (record.Tasks.FirstOrDefault(task => task.State
            is TaskState.Staging or TaskState.Starting or TaskState.Killing) is { } busy)
        {
            return $"{busy.Id.Value} is {EnumNames<TaskState>.Name(busy.State)}";
        }

        var calm = Level is null ? LearningTime : CalmTime;
        return _now - _calmSince < calm
            ? $"its tasks have not yet run for {DurationText.Format(calm)} without a change"
            : FindLateAcknowledgement() ?? (Level is null ? null : FindExcess());
    }

    private string? FindLateAcknowledgement()
    {
        var simulator = _simulator!; // asked only after a look at the cluster
        return simulator.PendingStatuses.Views.FirstOrDefault(wait => wait.FrameworkId == _id
            && simulator.Now - wait.Since > AcknowledgementTime * simulator.Clock.Speed) is { } late
            ? $"an update of {late.TaskId?.Value ?? "an operation"} is not acknowledged"
            : null;
    }

    private string? FindExcess() =>
        TakeCensus().FindCopies() is { Count: > 1 } copies
            ? "work runs twice" + List("tasks", copies, 2)
            : CallRate > (5 * _callRate) + 5
                ? $"it makes {CallRate:0} calls a second; before it made {_callRate:0}"
                : null;

    private static string List(string label, IReadOnlyList<string> names, int least) =>
        names.Count < least ? "" : $"; {label}: {string.Join(", ", names.Take(5))}";
}
