using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Agents;

/// <summary>
/// Revocable resources of agents, which a resource estimator reports and a QoS controller revokes
/// (src/slave/slave.cpp, <c>_forwardOversubscribed</c> and <c>_qosCorrections</c>).
/// </summary>
internal sealed class Oversubscription(Simulator simulator)
{
    /// <summary>
    /// Sets an agent's revocable resources. Containers that no longer fit are killed, the newest
    /// first; offers that hold such resources are rescinded (src/master/master.cpp,
    /// <c>Master::updateSlave</c>).
    /// </summary>
    public void Change(Agent agent, ResourceSet revocable)
    {
        Preempt(agent, revocable);
        foreach (var offer in agent.Offers)
        {
            if (!offer.Resources.Revocable.IsEmpty)
            {
                simulator.Offers.Rescind(offer);
            }
        }

        var formerRevocable = agent.Total.Revocable;
        simulator.Allocator.Shrink(agent, formerRevocable.Subtract(revocable));
        simulator.Allocator.Grow(agent, revocable.Subtract(formerRevocable));
    }

    /// <summary>The containers to preempt because they exceed the given revocable
    /// resources.</summary>
    public static IEnumerable<IGrouping<(FrameworkId, ExecutorId), ClusterTask>> FindSurplus(
        Agent agent, ResourceSet revocable)
    {
        var remaining = revocable;
        var containers = agent.Tasks.Where(task => task.Stage != TaskStage.Ended)
            .GroupBy(task => (task.Framework.Id, task.AgentExecutorId));
        foreach (var container in containers)
        {
            var executor = agent.Executors.Find(container.Key);
            var used = executor?.Resources ?? ResourceSet.Empty;
            foreach (var task in container)
            {
                used = used.Add(task.Resources);
            }

            if (remaining.Contains(used.Revocable))
            {
                remaining = remaining.Subtract(used.Revocable);
            }
            else
            {
                yield return container;
            }
        }
    }

    /// <summary>Preempts the containers that exceed an agent's revocable resources; all tasks in
    /// them end at once.</summary>
    private void Preempt(Agent agent, ResourceSet revocable)
    {
        foreach (var container in FindSurplus(agent, revocable).ToArray())
        {
            agent.Counters?.ExecutorsPreempted += 1;
            foreach (var task in container)
            {
                PreemptTask(task);
            }
        }
    }

    /// <summary>Preempting one task of an executor ends its other tasks, too.</summary>
    private void PreemptTask(ClusterTask task)
    {
        if (task is { Executor: null, Stage: TaskStage.TemporarilyLost })
        {
            // Discard the task without an update: its framework was already told that it is lost.
            simulator.TaskLifecycle.Discard(task);
        }
        else if (task.Stage != TaskStage.Ended)
        {
            var state = task.Framework.StateFor(TaskState.Gone);
            simulator.TaskLifecycle.End(task, simulator.Reasons.StatusOf(
                task, state, TaskStatusReason.ContainerPreempted));
        }
    }
}
