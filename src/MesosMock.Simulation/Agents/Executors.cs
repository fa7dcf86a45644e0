using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Simulation.Agents;

/// <summary>Simulates custom and default executors, from their first task to their exit.</summary>
internal sealed class Executors(Simulator simulator)
{
    /// <summary>The wait status of a process that exited with code 1.</summary>
    private const int CrashedStatus = 256;

    /// <summary>The exit status that is reported for an executor that was never launched.</summary>
    private const int NoStatus = -1;

    /// <summary>How long an executor may take to shut down; null stands for a command executor.
    /// </summary>
    public static TimeSpan ShutdownGraceOf(Executor? executor, Agent agent) =>
        executor?.Info.ShutdownGracePeriod?.ToTimeSpan()
        ?? agent.Flags.ExecutorShutdownGracePeriod;

    public static void Add(Executor executor)
    {
        executor.Framework.Executors.Add((executor.Agent.Id, executor.Id), executor);
        executor.Agent.Executors.Add((executor.Framework.Id, executor.Id), executor);
    }

    /// <summary>An agent receives a task, and launches the executor if this is its first
    /// task.</summary>
    public void Launch(Executor executor, ClusterTask task)
    {
        var isKnownToAgent = task.Agent.Tasks.Find((task.Framework.Id, task.Id)) == task;
        if (isKnownToAgent)
        {
            executor.TasksOfAgent.Add(task);
        }

        if (!IsLaunched(executor))
        {
            Begin(executor, task, simulator.ExecutorRules.PlanOf(executor, task, simulator));
        }
    }

    /// <summary>
    /// Drops the tasks of a new executor if its agent still has an earlier one with the same id
    /// (src/slave/slave.cpp, Slave::__run).
    /// </summary>
    /// <returns>Whether the tasks were dropped.</returns>
    public bool DropIfIdInUse(Executor executor)
    {
        if (IsLaunched(executor)
            || !executor.Agent.ExitedExecutors.ContainsKey((executor.Framework, executor.Id)))
        {
            return false;
        }

        ClusterTask[] tasks = [.. executor.LiveTasks];
        executor.LiveTasks.Clear();
        foreach (var task in tasks)
        {
            var isFirstLaunchAttempt = executor.End is null;
            var message = isFirstLaunchAttempt
                ? "Master wants to launch executor, but one already exists"
                : "No executor is expected to launch and there is none running";
            var state = task.Framework.StateFor(TaskState.Dropped);
            var status = simulator.Statuses.FromAgent(
                task, state, TaskStatusReason.ExecutorTerminated, message);
            simulator.TaskLifecycle.Finish(task, status);
        }

        // The master learns of the executor's exit only after the ACCEPT call, which may have more
        // tasks for this executor.
        executor.End ??= new PlannedExit(executor, NoStatus);
        simulator.Timers.Set(executor.End, simulator.Now);
        return true;
    }

    /// <summary>An agent forgets a task. With an exited executor's last task it also forgets the
    /// executor.</summary>
    public static void OnTaskForgotten(ClusterTask task)
    {
        if (task.Executor is not { } executor)
        {
            return;
        }

        var wasRemoved = executor.TasksOfAgent.Remove(task);
        if (!wasRemoved)
        {
            return;
        }

        var exited = task.Agent.ExitedExecutors;
        var key = (task.Framework, executor.Id);
        if (executor.TasksOfAgent.Count == 0 && exited.GetValueOrDefault(key) == executor)
        {
            exited.Remove(key);
        }
    }

    /// <summary>Adopts an executor that already ran a task before this cluster started. It counts
    /// as registered, and its planned times count from now.</summary>
    public void Inherit(Executor executor, ClusterTask task)
    {
        executor.LiveTasks.Add(task);
        executor.TasksOfAgent.Add(task);
        executor.HadTask = true;
        if (!IsLaunched(executor))
        {
            var plan = simulator.ExecutorRules.PlanOf(executor, task, simulator);
            Begin(executor, task, plan with { RegisterAfter = null });
        }
    }

