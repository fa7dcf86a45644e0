using MesosMock.Protocol;
using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Master;

namespace MesosMock.Simulation.Master;

/// <summary>
/// The lists in answers about the cluster's state, whole or in parts. Their items are created
/// during enumeration.
/// </summary>
internal static class StateItems
{
    public static IEnumerable<GetAgentsResponseAgent> Agents(ClusterView cluster) =>
        cluster.Agents.Select(agent => Agent(agent, cluster));

    public static GetAgentsResponseAgent Agent(AgentView agent, ClusterView cluster) =>
        Filter(AgentMessage.Of(agent, cluster.Options), cluster.Rights);

    /// <summary>The recovered agents, for which a new master waits.</summary>
    public static IEnumerable<AgentInfo> RecoveredAgents(ClusterView cluster) =>
        cluster.AwaitedAgents.Select(
            agent => Filter(AgentMessage.InfoOf(agent), cluster.Rights));

    public static IEnumerable<GetFrameworksResponseFramework> Frameworks(ClusterView cluster) =>
        cluster.Rights.Filter(cluster.Frameworks).Select(FrameworkMessage.Of);

    public static IEnumerable<GetFrameworksResponseFramework> CompletedFrameworks(
        ClusterView cluster) =>
        cluster.Rights.Filter(cluster.CompletedFrameworks).Select(FrameworkMessage.Of);

    public static IEnumerable<GetExecutorsResponseExecutor> Executors(ClusterView cluster) =>
        cluster.Rights.Filter(cluster.Frameworks)
            .SelectMany(framework => VisibleExecutors(framework, cluster.Rights))
            .Select(executor => new GetExecutorsResponseExecutor
            {
                ExecutorInfo = executor.Info with
                {
                    FrameworkId = executor.FrameworkId,
                    Resources = WireResources.Upgrade(executor.Info.Resources, executor.Role),
                },
                AgentId = executor.AgentId,
            });

    /// <summary>One list of tasks in the answer to GET_TASKS, over all frameworks; see
    /// <see cref="OperatorAnswers.Tasks"/>.</summary>
    public static IEnumerable<TaskRecord> Tasks(
        ClusterView cluster,
        WireFormat format,
        Func<FrameworkView, IEnumerable<TaskView>> tasksOf) =>
        TaskViews(cluster, format, tasksOf).Select(TaskMessage.Of);

    /// <summary>The snapshots that <see cref="Tasks"/> are made of.</summary>
    public static IEnumerable<TaskView> TaskViews(
        ClusterView cluster,
        WireFormat format,
        Func<FrameworkView, IEnumerable<TaskView>> tasksOf)
    {
        var rights = cluster.Rights;

        // In protobuf answers, Mesos inverts the authorization filter for completed frameworks.
        var completed = format == WireFormat.Json
            ? cluster.CompletedFrameworks.Where(framework => rights.Sees(framework.Info))
            : cluster.CompletedFrameworks.Where(framework => !rights.Sees(framework.Info));
        var frameworks = rights.Filter(cluster.Frameworks).Concat(completed);
        return frameworks.SelectMany(framework => rights.Filter(tasksOf(framework), framework));
    }

    private static IEnumerable<ExecutorView> VisibleExecutors(
        FrameworkView framework, ViewRights rights) =>
        framework.Executors.Where(executor => rights.Sees(executor, framework));

    private static GetAgentsResponseAgent Filter(GetAgentsResponseAgent agent, ViewRights rights)
    {
        if (rights == ViewRights.All)
        {
            return agent;
        }

        return agent with
        {
            AgentInfo = Filter(agent.AgentInfo, rights),
            TotalResources = rights.Filter(agent.TotalResources),
            AllocatedResources = rights.Filter(agent.AllocatedResources),
            OfferedResources = rights.Filter(agent.OfferedResources),
        };
    }

    private static AgentInfo Filter(AgentInfo info, ViewRights rights) =>
        info with { Resources = rights.Filter(info.Resources) };
}

/// <summary>
/// An agent as operators see it (src/common/protobuf_utils.cpp, createAgentResponse).
/// </summary>
internal static class AgentMessage
{
    private const long NanosecondsPerSecond = 1_000_000_000;

    /// <summary>The agent as it appears in answers of the operator API.</summary>
    public static GetAgentsResponseAgent Of(AgentView agent, ClusterOptions options) =>
        ForEvent(agent, options) with { AgentInfo = InfoOf(agent) };

    /// <summary>
    /// A master's answers are made from v0 messages, in which every agent reports that it keeps
    /// checkpoints (src/slave/slave.cpp, Slave::initialize).
    /// </summary>
    public static AgentInfo InfoOf(AgentView agent) => agent.Info with { Checkpoint = true };

