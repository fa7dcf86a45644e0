using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Agents;

/// <summary>
/// Decides which tasks run as processes of the host, and keeps tasks and processes in sync. Tasks
/// end in many places in the code, so none of them handles processes: <see cref="EndTurn"/> finds
/// the processes that have lost their task, and the tasks that have lost their process.
/// </summary>
internal sealed class RealTasks(Simulator simulator)
{
    private const string NoContainers = "MesosMock runs no images, networks or mounts";

    // How many recent real tasks are remembered, so that their output can be read after the masters
    // have forgotten them.
    private const int RecentMax = 10_000;
    private const int RecentBytesMax = 32 << 20;

    private readonly List<RealProcess> _processes = [];
    private readonly BoundedQueue<ClusterTask> _recent = new(RecentMax, RecentBytesMax);
    private readonly MessageSizes _sizes = new();
    private readonly HashSet<string> _warnedFrameworks = [];
    private Selector _match = Selector.Of(simulator.Options.RealTasks.Match);

    public HostProcesses Host { get; } = new(simulator);

    public ExecutorCalls Calls { get; } = new(simulator);

    public SandboxVolumes Volumes { get; } = new(simulator);

    public void Reconfigure() => _match = Selector.Of(simulator.Options.RealTasks.Match);

    /// <summary>An agent has received a task, and gives it a process unless it is simulated.
    /// </summary>
    /// <returns>The status with which the task fails; null if it goes on.</returns>
    public TaskStatusInfo? Admit(ClusterTask task)
    {
        if (task.Executor is { IsDefault: false, Plan: not null } launchedExecutor)
        {
            // A custom executor's first task decides whether all its tasks are real or simulated.
            if (launchedExecutor.Process?.Connection is { } connection)
            {
                connection.Add(task);
                Remember(task);
            }

            return null;
        }

        var hasProgram = HasCommand(task) || NeedsContainer(task);
        if (task.Framework.IsPhantom || !hasProgram)
        {
            return null;
        }

        if (!_match.Matches(task))
        {
            WarnOnce(task, which: "do not match", outcome: "simulated; see [run_tasks] match");
            return null;
        }

        var group = task.Group ?? [task];
        if (group.Any(NeedsContainer))
        {
            if (!simulator.Options.IgnoresImages || !group.All(HasCommand))
            {
                return RefuseOrSimulateContainer(task);
            }

            WarnOnce(task, "need a container", "run on this computer without it");
        }

        var hasSimulatedDelay = task.Plan?.ReadyAfter is not null
            || simulator.ExecutorRules.RegisterAfterOf(task, simulator) is not null;
        if (hasSimulatedDelay)
        {
            WarnOnce(task, "run as processes", "not delayed by ready_after or register_after");
        }

        var process = Host.Create(task);
        _processes.Add(process);
        task.Process = process;
        Remember(task);
        if (task.Executor is { IsDefault: false } executor)
        {
            executor.Process = process;
            process.Connection = new ExecutorConnection(process, executor, this, simulator);
            process.Connection.Add(task);
            Calls.Add(process.Connection);
            Start(process);
            process.Connection.OnLaunched();
        }

        return null;
    }

    /// <summary>Starts a process unless it was started before.</summary>
    public void Start(RealProcess process)
    {
        if (process.Program is not null)
        {
            return;
        }

        var task = process.First;
        var volumes = Volumes.Link(task);
        Host.Start(process, volumes);
        if (process.IsCommand)
        {
            process.StartTimeout = new StartTimeout(task);
            var timeout = process.Agent.Flags.ExecutorRegistrationTimeout;
            Host.SetRealTimer(process.StartTimeout, timeout);
        }

        if (task is { Executor.IsDefault: true, Stage: TaskStage.Staging })
        {
            // The default executor reports TASK_STARTING before any fetch, and TASK_RUNNING after
            // the last (src/launcher/default_executor.cpp, _launchGroup and __launchGroup).
            simulator.TaskLifecycle.ReportStarting(task);
            simulator.Timers.Cancel(task.StageTimer);
            process.AwaitsGroup = true;
        }
    }

    /// <summary>
    /// The command executor signals all processes of its task, the default executor only the first
    /// (src/launcher/executor.cpp, CommandExecutor::kill; src/launcher/default_executor.cpp, kill).
    /// </summary>
    public void Terminate(RealProcess process) => Host.Signal(
        process,
        process.First.Executor is null ? ProcessSignal.Terminate : ProcessSignal.TerminateFirst);

    public void Apply(Command command)
    {
        Host.Apply(command);
        if (command is Command.ProcessStarted started && Host.Find(started.Process) is { } process)
        {
            OnStarted(process);
        }
    }

    /// <summary>Synchronizes tasks and processes after each command and each timer.</summary>
    public void EndTurn()
    {
        // Repeat until no more tasks end, since one task's end may end others, such as the rest of
        // its group.
        int endedCount;
        do
        {
            endedCount = UpdateAllAndRemoveEnded();
        }
        while (endedCount > 0);

        Host.StopUnwantedChecks();
        Volumes.DeleteDestroyed();
    }

