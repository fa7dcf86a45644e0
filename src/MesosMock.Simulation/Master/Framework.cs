using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Simulation.Master;

/// <summary>
/// One framework as the master knows it, from its first SUBSCRIBE until it is removed.
/// </summary>
internal sealed class Framework(FrameworkId id, FrameworkInfo info, Instant registeredAt)
    : IHasView
{
    private readonly Dictionary<string, RoleSubscription> _rolesByName = [];
    private FrameworkView? _view;

    public FrameworkId Id { get; } = id;

    public FrameworkInfo Info { get; private set; } = info;

    public Capabilities Capabilities { get; private set; } = CapabilitiesReader.Of(info);

    public LastLaunch LastLaunch { get; } = new();

    /// <summary>The framework's event stream; null while the framework is disconnected.</summary>
    public string? StreamId
    {
        get;
        set => Set(ref field, value);
    }

    public bool IsConnected => StreamId is not null;

    /// <summary>Whether the framework's scheduler is simulated inside the mock, without an HTTP
    /// client.</summary>
    public bool IsPhantom
    {
        get;
        set => Set(ref field, value);
    }

    /// <summary>Whether the framework comes from a saved state, and has not subscribed since.
    /// </summary>
    public bool IsCopied { get; set; }

    /// <summary>Whether a scheduler outside the mock has subscribed as this framework.</summary>
    public bool HasSubscribed => !IsPhantom && !IsCopied;

    public bool CanAnswer => IsConnected && !IsPhantom;

    public Instant RegisteredAt
    {
        get;
        set => Set(ref field, value);
    } = registeredAt;

    /// <summary>Whether the master knows the framework only from agents: it has not subscribed to
    /// this master yet.</summary>
    public bool IsRecovered
    {
        get;
        set => Set(ref field, value);
    }

    public Instant ReregisteredAt
    {
        get;
        set => Set(ref field, value);
    } = registeredAt;

    public Instant? DisconnectedAt
    {
        get;
        set => Set(ref field, value);
    }

    /// <summary>The failover timer, which removes the framework if it stays disconnected; null if
    /// it was never disconnected.</summary>
    public FailoverTimer? FailoverTimer { get; set; }

    /// <summary>The timer that ends a pause of the framework's offers; null while it gets offers as
    /// usual.</summary>
    public Timer? OfferPause
    {
        get;
        set => Set(ref field, value);
    }

    public bool IsStarved => OfferPause is not null;

    /// <summary>The agents that ran the framework at the last master failover.</summary>
    public Agent[] AgentsAtFailover { get; set; } = [];

    /// <summary>The tasks that a new master does not list, since it awaits their agents.</summary>
    public IEnumerable<ClusterTask> AwaitedTasks => AgentsAtFailover
        .Where(agent => agent.Status == AgentStatus.Awaited)
        .SelectMany(agent => agent.Tasks)
        .Where(task => task.Framework == this && task.Stage != TaskStage.TemporarilyLost);

    /// <summary>Whether the framework has left by its own TEARDOWN call.</summary>
    public bool HasLeft { get; set; }

    /// <summary>Whether the framework's failover timeout has run out.</summary>
    public bool HasTimedOut { get; set; }

    /// <summary>How many tasks the framework has launched.</summary>
    public long Launches { get; set; }

    /// <summary>The framework's last refused launch; null for none.</summary>
    public RefusedLaunch? RefusedLaunch { get; set; }

    /// <summary>The last update that Mesos would not have sent it; null for none.</summary>
    public RawUpdate? RawUpdate { get; set; }

    public Instant? UnregisteredAt
    {
        get;
        set => Set(ref field, value);
    }

    /// <summary>
    /// The framework's roles in the order of its FrameworkInfo, with the allocator's data for each.
    /// </summary>
    public List<RoleSubscription> Roles { get; } = [];

    /// <summary>The framework's offer constraints, as it sent them; null if it sent none.</summary>
    public OfferConstraints? OfferConstraints { get; private set; }

    /// <summary>The framework's offer constraints, compiled for matching agents.</summary>
    public OfferConstraintsFilter Constraints { get; private set; } = new(null);

    /// <summary>
    /// The tasks on registered agents, including terminal ones that are not acknowledged.
    /// </summary>
    public TaskList Tasks { get; } = new();

    /// <summary>
    /// The tasks that were lost with their agent. Limited; the oldest are forgotten first.
    /// </summary>
    public TaskList UnreachableTasks { get; } = new();

    /// <summary>The tasks that ended. Limited; the oldest are forgotten first.</summary>
    public PagedList<ClusterTask, TaskView> CompletedTasks { get; } =
        new(static task => task.View);

    /// <summary>The tasks in all lists of the master.</summary>
    public IEnumerable<ClusterTask> ListedTasks =>
        UnreachableTasks.Concat(CompletedTasks).Concat(Tasks);

    public TaskCounts TaskCounts { get; } = new();

    public TaskSuccession Succession => field ??= new(this);

    public ReplicaChoice Replicas => field ??= new(this);

    public LinkedDictionary<(AgentId Agent, ExecutorId Executor), Executor> Executors =>
        field ??= new(this);

    public LinkedDictionary<string, ClusterOperation> Operations => field ??= new(this);

    /// <summary>The latest operation under each id that the framework chose.</summary>
    public Dictionary<OperationId, ClusterOperation> OperationsById { get; } = [];

    public PagedList<Offer, OfferView> Offers { get; } = new(static offer => offer.View);

    public LinkedList<InverseOffer> InverseOffers { get; } = [];

    public FrameworkMetrics Metrics { get; } = new();

    /// <summary>The framework's snapshot; the same object until something changes.</summary>
    public FrameworkView View => _view ??= new(this);

    public bool Has(Capabilities capability) => (Capabilities & capability) != 0;

    /// <summary>
    /// The state that this framework gets for a lost task: TASK_LOST without PARTITION_AWARE
    /// (src/master/master.cpp, wherever it checks PARTITION_AWARE).
    /// </summary>
    public TaskState StateFor(TaskState state) =>
        Has(Capabilities.PartitionAware) ? state : TaskState.Lost;

    public void Update(FrameworkInfo info)
    {
        Info = info;
        Capabilities = CapabilitiesReader.Of(info);
        Changed();
    }

    /// <summary>Applies a framework's offer constraints; they must be valid.</summary>
    public void Constrain(OfferConstraints? constraints)
    {
        OfferConstraints = constraints;
        Constraints = new(constraints);
        Changed();
    }

    /// <inheritdoc/>
    public void Changed() => _view = null;

    public RoleSubscription? FindRole(string role) => _rolesByName.GetValueOrDefault(role);

    public void AddRole(RoleSubscription subscription)
    {
        Roles.Add(subscription);
        _rolesByName.Add(subscription.Role, subscription);
        Changed();
    }

    public void RemoveRole(RoleSubscription subscription)
    {
        Roles.Remove(subscription);
        _rolesByName.Remove(subscription.Role);
        Changed();
    }

    private void Set<T>(ref T field, T value)
    {
        field = value;
        Changed();
    }
}

