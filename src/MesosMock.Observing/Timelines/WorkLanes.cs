using MesosMock.Protocol.V1;

namespace MesosMock.Observing.Timelines;

/// <summary>The lanes of a running cluster's troubled work. A task gets a lane when it fails, is
/// lost or killed, or replaces a task that has one; its past is then taken from its statuses.
/// </summary>
internal sealed class WorkLanes(Observers observers)
{
    /// <summary>The most lanes of services, and of jobs. Each kind has its own, so that many failed
    /// jobs cannot displace a missing service.</summary>
    public const int TasksMax = 500;

    public const int TasksPerWorkMax = 50;

    /// <summary>The most pieces of work that get their first lane in one second.</summary>
    public const int NewWorkPerSecondMax = 100;

    /// <summary>Missing services get a late lane until this many of them have one.</summary>
    public const int MissingMax = 100;

    private const int StretchesMax = 12;

    // How many of the oldest pieces of work are searched for one that runs again.
    private const int CandidatesMax = 16;

    // How many of a framework's tasks are searched for one with the same name.
    private const int NamesakesMax = 200;

    private readonly Dictionary<(FrameworkId Framework, int Replica), Work> _byReplica = [];
    private readonly HashSet<(string Owner, string Name)> _names = [];
    private readonly Pool _services = new();
    private readonly Pool _jobs = new();
    private long _second;
    private int _newInSecond;

    /// <inheritdoc cref="Timeline.IncompleteUntil"/>
    public double? IncompleteUntil { get; private set; }

    public IEnumerable<Lane> All
    {
        get
        {
            // A row without a replacement also names the rows that may lack one in its place.
            var open = Cluster.FrameworkTable.Known.SelectMany(known => known.Succession.Open);
            var doubted = open.Where(task => task.IsReplaced).Select(FindWork).OfType<Work>()
                .Where(work => !work.IsOpen)
                .ToLookup(work => work.Framework, work => $" or {work.Name}");
            var works = _services.Works.Concat(_jobs.Works).ToList();
            var namesOwners = Owners.AreSeveral(Cluster.FrameworkTable.Names)
                || Owners.AreSeveral(works.Select(work => work.Owner));
            return works.SelectMany(
                work => doubted.Contains(work.Framework) && work.IsOpen
                    ? work.LanesNamed(work.Name + string.Concat(doubted[work.Framework]))
                    : work.Lanes,
                (work, lane) => namesOwners ? lane with { Owner = work.Owner } : lane);
        }
    }

    private double Now => SecondsOf(Cluster.Now);

    private IClusterFacts Cluster => observers.Cluster;

    /// <param name="task">A task whose state or place has changed.</param>
    /// <param name="followsFailure">Whether a story is open. A further service is then of interest,
    /// since it may be one too many.</param>
    public void OnChange(ClusterTask task, bool followsFailure)
    {
        if (task.Framework.IsPhantom)
        {
            return;
        }

        var work = FindWork(task);
        if (work is null && IsNotable(task, followsFailure) && !LacksItsPast(task))
        {
            work = TryAddWork(task);
        }

        if (work is not null)
        {
            Record(task, work, LaneStates.PhaseOf(task), task.State);
        }
    }

    /// <summary>A ratio has refused a launch, which the master therefore never lists.</summary>
    public void OnRefused(ClusterTask task)
    {
        if ((FindWork(task) ?? TryAddWork(task)) is { } work)
        {
            Record(task, work, Phase.Ended, TaskState.Error);
        }
    }

    /// <summary>The master has forgotten a task, which runs on only if its agent is away.</summary>
    public void OnUnknown(ClusterTask task)
    {
        var isLive = !task.State.IsTerminal() && !task.Framework.IsPhantom;
        if (isLive && (FindWork(task) ?? TryAddWork(task)) is { } work)
        {
            var phase = task.Agent.IsConnected ? Phase.Ended : Phase.Away;
            Record(task, work, phase, TaskState.Unknown);
        }
    }

    /// <summary>Makes one piece of work of tasks that the judge has found to do the same.</summary>
    public void Join(IReadOnlyList<ClusterTask> copies)
    {
        if (copies.Count < 2 || (FindWork(copies[0]) ?? TryAddWork(copies[0])) is not { } work)
        {
            return;
        }

        foreach (var task in copies)
        {
            if (FindWork(task) is { } other && other != work)
            {
                Remove(other);
                other.LanesNamed(work.Name).ForEach(lane => Add(lane, work));
            }

            Index(task, work);
            Record(task, work, LaneStates.PhaseOf(task), task.State);
        }
    }

