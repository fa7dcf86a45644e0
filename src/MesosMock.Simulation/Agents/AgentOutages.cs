namespace MesosMock.Simulation.Agents;

/// <summary>
/// Causes outages of agents: processes die, networks drop messages, disks lose agent ids. How the
/// master reacts is in <see cref="AgentRemoval"/>.
/// </summary>
internal sealed class AgentOutages(Simulator simulator)
{
    // Mesos src/master/master.cpp, the message of SlaveObserver.
    private string NeverReregistered => "agent did not reregister within "
        + $"{DurationFlag.Print(simulator.Options.AgentReregisterTimeout)} after disconnecting";

    /// <summary>The agent's process dies and is not restarted. The socket breaks at once.</summary>
    public void Kill(Agent agent, TimeSpan detection)
    {
        Forget(agent);
        agent.Outage = new AgentOutage(AgentOutageKind.Killed)
        {
            Detection = LoseAfter(agent, detection, TaskStatusFactory.MissedPings),
        };
        EndProcess(agent);
    }

    /// <summary>The agent's process ends until somebody starts it again. Its tasks run on.
    /// </summary>
    public void Stop(Agent agent, TimeSpan detection)
    {
        var earlier = agent.Outage;
        simulator.Timers.Cancel(earlier?.Return);
        agent.Outage = new AgentOutage(AgentOutageKind.Restarting)
        {
            Detection =
                earlier?.Detection ?? LoseAfter(agent, detection, TaskStatusFactory.MissedPings),
        };
        EndProcess(agent);
    }

    /// <summary>
    /// The network drops the agent's messages. The master only notices missing pings.
    /// </summary>
    /// <param name="agent">A registered agent.</param>
    /// <param name="detection">Time until the master marks it unreachable.</param>
    /// <param name="returnAfter">Time until the partition ends; null for never.</param>
    public void Partition(Agent agent, TimeSpan detection, TimeSpan? returnAfter)
    {
        Forget(agent);
        agent.IsPartitioned = true;
        agent.Outage = new AgentOutage(AgentOutageKind.Partitioned)
        {
            Detection = LoseAfter(agent, detection, TaskStatusFactory.MissedPings),
            Return = returnAfter is { } span ? Schedule(new ReturnTimer(agent), span) : null,
        };
        simulator.PendingStatuses.RemoveAll(agent.Tasks, agent.Operations);
    }

    /// <summary>
    /// The agent's process restarts and keeps its tasks, usually before the master's timeout.
    /// </summary>
    public void Restart(Agent agent, TimeSpan down) =>
        GoDown(agent, AgentOutageKind.Restarting, new ReturnTimer(agent), down);

    /// <summary>
    /// The agent's process restarts without the link to its id; its disk stays as it is.
    /// </summary>
    public void LoseId(Agent agent, TimeSpan down) =>
        GoDown(agent, AgentOutageKind.LosingId, new ReplaceTimer(agent), down);

    /// <summary>The agent's process, or its whole host, restarts with other settings.</summary>
    public void Reconfigure(Agent agent, AgentStart start, TimeSpan down)
    {
        agent.IsRebooting |= start.IsRebooted;
        var timer = new StartTimer(agent, start);
        if (agent.Outage is not { } earlier)
        {
            GoDown(agent, AgentOutageKind.Restarting, timer, down);
            return;
        }

        // The master sees no change, and marks the agent unreachable when it would have anyway.
        simulator.Timers.Cancel(earlier.Return);
        agent.Outage =
            earlier with { Kind = AgentOutageKind.Restarting, Return = Schedule(timer, down) };
        EndProcess(agent);
    }

    /// <summary>No task outlives a reboot, however the agent comes back.</summary>
    public void FinishReboot(Agent agent)
    {
        if (!agent.IsRebooting)
        {
            return;
        }

        agent.IsRebooting = false;
        if (agent.IsConnected)
        {
            // A partition has hidden from the master that the old socket broke.
            simulator.Agents.Losses.Disconnect(agent);
        }

        EndTasks(agent);
    }

    /// <summary>Cancels what was to follow from the agent's outage.</summary>
    public void Forget(Agent agent)
    {
        simulator.Timers.Cancel(agent.Outage?.Detection);
        simulator.Timers.Cancel(agent.Outage?.Return);
        agent.Outage = null;
    }