    /// <summary>The sandbox of the newest real task with an id; null if there is none.</summary>
    /// <param name="framework">The id or the name of the task's framework; null for any.</param>
    /// <param name="id">The id of the task.</param>
    public string? FindSandbox(string? framework, string id)
    {
        var current = _processes.SelectMany(
            process => process.Connection?.Tasks ?? [process.First]);
        var tasks = current.Concat(_recent)
            .Where(task => task.Id.Value == id && task.Process?.Program is not null);
        if (framework is not null)
        {
            tasks = tasks.Where(task =>
                task.Framework.Id.Value == framework || task.Framework.Info.Name == framework);
        }

        var newest = tasks.MaxBy(task => task.LaunchedAt.Ticks);
        return newest?.Process?.Program?.Directory;
    }

    private void OnStarted(RealProcess started)
    {
        simulator.Timers.Cancel(started.StartTimeout);
        var task = started.First;
        var isExecutorClosed = task.Executor is { IsClosed: true };
        if (started.Connection is { Executor: var executor })
        {
            executor.Container = started.WithId(executor.Container);
        }
        else if (started.AwaitsGroup)
        {
            task.Container = started.WithId(task.Container);
        }
        else if (task.Stage == TaskStage.Staging && task.Kill is null && !isExecutorClosed)
        {
            task.Container = started.WithId(task.Container);
            simulator.TaskLifecycle.ReportStarting(task);
        }
    }

    private void Remember(ClusterTask task) => _recent.Add(task, _sizes.Of(task.Info));

    private static bool HasCommand(ClusterTask task) =>
        ProcessLaunch.CommandOf(task)?.Value is not null;

    private static bool NeedsContainer(ClusterTask task)
    {
        if (IsIsolated(task.Executor?.Info.Container))
        {
            return true;
        }

        var hasCustomExecutor = task.Executor is { IsDefault: false };
        return !hasCustomExecutor && IsIsolated(task.Info.Container);
    }

    private static bool IsIsolated(ContainerInfo? container)
    {
        if (container is null)
        {
            return false;
        }

        return container.Type == ContainerInfoType.Docker
            || container.Mesos?.Image is not null
            || container.NetworkInfos.Any(network => network.Name is not null)
            || !container.Volumes.All(SandboxVolumes.IsLinkable);
    }

    private TaskStatusInfo? RefuseOrSimulateContainer(ClusterTask task)
    {
        var isRefused = simulator.Options.RealTasks.RefusesContainers;
        var outcome = isRefused ? "refused" : "simulated";
        var cause = simulator.Options.IgnoresImages
            ? "only their image knows their command"
            : $"{NoContainers}; see --ignore-images and [run_tasks] containers";
        WarnOnce(task, "need a container", $"{outcome}: {cause}");
        return isRefused ? LaunchFailed(task, NoContainers) : null;
    }

    private void WarnOnce(ClusterTask task, string which, string outcome)
    {
        var name = task.Framework.Info.Name;
        if (_warnedFrameworks.Add($"{outcome} {name}"))
        {
            simulator.Warn(
                $"Tasks of {name} that {which}, such as {task.Id.Value}, are {outcome}");
        }
    }

    private TaskStatusInfo LaunchFailed(ClusterTask task, string cause) =>
        simulator.Statuses.FromAgent(
            task,
            TaskState.Failed,
            TaskStatusReason.ContainerLaunchFailed,
            $"Failed to launch container: {cause}");

    /// <returns>How many processes were removed.</returns>
    private int UpdateAllAndRemoveEnded() =>
        _processes.RemoveAll(process => Update(process) == ProcessUse.Over);

    private ProcessUse Update(RealProcess process)
    {
        var task = process.First;
        var agent = process.Agent;
        if (!IsWanted(process))
        {
            return Release(process);
        }

        if (agent.Outage is { Kind: AgentOutageKind.Killed })
        {
            agent.TasksLostByMaster.Remove(task);
            simulator.Executors.End(
                agent, task.Framework.Id, task.AgentExecutorId, WaitStatus.Killed);
            return Release(process);
        }

        return process.Connection is { } connection
            ? UpdateExecutor(process, connection)
            : UpdateCommand(process, task);
    }

    private static bool IsWanted(RealProcess process)
    {
        var agent = process.Agent;
        if (!agent.IsPresent || agent.IsReplaced)
        {
            return false;
        }

        if (process.Connection?.Executor is { } executor)
        {
            return agent.Executors.Find((executor.Framework.Id, executor.Id)) == executor;
        }

        var task = process.First;
        return task.Stage != TaskStage.Ended || agent.TasksLostByMaster.Contains(task);
    }

