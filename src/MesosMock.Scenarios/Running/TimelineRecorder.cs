using MesosMock.Protocol.V1;
using MesosMock.Simulation;
using MesosMock.Simulation.Journal;
using MesosMock.Simulation.Master;

namespace MesosMock.Scenarios.Running;

/// <summary>Records what a scenario's framework, tasks and agents did, for a timeline.</summary>
/// <param name="start">The time of the cluster when the scenario began.</param>
internal sealed class TimelineRecorder(Instant start)
{
    // Beyond these limits the timeline is marked as incomplete.
    private const int LanesMax = 2000;
    private const int StretchesMax = 200;
    private const int MarksMax = 200;
    private const int CallsMax = 20_000;

    // The rule of the master.failover fault outlasts the failover, so the timeline does not mark
    // the rule's end.
    private const string Failover = "master.failover";

    private readonly Dictionary<(Framework Framework, int Replica), string> _works = [];
    private readonly Lane _stream = new(LaneKind.Stream, "stream", "");
    private readonly Dictionary<Agent, Lane> _agents = [];
    private readonly Dictionary<ClusterTask, Lane> _live = [];
    private readonly List<Lane> _tasks = [];
    private readonly List<Moment> _marks = [];
    private readonly List<Moment> _messages = [];
    private double _now;
    private bool _isIncomplete;
    private bool _hasPolled;

    /// <summary>Records the current states for the timeline after a turn of the cluster's
    /// loop.</summary>
    /// <param name="cluster">The cluster.</param>
    /// <param name="frameworks">The framework under test, and other frameworks with the same
    /// name.</param>
    /// <param name="known">Maps a task to its piece of work.</param>
    public void Observe(
        IClusterFacts cluster, IReadOnlyList<Framework> frameworks, KnownWork? known)
    {
        _now = (cluster.Now - start).TotalSeconds;
        var isConnected = frameworks.Any(framework => framework.CanAnswer);
        var phase = isConnected ? Phase.Well : Phase.Away;
        var state = isConnected ? LaneStates.Connected : LaneStates.Disconnected;
        SetState(_stream, phase, state);
        foreach (var agent in cluster.AgentTable.All)
        {
            ObserveAgent(agent);
        }

        foreach (var task in frameworks.SelectMany(framework => framework.Tasks).Where(IsNew))
        {
            if (_tasks.Count == LanesMax)
            {
                _isIncomplete = true;
                break;
            }

            var replica = (task.Framework, task.Replica);
            var work = WorkCensus.PieceOf(task, known);

            // A replacement whose name differs in more than a counter may do other work.
            if (task.Replaces is { IsCertain: true } && _works.TryGetValue(replica, out var before)
                && WorkKey.StemOf(before).SequenceEqual(WorkKey.StemOf(work)))
            {
                work = before;
            }

            _works[replica] = work;
            var lane = new Lane(LaneKind.Task, task.Id.Value, work)
            {
                Agent = SelectorMatcher.ShortIdOf(task.Agent),
                TaskName = task.Info.Name,
                TaskHasTwin = task.HasTwin,
                IsLaunch = _hasPolled,
            };
            _live[task] = lane;
            _tasks.Add(lane);
        }

        foreach (var (task, lane) in _live)
        {
            ObserveTask(task, lane);
        }

        _hasPolled = true;

        bool IsNew(ClusterTask task)
        {
            var hasEndedBeforeStart = !_hasPolled && task.State.IsTerminal();
            return !_live.ContainsKey(task) && !hasEndedBeforeStart;
        }
    }

    /// <summary>Records a journal entry.</summary>
    /// <param name="entry">The entry.</param>
    /// <param name="isOwn">Whether the entry is about the framework under test.</param>
    public void Observe(in JournalEntry entry, bool isOwn)
    {
        var at = Math.Max(0, (entry.Time - start).TotalSeconds);
        if (entry.Kind == JournalKind.Action)
        {
            AddUpTo(_marks, new Moment(at, entry.Text), MarksMax);
        }
        else if (entry is { FaultMoment: FaultMoment.Expired, Type: not Failover })
        {
            AddUpTo(_marks, new Moment(at, $"{entry.Type} ends"), MarksMax);
        }
        else if (isOwn && IsCallOrOffers(entry))
        {
            AddUpTo(_messages, new Moment(at, entry.Type), CallsMax);
        }
    }

    /// <summary>Adds a timeline mark for an action line that has no journal entry.</summary>
    public void Mark(string line, bool givesWork) =>
        AddUpTo(_marks, new Moment(_now, line) { GivesWork = givesWork }, MarksMax);

    /// <summary>The timeline so far. Agents that were always healthy are left out.</summary>
    public Timeline Close() => new(
        _now,
        [
            _stream,
            .. _agents.Values.Where(HasChangedState).Take(LanesMax),
            .. _tasks,
        ],
        _marks,
        _messages,
        _isIncomplete);

    private static bool HasChangedState(Lane lane) => lane.Stretches.Count > 1;

    private static bool IsCallOrOffers(in JournalEntry entry) =>
        entry.Kind == JournalKind.Call || entry.Type == Timeline.Offers;

    private void ObserveAgent(Agent agent)
    {
        var state = LaneStates.Of(agent);
        if (!_agents.TryGetValue(agent, out var lane))
        {
            if (state == LaneStates.Registered)
            {
                return;
            }

            lane = new Lane(LaneKind.Agent, SelectorMatcher.ShortIdOf(agent), Work: "");
            _agents[agent] = lane;

            // Begin the agent's new timeline row as registered, unless the agent has had its
            // current state since the scenario began.
            if (_hasPolled)
            {
                lane.Stretches.Add(new Stretch(From: 0, Phase.Well, LaneStates.Registered));
            }
        }

        SetState(lane, state == LaneStates.Registered ? Phase.Well : Phase.Away, state);
    }

    private void ObserveTask(ClusterTask task, Lane lane)
    {
        var phase = LaneStates.PhaseOf(task);
        var hasEnded = phase == Phase.Ended;
        lane.HasEnded = task.State == TaskState.Finished || hasEnded;
        lane.WasLost |= task.Place == TaskPlace.Unreachable;
        lane.WasKilled = task.IsKillAsked && task.State == TaskState.Killed;
        lane.GotKillWhileLive |= lane.WasKilled || (task.IsKillAsked && !hasEnded);

        // A new master has not heard of the task yet, and so has no state for it.
        var isAwaited = phase == Phase.Away && task.Agent.Status == AgentStatus.Awaited;
        SetState(lane, phase, isAwaited ? "awaited" : EnumNames<TaskState>.Name(task.State));

        // An ended task stays in its framework's list until its end is acknowledged.
        if (hasEnded && task.Place != TaskPlace.Tracked)
        {
            _live.Remove(task);
        }
    }

    private void SetState(Lane lane, Phase phase, string state)
    {
        var last = lane.Stretches.LastOrDefault();
        if (last is null || last.Phase != phase || last.State != state)
        {
            AddUpTo(lane.Stretches, new Stretch(_now, phase, state), StretchesMax);
        }
    }

    private void AddUpTo<T>(List<T> list, T item, int countMax)
    {
        if (list.Count < countMax)
        {
            list.Add(item);
        }
        else
        {
            _isIncomplete = true;
        }
    }
}
