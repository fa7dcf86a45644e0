using System.Diagnostics.CodeAnalysis;
using System.Runtime.CompilerServices;
using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Views;

/// <summary>
/// A snapshot of the whole cluster, from which every answer about its state is written. Immutable,
/// consistent, and safe to read from any thread.
/// </summary>
/// <remarks>
/// Taken in a turn of the loop (<see cref="Command.View"/>, <see cref="Cluster.View"/>) from the
/// snapshots that its parts keep, so only changed parts are created anew. Sums and v1 messages are
/// created on first use, outside the loop's turn, and then kept by the snapshot that they belong
/// to.
/// </remarks>
internal record ClusterView
{
    private readonly int _agentsEver;
    private readonly int _forgottenUnreachable;

    internal ClusterView()
    {
    }

    [SetsRequiredMembers]
    internal ClusterView(Simulator simulator)
    {
        Master = simulator.Master;
        HasLeader = !simulator.Masters.IsRecovering;
        Options = simulator.Options;
        Now = simulator.Now;
        Ratios = simulator.Ratios;
        AgentRatios = simulator.AgentRatios;
        AllAgents = simulator.AgentTable.Views;
        _agentsEver = simulator.AgentTable.CountEver;
        _forgottenUnreachable = simulator.Agents.Former.CountForgotten(AgentStatus.Unreachable);
        Frameworks = ViewList<FrameworkView>.Of(
            simulator.FrameworkTable.Known, static framework => framework.View);
        CompletedFrameworks = ViewList<FrameworkView>.Of(
            simulator.FrameworkTable.Completed, static framework => framework.View);
        UsedCpus = simulator.Metrics.Used.Of("cpus");
        UsedMem = simulator.Metrics.Used.Of("mem");
        OperatorStreams = simulator.OperatorSubscribers.Count;
        Clock = simulator.Clock;
        var overrides = simulator.SettingOverrides;
        var active = overrides.Active;
        RatioValues = [.. EmulationSettings.All.Select(
            key => KeyValuePair.Create(key.Name, key.Read(active)))];
        TemporaryRatios = [.. overrides.Temporaries];
        Shortage = simulator.ResourcePressure.Shortage;
        TaskEnds = [.. simulator.Tasks.Ends.Ends];
        DrawnEnds = [.. simulator.Tasks.Ends.Draws];
        Faults = [.. simulator.Faults.Rules.Select(rule => new FaultView(rule))];
        Settings = simulator.Roles;
        Unacknowledged = simulator.PendingStatuses.Views;
        HeldMessages = simulator.Messages.Views;
        StartedAt = simulator.Started;
        ServiceRatios = [.. overrides.ServiceRatios];
        UnknownFrameworks = [.. simulator.FrameworkTable.Unrecovered.Select(one => one.Info.Name)];
        UnrecoveredFrameworks = ViewList<FrameworkView>.Of(
            simulator.FrameworkTable.Unrecovered, static framework => framework.View);
        Breaks = simulator.Breakpoints.View;
        GivesUpAt = simulator.Masters.GivesUpAt;
    }

    /// <inheritdoc cref="LeaderElection.GivesUpAt"/>
    internal required Instant? GivesUpAt { get; init; }

    internal required BreakView Breaks { get; init; }

    /// <summary>The failure ratios that can apply to long-running tasks.</summary>
    internal required IReadOnlyList<ServiceRatio> ServiceRatios { get; init; }

    /// <summary>The names of frameworks that a new master has yet to learn of.</summary>
    internal required IReadOnlyList<string> UnknownFrameworks { get; init; }

    /// <summary>Snapshots of the frameworks that a new master has yet to learn of
    /// (<see cref="UnknownFrameworks"/>).</summary>
    internal required ViewList<FrameworkView> UnrecoveredFrameworks { get; init; }

    /// <summary>The tasks of <see cref="AgentView.UnknownTasks"/> that no framework lists.
    /// </summary>
    internal TaskView[] UnknownTasks => field ??= FindUnknownTasks();

    private HashSet<TaskView> UnknownTaskSet => field ??= [.. UnknownTasks];

    /// <summary>How many tasks still run on agents in contact, although no master knows them.
    /// </summary>
    internal int UnknownTaskCount => AgentsWithUnknownTasks
        .Where(agent => !agent.IsOutOfContact)
        .Sum(agent => agent.UnknownTaskCount);

