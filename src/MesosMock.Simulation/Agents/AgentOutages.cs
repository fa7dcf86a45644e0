using MesosMock.Protocol;
using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Agents;

/// <summary>
/// Causes outages of agents: processes die, networks drop messages, disks lose agent ids. How the
/// master reacts is in <see cref="AgentRemoval"/>.
/// </summary>
internal sealed class AgentOutages(Simulator simulator)
{
    private const string UnknownContainer = "Abnormal executor termination: unknown container";

    // Mesos src/master/master.cpp, the message of SlaveObserver.
    private string NeverReregistered => "agent did not reregister within "
        + $"{DurationFlag.Print(simulator.Options.AgentReregisterTimeout)} after disconnecting";

    /// <summary>The agent's process dies and is not restarted. The socket breaks at once.</summary>
    /// <param name="agent">The agent.</param>
    /// <param name="detection">Time until the master notices that the agent does not answer
    /// pings.</param>
    /// <param name="isExact">Whether the user has given the detection time, so no timeout shortens
    /// it.</param>
    public void Kill(Agent agent, TimeSpan detection, bool isExact = false)
    {
        var earlier = agent.Outage;
        var timer = isExact
            ? LoseAfter(agent, detection, TaskStatusFactory.MissedPings)
            : LoseDisconnected(agent, detection);
        EndProcess(agent, new(AgentOutageKind.Killed) { Detection = timer, Earlier = earlier });
    }

    /// <summary>The agent's process ends until somebody starts it again. Its tasks run on.
    /// </summary>
    public void Stop(Agent agent, TimeSpan detection) => EndProcess(
        agent, new(AgentOutageKind.Restarting) { Detection = LoseDisconnected(agent, detection) });

    /// <summary>
    /// The network drops the agent's messages. The master only notices missing pings.
    /// </summary>
    /// <param name="agent">A registered agent.</param>
    /// <param name="detection">Time until the master marks the agent unreachable.</param>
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

    /// <summary>Restarts the agent's process without the symbolic link to its last id, so it
    /// registers as a new agent. The rest of its disk is kept.</summary>
    public void LoseId(Agent agent, TimeSpan down) =>
        GoDown(agent, AgentOutageKind.LosingId, new ReplaceTimer(agent), down);

    /// <summary>The agent's process, or its whole host, restarts with other settings.</summary>
    public void Reconfigure(Agent agent, AgentStart start, TimeSpan down)
    {
        agent.IsRebooting |= start.IsRebooted;
        GoDown(agent, AgentOutageKind.Restarting, new StartTimer(agent, start), down);
        if (start.IsRebooted)
        {
            EndTasks(agent, UnknownContainer);
        }
    }

    /// <summary>Whether agents that are down for this long are certain to be back before any
    /// timeout expires.</summary>
    public bool AreBackInTime(IEnumerable<Agent> agents, TimeSpan down) =>
        down < PingTimeOfRestart(draw: 0)
        && down < simulator.Options.AgentReregisterTimeout
        && agents.All(agent => down < agent.Flags.RecoveryTimeout);

    /// <summary>Ends the tasks that have not outlived the agent's process or its host, however the
    /// agent comes back.</summary>
    public void FinishRestart(Agent agent)
    {
        if (!agent.IsStoppedByOutage && agent.Outage is not { HasRestarted: true })
        {
            return;
        }

        if (agent.IsConnected)
        {
            // Disconnect the agent now: a partition kept the master from noticing that the agent's
            // old socket broke.
            simulator.Agents.Losses.Disconnect(agent);
        }

        simulator.Agents.Losses.DiscardWithoutCheckpoint(agent);
        if (agent.IsRebooting)
        {
            // The tasks have ended with the host, but their updates date from the agent's start.
            agent.IsRebooting = false;
            EndTasks(agent, UnknownContainer);
        }
    }

    /// <summary>Ends the tasks of an agent that a new one has replaced.</summary>
    public void EndOrphans(Agent former) => EndTasks(former, UnknownContainer);

    /// <summary>A task has ended. While its agent's process is down, only its executor knows how
    /// (src/exec/exec.cpp, ExecutorProcess::reconnect).</summary>
    public static void OnTaskEnded(ClusterTask task)
    {
        if (task.Agent.IsStoppedByOutage)
        {
            task.Agent.Outage?.EndedTasks.Add(task);
        }
    }

    /// <summary>An update was queued. While its agent's process is down, only the executor has
    /// it, and an end from the agent means that the executor is gone.</summary>
    public static void OnQueued(ClusterTask task, TaskStatusInfo status)
    {
        if (!task.Agent.IsStoppedByOutage)
        {
            return;
        }

        var isOfExecutor = status.Source == TaskStatusSource.Executor;
        var isEnd = status.State.IsTerminal();
        if (isOfExecutor && !isEnd)
        {
            task.Agent.Outage?.UnreceivedUpdates.Add((task, status.Uuid));
        }
        else if (!isOfExecutor && isEnd)
        {
            LoseUnreceivedUpdates(task);
        }
    }

