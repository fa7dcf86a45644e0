using MesosMock.Protocol;
using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Views;

/// <summary>
/// A snapshot of what an agent knows itself (src/slave/slave.hpp: Slave, Framework, Executor). The
/// master may know less, as during a partition. Immutable.
/// </summary>
internal sealed class AgentProcessView
{
    private readonly AgentTaskView[] _tasks;
    private readonly AgentExecutorView[] _executors;

    internal AgentProcessView(Agent agent, Simulator simulator)
    {
        Agent = agent.View;
        Listener = agent.Listener;
        Flags = agent.Flags;
        Now = simulator.Now;
        Options = simulator.Options;
        LoggingLevel = simulator.LoggingLevel.Current;
        StartedAt = agent.Counters?.StartedAt ?? agent.RegisteredAt;
        IsConnected = agent.IsReachable;
        Drain = agent.DrainKnownToAgent;
        Updates = agent.Counters?.Updates ?? 0;
        ExecutorsEnded = agent.Counters?.ExecutorsEnded ?? 0;
        ExecutorsPreempted = agent.Counters?.ExecutorsPreempted ?? 0;
        Fetches = agent.Counters?.Fetches ?? 0;
        FetchesFailed = agent.Counters?.FetchesFailed ?? 0;
        Ends = agent.Counters?.Ends.ToDictionary() ?? [];
        _tasks =
        [
            .. CompletedOn(agent, simulator)
                .Select(task => new AgentTaskView(task, isKept: false, simulator)),
            .. agent.Tasks.Select(task => new AgentTaskView(task, isKept: true, simulator)),
        ];
        _executors = [.. agent.Executors.Select(executor => new AgentExecutorView(executor))];
    }

    /// <summary>The agent as the master knows it.</summary>
    public AgentView Agent { get; }

    /// <summary>Where the agent's process listens; null if it has no listener.</summary>
    public AgentEndPoint? Listener { get; }

    internal AgentGroupOptions Flags { get; }

    /// <summary>The simulated time of the snapshot.</summary>
    public Instant Now { get; }

    /// <summary>The options of the simulated cluster.</summary>
    public ClusterOptions Options { get; }

    /// <summary>The verbosity of the agent's log.</summary>
    public uint LoggingLevel { get; }

    /// <summary>When the agent's process started.</summary>
    public Instant StartedAt { get; }

    /// <summary>Whether the agent is registered and reaches the master.</summary>
    public bool IsConnected { get; }

    /// <summary>The drain in progress on the agent; null if there is none.</summary>
    public Drain? Drain { get; }

    /// <summary>How many status updates the agent's executors sent.</summary>
    public long Updates { get; }

    /// <summary>How many of the agent's executors ended.</summary>
    public long ExecutorsEnded { get; }

    /// <summary>How many of the ended executors lost their revocable resources.</summary>
    public long ExecutorsPreempted { get; }

    /// <summary>How many of the agent's tasks ended, by state.</summary>
    public IReadOnlyDictionary<TaskState, long> Ends { get; }

    /// <summary>The frameworks that have executors here, or had some.</summary>
    public IReadOnlyList<AgentFrameworkView> Frameworks => field ??= GroupByFramework();

    /// <summary>For how many containers the agent's fetcher succeeded.</summary>
    internal long Fetches { get; }

    /// <summary>For how many containers the agent's fetcher failed.</summary>
    internal long FetchesFailed { get; }

    /// <summary>
    /// The resources that the agent's executors and tasks hold. Unlike the master, the agent counts
    /// the resources of command executors (src/slave/slave.cpp, Slave::_resources_used).
    /// </summary>
    internal ResourcesView Used
    {
        get
        {
            var executors = Frameworks
                .SelectMany(framework => framework.Executors)
                .Where(executor => !executor.IsCompleted);
            return new ResourcesView(ResourceSet.Sum(executors.SelectMany(ResourcesHeldBy)));
        }
    }

    private static IEnumerable<ResourceSet> ResourcesHeldBy(AgentExecutorView executor) =>
        executor.Tasks
            .Where(task => task.IsLive)
            .Select(task => task.Task.Resources.Set)
            .Append(ResourceSet.FromWire(executor.Info.Resources));

    /// <summary>An agent's completed tasks, taken from the master's records; the simulated agent
    /// keeps no others.</summary>
    private static IEnumerable<ClusterTask> CompletedOn(Agent agent, Simulator simulator) =>
        simulator.FrameworkTable.Completed.Concat(simulator.FrameworkTable.Known)
            .SelectMany(framework => framework.CompletedTasks)
            .Where(task => task.Agent == agent)
            .Where(task => !agent.Tasks.Contains((task.Framework.Id, task.Id)));