    /// <summary>The agents that a console lists: all but the removed ones.</summary>
    internal IReadOnlyList<AgentView> ListedAgents =>
        field ??= [.. AllAgents.Where(agent => agent.Status != AgentStatus.Removed)];

    /// <summary>Whether the master knows a framework that is not one of the mock's background.
    /// </summary>
    internal bool HasFramework => Frameworks.Any(framework => !framework.IsPhantom);

    /// <summary>When the simulation began; a master failover does not change it.</summary>
    internal required Instant StartedAt { get; init; }

    /// <summary>The master itself: id, address, version, start and election.</summary>
    public required MasterView Master { get; init; }

    /// <summary>Whether a master answers calls; false during a failover, until the next master
    /// leads.</summary>
    public required bool HasLeader { get; init; }

    /// <summary>
    /// The options of the run: seed, capacity, limits of completed tasks and so on.
    /// </summary>
    public required ClusterOptions Options { get; init; }

    /// <summary>The simulated time of the snapshot.</summary>
    public required Instant Now { get; init; }

    /// <summary>The current ratios and delays of simulated tasks.</summary>
    public required TaskStateOptions Ratios { get; init; }

    /// <summary>The current settings for random agent failures.</summary>
    public required AgentEmulationOptions AgentRatios { get; init; }

    /// <summary>
    /// The agents in the order of the numbers in their ids, including at least the last 1,000 that
    /// are removed, gone or replaced; see <see cref="AgentView.Status"/>.
    /// </summary>
    public required ViewList<AgentView> AllAgents { get; init; }

    /// <summary>The agents that the master lists, connected or not.</summary>
    public IReadOnlyList<AgentView> Agents =>
        field ??= [.. AllAgents.Where(agent => agent.IsRegistered)];

    /// <summary>The unreachable agents, which may still re-register.</summary>
    public IReadOnlyList<AgentView> UnreachableAgents =>
        field ??= [.. AllAgents.Where(agent => agent.Status == AgentStatus.Unreachable)];

    /// <summary>The recovered agents, which have not re-registered with a new master.</summary>
    public IReadOnlyList<AgentView> AwaitedAgents =>
        field ??= [.. AllAgents.Where(agent => agent.Status == AgentStatus.Awaited)];

    /// <summary>The frameworks that the master knows, connected or not, oldest first.</summary>
    public required ViewList<FrameworkView> Frameworks { get; init; }

    /// <summary>
    /// The last removed frameworks, oldest first; at most
    /// <see cref="ClusterOptions.CompletedFrameworksMax"/>.
    /// </summary>
    public required ViewList<FrameworkView> CompletedFrameworks { get; init; }

    /// <summary>
    /// The roles that are in use or configured, and their parents, by name. Collected on first use.
    /// </summary>
    public IReadOnlyList<RoleView> Roles => field ??= RoleViews.Of(this);

    /// <summary>The CPUs that all tasks and executors use together.</summary>
    public required double UsedCpus { get; init; }

    /// <summary>The memory in MB that all tasks and executors use together.</summary>
    public required double UsedMem { get; init; }

    /// <summary>The speed of simulated time, and whether it is paused.</summary>
    public required ClockState Clock { get; init; }

    /// <summary>The active settings, by their names in actions, such as task_failed.</summary>
    public required IReadOnlyList<KeyValuePair<string, RatioValue>> RatioValues { get; init; }

    /// <summary>The temporary settings, with the values that they return to.</summary>
    public required IReadOnlyList<TemporaryRatio> TemporaryRatios { get; init; }

    /// <summary>The resource shortage; null without one.</summary>
    internal required Shortage? Shortage { get; init; }

    /// <summary>The number of tasks in each terminal state, and of unreachable ones.</summary>
    public required IReadOnlyList<KeyValuePair<TaskState, long>> TaskEnds { get; init; }

    /// <summary>How often each task outcome was drawn at random; outcomes forced by actions do not
    /// count.</summary>
    public required IReadOnlyList<KeyValuePair<TaskState, long>> DrawnEnds { get; init; }

    /// <summary>The fault rules in the order of their numbers.</summary>
    public required IReadOnlyList<FaultView> Faults { get; init; }

