using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Agents;

/// <summary>Reports which agents' processes are listening.</summary>
internal sealed class AgentProcesses(Simulator simulator)
{
    private bool _isStale;

    /// <summary>Notes that an agent's process may have started or stopped.</summary>
    public void Touch() => _isStale = true;

    /// <summary>Tells the server which simulated agent processes started or stopped; called after
    /// each command and each timer.</summary>
    public void Report()
    {
        if (!_isStale)
        {
            return;
        }

        _isStale = false;
        var agents = simulator.AgentTable.All;

        // Report stopped agents first, since an agent with a new id reuses its predecessor's
        // address.
        ReportStopped(agents);
        ReportStarted(agents);
    }

    private void ReportStopped(IReadOnlyList<Agent> agents)
    {
        foreach (var agent in agents)
        {
            var hasStopped = agent.IsListening && !agent.IsRunning;
            if (hasStopped && agent.Listener is { } listener)
            {
                agent.IsListening = false;
                simulator.Emit(new Effect.Listen(agent.Id.Value, listener, IsOpen: false));
            }
        }
    }

    private void ReportStarted(IReadOnlyList<Agent> agents)
    {
        foreach (var agent in agents)
        {
            var hasStarted = agent.IsRunning && !agent.IsListening;
            if (hasStarted && agent.Listener is { } listener)
            {
                agent.IsListening = true;
                agent.Counters = new AgentCounters(simulator.Now);
                simulator.Emit(new Effect.Listen(agent.Id.Value, listener, IsOpen: true));
            }
        }
    }
}

/// <summary>The counters of an agent's process since it started (src/slave/metrics.hpp).</summary>
internal sealed class AgentCounters(Instant startedAt)
{
    private readonly Dictionary<TaskState, long> _ends = [];

    public Instant StartedAt { get; } = startedAt;

    /// <summary>The number of status updates that the agent received from executors.</summary>
    public long Updates { get; private set; }

    /// <summary>The number of executors that ended on the agent, including command
    /// executors.</summary>
    public long ExecutorsEnded { get; set; }

    /// <summary>The number of executors that a QoS controller preempted, including command
    /// executors.</summary>
    public long ExecutorsPreempted { get; set; }

    /// <summary>The number of fetcher runs on the agent: one per launched container, with or
    /// without URIs.</summary>
    public long Fetches { get; private set; }

    /// <summary>The number of tasks whose URIs could not be fetched.</summary>
    public long FetchesFailed { get; private set; }

    /// <summary>The number of the agent's tasks that reached each terminal state.</summary>
    public IReadOnlyDictionary<TaskState, long> Ends => _ends;

    /// <summary>
    /// Counts the containers that a task needs to start: one for its executor if it has none yet,
    /// and one for the task if it is in a group (src/slave/containerizer/fetcher.cpp,
    /// FetcherProcess::__fetch).
    /// </summary>
    public void CountContainers(ClusterTask task)
    {
        if (task.Executor?.Container is null)
        {
            Fetches++;
        }

        if (task.Executor is { IsDefault: true })
        {
            Fetches++;
        }
    }

    /// <summary>Adds a task's status update to the agent's counters.</summary>
    /// <param name="status">The update.</param>
    /// <param name="task">The update's task.</param>
    public void Count(TaskStatusInfo status, ClusterTask task)
    {
        var state = status.State;
        Updates++;
        if (status.Reason == TaskStatusReason.ContainerLaunchFailed
            && !Containers.IsDockerTask(task))
        {
            FetchesFailed++;
        }

        if (state.IsTerminal())
        {
            _ends[state] = _ends.GetValueOrDefault(state) + 1;
            if (task.Executor is null)
            {
                ExecutorsEnded++;
            }
        }
    }
}
