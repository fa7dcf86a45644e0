using MesosMock.Protocol.V1;
using MesosMock.Simulation;
using MesosMock.Simulation.Journal;
using MesosMock.Simulation.Master;
using MesosMock.Simulation.Selectors;
using MesosMock.Simulation.State;

namespace MesosMock.Scenarios.Running;

/// <summary>Writes down what a scenario's framework, tasks and agents did, for a timeline.
/// </summary>
/// <param name="start">The time of the cluster when the scenario began.</param>
/// <param name="keepsFinished">Whether <see cref="Finished"/> is wanted.</param>
internal sealed class TimelineRecorder(Instant start, bool keepsFinished)
{
    // Beyond these the timeline says that it is incomplete.
    private const int LanesMax = 2000;
    private const int StretchesMax = 200;
    private const int MarksMax = 200;
    private const int CallsMax = 20_000;

    private const string Registered = "registered";

    // Its rule lasts longer than the failover, so its end tells nothing.
    private const string Failover = "master.failover";

    private readonly Lane _stream = new(LaneKind.Stream, "stream", "");
    private readonly Dictionary<Agent, Lane> _agents = [];
    private readonly Dictionary<ClusterTask, Lane> _live = [];
    private readonly List<Lane> _tasks = [];
    private readonly List<Moment> _marks = [];
    private readonly List<Moment> _messages = [];

    // A new master hears again of a finished task whose update was not acknowledged.
    private readonly OrderedDictionary<(TaskId, Instant), FinishedTask> _finished = [];
    private double _now;
    private bool _isIncomplete;
    private bool _hasLooked;

    public IReadOnlyList<FinishedTask> Finished => _finished.Values;

    /// <summary>Looks at the cluster after a turn.</summary>
    /// <param name="simulator">The cluster.</param>
    /// <param name="frameworks">The framework under test, and others of its name.</param>
    /// <param name="known">Tells which piece of work a task is for.</param>
    public void Observe(Simulator simulator, IReadOnlyList<Framework> frameworks, KnownWork? known)
    {
        _now = (simulator.Now - start).TotalSeconds;
        var isConnected = frameworks.Any(framework => framework.CanAnswer);
        Move(_stream, isConnected ? Phase.Well : Phase.Away, isConnected ? "connected" : "away");
        foreach (var agent in simulator.AgentTable.All)
        {
            Observe(agent);
        }

        foreach (var task in frameworks.SelectMany(framework => framework.Tasks).Where(IsNew))
        {
            var work = WorkCensus.PieceOf(task, known);
            var lane = _live[task] = new(LaneKind.Task, task.Id.Value, work)
            {
                Agent = SelectorMatcher.ShortIdOf(task.Agent),
                IsLaunch = _hasLooked,
            };
            Keep(_tasks, lane, LanesMax);
        }

        foreach (var (task, lane) in _live)
        {
            Observe(task, lane);
        }

        _hasLooked = true;

        bool IsNew(ClusterTask task) =>
            !_live.ContainsKey(task) && (_hasLooked || !task.State.IsTerminal());
    }

    /// <summary>Takes note of an entry of the journal.</summary>
    /// <param name="entry">The entry.</param>
    /// <param name="isOwn">Whether it is about the framework under test.</param>
    public void Observe(in JournalEntry entry, bool isOwn)
    {
        var at = Math.Max(0, (entry.Time - start).TotalSeconds);
        if (entry.Kind == JournalKind.Action)
        {
            Keep(_marks, new(at, entry.Text), MarksMax);
        }
        else if (entry is { Kind: JournalKind.Fault, Type: not Failover }
            && entry.State == EnumNames<FaultMoment>.Name(FaultMoment.Expired))
        {
            Keep(_marks, new(at, $"{entry.Type} ends"), MarksMax);
        }
        else if (isOwn && entry is { Kind: JournalKind.Call } or { Type: Timeline.Offers })
        {
            Keep(_messages, new(at, entry.Type), CallsMax);
        }
    }

    /// <summary>Takes note of a line that the journal knows nothing of.</summary>
    public void Mark(string line) => Keep(_marks, new(_now, line), MarksMax);

    /// <summary>What there is so far. Agents that were always well are left out.</summary>
    public Timeline Close() => new(
        _now,
        [
            _stream,
            .. _agents.Values.Where(lane => lane.Stretches.Count > 1).Take(LanesMax),
            .. _tasks,
        ],
        _marks,
        _messages,
        _isIncomplete);

    private void Observe(Agent agent)
    {
        var state = SelectorMatcher.StatesOf(agent).First();
        if (!_agents.TryGetValue(agent, out var lane))
        {
            if (state == Registered)
            {
                return;
            }

            // It was well until now, unless it was like this from the start.
            lane = _agents[agent] = new(LaneKind.Agent, SelectorMatcher.ShortIdOf(agent), "");
            lane.Stretches.AddRange(_hasLooked ? [new(0, Phase.Well, Registered)] : []);
        }

        Move(lane, state == Registered ? Phase.Well : Phase.Away, state);
    }

    private void Observe(ClusterTask task, Lane lane)
    {
        var hasEnded = task.State.IsTerminal() && task.Place != TaskPlace.Unreachable;
        var phase = hasEnded ? Phase.Ended
            : task.Place != TaskPlace.Tracked || task.State == TaskState.Unreachable ? Phase.Away
            : task.State == TaskState.Running ? Phase.Well
            : Phase.Changing;
        if (keepsFinished && task.State == TaskState.Finished)
        {
            // If its agent goes before the update is acknowledged, the framework may never hear.
            var key = (task.Id, task.LaunchedAt);
            _finished[key] = new(
                task.Info.Name,
                lane.WasLost || task.Agent.Status != AgentStatus.Registered
                    || _finished.GetValueOrDefault(key)?.WasLost == true);
        }

        lane.HasEnded = task.State == TaskState.Finished || hasEnded;
        lane.WasLost |= task.Place == TaskPlace.Unreachable;

        // A new master has not heard of the task yet, and so has no state for it.
        var isAwaited = phase == Phase.Away && task.Agent.Status == AgentStatus.Awaited;
        Move(lane, phase, isAwaited ? "awaited" : EnumNames<TaskState>.Name(task.State));

        // An ended task stays in its framework's list until its end is acknowledged.
        if (hasEnded && task.Place != TaskPlace.Tracked)
        {
            _live.Remove(task);
        }
    }

    private void Move(Lane lane, Phase phase, string state)
    {
        if (lane.Stretches is not [.., var last] || (last.Phase, last.State) != (phase, state))
        {
            Keep(lane.Stretches, new(_now, phase, state), StretchesMax);
        }
    }

    private void Keep<T>(List<T> list, T item, int countMax)
    {
        _isIncomplete |= list.Count == countMax;
        if (list.Count < countMax)
        {
            list.Add(item);
        }
    }
}
