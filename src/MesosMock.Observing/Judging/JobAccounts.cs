using MesosMock.Protocol;
using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Observing.Judging;

/// <summary>Keeps a <see cref="JobAccount"/> for each framework, and tells it of each launch and
/// each end of a job.</summary>
internal sealed class JobAccounts(Observers observers)
{
    /// <summary>How many jobs of all frameworks are remembered, beside the live and the lost ones.
    /// </summary>
    public const int JobsMax = 10_000;

    private const int RemovedFrameworksMax = 16;
    private const int SearchedFrameworksMax = 128;
    private const int LostAgentsMax = 10_000;

    private readonly LinkedDictionary<FrameworkId, Entry> _entries = new();
    private readonly Queue<Job> _jobs = new();
    private readonly LinkedDictionary<AgentId, (AgentId Id, Instant? At)> _lostAgents = new();

    // What the present call has launched, and the failures that it has been answered with.
    private readonly Dictionary<TaskId, TaskState> _toldInCall = [];
    private int _launchesInCall;
    private bool _isInAccept;

    private ClusterOptions? _options;
    private bool _areAllStatedJobs;

    /// <summary>How much simulated time passes in the real time of a framework.</summary>
    public double Speed => Cluster.Clock.Speed;

    /// <inheritdoc cref="IInjectedFailures.IsFollowing"/>
    public bool IsAmidFailure => observers.Failures.IsFollowing;

    public bool HasLostAgent => _lostAgents.Count > 0;

    private bool AreAllStatedJobs
    {
        get
        {
            var options = Cluster.Options;
            if (!ReferenceEquals(options, _options))
            {
                _options = options;
                _areAllStatedJobs =
                    Expectation.Of(options.Design, SeenWork.Of(options)).AreAllTasksJobs;
            }

            return _areAllStatedJobs;
        }
    }

    private IClusterFacts Cluster => observers.Cluster;

    public JobAccount Of(Framework framework) => EntryOf(framework).Account;

    /// <param name="framework">The framework; null for the newest one that has had jobs.</param>
    /// <returns>Null if it has had no job.</returns>
    public JobsView? Describe(FrameworkId? framework)
    {
        var entry = framework is { } id
            ? _entries.Find(id)
            : _entries.LastOrDefault(one => one.Account.Count > 0);
        return entry?.Account.Waits.Describe(entry.Account, entry.Id);
    }

    public RetryWaits CreateWaits() => new(observers);

    /// <summary>When the master last lost an agent; null if it has not.</summary>
    public Instant? FindLoss(Agent agent) => _lostAgents.Find(agent.Id).At;

    public void Remember(Job job)
    {
        _jobs.Enqueue(job);
        if (_jobs.Count > JobsMax && _jobs.Dequeue() is var oldest)
        {
            oldest.Account.OnOld(oldest);
        }
    }

    /// <summary>Counts even those tasks of a framework as jobs that the mock keeps running.
    /// </summary>
    public void TakeAllTasks(Framework framework)
    {
        if (EntryOf(framework) is { TakesAllTasks: false } entry && !AreAllStatedJobs)
        {
            entry.TakesAllTasks = true;
            CatchUp(framework);
        }
    }

    /// <summary>Enters the tasks that were taken for services, and have turned out to be jobs, in
    /// the order of their launches and ends.</summary>
    public void CatchUp(Framework framework)
    {
        var entry = EntryOf(framework);
        var tasks = framework.ListedTasks
            .Where(task => !task.Marks.IsAccounted && IsJob(task, entry))
            .ToList();
        var launches = tasks.Select(task => (Task: task, At: task.LaunchedAt, IsLaunch: true));
        var ends = tasks.Select(
            task => (Task: task, At: task.OverAt ?? Cluster.Now, IsLaunch: false));
        var steps = launches.Concat(ends).OrderBy(step => step.At)
            .ThenBy(step => step.Task.LaunchedAt);
        foreach (var (task, at, isLaunch) in steps)
        {
            task.Marks.IsAccounted = true;
            if (isLaunch)
            {
                entry.Account.OnLaunch(task);
                continue;
            }

            var hasReturned = task.Earlier is not [];
            entry.Account.OnState(task, hasReturned ? TaskState.Unreachable : task.State, at);
        }

        tasks.ForEach(task => OnState(task, task.State));
    }

    /// <summary>Begins a new account where running jobs have become services.</summary>
    public void OnExpectationChanged()
    {
        var isService = Cluster.Options.Design
            is { Kind: FrameworkKind.Service } or { Replicas: not null };
        foreach (var framework in Cluster.FrameworkTable.Known)
        {
            var entry = EntryOf(framework);
            entry.TakesAllTasks &= !isService;
            var live = framework.Tasks.Where(Steadiness.IsLive).ToList();
            if (live.Exists(task => task.Marks.IsAccounted && !IsJob(task, entry)))
            {
                entry.Account = new(this);
                live.ForEach(task => task.Marks.IsAccounted = false);
            }

            CatchUp(framework);
        }
    }

    public void OnLaunch(ClusterTask task)
    {
        _launchesInCall++;
        var entry = EntryOf(task.Framework);
        task.Marks.IsAccounted = IsJob(task, entry);
        entry.HasServices |= !task.Marks.IsAccounted;
        if (task.Marks.IsAccounted)
        {
            entry.Account.OnLaunch(task);
        }
    }

