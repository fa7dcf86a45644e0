using MesosMock.Protocol.V1;

namespace MesosMock.Fuzz.Invariants;

/// <summary>Invariant: a task is in exactly one of the master's task lists, the one that its record
/// names.</summary>
internal sealed class TasksHaveOnePlace(World world) : Rule(world)
{
    public override void AfterStep()
    {
        foreach (var framework in World.Frameworks)
        {
            foreach (var task in framework.Tasks)
            {
                Expect(task, TaskPlace.Tracked);
                World.Require(
                    task.Agent.IsRegistered,
                    $"task {task.Id.Value} is tracked, its agent is {task.Agent.Status}");
                World.Require(
                    task.HoldsResources == !task.State.IsTerminal(),
                    $"task {task.Id.Value} is {task.State} and holds {task.HoldsResources}");
                World.Require(
                    task.Agent.Tasks.Find((framework.Id, task.Id)) == task
                    || task.State.IsTerminal(),
                    $"task {task.Id.Value} is {task.State} and unknown to its agent");
            }

            foreach (var task in framework.UnreachableTasks)
            {
                Expect(task, TaskPlace.Unreachable);
                ExpectNoMore(task);
            }

            foreach (var task in framework.CompletedTasks)
            {
                Expect(task, TaskPlace.Completed);
                ExpectNoMore(task);
            }
        }
    }

    /// <summary>Only a temporarily lost task on a registered agent keeps its resources.</summary>
    private static void ExpectNoMore(ClusterTask task) => World.Require(
        task.HoldsResources == (task.Stage == TaskStage.TemporarilyLost && task.Agent.IsRegistered),
        $"task {task.Id.Value} is lost, {task.Stage}, and holds {task.HoldsResources}");

    private static void Expect(ClusterTask task, TaskPlace place) => World.Require(
        task.Place == place, $"task {task.Id.Value} is listed as {place} and says {task.Place}");
}

/// <summary>Agents keep only what is running or has updates to send, and nothing of removed
/// frameworks.</summary>
internal sealed class TheDeadAreForgotten(World world) : Rule(world)
{
    public override void AfterStep()
    {
        foreach (var agent in World.Agents)
        {
            Check(agent);
        }
    }

    private static void Check(Agent agent)
    {
        if (agent.Status is AgentStatus.Gone or AgentStatus.Removed)
        {
            World.Require(
                agent.Tasks.Count + agent.Executors.Count + agent.Operations.Count == 0
                && agent.Offers.Count + agent.InverseOffers.Count + agent.PendingKills.Count == 0,
                $"agent {agent.Id.Value} is {agent.Status} and not empty");
        }

        foreach (var task in agent.Tasks)
        {
            World.Require(
                task.Stage != TaskStage.Ended || task.Updates is not null,
                $"{task.Id.Value} on {agent.Id.Value} is over, acknowledged and remembered");

            // A disconnected agent learns of a framework's removal only when it re-registers.
            World.Require(
                !agent.IsReachable || task.Stage == TaskStage.TemporarilyLost
                || task.Framework.UnregisteredAt is null,
                $"{task.Id.Value} on {agent.Id.Value} belongs to a framework that was removed");
        }

        foreach (var executor in agent.Executors)
        {
            World.Require(
                !agent.IsRegistered || executor.Framework.UnregisteredAt is null,
                $"executor {executor.Id.Value} on {agent.Id.Value} outlives its framework");
        }
    }
}

/// <summary>A terminal task keeps its state; only a lost task may come back.</summary>
internal sealed class EndsAreFinal(World world) : Rule(world)
{
    private readonly Dictionary<ClusterTask, TaskState> _ends = [];

    public override void AfterStep()
    {
        var tasks = World.Frameworks.Concat(World.Simulator.FrameworkTable.Completed)
            .SelectMany(framework => framework.Tasks
                .Concat(framework.UnreachableTasks)
                .Concat(framework.CompletedTasks));
        foreach (var task in tasks)
        {
            if (_ends.TryGetValue(task, out var end))
            {
                World.Require(
                    task.State == end || end == TaskState.Lost,
                    $"task {task.Id.Value} ended as {end} and became {task.State}");
            }

            if (task.State.IsTerminal())
            {
                _ends[task] = task.State;
            }
            else
            {
                _ends.Remove(task);
            }
        }
    }
}