    /// <summary>
    /// Every status that its framework could have acknowledged and did not, the longest wait first.
    /// Most acknowledgements are on their way: <see cref="IsLong"/> tells the late ones.
    /// </summary>
    public required ViewList<FrameworkWait> Unacknowledged { get; init; }

    /// <summary>The events and calls that are held in transit, the oldest first.</summary>
    public required ViewList<HeldMessageView> HeldMessages { get; init; }

    /// <summary>The weights and quotas that operators set.</summary>
    internal required RoleSettings Settings { get; init; }

    /// <summary>How many operators' event streams are open.</summary>
    public required int OperatorStreams { get; init; }

    /// <summary>Which parts of the snapshot the ACLs let a response show. The snapshot itself is
    /// always complete.</summary>
    public ViewRights Rights { get; init; } = ViewRights.All;

    /// <summary>How many agents there have been, for the digests of a record. It is no property,
    /// since consoles do not get it.</summary>
    internal int CountAgentsEver() => _agentsEver;

    /// <summary>How many agents the master's registry has as unreachable, listed or not.</summary>
    internal int CountUnreachableAgents() => UnreachableAgents.Count + _forgottenUnreachable;

    /// <summary>The same snapshot, with a different MasterInfo.</summary>
    public ClusterView With(MasterInfo master) =>
        this with { Master = Master with { Info = master } };

    /// <summary>Screens ask whether the snapshot is the one that they have drawn.</summary>
    public virtual bool Equals(ClusterView? other) => ReferenceEquals(this, other);

    public override int GetHashCode() => RuntimeHelpers.GetHashCode(this);

    /// <summary>Finds an agent by its id, whatever its status; null without one.</summary>
    public AgentView? FindAgent(AgentId id) => AgentsById.GetValueOrDefault(id);

    /// <summary>
    /// The tasks that became unreachable with an agent and return with it. The agent does not list
    /// them itself while it is unreachable. Frameworks keep a limited number of them.
    /// </summary>
    public IReadOnlyList<TaskView> FindUnreachableTasks(AgentId id) =>
        UnreachableTasksByAgent.GetValueOrDefault(id) ?? [];

    /// <summary>Finds a framework by its id, known or completed; null without one.</summary>
    public FrameworkView? FindFramework(FrameworkId id) => FrameworksById.GetValueOrDefault(id);

    /// <summary>Whether the cluster has waited longer than usual for a framework, so that users
    /// should know.</summary>
    /// <remarks>
    /// The faster simulated time runs, the more of it passes until a framework can have answered.
    /// </remarks>
    public bool IsLong(FrameworkWait wait)
    {
        return Now - wait.Since > FrameworkWait.UsualFor(wait.Kind) * Clock.Speed;
    }

    internal bool IsUnknown(TaskView task) => UnknownTaskSet.Contains(task);

    /// <summary>The name of a framework, whether or not the master knows it.</summary>
    internal string? FindFrameworkName(FrameworkId id) =>
        (FindFramework(id) ?? FindUnrecovered(id))?.Info.Name;

    private FrameworkView? FindUnrecovered(FrameworkId id) =>
        UnrecoveredFrameworks.FirstOrDefault(framework => framework.Id == id);

    private TaskView[] FindUnknownTasks()
    {
        var unknown = AgentsWithUnknownTasks.SelectMany(agent => agent.UnknownTasks).ToArray();
        if (unknown.Length == 0)
        {
            return [];
        }

        var ended = Frameworks.SelectMany(framework => framework.CompletedTasks);
        return [.. unknown.Except(ended).OrderBy(task => task.LaunchedAt)];
    }

    private AgentView[] AgentsWithUnknownTasks =>
        field ??= [.. AllAgents.Where(agent => agent.UnknownTaskCount > 0)];

    private Dictionary<AgentId, AgentView> AgentsById =>
        field ??= AllAgents.ToDictionary(agent => agent.Id);

    private Dictionary<AgentId, TaskView[]> UnreachableTasksByAgent =>
        field ??= Frameworks.SelectMany(framework => framework.UnreachableTasks)
            .GroupBy(task => task.AgentId)
            .ToDictionary(tasks => tasks.Key, tasks => tasks.ToArray());

    private Dictionary<FrameworkId, FrameworkView> FrameworksById =>
        field ??= CompletedFrameworks.Concat(Frameworks).ToDictionary(framework => framework.Id);
}