    private void GoDown(Agent agent, AgentOutageKind kind, Timer returnTimer, TimeSpan down)
    {
        Forget(agent);
        agent.Outage = new AgentOutage(kind)
        {
            Detection = LoseAfter(
                agent, simulator.Options.AgentReregisterTimeout, NeverReregistered),
            Return = Schedule(returnTimer, down),
        };
        EndProcess(agent);
    }

    /// <summary>
    /// The agent's process is up again, and reads its state from its disk (src/slave/slave.cpp,
    /// Slave::recover).
    /// </summary>
    private void Start(Agent agent, AgentStart start)
    {
        if (!agent.IsPresent || agent.IsReplaced)
        {
            return;
        }

        var recovery = AgentRecovery.Of(agent, start, simulator.Allocator);
        if (recovery.Refusal is { } refusal)
        {
            simulator.Note(agent, AgentChange.RefusedToStart(refusal));
            var detection = agent.Outage?.Detection;
            agent.Outage = new AgentOutage(AgentOutageKind.Killed) { Detection = detection };
        }
        else if (recovery.KeepsId)
        {
            FinishReboot(agent);
            simulator.Agents.Update(agent, recovery.Info);
            simulator.Agents.Return(agent);
        }
        else
        {
            Forget(agent);
            simulator.Agents.Replace(agent, recovery);
        }
    }

    /// <summary>
    /// After a reboot an agent knows its tasks, and finds none of their containers
    /// (src/slave/state.cpp, RunState::recover; src/slave/slave.cpp,
    /// sendExecutorTerminatedStatusUpdate).
    /// </summary>
    private void EndTasks(Agent agent)
    {
        agent.TasksLostByMaster.Clear();
        foreach (var task in agent.Tasks.Where(task => !task.IsUndelivered).ToArray())
        {
            var isUnrecorded = !task.Framework.Info.Checkpoint && task.Place != TaskPlace.Tracked;
            if (task.Stage == TaskStage.TemporarilyLost || isUnrecorded)
            {
                simulator.TaskLifecycle.Discard(task);
            }
            else if (task.Stage != TaskStage.Ended)
            {
                var status = simulator.Statuses.ExecutorTerminated(task) with
                {
                    Message = "Abnormal executor termination: unknown container",
                };
                simulator.TaskLifecycle.Finish(task, status);
            }
        }

        simulator.Executors.ForgetAll(agent.Executors);
    }

    /// <summary>During a partition, the master does not see the socket break.</summary>
    private void EndProcess(Agent agent)
    {
        foreach (var task in agent.Tasks)
        {
            task.IsUpdateStateForgotten = true;
        }

        if (agent.IsReachable)
        {
            simulator.Agents.Losses.Disconnect(agent);
        }
    }

    private Timer? LoseAfter(Agent agent, TimeSpan span, string message) =>
        agent.IsRegistered ? Schedule(new DetectionTimer(agent, message), span) : null;

    private Timer Schedule(Timer timer, TimeSpan span)
    {
        simulator.Timers.Set(timer, simulator.Now + span);
        return timer;
    }

    private sealed class DetectionTimer(Agent agent, string message) : Timer
    {
        public override void Fire(Simulator simulator)
        {
            if (agent.IsRegistered)
            {
                simulator.Agents.Losses.MarkUnreachable(agent, message);
            }
        }
    }

    private sealed class ReturnTimer(Agent agent) : Timer
    {
        public override void Fire(Simulator simulator) => simulator.Agents.Return(agent);
    }

    private sealed class ReplaceTimer(Agent agent) : Timer
    {
        public override void Fire(Simulator simulator) =>
            simulator.AgentOutages.Start(agent, AgentStart.WithoutId);
    }

    private sealed class StartTimer(Agent agent, AgentStart start) : Timer
    {
        public override void Fire(Simulator simulator) =>
            simulator.AgentOutages.Start(agent, start);
    }
}

/// <summary>An outage of an agent, and what will follow from it.</summary>
/// <param name="Kind">The kind of outage.</param>
internal sealed record AgentOutage(AgentOutageKind Kind)
{
    /// <summary>Marks the agent unreachable; null if the master knows already.</summary>
    public Timer? Detection { get; init; }

    /// <summary>Ends the outage; null if the agent does not re-register by itself.</summary>
    public Timer? Return { get; init; }

    /// <summary>When the agent re-registers by itself; null if it does not.</summary>
    public Instant? ReturnsAt => Return is { IsWaiting: true } timer ? timer.Due : null;
}

internal enum AgentOutageKind
{
    Killed,
    Partitioned,
    Restarting,
    LosingId,
}