    /// <summary>An executor dies with the results that it has kept for its agent.</summary>
    public void LoseResults(Executor executor)
    {
        var ended = executor.Agent.Outage?.EndedTasks ?? [];
        foreach (var task in ended.Where(task => task.Executor == executor))
        {
            LoseResult(task);
        }
    }

    /// <summary>Replaces the end of a task that its agent has never received.</summary>
    /// <param name="task">A task that has ended while its agent's process was down.</param>
    /// <param name="message">The agent's message; null for the usual one.</param>
    public void LoseResult(ClusterTask task, string? message = null)
    {
        if (task is not { Updates: { } updates, LastReport: { } end })
        {
            return;
        }

        if (end.Source == TaskStatusSource.Executor)
        {
            simulator.Note(task.Agent, AgentChange.LostEndOfTask(task.Id.Value));
        }

        var status = simulator.Statuses.ExecutorTerminated(task);
        task.LastReport = status with { Message = message ?? status.Message };
        updates.Replace(end, task.LastReport);
        LoseUnreceivedUpdates(task);
    }

    /// <summary>The outage that an agent had when it was killed; null if it had none, or that
    /// would be over by now.</summary>
    public AgentOutage? FindEarlier(Agent agent)
    {
        var earlier = agent.Outage?.Earlier;
        var hasEnded = earlier?.Return?.Due <= simulator.Now;
        return hasEnded ? null : earlier;
    }

    /// <summary>Whether an outage still keeps its agent away, also below a later kill.</summary>
    public bool GoesOn(Agent agent, AgentOutage outage) => agent.KeepsItsId
        && (ReferenceEquals(agent.Outage, outage) || ReferenceEquals(FindEarlier(agent), outage));

    /// <summary>Ends one outage that <see cref="GoesOn"/>. The agent returns unless it has another.
    /// </summary>
    public void TakeBack(Agent agent, AgentOutage outage)
    {
        if (agent.Outage is { } kill && !ReferenceEquals(kill, outage))
        {
            kill.Earlier = null;
            agent.Changed();
        }
        else if (FindEarlier(agent) is { } earlier)
        {
            ResumeEarlier(agent, outage, earlier);
        }
        else
        {
            simulator.Agents.Return(agent);
        }
    }

    /// <summary>Ends the agent's outage, and cancels its pending consequences.</summary>
    public void Forget(Agent agent)
    {
        simulator.TaskChecks.ResumeAll(agent);
        simulator.Timers.Cancel(agent.Outage?.Detection);
        simulator.Timers.Cancel(agent.Outage?.Return);
        simulator.Timers.Cancel(agent.Outage?.RecoveryEnd);
        agent.Outage = null;
    }

    private static void LoseUnreceivedUpdates(ClusterTask task)
    {
        if (task.Agent.Outage is { UnreceivedUpdates: { Count: > 0 } unreceived })
        {
            task.Updates?.RemoveAll(status => unreceived.Contains((task, status.Uuid)));
        }
    }

    /// <summary>Gives a killed agent the outage back that it had before, with that outage's times.
    /// </summary>
    private void ResumeEarlier(Agent agent, AgentOutage kill, AgentOutage earlier)
    {
        if (earlier.Kind == AgentOutageKind.Partitioned)
        {
            // The agent's process starts, and its executors reconnect. Only the master cannot tell.
            simulator.TaskChecks.ResumeAll(agent);
            simulator.Timers.Cancel(kill.RecoveryEnd);
            earlier.EndedTasks.Clear();
            earlier.UnreceivedUpdates.Clear();
            earlier.HasRestarted = true;
        }

        if (kill.Detection != earlier.Detection)
        {
            simulator.Timers.Cancel(kill.Detection);
            Resume(agent.IsRegistered ? earlier.Detection : null);
        }

        Resume(earlier.Return);
        agent.Outage = earlier;
    }

    private void Resume(Timer? timer)
    {
        if (timer is not null)
        {
            simulator.Timers.Set(timer, timer.Due > simulator.Now ? timer.Due : simulator.Now);
        }
    }

    private void GoDown(Agent agent, AgentOutageKind kind, Timer returnTimer, TimeSpan down)
    {
        var draw = simulator.Random.Uniform("restart_detected", (ulong)agent.Index, 0);
        EndProcess(agent, new AgentOutage(kind)
        {
            Detection = LoseDisconnected(agent, PingTimeOfRestart(draw)),
            Return = Schedule(returnTimer, down),
        });
    }

