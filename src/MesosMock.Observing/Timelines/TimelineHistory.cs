using System.Runtime.CompilerServices;
using MesosMock.Protocol.V1;

namespace MesosMock.Observing.Timelines;

/// <summary>
/// The timeline of a running cluster, for the console, the web page and the report of a run. Unlike
/// a scenario's, it may last for days and have 200,000 tasks. So only what is troubled has a lane,
/// the oldest lanes are dropped, and no lane changes once a reader may have it.
/// </summary>
internal sealed class TimelineHistory(Observers observers, StoryRecorder stories)
{
    public const int StreamsMax = 8;
    public const int AgentsMax = 100;
    public const int HitsMax = 200;

    /// <summary>The most characters that a lane keeps of a name or an id.</summary>
    public const int NameLengthMax = 120;

    private const int StretchesMax = 100;

    // A ratio or a fault gets one mark in this many seconds, however often it hits.
    private const double HitInterval = 0.1;

    private readonly List<WatchedStream> _streams = [];
    private readonly LinkedDictionary<string, Lane> _agents = new();
    private readonly Queue<Moment> _hits = new();
    private readonly Queue<double> _lostLaunches = new();
    private readonly WorkLanes _work = new(observers);
    private readonly Dictionary<string, double> _lastHitsBySource = [];
    private readonly List<StoryDraft> _openStories = [];

    // The problems of polls that have been shown, by reference.
    private readonly ConditionalWeakTable<Problem, Problem> _shown = [];
    private double? _laneDroppedAt;

    private double Now => SecondsOf(Cluster.Now);

    private TimeSpan RealNow => observers.RealTime.Now;

    private IClusterFacts Cluster => observers.Cluster;

    /// <summary>Cuts a name that a framework has chosen, so that a lane has a bound in bytes.
    /// </summary>
    public static string Clip(string name) => name.Length <= NameLengthMax
        ? name
        : $"{string.Concat(name.EnumerateRunes().Take(NameLengthMax / 2))}…";

    /// <summary>A copy of a lane that is in another state from a given time on. A state that has
    /// lasted no time is replaced.</summary>
    public static Lane Continue(Lane lane, Stretch next, int stretchesMax = StretchesMax)
    {
        if (EndsLikeNext(lane.Stretches))
        {
            return lane;
        }

        var earlier = lane.Stretches.FindAll(stretch => stretch.From < next.From);
        if (EndsLikeNext(earlier))
        {
            return lane with { Stretches = earlier };
        }

        return lane with { Stretches = [.. earlier.TakeLast(stretchesMax - 1), next] };

        bool EndsLikeNext(List<Stretch> stretches) =>
            stretches is [.., var last] && last.Phase == next.Phase && last.State == next.State;
    }

    /// <summary>The timeline so far. Times are seconds since the cluster's start.</summary>
    public Timeline Read()
    {
        EndTurn();
        _work.DropUntraced();
        _work.AddMissing();
        Lane[] tasks = [.. _work.All];
        var living = Cluster.FrameworkTable.Known.Where(framework => !framework.IsPhantom)
            .Sum(framework => framework.TaskCounts.Living);
        var livingWithLane =
            tasks.Count(lane => lane.Stretches[^1].Phase is Phase.Well or Phase.Changing);
        Lane[] lanes = [.. _streams.Select(stream => stream.Lane), .. _agents, .. tasks];

        // One repair may end several stories.
        var ofActions = stories.Drafts.SelectMany(MarksOf).Distinct();
        var marks = ofActions.Concat(_hits).OrderBy(mark => mark.At);
        var incompleteUntil = new[] { _laneDroppedAt, _work.IncompleteUntil }.Max();
        return new(Now, lanes, [.. marks], Messages: [], IsIncomplete: incompleteUntil is not null)
        {
            IncompleteUntil = incompleteUntil,
            HasMessages = false,
            LostLaunches = [.. _lostLaunches],
            QuietTasks = Math.Max(0, living - livingWithLane),
        };
    }