    /// <summary>
    /// The agent gives a task to its executor; returns whether it could. Until the executor has
    /// registered the task waits. If the executor has exited, the task ends with it.
    /// </summary>
    public bool TryAssign(Executor executor, ClusterTask task)
    {
        if (executor.IsClosed)
        {
            return false;
        }

        if (executor.Process?.Connection is { } connection)
        {
            return connection.TryAssign(task);
        }

        if (executor.RegistersAt > simulator.Now)
        {
            simulator.Timers.Set(task.StageTimer, executor.RegistersAt);
            return false;
        }

        return true;
    }

    /// <summary>Handles a task's end. An executor left without tasks exits at once, exits later, or
    /// keeps running.</summary>
    public void OnTaskEnded(ClusterTask task)
    {
        if (task.Executor is not { } executor)
        {
            return;
        }

        var wasLive = executor.LiveTasks.Remove(task);
        if (!wasLive)
        {
            return;
        }

        if (task.LastReport?.Source == TaskStatusSource.Executor)
        {
            // Make sure that the executor is launched: a task state forced by an action may be its
            // first update.
            Launch(executor, task);
            executor.HadTask = true;
        }

        if (executor.IsTerminating)
        {
            ExitWhenIdle(executor);
        }
        else if (executor.LiveTasks.Count == 0)
        {
            OnIdle(executor);
        }
    }

    /// <summary>
    /// SHUTDOWN: the executor kills its tasks as for KILL and exits after the last one
    /// (src/slave/slave.cpp, Slave::_shutdownExecutor; src/launcher/default_executor.cpp).
    /// </summary>
    public void Shutdown(Agent agent, FrameworkId frameworkId, ExecutorId executorId)
    {
        if (agent.Executors.Find((frameworkId, executorId)) is { } executor)
        {
            Shutdown(executor);
        }
        else if (FindCommandTask(agent, frameworkId, executorId) is { } task)
        {
            simulator.TaskKills.ShutDown(task);
        }
    }

    public void Destroy(Executor executor) => End(executor, WaitStatus.Killed);

    /// <summary>
    /// The process of an executor or of a command task exited by itself.
    /// </summary>
    public void End(Agent agent, FrameworkId frameworkId, ExecutorId executorId, int status)
    {
        if (agent.Executors.Find((frameworkId, executorId)) is { } executor)
        {
            End(executor, status);
        }
        else if (FindCommandTask(agent, frameworkId, executorId) is { } task)
        {
            EndWithExecutor(task);
        }
    }

    /// <summary>
    /// The executor's process exited. The agent reports the exit at once, and the tasks that were
    /// running later, through its status update manager (src/slave/slave.cpp,
    /// Slave::executorTerminated).
    /// </summary>
    /// <param name="executor">The executor.</param>
    /// <param name="status">The wait status.</param>
    public void End(Executor executor, int status)
    {
        // An executor that exits in order has waited until its agent has its results.
        if (status != 0)
        {
            simulator.AgentOutages.LoseResults(executor);
        }

        var tasks = executor.LiveTasks.Where(task => task.Stage != TaskStage.Ended).ToArray();
        executor.LiveTasks.Clear();
        Exit(executor, status);
        foreach (var task in tasks)
        {
            EndWithExecutor(task);
        }
    }

    /// <summary>
    /// A message of a framework reaches the agent. An executor that runs gets it, and the emulated
    /// ones send it back or ignore it (src/slave/slave.cpp, Slave::schedulerMessage).
    /// </summary>
    public void Receive(Agent agent, FrameworkId frameworkId, MessageCall call)
    {
        var executor = agent.Executors.Find((frameworkId, call.ExecutorId));
        if (!agent.IsReachable || executor is null || executor.IsClosed)
        {
            return;
        }

        if (executor.Process?.Connection is { } connection)
        {
            connection.SendMessage(call.Data);
        }
        else if (executor.Plan is { Echo: true } && executor.RegistersAt <= simulator.Now)
        {
            Deliver(new Command.ExecutorMessage(frameworkId, agent.Id, executor.Id, call.Data));
        }
    }

    /// <summary>Sends the framework message, if any, that an emulated custom executor is set to
    /// send before this status update.</summary>
    public void SendPlannedMessage(ClusterTask task, TaskStatusInfo status)
    {
        if (task.Executor is not { IsDefault: false, Process: null, Plan: { } plan } executor)
        {
            return;
        }

        var reportsNewState =
            status.Source == TaskStatusSource.Executor && status.State != task.AgentState;
        if (reportsNewState && plan.Script.MessageBefore(status.State) is { } data)
        {
            Deliver(new(task.Framework.Id, task.Agent.Id, executor.Id, data));
        }
    }

