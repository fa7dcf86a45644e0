using System.Collections;
using MesosMock.Protocol;
using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Master;

/// <summary>
/// One agent: the master's record of it, and the agent's own record of its tasks.
/// </summary>
internal sealed class Agent(int index, AgentId id, AgentInfo info, ResourceSet total) : IHasView
{
    private AgentView? _view;
    private PagedList<ClusterTask, TaskView>? _tracked;

    /// <summary>The agent's index in every table with a row per agent; never reused.</summary>
    public int Index { get; } = index;

    /// <summary>How many tasks were ever launched on the agent.</summary>
    public long Launches { get; set; }

    /// <summary>The last refused launch on the agent; null for none.</summary>
    public RefusedLaunch? RefusedLaunch { get; set; }

    public PageSlot PageSlot { get; set; }

    public AgentId Id { get; } = id;

    public AgentInfo Info
    {
        get;
        set => Set(ref field, value);
    } = info;

    public string Hostname => Info.Hostname;

    /// <summary>What the agent shares with those before and after it that have its disk.</summary>
    public AgentHost Host
    {
        get => field ??= new() { Agent = this };
        init;
    }

    /// <summary>The agent's own address; its process answers there as `slave(1)`.</summary>
    public required string Ip { get; init; }

    public int Port => Info.Port;

    /// <summary>Where the agent's process listens; null if the agent has no listener.</summary>
    public AgentEndPoint? Listener { get; init; }

    /// <summary>The address of containers on the host network.</summary>
    public NetworkInfoIPAddress ContainerAddress => field ??= new()
    {
        Protocol = Ip.Contains(':', StringComparison.Ordinal)
            ? NetworkInfoProtocol.IPv6
            : NetworkInfoProtocol.IPv4,
        IpAddress = Ip,
    };

    /// <summary>The network that updates report for a container without a network of its
    /// own.</summary>
    public Repeated<NetworkInfo> HostNetwork
    {
        get
        {
            if (field.IsEmpty)
            {
                field = [new NetworkInfo { IpAddresses = [ContainerAddress] }];
            }

            return field;
        }
    }

    /// <summary>How many containers Docker put on the agent's bridge.</summary>
    public int BridgedContainers { get; set; }

    /// <summary>The URL of the agent's process, as in offers.</summary>
    public Url Url => field ??= new()
    {
        Scheme = "http",
        Address = new() { Hostname = Hostname, Ip = Ip, Port = Port },
        Path = WireNames.OfferUrlPath,
    };

    /// <summary>The tracker that is notified when the agent's process starts or stops; null if the
    /// agent does not listen.</summary>
    public AgentProcesses? Processes { get; init; }

    /// <summary>Is told when the agent's status, outage, drain or activation changes.</summary>
    public Action<Agent>? OnConditionChanged { get; set; }

    public AgentStatus Status
    {
        get;
        set
        {
            SetCondition(ref field, value);
            Processes?.Touch();
        }
    } = AgentStatus.Registered;

    public AgentOutage? Outage
    {
        get;
        set
        {
            SetCondition(ref field, value);
            Processes?.Touch();
        }
    }

    /// <summary>Whether the agent is in another region than the master.</summary>
    public bool IsRemote { get; set; }

    /// <summary>The options that the agent was last started with. Read only the flags about its
    /// executors and their recovery here; <see cref="Info"/> has what it registered.</summary>
    public required AgentGroupOptions Flags { get; set; }

    /// <summary>The first registration, which no failover or return changes.</summary>
    public required Instant JoinedAt { get; init; }

    public Instant RegisteredAt
    {
        get;
        set => Set(ref field, value);
    }

    public Instant? ReregisteredAt
    {
        get;
        set => Set(ref field, value);
    }

    public Instant? UnreachableAt
    {
        get;
        set => Set(ref field, value);
    }

    /// <summary>All of the agent's resources, including reservations and volumes.</summary>
    public ResourceSet Total
    {
        get;
        set
        {
            Set(ref field, value);
            HasGpus = value.Scalar("gpus") > 0;
            FreeCache = default;
        }
    } = total;

    /// <summary>The resources that are temporarily missing from <see cref="Total"/>; null for
    /// none.</summary>
    public ResourceLoss? Loss
    {
        get;
        set => Set(ref field, value);
    }

    public bool HasGpus { get; private set; } = total.Scalar("gpus") > 0;

    /// <summary>
    /// The agent's resources that are neither offered nor used. With infinite capacity this covers
    /// only exclusive ones: reservations, and ports and the like until they are used.
    /// </summary>
    public ResourceSet Unallocated
    {
        get;
        set => Set(ref field, value);
    } = total;

    /// <summary>
    /// The allocator's cache of the free resources, with the value of <see cref="Unallocated"/>
    /// from which it computed them.
    /// </summary>
    public (ResourceSet? Unallocated, ResourceSet Resources) FreeCache { get; set; }