    public void OnSubscribed(FrameworkId id)
    {
        if (Cluster.FrameworkTable.Known.Find(id) is not { IsPhantom: false } framework)
        {
            return;
        }

        var name = Clip(framework.Info.Name);
        var stream = _streams.Find(known => known.Lane.Name == name);
        if (stream is null)
        {
            AddStream(framework, name);
        }
        else if (stream.Framework != framework || !stream.IsConnected)
        {
            var hasNewId = stream.Framework.Id != framework.Id && !stream.Framework.HasLeft;
            stream.Framework = framework;
            stream.Set(new(Now, Phase.Well, hasNewId ? LaneStates.NewId : LaneStates.Connected));
        }
    }

    public void OnAgentChanged(Agent agent)
    {
        // Every agent is awaited after a failover, which the stream's lane shows.
        var isOnlyAwaited = agent is { Status: AgentStatus.Awaited, Outage: null };
        var state = isOnlyAwaited ? LaneStates.Registered : LaneStates.Of(agent);
        if (agent.Outage is { Kind: AgentOutageKind.Killed })
        {
            state = LaneStates.Killed;
        }
        else if (LaneStates.IsDeactivated(state) && agent.Status == AgentStatus.Unreachable)
        {
            state = LaneStates.Unreachable;
        }

        var name = SelectorMatcher.ShortIdOf(agent);
        var lane = _agents.Find(name);
        if (lane is null && state == LaneStates.Registered)
        {
            return;
        }

        lane ??= new Lane(LaneKind.Agent, name, Work: "")
        {
            Stretches = [new(SecondsOf(agent.JoinedAt), Phase.Well, LaneStates.Registered)],
        };
        var phase = state == LaneStates.Registered ? Phase.Well : Phase.Away;
        if (agent is { IsReplaced: true, IsPresent: true })
        {
            // The master lists the old id for long, but its host is back.
            phase = Phase.Ended;
        }

        _agents.Remove(name);
        _agents.Add(name, Continue(lane, new(Now, phase, state)));
        if (_agents.Count > AgentsMax && _agents.First is { } oldest)
        {
            _agents.Remove(oldest.Name);
            _laneDroppedAt = Math.Max(_laneDroppedAt ?? 0, oldest.Stretches[^1].From);
        }
    }

    public void OnTaskChanged(ClusterTask task) =>
        _work.OnChange(task, followsFailure: stories.NeedsTurns);

    public void OnTaskUnknown(ClusterTask task) => _work.OnUnknown(task);

    public void OnLaunchLost()
    {
        _lostLaunches.Enqueue(Now);
        if (_lostLaunches.Count > HitsMax)
        {
            _laneDroppedAt = Math.Max(_laneDroppedAt ?? 0, _lostLaunches.Dequeue());
        }
    }

    public void OnFailureDue(FailureHit hit)
    {
        if (hit.Tasks is [{ IsRefused: true } refused])
        {
            _work.OnRefused(refused);
        }

        var text = hit.Fault?.Definition.Id
            ?? (hit.Ratio is { } ratio ? SettingText.LabelOf(ratio.Name) : "rule");
        if (_lastHitsBySource.TryGetValue(text, out var last) && Now - last < HitInterval)
        {
            return;
        }

        _lastHitsBySource[text] = Now;
        _hits.Enqueue(new Moment(Now, text) { IsRepeated = true });
        if (_hits.Count > HitsMax)
        {
            _hits.Dequeue();
        }
    }

    /// <summary>Notices that a stream has ended, that its framework's process stands still, or that
    /// the judge has found copies or a hot loop.</summary>
    public void EndTurn()
    {
        if (stories.NeedsTurns || _openStories is not [])
        {
            ShowProblems();
        }

        foreach (var stream in _streams)
        {
            var outage = FindOutage(stream);
            if (outage != stream.Outage || stream.HasLeftLoop(RealNow))
            {
                var phase = outage is null ? Phase.Well : Phase.Away;
                stream.Set(new(Now, phase, outage ?? LaneStates.Connected));
            }
        }
    }

    private double SecondsOf(Instant time) => Math.Max(0, (time - Cluster.Started).TotalSeconds);

    private void ShowProblems()
    {
        // A story may have got its verdict in this turn, so the list is replaced only afterwards.
        foreach (var story in _openStories)
        {
            if (story.End.Problem is { } problem && _shown.TryAdd(problem, problem))
            {
                ShowProblem(problem);
            }
        }

        _openStories.Clear();
        _openStories.AddRange(stories.Followed);
    }