    /// <summary>
    /// How long the master takes to give up on a restarting agent. A short detection time, meant to
    /// speed up agent kills, must not make a brief restart look like a loss, unless the master's
    /// own flags ask for it.
    /// </summary>
    private TimeSpan PingTimeOfRestart(double draw)
    {
        var configured = simulator.AgentRatios.DelayAgentDetected.Sample(draw);
        var ofMesos = MasterConstants.PingTimeout * MasterConstants.PingTimeoutsMax;
        var hasFlags = simulator.Options.HostFlags.Any(flag => flag.Key == "agent_ping_timeout");
        return hasFlags || configured > ofMesos ? configured : ofMesos;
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
            EndProcess(agent, new AgentOutage(AgentOutageKind.Killed));
        }
        else if (recovery.KeepsId)
        {
            FinishRestart(agent);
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
    /// Ends all executors of an agent that is down. It reports their tasks when it recovers them
    /// (src/slave/state.cpp, RunState::recover; src/slave/slave.cpp,
    /// sendExecutorTerminatedStatusUpdate).
    /// </summary>
    private void EndTasks(Agent agent, string message)
    {
        agent.Outage?.EndedTasks.ForEach(task => LoseResult(task, message));
        agent.TasksLostByMaster.Clear();
        foreach (var task in agent.Tasks.Where(task => !task.IsUnknownToAgent).ToArray())
        {
            var isUnrecorded = !task.Framework.Info.Checkpoint && task.Place != TaskPlace.Tracked;
            if (task.Stage == TaskStage.TemporarilyLost || isUnrecorded)
            {
                simulator.TaskLifecycle.Discard(task);
            }
            else if (task.Stage != TaskStage.Ended)
            {
                var status = simulator.Statuses.ExecutorTerminated(task) with { Message = message };
                simulator.TaskLifecycle.Finish(task, status);
            }
        }

        simulator.Executors.ForgetAll(agent.Executors);
    }

    /// <summary>Ends an agent's process. The timeouts of an earlier outage keep running, and during
    /// a partition the master does not see the socket break.</summary>
    private void EndProcess(Agent agent, AgentOutage outage)
    {
        var earlier = agent.Outage;
        simulator.Timers.Cancel(earlier?.Return);
        agent.Outage = outage with
        {
            EndedTasks = earlier?.EndedTasks ?? [],
            UnreceivedUpdates = earlier?.UnreceivedUpdates ?? [],
            Detection = KeepFirst(earlier?.Detection, outage.Detection),
            RecoveryEnd = earlier?.RecoveryEnd
                ?? Schedule(new RecoveryTimer(agent), agent.Flags.RecoveryTimeout),
        };
        foreach (var task in agent.Tasks)
        {
            task.IsUpdateStateForgotten = true;
        }

        if (agent.IsReachable)
        {
            simulator.Agents.Losses.Disconnect(agent);
        }
    }

    private Timer? KeepFirst(Timer? earlier, Timer? newer)
    {
        var keepsEarlier = newer is null || earlier?.Due <= newer.Due;
        simulator.Timers.Cancel(keepsEarlier ? newer : earlier);
        return keepsEarlier ? earlier : newer;
    }

    /// <summary>The master goes on pinging a disconnected agent, and the shorter timeout counts
    /// (src/master/master.cpp, SlaveObserver and Master::exited).</summary>
    private Timer? LoseDisconnected(Agent agent, TimeSpan pingTime)
    {
        var timeout = simulator.Options.AgentReregisterTimeout;
        return timeout < pingTime && agent.IsReachable
            ? LoseAfter(agent, timeout, NeverReregistered)
            : LoseAfter(agent, pingTime, TaskStatusFactory.MissedPings);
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

    /// <summary>Shuts down the executors of an agent that stays down beyond the recovery timeout
    /// (src/exec/exec.cpp, _recoveryTimeout).</summary>
    private sealed class RecoveryTimer(Agent agent) : Timer
    {
        public override void Fire(Simulator simulator)
        {
            if (!agent.IsRebooting && agent.Frameworks.Any())
            {
                simulator.Note(agent, AgentChange.ExecutorsGaveUp);
                simulator.AgentOutages.EndTasks(agent, "Executor terminated");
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
    /// <summary>The timer at which the master marks the agent unreachable; null if the master
    /// already knows of the outage.</summary>
    public Timer? Detection { get; init; }

    /// <summary>The timer that ends the agent's outage; null if the agent does not re-register by
    /// itself.</summary>
    public Timer? Return { get; init; }

    /// <summary>The recovery timeout that ends the agent's executors; null while the agent's
    /// process runs.</summary>
    public Timer? RecoveryEnd { get; init; }

    /// <summary>The tasks that have ended since the agent's process went down.</summary>
    public List<ClusterTask> EndedTasks { get; init; } = [];

    /// <summary>The updates that executors have made since then, except terminal ones.</summary>
    public HashSet<(ClusterTask Task, Bytes? Uuid)> UnreceivedUpdates { get; init; } = [];

    /// <summary>For a kill, the outage that the agent had before; null for none.</summary>
    public AgentOutage? Earlier { get; set; }

    /// <summary>Whether the agent's process was killed and started again during this partition.
    /// </summary>
    public bool HasRestarted { get; set; }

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