    /// <summary>Delivers an executor's message to its framework. If the framework is disconnected,
    /// the message is lost.</summary>
    public void Deliver(Command.ExecutorMessage message)
    {
        simulator.Metrics.Count(MasterCounter.MessagesExecutorToFramework);
        if (simulator.FrameworkTable.TryFind(message.FrameworkId, out var framework)
            && framework.IsConnected
            && simulator.AgentTable.TryFind(message.AgentId, out var agent)
            && agent.IsReachable)
        {
            simulator.Metrics.Count(MasterCounter.ValidExecutorToFrameworkMessages);
            simulator.Send(framework, new Event
            {
                Type = EventType.Message,
                Message = new()
                {
                    AgentId = message.AgentId,
                    ExecutorId = message.ExecutorId,
                    Data = message.Data,
                },
            });
        }
        else
        {
            simulator.Metrics.Count(MasterCounter.InvalidExecutorToFrameworkMessages);
        }
    }

    /// <summary>Removes an executor from the master's list; the scheduler gets no event.</summary>
    public void Untrack(Executor executor)
    {
        if (!executor.IsTracked)
        {
            return;
        }

        executor.IsTracked = false;
        simulator.Metrics.Use(executor.Role, executor.Resources, sign: -1);
        executor.Framework.Executors.Remove((executor.Agent.Id, executor.Id));
        simulator.Allocator.Release(
            executor.Framework, executor.Role, executor.Agent, executor.Resources);
    }

    public void Retrack(Executor executor)
    {
        if (!executor.IsTracked)
        {
            executor.IsTracked = true;
            simulator.Metrics.Use(executor.Role, executor.Resources, sign: 1);
            executor.Framework.Executors.Add((executor.Agent.Id, executor.Id), executor);
            simulator.Allocator.Take(
                executor.Framework, executor.Role, executor.Agent, executor.Resources);
        }
    }

    public void Forget(Executor executor)
    {
        simulator.Timers.Cancel(executor.Shutdown);
        simulator.Timers.Cancel(executor.Idle);
        simulator.Timers.Cancel(executor.End);
        if (executor.TasksOfAgent.Count > 0)
        {
            executor.Agent.ExitedExecutors[(executor.Framework, executor.Id)] = executor;
        }

        Untrack(executor);
        executor.Agent.TasksLostByMaster.RemoveAll(task => task.Executor == executor);
        if (executor.Agent.Executors.Remove((executor.Framework.Id, executor.Id)))
        {
            executor.Agent.Counters?.ExecutorsEnded += 1;
        }
    }

    public void ForgetAll(IEnumerable<Executor> executors)
    {
        foreach (var executor in executors.ToArray())
        {
            Forget(executor);
        }
    }

    /// <summary>Whether the agent has launched the executor, which is when it gets its behaviour
    /// plan.</summary>
    private static bool IsLaunched(Executor executor) => executor.Plan is not null;

    private void Begin(Executor executor, ClusterTask first, ExecutorPlan plan)
    {
        // A real executor decides by itself when it registers and when it exits.
        if (executor.Process is not null)
        {
            plan = plan with { IdleTimeout = null, RegisterAfter = null };
        }

        executor.Plan = plan;
        executor.RegistersAt = simulator.Now;
        if (plan is { RegisterAfter: null, RunFor: null, CrashAfter: null })
        {
            return;
        }

        var registerAfter = Sample("executor_register", plan.RegisterAfter) ?? TimeSpan.Zero;
        executor.RegistersAt += registerAfter;
        var timeout = executor.Agent.Flags.ExecutorRegistrationTimeout;
        var possibleEnds = new List<(TimeSpan After, PlannedExit Exit)>();
        if (registerAfter > timeout)
        {
            possibleEnds.Add((timeout, PlannedExit.ForRegistrationTimeout(executor)));
        }

        if (Sample("executor_run_for", plan.RunFor) is { } runFor)
        {
            possibleEnds.Add((runFor, new PlannedExit(executor, status: 0)));
        }

        if (Sample("executor_crash", plan.CrashAfter) is { } crashAfter)
        {
            possibleEnds.Add((crashAfter, new PlannedExit(executor, CrashedStatus)));
        }

        if (possibleEnds.Count > 0)
        {
            var earliest = possibleEnds.MinBy(end => end.After);
            executor.End = earliest.Exit;
            simulator.Timers.Set(earliest.Exit, simulator.Now + earliest.After);
        }

        TimeSpan? Sample(string rule, DurationDistribution? time) =>
            time?.Sample(simulator.Random.Uniform(rule, first.Subject, first.IdUse));
    }

