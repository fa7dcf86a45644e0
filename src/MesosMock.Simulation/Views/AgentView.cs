using System.Diagnostics.CodeAnalysis;
using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Views;

/// <summary>
/// A snapshot of one agent and everything on it. Immutable. Snapshots of the cluster share the same
/// object as long as nothing of it changes.
/// </summary>
internal sealed class AgentView : HolderView
{
    // The most agents whose unknown tasks a snapshot lists. A master failover makes all tasks
    // unknown at once, far more than a screen can show.
    private const int ListingAgentsMax = 200;
    private const int UnknownTasksMax = 50;

    internal AgentView()
    {
    }

    [SetsRequiredMembers]
    internal AgentView(Agent agent)
    {
        OutageKind = agent.Outage?.Kind;
        IsOutOfContact = agent.IsOutOfContact;
        TimesOutAt = agent.TimesOutAt;
        IsReplaced = agent.IsReplaced;
        Info = agent.Info;
        Id = agent.Id;
        Ip = agent.Ip;
        ProcessId = agent.ProcessId;
        Status = agent.Status;
        IsDeactivated = agent.IsDeactivated;
        IsPartitioned = agent.IsPartitioned;
        IsWithheld = agent.IsWithheld;
        Drain = agent.Drain;
        RegisteredAt = agent.RegisteredAt;
        ReregisteredAt = agent.ReregisteredAt;
        UnreachableAt = agent.UnreachableAt;
        ReturnsAt = agent.Outage?.ReturnsAt;
        Unavailability = agent.Unavailability;
        Total = new(agent.Total);
        Unallocated = new(agent.Unallocated);
        Loss = agent.Loss;
        Tasks = agent.TrackedTasks;
        var trackedExecutors = agent.Executors.Where(executor => executor.IsTracked);
        Executors = new([.. trackedExecutors.Select(executor => executor.View)]);
        Operations = ViewList<OperationView>.Of(
            agent.Operations, static operation => operation.View);
        Offers = ViewList<OfferView>.Of(agent.Offers, static offer => offer.View);
        InverseOffers = ViewList<InverseOfferView>.Of(
            agent.InverseOffers, static offer => offer.View);
        if (agent.IsRegistered || !agent.IsPresent)
        {
            return;
        }

        var unknown = agent.Tasks.Where(IsUnknownToMaster);
        UnknownTaskCount = unknown.Count();
        if (UnknownTaskCount > 0 && agent.Index < ListingAgentsMax)
        {
            UnknownTasks = new([.. unknown.Take(UnknownTasksMax).Select(task => task.View)]);
        }
    }

    internal required AgentOutageKind? OutageKind { get; init; }

    /// <summary>How many of the agent's tasks no master knows, as after a failover. They still run,
    /// unless the agent <see cref="IsOutOfContact"/>.</summary>
    internal required int UnknownTaskCount { get; init; }

    /// <summary>The first few of those tasks, as a master last saw them.</summary>
    internal required ViewList<TaskView> UnknownTasks { get; init; }

    /// <inheritdoc cref="Agent.IsOutOfContact"/>
    internal required bool IsOutOfContact { get; init; }

    /// <inheritdoc cref="Agent.TimesOutAt"/>
    internal required Instant? TimesOutAt { get; init; }

    /// <inheritdoc cref="Agent.IsReplaced"/>
    internal required bool IsReplaced { get; init; }

    /// <summary>Whether the agent is removed, or its host is back under a new id.</summary>
    internal bool HasLeft => Status == AgentStatus.Removed || IsReplaced;

    /// <summary>What the agent registered with: hostname, port, resources, and so on.</summary>
    public required AgentInfo Info { get; init; }

    /// <summary>The agent's id.</summary>
    public required AgentId Id { get; init; }

    /// <summary>The agent's host name.</summary>
    public string Hostname => Info.Hostname;

    /// <summary>The agent's own address.</summary>
    public required string Ip { get; init; }

    /// <summary>The port of the agent's process.</summary>
    public int Port => Info.Port;

    /// <summary>The agent's process as <c>pid</c> in a master's answers.</summary>
    public required string ProcessId { get; init; }

    /// <summary>When the agent's outage ends by itself; null without one, or for never.</summary>
    public required Instant? ReturnsAt { get; init; }

    /// <summary>The agent's status in the master.</summary>
    public required AgentStatus Status { get; init; }

    internal AgentCondition Condition => AgentConditions.Of(this, OutageKind);

    /// <summary>Whether the master lists the agent, connected or not.</summary>
    public bool IsRegistered => Status is AgentStatus.Registered or AgentStatus.Disconnected;

    /// <summary>Whether the agent is registered and connected.</summary>
    public bool IsConnected => Status == AgentStatus.Registered;

    /// <summary>
    /// Whether the agent's resources may be offered: <c>active</c> in the answers.
    /// </summary>
    public bool IsActive => IsConnected && !IsDeactivated;

    /// <summary>Whether an operator deactivated the agent, directly or by draining it.</summary>
    public required bool IsDeactivated { get; init; }

    /// <summary>Whether a partition drops the agent's traffic; the master does not know until pings
    /// are missed.</summary>
    public required bool IsPartitioned { get; init; }

    /// <summary>Whether a user withholds the agent from offers; Mesos has no such state.</summary>
    public required bool IsWithheld { get; init; }

    /// <summary>
    /// The agent's drain, from DRAIN_AGENT until it is reactivated; null without one.
    /// </summary>
    public required Drain? Drain { get; init; }

    /// <summary>
    /// When the master told the agent to drain; null if it does not know. The time is not in the
    /// registry, so it is lost when the agent is added anew, after a failover or after it was
    /// unreachable (src/master/http.cpp, Master::Http::_drainAgent).
    /// </summary>
    internal Instant? DrainSentAt =>
        Drain is { } drain && drain.StartedAt >= RegisteredAt ? drain.StartedAt : null;

    /// <summary>When the agent registered, or re-registered after it was unreachable.</summary>
    public required Instant RegisteredAt { get; init; }

    /// <summary>When the agent re-registered; null if it never did.</summary>
    public required Instant? ReregisteredAt { get; init; }

    /// <summary>When the agent became unreachable; null unless it is unreachable.</summary>
    public required Instant? UnreachableAt { get; init; }

    /// <summary>The scheduled maintenance of the agent's machine; null if there is none.</summary>
    public required Unavailability? Unavailability { get; init; }

    /// <summary>All of the agent's resources, including reservations and volumes.</summary>
    public required ResourcesView Total { get; init; }

    /// <summary>The resources temporarily missing from <see cref="Total"/>; null if none
    /// are.</summary>
    internal required ResourceLoss? Loss { get; init; }

    /// <summary>
    /// Resources that are neither offered nor used. With infinite capacity, only resources that
    /// exist once, such as reservations and ports: the rest is offered to each framework in full.
    /// </summary>
    public required ResourcesView Unallocated { get; init; }

    private static bool IsUnknownToMaster(ClusterTask task)
    {
        if (task.Place != TaskPlace.Completed)
        {
            return false;
        }

        // Nobody has heard of the end of a task whose host went down while a new master waits.
        var agent = task.Agent;
        var wasLive = task.State.IsLive();
        if (task.Stage == TaskStage.Ended)
        {
            return wasLive && agent is { Status: AgentStatus.Awaited, IsOutOfContact: true };
        }

        return wasLive || agent.Outage?.Kind != AgentOutageKind.Killed;
    }
}