    private void ShowProblem(Problem problem)
    {
        if (problem is { Damage: Damage.Twice })
        {
            _work.Join(FindTasks(problem));
        }
        else if (problem is { Kind: ProblemKind.CallFlood })
        {
            _streams.Find(stream => stream.Framework.Info.Name == problem.Framework)
                ?.BeginLoop(Now, RealNow, problem.Found);
        }
    }

    /// <returns>Null while the framework can get its events.</returns>
    private string? FindOutage(WatchedStream stream)
    {
        var watch = observers.Scheduler;
        var process = watch.Name == stream.Framework.Info.Name ? watch.View : null;
        return process?.State switch
        {
            SchedulerState.Exited => "exited",
            SchedulerState.Killed => "killed",
            SchedulerState.Paused => "paused",
            _ when stream.Framework.HasLeft => "torn down",
            _ => stream.Framework.IsConnected ? null : LaneStates.Disconnected,
        };
    }

    private void AddStream(Framework framework, string name)
    {
        if (_streams.Count == StreamsMax)
        {
            _laneDroppedAt = Now;
            if (_streams.Find(known => !known.IsConnected) is not { } gone)
            {
                return;
            }

            _streams.Remove(gone);
        }

        var stream = new WatchedStream(framework, new Lane(LaneKind.Stream, name, Work: ""));
        stream.Set(new(Now, Phase.Well, LaneStates.Connected));
        _streams.Add(stream);
    }

    private IEnumerable<Moment> MarksOf(StoryDraft story)
    {
        if (story.Head.Source != StorySource.Configuration)
        {
            yield return new(SecondsOf(story.Head.Time), story.Head.Title);
        }

        if (story.End.Repair is { } repair)
        {
            yield return new(SecondsOf(repair.Time), repair.Title);
        }
    }

    private List<ClusterTask> FindTasks(Problem problem)
    {
        var frameworks = Cluster.FrameworkTable.Known
            .Where(framework => framework.Info.Name == problem.Framework);
        var ids = problem.Tasks.Take(WorkLanes.TasksPerWorkMax).Select(id => new TaskId(id));

        // A framework may copy a task whose agent has not registered with a new master yet.
        var awaited = frameworks.SelectMany(framework => framework.AwaitedTasks)
            .IntersectBy(ids, task => task.Id);
        var found = frameworks.SelectMany(framework => ids.Select(framework.Tasks.Find))
            .Union(awaited);
        return [.. found.OfType<ClusterTask>().OrderBy(task => task.LaunchedAt)];
    }

    /// <summary>The lane of all frameworks with one name, and the newest of them.</summary>
    private sealed class WatchedStream(Framework framework, Lane lane)
    {
        private const double SampleSeconds = 5;

        // The last count of a hot loop's calls, and the judge's rate; null without a loop.
        private (TimeSpan At, long Calls, double Rate)? _loop;

        public Framework Framework { get; set; } = framework;

        public Lane Lane { get; private set; } = lane;

        /// <summary>Why the framework gets no events; null while it does.</summary>
        public string? Outage { get; private set; }

        public bool IsConnected => Outage is null;

        public void Set(Stretch next)
        {
            Lane = Continue(Lane, next);
            Outage = next.Phase == Phase.Away ? next.State : null;
            _loop = null;
        }

        public void BeginLoop(double now, TimeSpan realNow, double rate)
        {
            Set(new(now, Phase.Changing, "hot loop"));
            _loop = (realNow, Framework.Metrics.AllCalls, rate);
        }

        /// <summary>The judge stops counting at its verdict, so the lane counts on.</summary>
        public bool HasLeftLoop(TimeSpan realNow)
        {
            if (_loop is not { } loop || (realNow - loop.At).TotalSeconds < SampleSeconds)
            {
                return false;
            }

            var calls = Framework.Metrics.AllCalls;
            _loop = (realNow, calls, loop.Rate);
            return (calls - loop.Calls) / (realNow - loop.At).TotalSeconds < loop.Rate / 2;
        }
    }
}
