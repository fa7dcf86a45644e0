using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Master;

/// <summary>
/// How agents register, disconnect, re-register, drain and leave (src/master/master.cpp and
/// src/slave/slave.cpp).
/// </summary>
internal sealed class AgentRegistration(Simulator simulator)
{
    public AgentRemoval Losses { get; } = new(simulator);

    public FormerAgents Former { get; } = new(simulator);

    /// <summary>Adds an agent to a group; hostnames are numbered across all agents.</summary>
    public Agent Add(AgentGroupOptions group)
    {
        var number = simulator.AgentTable.CountEver;
        var factory = new AgentFactory(simulator, AgentTexts.WithoutTaken(group), number);
        var agent = factory.Make(number);
        Register(agent);
        return agent;
    }

    /// <summary>An agent that lost its id registers again with the same settings.</summary>
    public Agent Replace(Agent former)
    {
        var recovery = AgentRecovery.Of(former, AgentStart.WithoutId, simulator.Allocator);
        return Replace(former, recovery);
    }

    /// <summary>
    /// An agent that lost its id registers as a new one. The old agent on the same host is removed
    /// (src/master/master.cpp, Master::_registerSlave).
    /// </summary>
    public Agent Replace(Agent former, AgentRecovery recovery)
    {
        Displace(former);
        var agent = AgentFactory.Renew(simulator, former, recovery);
        Register(agent);
        return agent;
    }

    /// <summary>Retires an agent because another one is about to register at its address.</summary>
    public void Displace(Agent former)
    {
        if (former.IsRegistered)
        {
            simulator.Metrics.Count(MasterCounter.AgentRemovalsReasonRegistered);
            Losses.Remove(former, "a new agent registered at the same address");
        }
        else
        {
            // The master hears nothing of it, but the new agent destroys the old containers
            // (src/slave/containerizer/mesos/containerizer.cpp, recover).
            simulator.AgentOutages.EndOrphans(former);
        }

        former.IsReplaced = true;
    }

    /// <summary>
    /// Applies the new AgentInfo of an agent that is about to re-register. Its offer filters are
    /// cleared if its attributes changed (src/master/allocator/mesos/hierarchical.cpp,
    /// updateSlave).
    /// </summary>
    public void Update(Agent agent, AgentInfo info)
    {
        if (!AgentCompatibility.HaveSameAttributes(agent.Info, info))
        {
            simulator.Allocator.ClearFilters(agent);
        }

        // Only added resources need handling: an agent that keeps its id cannot lose any.
        var added = ResourceSet.FromWire(info.Resources)
            .Subtract(ResourceSet.FromWire(agent.Info.Resources));
        agent.Info = info;
        agent.IsRemote = AgentFactory.IsRemote(simulator, info.Domain);
        if (!added.IsEmpty)
        {
            simulator.Allocator.Grow(agent, added);
        }
    }

    /// <summary>
    /// A configured agent registers for the first time, if the ACLs let it; it has no principal
    /// (src/master/authorization.cpp, ActionObject::agentRegistration). The ACLs never change, so
    /// later registrations are not checked.
    /// </summary>
    public void Arrive(Agent agent)
    {
        if (simulator.Authorizer is null || IsAuthorized(agent))
        {
            Register(agent);
            return;
        }

        simulator.AgentTable.Add(agent);
        agent.Status = AgentStatus.Removed;
        simulator.Metrics.Count(MasterCounter.MessagesRegisterAgent);
        simulator.Warn(
            $"Refusing registration of agent at {agent.ProcessId} ({agent.Hostname}): Not "
            + $"authorized to register agent providing resources '{agent.Total}' without a "
            + "principal");
    }

    /// <summary>If an agent has reserved resources, Mesos authorizes its registration for every
    /// role, even <c>*</c>.</summary>
    private bool IsAuthorized(Agent agent)
    {
        var caller = Caller.Of(simulator.Authorizer?.AgentPrincipal, simulator);
        var roles = agent.Total.Items.ToArray()
            .Select(item => item.Key.ReservationRole ?? RoleNames.Star);
        if (!caller.May(AclAction.RegisterAgents))
        {
            return false;
        }

        return agent.Total.Reserved.IsEmpty || caller.MayAll(AclAction.ReserveResources, roles);
    }