/// <summary>A framework's capabilities; they decide the form of what it is sent.</summary>
[Flags]
internal enum Capabilities
{
    None = 0,
    RevocableResources = 1,
    TaskKillingState = 2,
    GpuResources = 4,
    SharedResources = 8,
    PartitionAware = 16,
    MultiRole = 32,
    ReservationRefinement = 64,
    RegionAware = 128,
}

internal static class CapabilitiesReader
{
    public static Capabilities Of(FrameworkInfo info)
    {
        var all = Capabilities.None;
        foreach (var capability in info.Capabilities)
        {
            all |= capability.Type switch
            {
                FrameworkInfoCapabilityType.RevocableResources => Capabilities.RevocableResources,
                FrameworkInfoCapabilityType.TaskKillingState => Capabilities.TaskKillingState,
                FrameworkInfoCapabilityType.GpuResources => Capabilities.GpuResources,
                FrameworkInfoCapabilityType.SharedResources => Capabilities.SharedResources,
                FrameworkInfoCapabilityType.PartitionAware => Capabilities.PartitionAware,
                FrameworkInfoCapabilityType.MultiRole => Capabilities.MultiRole,
                FrameworkInfoCapabilityType.ReservationRefinement =>
                    Capabilities.ReservationRefinement,
                FrameworkInfoCapabilityType.RegionAware => Capabilities.RegionAware,
                _ => Capabilities.None,
            };
        }

        return all;
    }
}

/// <summary>One role of one framework: the unit to which offers are made.</summary>
internal sealed class RoleSubscription(Framework framework, string role)
{
    public Framework Framework { get; } = framework;

    public string Role { get; } = role;

    public ResourceAllocationInfo AllocationInfo => field ??= new() { Role = Role };

    public bool IsSuppressed
    {
        get;
        set
        {
            field = value;
            Framework.Changed();
        }
    }

    /// <summary>
    /// Alternative minimum contents of an offer; null for the master's own minimum, empty for none
    /// (`FrameworkInfo.offer_filters`).
    /// </summary>
    public IReadOnlyList<ResourceQuantities>? MinAllocatable { get; set; }

    public AgentSlots Slots { get; } = new();
}
