using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Simulation.Master;

/// <summary>How a master loses an agent, and what it reports to the frameworks.</summary>
internal sealed class AgentRemoval(Simulator simulator)
{
    /// <summary>
    /// The connection broke. Offers are rescinded; frameworks without checkpointing lose their
    /// tasks at once (src/master/master.cpp, Master::disconnect and Master::exited).
    /// </summary>
    public void Disconnect(Agent agent)
    {
        agent.Status = AgentStatus.Disconnected;
        simulator.Note(agent, AgentChange.Disconnected);
        simulator.Offers.RescindAll(agent);
        foreach (var task in TrackedTasks(agent))
        {
            simulator.StatusUpdateManager.Hold(task);
            if (!task.Framework.Info.Checkpoint)
            {
                Abandon(task, simulator.Statuses.FromMaster(
                    task,
                    TaskState.Lost,
                    TaskStatusReason.AgentDisconnected,
                    $"Agent {agent.Hostname} disconnected"));
            }
        }

        DiscardWithoutCheckpoint(agent);
        simulator.Operations.HoldAll(agent);
    }

    /// <summary>Discards the tasks of frameworks without checkpointing, whose executors end with
    /// the agent's process. This includes tasks that the master no longer tracks.</summary>
    public void DiscardWithoutCheckpoint(Agent agent)
    {
        foreach (var task in agent.Tasks.Where(task => task.Place != TaskPlace.Tracked).ToArray())
        {
            if (!task.Framework.Info.Checkpoint)
            {
                simulator.TaskLifecycle.Discard(task);
            }
        }

        agent.TasksLostByMaster.RemoveAll(task => !task.Framework.Info.Checkpoint);
        simulator.Executors.ForgetAll(
            agent.Executors.Where(executor => !executor.Framework.Info.Checkpoint));
    }

    /// <summary>
    /// The master marks the agent unreachable: it reports operations and tasks, rescinds offers and
    /// then sends FAILURE to all frameworks (src/master/master.cpp, Master::_markUnreachable and
    /// Master::__removeSlave).
    /// </summary>
    public void MarkUnreachable(Agent agent, string message)
    {
        agent.Status = AgentStatus.Unreachable;
        agent.UnreachableAt = simulator.Now;
        simulator.Note(agent, AgentChange.Unreachable(message));
        simulator.Metrics.Count(MasterCounter.AgentRemovalsReasonUnhealthy);
        simulator.Metrics.Count(MasterCounter.AgentRemovals);
        simulator.Operations.Report(
            agent, OperationState.Unreachable, "Agent was marked unreachable");
        foreach (var task in TrackedTasks(agent))
        {
            simulator.StatusUpdateManager.Hold(task);
            var state = task.Framework.StateFor(TaskState.Unreachable);
            simulator.Tasks.Lose(
                task,
                simulator.Statuses.Unreachable(task, state, message),
                TaskPlace.Unreachable);
            if (task.IsUnknownToAgent)
            {
                simulator.TaskLifecycle.Discard(task);
            }
        }

        ReleaseAllResources(agent);
        SendFailure(agent);
    }

    /// <summary>
    /// A new master knows the agent from its registry and waits for it to re-register; frameworks
    /// get no event (src/master/master.cpp, Master::_recover).
    /// </summary>
    public void Await(Agent agent)
    {
        agent.Status = AgentStatus.Awaited;
        simulator.Operations.Unlist(agent);
        foreach (var task in TrackedTasks(agent))
        {
            simulator.StatusUpdateManager.Hold(task);
            TaskTable.Forget(task);
            if (task.IsUnknownToAgent)
            {
                simulator.Tasks.ReleaseResources(task);
                simulator.TaskLifecycle.Discard(task);
            }
        }

        ReleaseAllResources(agent);
    }

    /// <summary>Marks an agent unreachable that did not re-register with the new master, which
    /// knows none of its tasks (src/master/master.cpp, Master::recoveredSlavesTimeout).</summary>
    public void GiveUp(Agent agent)
    {
        agent.Status = AgentStatus.Unreachable;
        agent.UnreachableAt = simulator.Now;
        simulator.Note(agent, AgentChange.NotReregistered);
        foreach (var task in agent.Tasks)
        {
            simulator.Observers.OnTaskUnknown(task);
        }

        simulator.Metrics.Count(MasterCounter.AgentRemovalsReasonUnhealthy);
        SendFailure(agent);
    }