    /// <summary>
    /// Registers a new agent and offers it at once. It is refused if its machine is down.
    /// </summary>
    public void Register(Agent agent)
    {
        Former.MakeRoom();
        simulator.AgentTable.Add(agent);
        agent.Processes?.Touch();
        if (!simulator.Maintenance.TryAdmit(agent))
        {
            agent.Status = AgentStatus.Removed;
            return;
        }

        simulator.Metrics.Count(MasterCounter.MessagesRegisterAgent);
        simulator.Metrics.Count(MasterCounter.AgentRegistrations);
        simulator.Allocator.Add(agent);
        PublishAdded(agent);
        simulator.Inheritance.OnRegistered(agent);
        simulator.Allocator.RunFor(agent);
    }

    /// <summary>
    /// An agent shuts down cleanly and unregisters (src/master/master.cpp,
    /// Master::unregisterSlave).
    /// </summary>
    public void Unregister(Agent agent)
    {
        simulator.Metrics.Count(MasterCounter.MessagesUnregisterAgent);
        simulator.Metrics.Count(MasterCounter.AgentRemovalsReasonUnregistered);
        Losses.Remove(agent, "the agent unregistered");
    }

    private void PublishAdded(Agent agent) =>
        simulator.OperatorStreams?.Publish(
            OperatorEvents.AgentAdded(agent, simulator.Options));

    public void Apply(Command command)
    {
        switch (command)
        {
            case Command.BreakAgent { AgentId: var id }
                when Find(id) is { IsConnected: true } agent:
                Losses.Disconnect(agent);
                break;
            case Command.LoseAgent lose when Find(lose.AgentId) is { IsRegistered: true } agent:
                Losses.MarkUnreachable(agent, lose.Message);
                break;
            case Command.ReturnAgent { AgentId: var id } when Find(id) is { } agent:
                Return(agent);
                break;
            case Command.UnregisterAgent { AgentId: var id }
                when Find(id) is { IsRegistered: true } agent:
                Unregister(agent);
                break;
            case Command.MarkAgentGone { AgentId: var id } when Find(id) is { } agent:
                Losses.MarkGone(agent);
                break;
            case Command.DrainAgent drain when Find(drain.AgentId) is { IsPresent: true } agent:
                BeginDrain(agent, drain.MaxGracePeriod, drain.MarkGone);
                break;
            case Command.SetAgentActive change
                when Find(change.AgentId) is { IsPresent: true } agent:
                SetActive(agent, change.IsActive);
                break;
            case Command.EndExecutor end when Find(end.AgentId) is { } agent:
                simulator.Executors.End(agent, end.FrameworkId, end.ExecutorId, end.Status);
                break;
            case Command.ExecutorMessage message:
                simulator.Executors.Deliver(message);
                break;
        }
    }

    /// <summary>
    /// A drain is complete when no task is left and no terminal update waits for its
    /// acknowledgement (src/master/master.cpp, Master::checkAndTransitionDrainingAgent).
    /// </summary>
    public void CheckDrain(Agent agent)
    {
        if (agent.Drain is not { IsComplete: false } drain)
        {
            return;
        }

        var isDrained = agent.IsRegistered && agent.Tasks.Count == 0 && agent.Operations.Count == 0;
        if (!isDrained)
        {
            return;
        }

        agent.Drain = drain with { IsComplete = true };
        agent.DrainKnownToAgent = null;
        simulator.Note(agent, AgentChange.Drained);
        if (drain.MarkGone)
        {
            Losses.MarkGone(agent);
        }
    }

    /// <summary>Checks whether the drain of any agent is complete, because tasks on any of them may
    /// have been removed.</summary>
    public void CheckDrains()
    {
        foreach (var agent in simulator.AgentTable.All)
        {
            CheckDrain(agent);
        }
    }

    private Agent? Find(AgentId id) =>
        simulator.AgentTable.TryFind(id, out var agent) ? agent : null;

    /// <summary>
    /// An agent that was away or partitioned re-registers under its own id. While no master leads,
    /// it waits for one.
    /// </summary>
    public void Return(Agent agent)
    {
        if (agent.IsReplaced || agent.AwaitsStandIn)
        {
            return;
        }

        simulator.AgentOutages.FinishRestart(agent);
        var wasPartitioned = agent.IsPartitioned;
        agent.IsPartitioned = false;
        simulator.AgentOutages.Forget(agent);
        if (simulator.Masters.IsRecovering)
        {
            simulator.Masters.Expect(agent);
            return;
        }

        switch (agent.Status)
        {
            case AgentStatus.Registered when wasPartitioned:
                Resume(agent, knownFrameworks: 0);
                break;
            case AgentStatus.Disconnected:
                Reconnect(agent);
                break;
            case AgentStatus.Unreachable or AgentStatus.Awaited:
                if (simulator.Maintenance.TryAdmit(agent))
                {
                    Readmit(agent);
                }

                break;
        }
    }