    public void OnState(ClusterTask task, TaskState state)
    {
        // A real task is known as a job only once it has its process.
        if (task is { Marks.IsAccounted: false, Process: not null, OverAt: null }
            && EntryOf(task.Framework) is var entry && IsJob(task, entry))
        {
            task.Marks.IsAccounted = true;
            entry.Account.OnLaunch(task);
        }

        if (task.Marks.IsAccounted)
        {
            _entries.Find(task.Framework.Id)?.Account.OnState(task, state, Cluster.Now);
        }
    }

    public void OnAgentChanged(Agent agent)
    {
        if (agent.Status is not (AgentStatus.Unreachable or AgentStatus.Gone
            or AgentStatus.Removed))
        {
            return;
        }

        _lostAgents.Remove(agent.Id);
        _lostAgents.Add(agent.Id, (agent.Id, Cluster.Now));
        if (_lostAgents.Count > LostAgentsMax)
        {
            _lostAgents.Remove(_lostAgents.First.Id);
        }
    }

    public void OnSent(string stream, Event message)
    {
        if (message.Subscribed is { FrameworkId: var id }
            && Cluster.FrameworkTable.Known.Find(id) is { } subscriber)
        {
            Of(subscriber).OnSubscribed(Cluster.Now);
            observers.ServicesOf(subscriber).OnSubscribed(Cluster.Now);
        }
        else if (message.Update?.Status is { } status && status.State.IsFailure()
            && Cluster.FrameworkTable.FindByStream(stream) is { } framework)
        {
            Of(framework).OnToldFailure(status.TaskId, status.State, Cluster.Now);
            observers.ServicesOf(framework).OnToldFailure(status.TaskId, Cluster.Now);
            if (_isInAccept)
            {
                _toldInCall[status.TaskId] = status.State;
            }
        }
    }

    public void BeforeAccept()
    {
        _launchesInCall = 0;
        _isInAccept = true;
    }

    /// <summary>Enters the launches that have made no task, whatever has refused or lost them. Such
    /// a launch has no run time, so it is a job only if all tasks of its framework are.</summary>
    public void AfterAccept(FrameworkId id, Repeated<OfferOperation> operations)
    {
        var tasks = LaunchedTasks.Of(operations);
        if (_entries.Find(id) is { Account.Count: > 0 } entry
            && (entry.TakesAllTasks || AreAllStatedJobs || !entry.HasServices)
            && tasks.Count > _launchesInCall)
        {
            var listed = Cluster.FrameworkTable.Known.Find(id)?.Tasks ?? [];
            foreach (var task in tasks.Where(task => !listed.Contains(task.TaskId)))
            {
                TaskState? told = _toldInCall.TryGetValue(task.TaskId, out var end) ? end : null;
                entry.Account.OnRefusal(task, told, Cluster.Now);
            }
        }

        _isInAccept = false;
        _toldInCall.Clear();
    }

    private bool IsJob(ClusterTask task, Entry entry) => !task.Framework.IsPhantom
        && (entry.TakesAllTasks || AreAllStatedJobs || !observers.IsService(task));

    private Entry EntryOf(Framework framework)
    {
        if (_entries.Find(framework.Id) is { } known)
        {
            return known;
        }

        ForgetRemoved();
        var name = DeterministicRandom.Subject(framework.Info.Name);
        var before = _entries.Count > SearchedFrameworksMax
            ? null
            : _entries.LastOrDefault(old => old.Name == name);
        var entry = before is not null && GoesOnUnderNewId(before)
            ? new Entry(framework.Id, name, before.Account) { TakesAllTasks = before.TakesAllTasks }
            : new Entry(framework.Id, name, new JobAccount(this));
        entry.Account.OnNewId();
        _entries.Add(framework.Id, entry);
        return entry;
    }

    private void ForgetRemoved()
    {
        var table = Cluster.FrameworkTable;
        var present = table.Known.Count + table.Unrecovered.Count;
        if (_entries.Count <= 2 * (present + RemovedFrameworksMax))
        {
            return;
        }

        var ids = table.Known.Concat(table.Unrecovered).Select(framework => framework.Id);
        var removed = _entries.Select(old => old.Id).Except(ids);
        removed.SkipLast(RemovedFrameworksMax).ToList().ForEach(id => _entries.Remove(id));
    }

    /// <summary>A framework that has lost its id still has its lost jobs to retry.</summary>
    private bool GoesOnUnderNewId(Entry old)
    {
        var wasRemoved = Cluster.FrameworkTable.Completed
            .Any(framework => framework.Id == old.Id && !framework.HasLeft);
        return old.Account.Finished is not null || (wasRemoved && old.Account.Lost.Any());
    }

    /// <summary>It refers to no framework and has only a hash of the name, since those may be
    /// large.</summary>
    private sealed class Entry(FrameworkId id, ulong name, JobAccount account)
    {
        public FrameworkId Id => id;

        public ulong Name => name;

        public JobAccount Account { get; set; } = account;

        public bool TakesAllTasks { get; set; }

        public bool HasServices { get; set; }
    }
}
