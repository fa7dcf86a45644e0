using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Agents;

/// <summary>
/// The executor of a command task exits a second after its task, whether or not its agent has
/// received the terminal update (src/launcher/executor.cpp, CommandExecutor::reaped;
/// src/docker/executor.cpp, _stop).
/// </summary>
internal sealed class CommandExecutorExits(Simulator simulator)
{
    /// <summary>The message with which an agent drops a command task whose executor id is still in
    /// use (src/slave/slave.cpp, Slave::__run).</summary>
    public const string IdInUse = "Cannot reuse an already existing executor for a command task";

    private static readonly TimeSpan ExitDelay = TimeSpan.FromSeconds(1);

    // With --http_command_executor the executor exits when its agent has the task's terminal
    // update, or else after this time.
    private static readonly TimeSpan WaitOverHttp = TimeSpan.FromSeconds(60);

    // The executors whose tasks ended within the last second, the oldest first.
    private readonly HashSet<ExecutorKey> _lingering = [];
    private readonly Queue<(ExecutorKey Key, Instant Until)> _exits = new();

    public void OnTaskEnded(ClusterTask task)
    {
        if (task.Agent.IsStoppedByOutage)
        {
            var delay = SpeaksHttp(task) ? WaitOverHttp : ExitDelay;
            var exit = new ExitWithResult(task, task.Agent.ReregisteredAt);
            simulator.Timers.Set(exit, simulator.Now + delay);
        }

        RemoveExited();
        if (!SpeaksHttp(task) && _lingering.Add(KeyOf(task)))
        {
            _exits.Enqueue((KeyOf(task), simulator.Now + ExitDelay));
        }
    }

    /// <summary>Whether the executor of an earlier task with this id is still on the agent.
    /// </summary>
    public bool IsIdInUse(ClusterTask task)
    {
        RemoveExited();
        return _lingering.Contains(KeyOf(task));
    }

    /// <summary>Whether a task's command executor uses the HTTP API. The Docker executor ignores
    /// --http_command_executor.</summary>
    private static bool SpeaksHttp(ClusterTask task) =>
        task.Agent.Flags.HasHttpCommandExecutor && !Containers.IsDockerTask(task);

    private static ExecutorKey KeyOf(ClusterTask task) =>
        new(task.Agent, task.Framework, task.Id);

    private void RemoveExited()
    {
        while (_exits.TryPeek(out var exit) && exit.Until <= simulator.Now)
        {
            _exits.Dequeue();
            _lingering.Remove(exit.Key);
        }
    }

    private readonly record struct ExecutorKey(Agent Agent, Framework Framework, TaskId Task);

    /// <summary>The timer for a command executor's exit. If its agent has been down since the task
    /// ended, the task's result is lost.</summary>
    private sealed class ExitWithResult(ClusterTask task, Instant? registeredAt) : Timer
    {
        public override void Fire(Simulator simulator)
        {
            var agent = task.Agent;
            var hasStayedDown = agent.IsStoppedByOutage && agent.ReregisteredAt == registeredAt;
            if (hasStayedDown)
            {
                simulator.AgentOutages.LoseResult(task);
            }
        }
    }
}