    /// <summary>
    /// The agent re-registers before the master marked it unreachable: checkpointing frameworks get
    /// no event. Kills that waited are sent, and so is every unacknowledged update.
    /// </summary>
    private void Reconnect(Agent agent)
    {
        agent.Status = AgentStatus.Registered;
        RecordReregistration(agent);
        simulator.Note(agent, AgentChange.BackInTime);
        simulator.ForcedStates.FindLostByMaster(agent);
        Resume(agent, CountKnownFrameworks(agent));
        simulator.Allocator.Reconsider(agent);
    }

    /// <summary>
    /// Master and agent exchange the messages that waited, starting with removals of frameworks.
    /// The agent repeats its updates once for each known framework that the master sends it.
    /// </summary>
    private void Resume(Agent agent, int knownFrameworks)
    {
        var orphans = agent.Tasks.Where(task => task.Framework.UnregisteredAt is not null);
        foreach (var task in orphans.ToArray())
        {
            simulator.TaskLifecycle.Discard(task);
        }

        simulator.StatusUpdateManager.ResendAll(agent);
        simulator.StatusUpdateManager.Repeat(agent, knownFrameworks);
        simulator.Operations.ResendAll(agent);
        foreach (var task in agent.Tasks.Where(task => task.IsUndelivered).ToArray())
        {
            simulator.TaskLifecycle.Begin(task);
        }

        var kills = agent.PendingKills.ToArray();
        agent.PendingKills.Clear();
        foreach (var task in kills)
        {
            simulator.TaskKills.Kill(task, policy: null);
        }

        ContinueDrain(agent);
    }

    /// <summary>
    /// The agent re-registers after the master marked it unreachable: its tasks are still running,
    /// and each is reported in its current state. A new master learns of them and reports nothing.
    /// In both cases the agent counts as newly registered (src/master/master.cpp,
    /// Master::__reregisterSlave).
    /// </summary>
    private void Readmit(Agent agent)
    {
        var wasUnreachable = agent.Status == AgentStatus.Unreachable;
        var wasAwaitedByNewMaster = !wasUnreachable;
        agent.Status = AgentStatus.Registered;
        agent.RegisteredAt = simulator.Now;
        RecordReregistration(agent);
        simulator.Note(agent, AgentChange.Back);
        agent.UnreachableAt = null;
        simulator.Allocator.Add(agent);
        if (wasAwaitedByNewMaster)
        {
            // A new master publishes AGENT_ADDED to operators before the agent's tasks.
            PublishAdded(agent);
        }

        var knownFrameworks = CountKnownFrameworks(agent);
        foreach (var framework in agent.Frameworks.Distinct().ToArray())
        {
            simulator.Frameworks.Recover(framework.Id);
        }

        DropOrphans(agent);
        foreach (var executor in agent.Executors)
        {
            simulator.Executors.Retrack(executor);
        }

        foreach (var task in agent.Tasks.ToArray())
        {
            if (task.Stage == TaskStage.TemporarilyLost)
            {
                simulator.Tasks.HoldResources(task);
            }
            else if (wasUnreachable)
            {
                simulator.Tasks.Return(task, simulator.Statuses.OfReturned(task));
            }
            else
            {
                simulator.Tasks.Recover(task);
            }
        }

        simulator.ForcedStates.FindLostByMaster(agent);
        ForgetMissing(agent);
        simulator.Operations.Retrack(agent);
        if (wasUnreachable)
        {
            PublishAdded(agent);
        }

        simulator.StatusUpdateManager.ResendAll(agent);
        simulator.StatusUpdateManager.Repeat(agent, knownFrameworks);
        simulator.Operations.ResendAll(agent);
        ContinueDrain(agent);
        simulator.Allocator.RunFor(agent);
    }

    private int CountKnownFrameworks(Agent agent) => agent.Frameworks.Distinct()
        .Count(framework => simulator.FrameworkTable.Known.Contains(framework.Id));

    private void RecordReregistration(Agent agent)
    {
        agent.ReregisteredAt = simulator.Now;
        simulator.Metrics.Count(MasterCounter.MessagesReregisterAgent);
        simulator.Metrics.Count(MasterCounter.AgentReregistrations);
    }