    private void OnIdle(Executor executor)
    {
        if (executor.Plan is null)
        {
            // Just forget the executor: neither it nor its tasks ever reached the agent.
            Forget(executor);
        }
        else if (!executor.HadTask)
        {
            // All of the executor's initial tasks ended before it received them, so the agent shuts
            // it down (src/slave/slave.cpp, Slave::subscribe and Slave::kill).
            Shutdown(executor);
        }
        else if (executor.Plan.IdleTimeout is { } timeout)
        {
            executor.Idle ??= new IdleExit(executor);
            if (timeout == TimeSpan.Zero)
            {
                executor.Idle.Exit(simulator);
            }
            else if (!executor.Idle.HasExited)
            {
                simulator.Timers.Set(executor.Idle, simulator.Now + timeout);
            }
        }
    }

    private void Shutdown(Executor executor)
    {
        if (executor.IsTerminating)
        {
            return;
        }

        var grace = ShutdownGraceOf(executor, executor.Agent);
        executor.Shutdown = new ShutdownTimer(executor);
        if (executor.Process?.Connection is { } connection)
        {
            simulator.RealTasks?.Host.SetRealTimer(executor.Shutdown, grace);
            connection.ShutDown();
            return;
        }

        simulator.Timers.Set(executor.Shutdown, simulator.Now + grace);
        foreach (var task in executor.LiveTasks.ToArray())
        {
            simulator.TaskKills.ShutDown(task);
        }

        ExitWhenIdle(executor);
    }

    /// <summary>
    /// An executor with an idle timeout exits after its last started task; queued tasks end with
    /// it. Any other executor runs until the agent kills it, because its driver waits for the grace
    /// period, too (src/exec/exec.cpp, ShutdownProcess).
    /// </summary>
    private void ExitWhenIdle(Executor executor)
    {
        var exitsWhenIdle = executor.Plan?.IdleTimeout is not null;
        if (exitsWhenIdle && executor.LiveTasks.TrueForAll(task => task.Stage < TaskStage.Starting))
        {
            executor.Idle ??= new IdleExit(executor);
            executor.Idle.Exit(simulator);
        }
    }

    private void EndWithExecutor(ClusterTask task)
    {
        if (task.Stage == TaskStage.TemporarilyLost)
        {
            simulator.TaskLifecycle.Discard(task);
        }
        else
        {
            simulator.TaskLifecycle.Finish(task, simulator.Statuses.ExecutorTerminated(task));
        }
    }

    /// <summary>Finds a command task by its executor's id, which equals the task id.</summary>
    private static ClusterTask? FindCommandTask(
        Agent agent, FrameworkId frameworkId, ExecutorId executorId)
    {
        var task = agent.Tasks.Find((frameworkId, new TaskId(executorId.Value)));
        return task is { Executor: null, Stage: not TaskStage.Ended } ? task : null;
    }

    /// <summary>Handles an executor's exit. The agent reports it once, and only while connected to
    /// the master.</summary>
    private void Exit(Executor executor, int status)
    {
        var wasTracked = executor.IsTracked;
        if (!executor.Agent.Executors.Contains((executor.Framework.Id, executor.Id)))
        {
            return;
        }

        Forget(executor);
        if (!wasTracked || !executor.Agent.IsReachable)
        {
            return;
        }

        simulator.Metrics.Count(MasterCounter.MessagesExitedExecutor);
        simulator.Send(executor.Framework, new Event
        {
            Type = EventType.Failure,
            Failure = new()
            {
                AgentId = executor.Agent.Id,
                ExecutorId = executor.Id,
                Status = status,
            },
        });
    }
}