    public bool IsDeactivated
    {
        get;
        set => SetCondition(ref field, value);
    }

    /// <summary>The drain that an operator requested; null if none.</summary>
    public Drain? Drain
    {
        get;
        set => SetCondition(ref field, value);
    }

    /// <summary>The drain that the agent's own process knows. The agent learns of a drain while it
    /// is connected; null before that and once the agent is drained.</summary>
    public Drain? DrainKnownToAgent { get; set; }

    /// <summary>The announced maintenance of the agent's machine; null if none.</summary>
    public Unavailability? Unavailability
    {
        get;
        set => Set(ref field, value);
    }

    /// <summary>The agent's own list of tasks. It outlives the connection to the master.</summary>
    public LinkedDictionary<(FrameworkId Framework, TaskId Task), ClusterTask> Tasks =>
        field ??= new(this);

    /// <summary>Snapshots of the tasks that the master tracks on the agent.</summary>
    public ViewList<TaskView> TrackedTasks => _tracked?.Views ?? default;

    /// <summary>Tasks that still run on the agent, although the mock forced the master to consider
    /// them unreachable.</summary>
    public List<ClusterTask> TasksLostByMaster => field ??= [];

    public LinkedDictionary<(FrameworkId Framework, ExecutorId Executor), Executor> Executors =>
        field ??= new(this);

    /// <summary>Executors that have exited. The agent keeps each until all updates of its tasks are
    /// acknowledged (src/slave/slave.cpp, Slave::executorTerminated).</summary>
    public Dictionary<(Framework, ExecutorId), Executor> ExitedExecutors => field ??= [];

    public LinkedDictionary<string, ClusterOperation> Operations => field ??= new(this);

    /// <summary>The frameworks that run on the agent; the sequence may contain
    /// duplicates.</summary>
    public IEnumerable<Framework> Frameworks =>
        Tasks.Concat(TasksLostByMaster).Select(task => task.Framework)
            .Concat(Executors.Select(executor => executor.Framework))
            .Concat(Operations.Select(operation => operation.Framework));

    public IEnumerable<ResourceSet> Used => UsedByRole.Select(used => used.Resources);

    /// <summary>The resources in use, each with the role that it is allocated to.</summary>
    public IEnumerable<(string Role, ResourceSet Resources)> UsedByRole
    {
        get
        {
            var byTasks = Tasks
                .Where(task => task.HoldsResources)
                .Select(task => (task.Role, task.Resources));
            var byExecutors = Executors
                .Where(executor => executor.IsTracked)
                .Select(executor => (executor.Role, executor.Resources));
            return byTasks.Concat(byExecutors);
        }
    }

    public AgentOffers Offers { get; } = new();

    public LinkedList<InverseOffer> InverseOffers { get; } = [];

    /// <summary>
    /// Tasks whose kill arrived while the agent was disconnected. The kill is sent when the agent
    /// re-registers, without the call's kill policy (src/master/master.cpp,
    /// Master::reconcileKnownSlave).
    /// </summary>
    public LinkedDictionary<(FrameworkId Framework, TaskId Task), ClusterTask> PendingKills =>
        field ??= new();

    /// <summary>Whether the master lists the agent as registered, connected or not.</summary>
    public bool IsRegistered => Status is AgentStatus.Registered or AgentStatus.Disconnected;

    public bool IsConnected => Status == AgentStatus.Registered;

    /// <summary>
    /// Whether the network drops all messages between the agent and the master. The master does not
    /// notice until pings are not answered.
    /// </summary>
    public bool IsPartitioned
    {
        get;
        set => SetCondition(ref field, value);
    }

    /// <summary>Whether another agent has replaced this agent on its host, so that it never
    /// re-registers.</summary>
    public bool IsReplaced
    {
        get;
        set => SetCondition(ref field, value);
    }

    /// <summary>Whether the agent was deactivated for its own sake, and not only by a drain.
    /// </summary>
    public bool IsDeactivatedAlone { get; set; }

    /// <summary>The conditions that actions will give the agent as soon as a master leads.
    /// </summary>
    public AgentCondition[] ComingConditions
    {
        get;
        set => Set(ref field, value);
    } = [];

    /// <summary>Whether the agent has left the table; see <see cref="FormerAgents"/>.</summary>
    public bool IsForgotten { get; set; }

    /// <summary>Whether the server was last told to listen for the agent.</summary>
    public bool IsListening { get; set; }

    /// <summary>The maintenance window that an action has given the agent; null for none.</summary>
    public Unavailability? WindowOfAction { get; set; }

    /// <summary>The timer that ends a maintenance window set by an action; null until the window
    /// has begun.</summary>
    public Timer? WindowEnd { get; set; }

    /// <summary>Whether the agent's host has gone down, and the agent has not started
    /// since.</summary>
    public bool IsRebooting { get; set; }