    /// <summary>Leaves out the work of which nobody knows whether it runs again.</summary>
    public void DropUntraced()
    {
        var untraced = _services.Works.Concat(_jobs.Works).Where(
            work => work.Newest is { IsUntraced: true } task && task.State != TaskState.Running);
        untraced.ToList().ForEach(Drop);
    }

    /// <summary>Adds the missing services whose loss was beyond the limits.</summary>
    public void AddMissing()
    {
        if (IncompleteUntil is null)
        {
            return;
        }

        var byLane = Cluster.FrameworkTable.Known.Where(known => !known.IsPhantom)
            .SelectMany(known => known.Succession.Unreplaced)
            .Where(task => observers.IsService(task))
            .ToLookup(task => FindWork(task) is not null);
        var room = MissingMax - byLane[true].Count();
        foreach (var task in byLane[false].Where(HasOneLoss).Take(room))
        {
            Record(task, AddWork(task), LaneStates.PhaseOf(task), task.State, task.OverAt);
        }

        // Any other task would seem to have been down since its first loss.
        static bool HasOneLoss(ClusterTask task) => !(task.Marks.DownSince > task.OverAt);
    }

    private static (FrameworkId, int) KeyOf(ClusterTask task) => (task.Framework.Id, task.Replica);

    private bool IsNotable(ClusterTask task, bool followsFailure) => task.State switch
    {
        TaskState.Running => followsFailure && task.OverAt is null
            && task.Statuses is not [.., { State: TaskState.Running }]
            && observers.IsService(task),
        TaskState.Finished => observers.IsService(task),
        _ => task.State == TaskState.Unreachable || task.State.IsTerminal(),
    };

    /// <summary>Whether a task without a lane only continues a failure that was beyond the limits.
    /// A row that lacks the failure would be untrue.</summary>
    private bool LacksItsPast(ClusterTask task)
    {
        if (task.OverAt < Cluster.Now)
        {
            return task.IsReplaced || task.IsKillAsked || task.Marks.DownSince is not null;
        }

        return task is { State: TaskState.Running, Replaces: not null };
    }

    private double SecondsOf(Instant time) => Math.Max(0, (time - Cluster.Started).TotalSeconds);

    private Work? FindWork(ClusterTask task) => _byReplica.GetValueOrDefault(KeyOf(task));

    private int PlaceOf(ClusterTask task, Work work)
    {
        var id = TimelineHistory.Clip(task.Id.Value);
        var launchedAt = SecondsOf(task.LaunchedAt);
        return work.Lanes.FindLastIndex(lane => lane.Name == id && lane.LaunchedAt == launchedAt);
    }

    private Work? TryAddWork(ClusterTask task)
    {
        var second = Cluster.Now.Ticks / TimeSpan.TicksPerSecond;
        _newInSecond = second == _second ? _newInSecond + 1 : 1;
        _second = second;
        if (_newInSecond > NewWorkPerSecondMax)
        {
            IncompleteUntil = Now;
            return null;
        }

        return AddWork(task);
    }

    private Work AddWork(ClusterTask task)
    {
        var isService = observers.IsService(task);
        var owner = TimelineHistory.Clip(task.Framework.Info.Name);
        var work = new Work(ChooseName(task, owner), task.Framework.Id, owner, isService);
        PoolOf(work).Works.Add(work, work);
        Index(task, work);
        return work;
    }

    /// <summary>The task's name. If other work of its framework has it, the task's label, which
    /// the stories use too.</summary>
    private string ChooseName(ClusterTask task, string owner)
    {
        var label = task.Label;
        var id = TimelineHistory.Clip(label.IsNameInId ? label.Id : label.Text);
        var name = TimelineHistory.Clip(task.Info.Name);
        var isTaken = _names.Contains((owner, name));
        if (name is "" || isTaken || (!label.IsNameInId && HasNamesake(task)))
        {
            name = id;
        }

        for (var number = 2; !_names.Add((owner, name)); number++)
        {
            name = $"{id} ({number})";
        }

        return name;
    }

    private static bool HasNamesake(ClusterTask task) => task.Framework.Tasks.Take(NamesakesMax)
        .Concat(task.Framework.UnreachableTasks.Take(NamesakesMax))
        .Any(other => other.Replica != task.Replica && other.Info.Name == task.Info.Name);

    private Pool PoolOf(Work work) => work.IsService ? _services : _jobs;

    private void Index(ClusterTask task, Work work)
    {
        _byReplica[KeyOf(task)] = work;
        work.Keys.Add(KeyOf(task));
    }