    private AgentFrameworkView[] GroupByFramework()
    {
        var alive = _executors.Select(executor => (executor.FrameworkId, executor.Id)).ToHashSet();
        var tasksByExecutor = _tasks.ToLookup(task => (task.Task.FrameworkId, task.ExecutorId));
        var withTasks = tasksByExecutor.Select(
            tasks => new AgentExecutorView([.. tasks], isAlive: alive.Contains(tasks.Key)));
        var withoutTasks = _executors.Where(
            executor => !tasksByExecutor.Contains((executor.FrameworkId, executor.Id)));
        var byFramework = withTasks.Concat(withoutTasks).GroupBy(executor => executor.FrameworkId);
        return [.. byFramework.Select(group => new AgentFrameworkView(group.Key, [.. group]))];
    }
}

/// <summary>A framework as an agent knows it.</summary>
/// <param name="Id">The framework's id.</param>
/// <param name="Executors">The framework's executors, including those that ended.</param>
internal sealed record AgentFrameworkView(
    FrameworkId Id, IReadOnlyList<AgentExecutorView> Executors)
{
    /// <summary>The FrameworkInfo that the framework subscribed with.</summary>
    public FrameworkInfo Info => Executors[0].Framework; // a framework has at least one

    /// <summary>Whether all of the framework's executors have completed.</summary>
    public bool IsCompleted => Executors.All(executor => executor.IsCompleted);
}

/// <summary>
/// An executor as its agent knows it. A command task has one of its own.
/// </summary>
internal sealed class AgentExecutorView
{
    private readonly bool _isAlive;

    internal AgentExecutorView(AgentTaskView[] tasks, bool isAlive)
    {
        var first = tasks[0];
        Tasks = tasks;
        Framework = first.Framework;
        FrameworkId = first.Task.FrameworkId;
        AgentId = first.Task.AgentId;
        Info = first.Executor?.Info ?? CommandExecutor.InfoOf(first);
        Role = first.Executor?.Role ?? first.Task.Role;
        IsCommand = first.Executor is null;
        Container = tasks.Select(task => task.ExecutorContainer)
            .FirstOrDefault(container => container is not null);
        ContainerId = Container?.ContainerId?.Value ?? first.NextContainerId;
        Sandbox = tasks.Select(task => task.ExecutorSandbox).OfType<string>().LastOrDefault();
        _isAlive = isAlive;
    }

    internal AgentExecutorView(Executor executor)
    {
        Tasks = [];
        Framework = executor.Framework.Info;
        FrameworkId = executor.Framework.Id;
        AgentId = executor.Agent.Id;
        Info = executor.Info;
        Role = executor.Role;
        Container = executor.Container;
        ContainerId = Container?.ContainerId?.Value ?? executor.Id.Value;
        Sandbox = executor.Process?.Program?.Directory;
        _isAlive = true;
    }

    /// <summary>The executor's id; for a command task it equals the task id.</summary>
    public ExecutorId Id => Info.ExecutorId;

    /// <summary>The ExecutorInfo that the executor was launched with.</summary>
    public ExecutorInfo Info { get; }

    /// <summary>The FrameworkInfo that the executor's framework subscribed with.</summary>
    public FrameworkInfo Framework { get; }

    /// <summary>The executor's framework.</summary>
    public FrameworkId FrameworkId { get; }

    /// <summary>The agent that the executor runs on.</summary>
    public AgentId AgentId { get; }

    /// <summary>The role that the executor's resources are allocated to.</summary>
    public string Role { get; }

    /// <summary>The id of the executor's container.</summary>
    public string ContainerId { get; }

    /// <summary>The executor's container; null until it has its first task.</summary>
    public ContainerStatus? Container { get; }

    /// <summary>Whether the agent created the executor for a command task.</summary>
    public bool IsCommand { get; }

    /// <summary>The executor's tasks, those that ended included, oldest first.</summary>
    public IReadOnlyList<AgentTaskView> Tasks { get; }

    /// <summary>Whether the executor's process runs.</summary>
    public bool IsRunning =>
        _isAlive || Tasks.Any(task => task.IsLive);

    /// <summary>Whether the agent keeps the executor only as history.</summary>
    public bool IsCompleted => !_isAlive && !Tasks.Any(task => task.IsKept);

    /// <summary>The sandbox of the executor's newest real process; null if it is
    /// simulated.</summary>
    internal string? Sandbox { get; }

    /// <summary>The executor's description as the master passed it on.</summary>
    internal ExecutorInfo Record => Info with
    {
        FrameworkId = FrameworkId,
        Resources = WireResources.Upgrade(Info.Resources, Role),
    };
}

/// <summary>A task as its agent knows it.</summary>
internal sealed class AgentTaskView
{
    private readonly TaskStatusInfo? _lastStatus;