    /// <summary>
    /// An agent gives the executors of a removed framework time to shut down (src/slave/slave.cpp,
    /// Slave::shutdownFramework), and an executor that has lost its agent takes that time itself.
    /// All other processes without a task are killed.
    /// </summary>
    /// <returns>In use while the agent is down, since its return ends the grace period.</returns>
    private ProcessUse Release(RealProcess process)
    {
        var task = process.First;
        var isFrameworkRemoved = task.Framework.UnregisteredAt is not null;
        var isStarted = process.IsRunning && process.Id is not null;
        var isAlone = ShutsDownWithoutAgent(process);
        var getsGracePeriod = isAlone || (isFrameworkRemoved && process.Agent.IsRunning);
        if (!getsGracePeriod || !isStarted)
        {
            Host.Signal(process, ProcessSignal.Kill);
            process.Connection?.Close();
            return ProcessUse.Over;
        }

        if (process is { IsShuttingDown: false, Connection: { } connection })
        {
            connection.ShutDownForGood();
        }
        else if (!process.IsShuttingDown)
        {
            Terminate(process);
            Host.KillAfter(process, KillGrace.OfShutdown(task));
        }

        process.IsShuttingDown = true;
        return isAlone ? ProcessUse.InUse : ProcessUse.Over;
    }

    /// <summary>Only the agent's process is down (src/exec/exec.cpp, exited and _recoveryTimeout).
    /// The default executor needs it for a signal (src/launcher/default_executor.cpp, shutdown).
    /// </summary>
    private static bool ShutsDownWithoutAgent(RealProcess process) =>
        process.Agent is { IsPresent: true, IsReplaced: false, IsRebooting: false }
        && process.Agent.Outage?.Kind is AgentOutageKind.Restarting or AgentOutageKind.LosingId
        && process.First.Executor is not { IsDefault: true };

    /// <returns>In use while the agent has the executor.</returns>
    private ProcessUse UpdateExecutor(RealProcess process, ExecutorConnection connection)
    {
        connection.Update();

        // An agent that is down learns of a process's exit only after it restarts.
        var agentSeesExit = !process.IsRunning && process.Agent.IsRunning;
        if (!agentSeesExit)
        {
            return ProcessUse.InUse;
        }

        if (process.Failure is { } failure)
        {
            connection.Executor.Termination = LaunchFailed(process.First, failure);
        }

        simulator.Executors.End(connection.Executor, process.Status ?? WaitStatus.Killed);
        connection.Close();
        return ProcessUse.Over;
    }

    /// <returns>In use until the end of the process is reported.</returns>
    private ProcessUse UpdateCommand(RealProcess process, ClusterTask task)
    {
        // If the master considers a task lost, its process's exit is reported only when the task is
        // recovered.
        if (task.Stage is TaskStage.Launched or TaskStage.TemporarilyLost or TaskStage.Ended)
        {
            return ProcessUse.InUse;
        }

        var isPastStaging = task.Stage != TaskStage.Staging;
        if (isPastStaging && task.Kill is null)
        {
            // Make sure that the process is started: an action that forced the task's state may
            // have skipped that.
            Start(process);
        }

        if (process.Failure is { } failure)
        {
            // The default executor launches its tasks' containers, so it is the source of their
            // launch failures.
            var status = LaunchFailed(task, failure);
            if (task.Executor is not null)
            {
                status = status with { Source = TaskStatusSource.Executor };
            }

            simulator.TaskLifecycle.Finish(task, status);
            return ProcessUse.Over;
        }

        var hasEndedUnstarted = process is { Id: null, IsRunning: false };
        var isStarting = task is { Stage: TaskStage.Starting, Kill: null };
        if (process.AwaitsGroup && isStarting && !hasEndedUnstarted)
        {
            var group = task.Group ?? [task];
            if (group.Any(IsLaunching))
            {
                return ProcessUse.InUse;
            }

            process.AwaitsGroup = false;
            simulator.TaskLifecycle.Advance(task);
        }

        if (process.Status is { } end)
        {
            simulator.TaskLifecycle.OnExit(task, end);
            return ProcessUse.Over;
        }

        return ProcessUse.InUse;
    }

    private static bool IsLaunching(ClusterTask task) =>
        task.Stage != TaskStage.Ended && task.Process is { Id: null };

    /// <summary>The executor registration timeout of a real command task, whose executor registers
    /// only after the URIs are fetched.</summary>
    private sealed class StartTimeout(ClusterTask task) : Timer
    {
        public override void Fire(Simulator simulator)
        {
            if (task.Stage is not (TaskStage.Ended or TaskStage.TemporarilyLost))
            {
                simulator.TaskLifecycle.End(task, simulator.Reasons.StatusOf(
                    task, TaskState.Failed, TaskStatusReason.ExecutorRegistrationTimeout));
            }
        }
    }

    /// <summary>Whether a process still has a task or an executor.</summary>
    private enum ProcessUse
    {
        InUse,
        Over,
    }
}