    private void Record(
        ClusterTask task, Work work, Phase phase, TaskState state, Instant? since = null)
    {
        var at = since ?? Cluster.Now;
        var place = PlaceOf(task, work);
        var lane = place < 0 ? CreateLane(task, work, at) : work.Lanes[place];
        var next = new Stretch(SecondsOf(at), phase, EnumNames<TaskState>.Name(state));
        var changed = TimelineHistory.Continue(lane, next, StretchesMax);
        var isWanted = task.IsKillAsked || task.Framework.HasLeft;
        if (isWanted && phase == Phase.Ended && state is TaskState.Killed or TaskState.Unknown)
        {
            changed = changed with { WasKilled = true };
        }

        // Only its end shows that a real task was a job.
        if (state == TaskState.Finished && !observers.IsService(task))
        {
            changed = changed with { IsService = false };
        }

        if (place < 0)
        {
            work.Newest = task;
            Add(changed, work);
        }
        else
        {
            work.Lanes[place] = changed;
        }
    }

    private Lane CreateLane(ClusterTask task, Work work, Instant until)
    {
        var launchedAt = SecondsOf(task.LaunchedAt);
        var lane = new Lane(LaneKind.Task, TimelineHistory.Clip(task.Id.Value), work.Name)
        {
            Agent = SelectorMatcher.ShortIdOf(task.Agent),
            TaskName = TimelineHistory.Clip(task.Info.Name),
            TaskHasTwin = task.HasTwin,
            IsService = work.IsService,
            LaunchedAt = launchedAt,
        };
        if (task.OverAt < until)
        {
            // Its earlier loss was not recorded, so it must not seem to have run all the time.
            return lane;
        }

        var starting = EnumNames<TaskState>.Name(TaskState.Starting);
        lane.Stretches.Add(new(launchedAt, Phase.Changing, starting));
        if (task.RanAt is not { } ranAt)
        {
            return lane;
        }

        var running = EnumNames<TaskState>.Name(TaskState.Running);
        var from = Math.Clamp(SecondsOf(ranAt), launchedAt, SecondsOf(until));
        return TimelineHistory.Continue(lane, new(from, Phase.Well, running));
    }

    private void Add(Lane lane, Work work)
    {
        var pool = PoolOf(work);
        work.Lanes.Add(lane);
        pool.Tasks++;
        pool.Works.Remove(work);
        pool.Works.Add(work, work);
        if (work.Lanes.Count > TasksPerWorkMax)
        {
            NoteDropped(work.Lanes[0]);
            work.Lanes.RemoveAt(0);
            pool.Tasks--;
        }

        while (pool.Tasks > TasksMax)
        {
            var oldest = pool.Works.Where(other => other != work).Take(CandidatesMax).ToList();
            Drop(oldest.Find(other => !other.IsOpen) ?? oldest[0]);
        }
    }

    private void Drop(Work work)
    {
        work.Lanes.ForEach(NoteDropped);
        Remove(work);
    }

    private void NoteDropped(Lane lane) =>
        IncompleteUntil = Math.Max(IncompleteUntil ?? 0, lane.Stretches[^1].From);

    private void Remove(Work work)
    {
        var pool = PoolOf(work);
        pool.Works.Remove(work);
        pool.Tasks -= work.Lanes.Count;
        _names.Remove((work.Owner, work.Name));
        foreach (var key in work.Keys.Where(key => _byReplica.GetValueOrDefault(key) == work))
        {
            _byReplica.Remove(key);
        }
    }

    /// <summary>A task and its replacements.</summary>
    private sealed class Work(string name, FrameworkId framework, string owner, bool isService)
    {
        public string Name => name;

        public FrameworkId Framework => framework;

        /// <summary>The framework's name.</summary>
        public string Owner => owner;

        public bool IsService => isService;

        public List<Lane> Lanes { get; } = [];

        /// <summary>The task that has got a lane last; null before the first.</summary>
        public ClusterTask? Newest { get; set; }

        public HashSet<(FrameworkId Framework, int Replica)> Keys { get; } = [];

        /// <summary>Whether the work is a service that has no running task.</summary>
        public bool IsOpen => isService
            && Lanes is not [.., { IsService: false }]
            && !Lanes.Exists(lane => lane.Stretches[^1].Phase == Phase.Well);

        public List<Lane> LanesNamed(string work) =>
            Lanes.ConvertAll(lane => lane with { Work = work });
    }

    /// <summary>Pieces of work, by when they last got a task, and the number of their lanes.
    /// </summary>
    private sealed class Pool
    {
        public LinkedDictionary<Work, Work> Works { get; } = new();

        public int Tasks { get; set; }
    }
}