    /// <summary>On a returning agent, shuts down the work of frameworks that were removed
    /// meanwhile, and drops tasks that never reached it.</summary>
    private void DropOrphans(Agent agent)
    {
        foreach (var task in agent.Tasks.ToArray())
        {
            if (task.IsUndelivered || !simulator.Tasks.CanReturn(task))
            {
                simulator.TaskLifecycle.Discard(task);
            }
        }

        simulator.Executors.ForgetAll(agent.Executors.Where(
            executor => !simulator.FrameworkTable.IsKnown(executor.Framework)));
    }

    /// <summary>
    /// Removes unreachable tasks that the agent no longer has, without an update.
    /// </summary>
    private void ForgetMissing(Agent agent)
    {
        foreach (var framework in simulator.FrameworkTable.Known)
        {
            var missing = framework.UnreachableTasks
                .Where(task => task.Agent == agent && !task.IsLostByDraw);
            foreach (var task in missing.ToArray())
            {
                TaskTable.Forget(task);
            }
        }
    }

    /// <summary>
    /// Whether an operator may drain an agent: not while its machine is scheduled for maintenance
    /// (src/master/http.cpp, Master::Http::_drainAgent).
    /// </summary>
    public bool MayDrain(Agent agent) =>
        !agent.IsRegistered || !simulator.Maintenance.IsScheduled(agent);

    /// <summary>
    /// An operator drains an agent. One that is away is excluded from offers at once and drains
    /// when it re-registers; a second call restarts the drain (src/master/http.cpp,
    /// Master::Http::_drainAgent).
    /// </summary>
    public void BeginDrain(Agent agent, TimeSpan? maxGracePeriod, bool markGone)
    {
        agent.Drain = new()
        {
            StartedAt = simulator.Now,
            MaxGracePeriod = maxGracePeriod,
            MarkGone = markGone,
        };
        agent.IsDeactivated = true;
        simulator.Offers.RescindAll(agent);
        ContinueDrain(agent);
    }

    /// <summary>Ends a drain. The agent stays deactivated if it was so before.</summary>
    public void EndDrain(Agent agent)
    {
        agent.Drain = null;
        agent.DrainKnownToAgent = null;
        if (!agent.IsDeactivatedAlone)
        {
            SetActive(agent, isActive: true);
        }
    }

    /// <summary>Ends a deactivation. The agent stays deactivated while it has a drain.</summary>
    public void EndDeactivation(Agent agent)
    {
        agent.IsDeactivatedAlone = false;
        if (agent.Drain is null)
        {
            SetActive(agent, isActive: true);
        }
    }

    /// <summary>The master sends the drain to an agent, at once or when it re-registers.</summary>
    private void ContinueDrain(Agent agent)
    {
        if (agent is { Drain.IsComplete: false, IsReachable: true })
        {
            agent.DrainKnownToAgent = agent.Drain;
            KillAll(agent);
        }

        CheckDrain(agent);
    }

    private void KillAll(Agent agent)
    {
        foreach (var task in agent.Tasks.ToArray())
        {
            if (task.Stage == TaskStage.TemporarilyLost)
            {
                simulator.TaskLifecycle.Discard(task);
            }
            else
            {
                simulator.TaskKills.Kill(task, policy: null);
            }
        }
    }

    public void SetActive(Agent agent, bool isActive)
    {
        agent.IsDeactivated = !isActive;
        agent.IsDeactivatedAlone = !isActive;
        if (isActive)
        {
            agent.Drain = null;
            agent.DrainKnownToAgent = null;
            simulator.Allocator.Reconsider(agent);
        }
        else
        {
            simulator.Offers.RescindAll(agent);
        }
    }
}

/// <summary>How the configured agents join the cluster.</summary>
internal static class AgentArrivals
{
    public static void AddGroups(IReadOnlyList<AgentGroupOptions> groups, Simulator simulator)
    {
        var nextNumber = 0;
        foreach (var group in groups)
        {
            var factory = new AgentFactory(simulator, group, nextNumber);
            for (var i = 0; i < group.Count; i++)
            {
                Join(factory, nextNumber, simulator);
                nextNumber++;
            }
        }
    }

    private static void Join(AgentFactory factory, int number, Simulator simulator)
    {
        var draw = simulator.Random.Uniform("agent_registration", (ulong)number, 0);
        var delay = simulator.AgentRatios.DelayAgentRegistration.Sample(draw);
        if (delay == TimeSpan.Zero)
        {
            simulator.Agents.Arrive(factory.Make(number));
        }
        else
        {
            simulator.Timers.Set(new Registration(factory, number), simulator.Now + delay);
        }
    }

    private sealed class Registration(AgentFactory factory, int number) : Timer
    {
        public override void Fire(Simulator simulator) =>
            simulator.Agents.Arrive(factory.Make(number));
    }
}