    /// <summary>
    /// An operator marks the agent as gone: it will never re-register (src/master/master.cpp,
    /// Master::markGone, _markGone). A second call has no effect.
    /// </summary>
    public void MarkGone(Agent agent)
    {
        if (!agent.IsPresent)
        {
            return;
        }

        var wasRegistered = agent.IsRegistered;
        agent.Status = AgentStatus.Gone;
        simulator.Note(agent, AgentChange.Gone);
        if (wasRegistered)
        {
            simulator.Operations.Report(
                agent, OperationState.GoneByOperator, TaskStatusFactory.AgentMarkedGone);
            foreach (var task in TrackedTasks(agent))
            {
                ReportGoneByOperator(task, placeOfLost: TaskPlace.Unreachable);
            }

            ReleaseAllResources(agent);
            SendFailure(agent);
        }
        else
        {
            foreach (var task in UnreachableTasks(agent))
            {
                TaskTable.Forget(task);
                ReportGoneByOperator(task, placeOfLost: TaskPlace.Completed);
            }
        }

        ForgetAgentSide(agent);
    }

    /// <summary>
    /// Removes the agent permanently: its tasks are lost even for PARTITION_AWARE frameworks
    /// (src/master/master.cpp, Master::_removeSlave).
    /// </summary>
    public void Remove(Agent agent, string reason)
    {
        agent.Status = AgentStatus.Removed;
        simulator.Note(agent, AgentChange.Removed(reason));
        simulator.Metrics.Count(MasterCounter.AgentRemovals);
        foreach (var task in TrackedTasks(agent))
        {
            Abandon(task, simulator.Statuses.FromMaster(
                task,
                TaskState.Lost,
                TaskStatusReason.AgentRemoved,
                $"Agent {agent.Hostname} removed: {reason}"));
        }

        simulator.Operations.DropAll(agent.Operations);
        ReleaseAllResources(agent);
        SendFailure(agent);
        ForgetAgentSide(agent);
        simulator.OperatorStreams?.Publish(OperatorEvents.AgentRemoved(agent));
    }

    /// <summary>Drops all that an agent which never comes back had itself.</summary>
    public void ForgetAgentSide(Agent agent)
    {
        agent.IsPartitioned = false;
        simulator.AgentOutages.Forget(agent);
        foreach (var task in agent.Tasks.ToArray())
        {
            simulator.TaskLifecycle.Stop(task);
            simulator.StatusUpdateManager.Drop(task);
        }

        simulator.Executors.ForgetAll(agent.Executors);
        agent.TasksLostByMaster.Clear();
        simulator.Operations.DropAll(agent.Operations);
        agent.Drain = null;
        agent.DrainKnownToAgent = null;
        agent.IsDeactivated = false;
        agent.IsDeactivatedAlone = false;
    }

    private static ClusterTask[] TrackedTasks(Agent agent) =>
        [.. agent.Tasks.Where(task => task.Place == TaskPlace.Tracked)];

    private ClusterTask[] UnreachableTasks(Agent agent) =>
        [
            .. simulator.FrameworkTable.Known.SelectMany(framework => framework.UnreachableTasks)
                .Where(task => ReferenceEquals(task.Agent, agent)),
        ];

    /// <summary>Ends a lost task both in the master and on its agent.</summary>
    private void Abandon(ClusterTask task, TaskStatusInfo status)
    {
        simulator.TaskLifecycle.Stop(task);
        simulator.Tasks.Lose(task, status, TaskPlace.Completed);
        simulator.StatusUpdateManager.Drop(task);
        simulator.Executors.OnTaskEnded(task);
    }

    /// <summary>
    /// With PARTITION_AWARE the task completes as TASK_GONE_BY_OPERATOR. Without it, the task
    /// becomes TASK_LOST and moves to <paramref name="placeOfLost"/>.
    /// </summary>
    private void ReportGoneByOperator(ClusterTask task, TaskPlace placeOfLost)
    {
        var reason = TaskStatusReason.AgentRemoved;
        var place = placeOfLost;
        if (task.Framework.Has(Capabilities.PartitionAware))
        {
            reason = TaskStatusReason.AgentRemovedByOperator;
            place = TaskPlace.Completed;
        }

        var state = task.Framework.StateFor(TaskState.GoneByOperator);
        var status = simulator.Statuses.MarkedGone(task, state, reason);
        simulator.TaskLifecycle.Stop(task);
        simulator.Tasks.Lose(task, status, place);
    }

    private void ReleaseAllResources(Agent agent)
    {
        foreach (var task in agent.Tasks)
        {
            simulator.Tasks.ReleaseResources(task);
        }

        foreach (var executor in agent.Executors)
        {
            simulator.Executors.Untrack(executor);
        }

        simulator.Offers.RescindAll(agent);
        agent.PendingKills.Clear();
        simulator.Allocator.Remove(agent);
        simulator.Maintenance.InverseOffers.ClearFilters(agent);
    }

    private void SendFailure(Agent agent)
    {
        foreach (var framework in simulator.FrameworkTable.Known)
        {
            simulator.Send(framework, new()
            {
                Type = EventType.Failure,
                Failure = new() { AgentId = agent.Id },
            });
        }
    }
}