    /// <summary>The agent as it appears in events of the operator API.</summary>
    public static GetAgentsResponseAgent ForEvent(AgentView agent, ClusterOptions options) => new()
    {
        AgentInfo = agent.Info,
        Active = agent.IsActive,
        Deactivated = agent.IsDeactivated,
        Version = options.Version,
        Pid = agent.ProcessId,
        RegisteredTime = agent.RegisteredAt.ToTimeInfo(),
        ReregisteredTime = agent.ReregisteredAt?.ToTimeInfo(),
        TotalResources = agent.Total.ToOperatorWire(),
        AllocatedResources = RoleSums.ToOperatorWire(agent.UsedByRole),
        OfferedResources = RoleSums.ToOperatorWire(agent.OfferedByRole),
        Capabilities = MesosVersions.AgentCapabilitiesOf(options),
        DrainInfo = agent.Drain is { } drain ? InfoOf(drain) : null,
        EstimatedDrainStartTime = agent.DrainSentAt is { } start
            ? new TimeInfo((long)start.UnixSeconds * NanosecondsPerSecond)
            : null,
    };

    private static DrainInfo InfoOf(Drain drain) => new()
    {
        State = drain.IsComplete ? DrainState.Drained : DrainState.Draining,
        Config = new()
        {
            MaxGracePeriod = drain.MaxGracePeriod is { } grace ? grace.ToDurationInfo() : null,
            MarkGone = drain.MarkGone,
        },
    };
}

/// <summary>A framework as operators see it (src/master/http.cpp, model of Framework).</summary>
internal static class FrameworkMessage
{
    public static GetFrameworksResponseFramework Of(FrameworkView framework) => new()
    {
        FrameworkInfo = framework.Info,
        Active = framework.IsActive,
        Connected = framework.IsConnected,
        Recovered = framework.IsRecovered,
        RegisteredTime = UnlessZero(framework.RegisteredAt),
        ReregisteredTime = UnlessZero(framework.ReregisteredAt),
        UnregisteredTime = framework.UnregisteredAt?.ToTimeInfo(),
        Offers = [.. framework.Offers.Select(offer => offer.Record)],
        InverseOffers = [.. framework.InverseOffers.Select(offer => offer.Record)],
        AllocatedResources = RoleSums.ToOperatorWire(framework.UsedByRole),
        OfferedResources = RoleSums.ToOperatorWire(framework.OfferedByRole),
        OfferConstraints = framework.OfferConstraints ?? new(),
    };

    /// <summary>The framework as it appears in events (src/common/protobuf_utils.cpp,
    /// createFrameworkAdded): all times, but no offers or resources.</summary>
    public static GetFrameworksResponseFramework ForEvent(Framework framework) => new()
    {
        FrameworkInfo = framework.Info,
        Active = framework.IsConnected,
        Connected = framework.IsConnected,
        Recovered = framework.IsRecovered,
        RegisteredTime = framework.RegisteredAt.ToTimeInfo(),
        ReregisteredTime = framework.ReregisteredAt.ToTimeInfo(),
        UnregisteredTime = new TimeInfo(0),
    };

    /// <summary>Omits a zero timestamp: a recovered framework has no registration times yet
    /// (src/master/readonly_handler.cpp, model).</summary>
    private static TimeInfo? UnlessZero(Instant time) => time == default ? null : time.ToTimeInfo();
}

/// <summary>A task as operators see it (src/common/protobuf_utils.cpp, createTask).</summary>
internal static class TaskMessage
{
    public static TaskRecord Of(TaskView task) => new()
    {
        Name = task.Info.Name,
        TaskId = task.Id,
        FrameworkId = task.FrameworkId,
        ExecutorId = task.ExecutorId,
        AgentId = task.AgentId,
        State = task.State,
        Resources = task.Resources.AsSent(task.Info.Resources, task.Role),
        Statuses = task.Statuses,
        StatusUpdateState = task.StatusUpdateState,
        StatusUpdateUuid = task.StatusUpdateUuid,
        Labels = task.Info.Labels,
        Discovery = task.Info.Discovery,
        Container = task.Info.Container,
        HealthCheck = task.Info.HealthCheck,
        KillPolicy = task.Info.KillPolicy,
        User = task.User,
        Limits = task.Info.Limits.IsEmpty
            ? []
            : [.. task.Info.Limits
                .Select(limit => new TaskRecordLimitsEntry(limit.Key, limit.Value))],
    };
}

/// <summary>A role as GET_ROLES shows it (src/master/readonly_handler.cpp, getRoles).</summary>
internal static class RoleMessage
{
    public static Role Of(RoleView role) => new()
    {
        Name = role.Name,
        Weight = role.Weight,
        Frameworks = [.. role.FrameworkIds],
        Resources = [.. HeldScalars(role)],
    };

    private static IEnumerable<Resource> HeldScalars(RoleView role)
    {
        var held = role.Used.Set.Add(role.Offered.Set);
        return held.Quantities.Items
            .Where(quantity => quantity.Name is ResourceKey.CpusName or ResourceKey.DiskName
                or ResourceKey.GpusName or ResourceKey.MemName)
            .Select(quantity => WireResources.Scalar(quantity.Name, quantity.Thousandths));
    }
}