    internal AgentTaskView(ClusterTask task, bool isKept, Simulator simulator)
    {
        Task = task.View;
        Framework = task.Framework.Info;
        Executor = task.Executor?.View;
        ExecutorId = task.AgentExecutorId;
        IsKept = isKept;
        IsQueued = task.Stage < TaskStage.Starting;
        _lastStatus = task.LastReport;
        Container = task.Container;
        ExecutorContainer = task.Executor is { } executor ? executor.Container : task.Container;
        NextContainerId = simulator.Containers.NextExecutorId(task);
        ExecutorSandbox = task.Process?.Program is null
            ? null
            : ProcessLaunch.ExecutorSandboxOf(task.Process.First, simulator);
        CpuShare = simulator.Random.Uniform("cpu_share", task.Subject, task.IdUse);
        MemoryShare = simulator.Random.Uniform("memory_share", task.Subject, task.IdUse);
    }

    /// <summary>The task as the master knows it.</summary>
    public TaskView Task { get; }

    /// <summary>The FrameworkInfo that the task's framework subscribed with.</summary>
    public FrameworkInfo Framework { get; }

    /// <summary>The task's custom or default executor; null for a command task.</summary>
    public ExecutorView? Executor { get; }

    /// <summary>The id of the task's executor. A command task also has one.</summary>
    public ExecutorId ExecutorId { get; }

    /// <summary>Whether the task runs, or its last update is not acknowledged yet.</summary>
    public bool IsKept { get; }

    /// <summary>Whether the task has not been delivered to its executor yet.</summary>
    public bool IsQueued { get; }

    /// <summary>The fraction of its CPUs that the task uses: 0 to 1, drawn from the seed.</summary>
    public double CpuShare { get; }

    /// <summary>The fraction of its memory that the task uses: 0 to 1, drawn from the
    /// seed.</summary>
    public double MemoryShare { get; }

    /// <summary>The task's newest state.</summary>
    public TaskState State
    {
        get
        {
            if (_lastStatus is not null)
            {
                return _lastStatus.State;
            }

            return IsKept ? TaskState.Staging : Task.State;
        }
    }

    /// <summary>Whether the task's newest state is terminal.</summary>
    public bool HasEnded => State.IsTerminal();

    /// <summary>The updates from the task's executor, one per state, oldest first.</summary>
    public Repeated<TaskStatusInfo> Statuses
    {
        get
        {
            if (field.IsEmpty)
            {
                field = ReadStatuses();
            }

            return field;
        }
    }

    /// <summary>The task's container; null until its executor has it.</summary>
    public ContainerStatus? Container { get; }

    /// <summary>The task's executor's container; null until the executor has a task.</summary>
    public ContainerStatus? ExecutorContainer { get; }

    /// <summary>The id that the executor's container gets if this is its first task.</summary>
    public string NextContainerId { get; }

    /// <summary>The task as a v1 message (src/common/protobuf_utils.cpp, createTask).</summary>
    public TaskRecord Record => Task.Record with { State = State, Statuses = Statuses };

    /// <summary>The directory of the task's executor; null unless a process was started in it.
    /// </summary>
    internal string? ExecutorSandbox { get; }

    /// <summary>Whether the task is queued or launched, and so holds resources.</summary>
    internal bool IsLive => IsKept && !HasEnded;

    /// <summary>
    /// Whether the task is over and nobody has acknowledged that. The agent takes no more updates
    /// of a framework that is removed, so its tasks stay like this, in their last state
    /// (src/slave/slave.cpp, Slave::statusUpdate and Slave::executorTerminated).
    /// </summary>
    internal bool IsTerminated
    {
        get
        {
            if (IsKept)
            {
                return HasEnded;
            }

            var lastReason = Task.Statuses.IsEmpty ? null : Task.Statuses[^1].Reason;
            var wasDroppedBeforeEnd = !HasEnded;
            return wasDroppedBeforeEnd || lastReason == TaskStatusReason.FrameworkRemoved;
        }
    }

    /// <summary>When the task reached a state first; null if it did not.</summary>
    public Instant? ReachedAt(TaskState state)
    {
        for (var i = 0; i < Task.Statuses.Count; i++)
        {
            if (Task.Statuses[i].State == state)
            {
                return Task.ReachedAt(i);
            }
        }

        var first = Statuses.FirstOrDefault(status => status.State == state);
        return first?.Timestamp is { } seconds
            ? Instant.Epoch + TimeSpan.FromSeconds(seconds)
            : null;
    }

    /// <summary>The task's statuses that its agent knows: those that the master generated, which
    /// have no uuid, never reach an agent.</summary>
    private Repeated<TaskStatusInfo> ReadStatuses()
    {
        var atMaster = Task.Statuses.Where(status => status.Uuid is not null).ToArray();
        var isMasterUpToDate = atMaster is [.., var newest] && newest.Uuid == _lastStatus?.Uuid;
        if (_lastStatus is null || isMasterUpToDate)
        {
            return [.. atMaster];
        }

        var ofOtherStates = atMaster.Where(status => status.State != _lastStatus.State);
        return [.. ofOtherStates, _lastStatus];
    }
}