    /// <summary>The state of the agent's <c>mesos-agent</c> process; null unless the agent is a
    /// stand-in.</summary>
    public StandInState? StandIn
    {
        get;
        set => Set(ref field, value);
    }

    /// <summary>Whether only its stand-in <c>mesos-agent</c> process can bring the agent back, and
    /// no action or fault can.</summary>
    public bool AwaitsStandIn =>
        StandIn is { } state && (state != StandInState.Running || !IsPresent);

    /// <summary>
    /// Whether the agent's process runs and can be reached by others than the master: not while it
    /// is down, nor after it was told to shut down.
    /// </summary>
    public bool IsRunning => IsPresent && !IsReplaced && !IsStoppedByOutage;

    /// <summary>The counters of the agent's process; null if the agent does not listen.</summary>
    public AgentCounters? Counters { get; set; }

    /// <summary>Whether messages between the agent and the master arrive.</summary>
    public bool IsReachable => IsConnected && !IsPartitioned;

    /// <summary>Whether the agent is dead or cut off, whether or not the master has noticed. An
    /// agent that is on its way to a new master is neither.</summary>
    public bool IsOutOfContact => Status switch
    {
        AgentStatus.Registered => Outage is not null,
        AgentStatus.Awaited => Outage is not null || IsReplaced || AwaitsStandIn,
        _ => IsPresent,
    };

    /// <summary>When the master's timeout for a registered agent runs out; null if none runs.
    /// </summary>
    public Instant? TimesOutAt =>
        Outage?.Detection is { IsWaiting: true } timer ? timer.Due : null;

    /// <summary>Whether the agent is registered or may still re-register under its id.</summary>
    public bool IsPresent => Status is not (AgentStatus.Gone or AgentStatus.Removed);

    /// <summary>Whether the agent is present, and its host is not back under a new id.</summary>
    public bool KeepsItsId => IsPresent && !IsReplaced;

    /// <summary>Whether the agent is excluded from offers although it is healthy.</summary>
    public bool IsWithheld
    {
        get;
        set => Set(ref field, value);
    }

    public bool IsOfferable => IsConnected && !IsDeactivated && !IsWithheld;

    /// <summary>The agent as Mesos prints it in error messages.</summary>
    public string Description => $"{Id.Value} at {ProcessId} ({Hostname})";

    /// <summary>The agent's snapshot; the same object until something changes.</summary>
    public AgentView View => _view ??= new(this);

    /// <summary>The agent's libprocess PID, as in log lines and operation errors.</summary>
    public string ProcessId => $"{WireNames.AgentProcess}@{Ip}:{Port}";

    public bool IsStoppedByOutage => Outage is { Kind: not AgentOutageKind.Partitioned };

    public void Track(ClusterTask task)
    {
        _tracked ??= new PagedList<ClusterTask, TaskView>(static tracked => tracked.View);
        task.AgentSlot = _tracked.Add(task);
    }

    public void Untrack(ClusterTask task)
    {
        _tracked!.Remove(task.AgentSlot); // it was tracked
        task.AgentSlot = default;
    }

    /// <inheritdoc/>
    public void Changed()
    {
        if (_view is not null)
        {
            _view = null;
            PageSlot.Touch();
        }
    }

    private void Set<T>(ref T field, T value)
    {
        field = value;
        Changed();
    }

    private void SetCondition<T>(ref T field, T value)
    {
        Set(ref field, value);
        OnConditionChanged?.Invoke(this);
    }
}

/// <summary>The outstanding offers of one agent, oldest first, as an intrusive linked list, because
/// offers are many and short-lived. The current offer may be removed during enumeration.</summary>
internal sealed class AgentOffers : IReadOnlyCollection<Offer>
{
    private Offer? _lastOffer;

    public int Count { get; private set; }

    public Offer? First { get; private set; }

    public void Add(Offer offer)
    {
        offer.PreviousOnAgent = _lastOffer;
        if (_lastOffer is null)
        {
            First = offer;
        }
        else
        {
            _lastOffer.NextOnAgent = offer;
        }

        _lastOffer = offer;
        Count++;
    }

    /// <summary>Removes an offer; it must be in this list.</summary>
    public void Remove(Offer offer)
    {
        if (offer.PreviousOnAgent is { } previous)
        {
            previous.NextOnAgent = offer.NextOnAgent;
        }
        else
        {
            First = offer.NextOnAgent;
        }

        if (offer.NextOnAgent is { } next)
        {
            next.PreviousOnAgent = offer.PreviousOnAgent;
        }
        else
        {
            _lastOffer = offer.PreviousOnAgent;
        }

        // Clear the links, so that a removed offer does not keep other offers in memory.
        offer.PreviousOnAgent = null;
        offer.NextOnAgent = null;
        Count--;
    }

    public IEnumerator<Offer> GetEnumerator()
    {
        var offer = First;
        while (offer is not null)
        {
            var next = offer.NextOnAgent;
            yield return offer;
            offer = next;
        }
    }

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();
}
