using MesosMock.Protocol;
using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Executor;

namespace MesosMock.Simulation.Agents;

/// <summary>
/// An agent's side of one real executor: its stream, its tasks and its updates
/// (src/slave/slave.cpp, Slave::subscribe and Slave::statusUpdate).
/// </summary>
internal sealed class ExecutorConnection(
    RealProcess process, Executor executor, RealTasks real, Simulator simulator)
{
    /// <summary>
    /// The most uuids that are kept to recognize repeated updates. An executor repeats only updates
    /// that were not acknowledged, so the oldest are forgotten.
    /// </summary>
    private const int UuidsMax = 10_000;

    /// <summary>The largest timestamp taken from an executor's update, in the year 5138. Later ones
    /// cannot be shown as times.</summary>
    private const double TimestampMax = 1e11;

    /// <summary>
    /// The least time for which a task's terminal update counts as unacknowledged, during which an
    /// agent drops a second one (Executor::updateTaskState). A real agent is slower than the mock
    /// because of its containerizer and disk.
    /// </summary>
    private static readonly TimeSpan AcknowledgementTimeMin = TimeSpan.FromMilliseconds(250);

    private readonly HashSet<TaskId> _justEnded = [];
    private readonly LinkedDictionary<TaskId, GivenTask> _tasks = new();
    private readonly HashSet<Bytes> _uuids = [];
    private readonly Queue<Bytes> _uuidOrder = new();

    // Tasks that an action or a fault has ended, and whose end the executor has not reported. The
    // executor still runs them, so the number of its tasks bounds this set.
    private readonly Dictionary<TaskId, ClusterTask> _endedByMock = [];

    // The events that the master sends while the agent waits for the executor after a restart. A
    // real agent registers with the master only after that wait, whose timeout bounds this list.
    private readonly List<Event> _duringRecovery = [];
    private RegistrationTimeout? _timeout;
    private bool _isRecovering;
    private bool _isShutDown;
    private bool _isReleased;

    public Executor Executor => executor;

    /// <summary>The id of the executor's open event stream; null if there is none.</summary>
    public string? StreamId { get; private set; }

    /// <summary>Whether the executor has subscribed since its agent's process started.</summary>
    public bool IsRegistered { get; private set; }

    public IEnumerable<ClusterTask> Tasks => _tasks.Select(given => given.Task);

    private Agent Agent => executor.Agent;

    /// <summary>The journal's entry that explains an update of a task; 0 for none.</summary>
    public long CauseOf(TaskId id) => _tasks.Find(id)?.KillCause ?? process.Cause;

    /// <summary>The agent has received a task for this executor.</summary>
    public void Add(ClusterTask task)
    {
        if (_tasks.Find(task.Id) is { } former)
        {
            Remove(former);
        }

        _tasks.Add(task.Id, new GivenTask(task));
        task.Process = process;
    }

    /// <summary>Starts the executor's registration timeout, which includes the time to fetch its
    /// URIs.</summary>
    public void OnLaunched() => AwaitRegistration(Agent.Flags.ExecutorRegistrationTimeout);

    public bool HasSent(ClusterTask task) => _tasks.Find(task.Id) is { IsSent: true };

    /// <summary>Whether the executor can get a task now; if not, the task waits for it.</summary>
    public bool TryAssign(ClusterTask task)
    {
        if (_tasks.Find(task.Id) is { } given)
        {
            given.IsQueued = !IsRegistered;
        }

        return IsRegistered;
    }

    /// <summary>Reacts to a stop or restart of the agent's process, and forwards queued messages to
    /// and from the real executor.</summary>
    public void Update()
    {
        if (!Agent.IsRunning)
        {
            // Drop the executor's stream, since the agent's sockets close with its process.
            StreamId = null;
            IsRegistered = false;
            _isRecovering = true;
            simulator.Timers.Cancel(_timeout);
            foreach (var given in _tasks)
            {
                given.IsForgotten = !given.IsSent;
            }

            return;
        }

        if (_isRecovering && _timeout is not { IsWaiting: true })
        {
            AwaitRegistration(Agent.Flags.ExecutorReregistrationTimeout);
        }

        List<GivenTask>? ended = null;
        foreach (var given in _tasks)
        {
            LaunchAndReport(given);
            if (HasEndedForGood(given.Task))
            {
                ended ??= [];
                ended.Add(given);
            }
        }

        ended?.ForEach(Remove);
    }

    public void Subscribe(string streamId, Call call)
    {
        Disconnect();
        StreamId = streamId;
        if (_isShutDown)
        {
            Send(new Event { Type = EventType.Shutdown });
            Disconnect();
            return;
        }

        IsRegistered = true;
        _isRecovering = false;
        simulator.Timers.Cancel(_timeout);
        Send(new Event
        {
            Type = EventType.Subscribed,
            Subscribed = new()
            {
                ExecutorInfo = WithAllocation(executor.Info),
                FrameworkInfo = executor.Framework.Info with { Id = executor.Framework.Id },
                AgentInfo = Agent.Info,
                ContainerId = executor.Container?.ContainerId,
            },
        });
        RecoverUnacknowledged(call);
        _duringRecovery.ForEach(Send);
        _duringRecovery.Clear();
    }

    /// <summary>Handles an UPDATE. The agent acknowledges it without waiting for the scheduler.
    /// </summary>
    public void OnUpdate(TaskStatusInfo status)
    {
        var uuid = status.Uuid!.Value; // validated
        if (_isReleased)
        {
            return;
        }

        if (status.AgentId is { } other && other != Agent.Id)
        {
            simulator.Warn($"Ignoring status update for task {status.TaskId.Value} of "
                + $"{process.Name}: it names agent {other.Value}, not {Agent.Id.Value}");
            return;
        }

        var isRepeated = _uuids.Contains(uuid);
        var isAccepted = isRepeated || TryAcceptNew(status);
        if (!isAccepted)
        {
            // The agent forwards a status update even if it does not know the task.
            if (Agent.IsReachable)
            {
                simulator.SendUpdate(executor.Framework, Complete(status));
            }

            return;
        }

        Remember(uuid);
        Send(new Event
        {
            Type = EventType.Acknowledged,
            Acknowledged = new() { TaskId = status.TaskId, Uuid = uuid },
        });
    }

    public void Kill(TaskId task, KillPolicy? policy) => Send(new Event
    {
        Type = EventType.Kill,
        Kill = new() { TaskId = task, KillPolicy = policy },
    });

    public void SendMessage(Bytes data) =>
        Send(new Event { Type = EventType.Message, Message = new() { Data = data } });

    public void SendError(string message) =>
        Send(new Event { Type = EventType.Error, Error = new() { Message = message } });

    public void ShutDown()
    {
        _isShutDown = true;
        Send(new Event { Type = EventType.Shutdown });
    }

    /// <summary>Shuts the executor down because it has lost its framework or its agent. Its updates
    /// are ignored from now on.</summary>
    public void ShutDownForGood()
    {
        _isReleased = true;
        StreamId = Agent.IsRunning ? StreamId : null; // its sockets close with its process
        ShutDown();
        var grace = Executors.ShutdownGraceOf(executor, Agent);
        real.Host.SetRealTimer(new LastGrace(this, process), grace);
        simulator.Timers.Cancel(_timeout);
    }

    /// <summary>Ends the stream. Events are lost until the executor subscribes again.</summary>
    public void Disconnect()
    {
        if (StreamId is { } stream)
        {
            simulator.Emit(new Effect.EndExecutorStream(stream));
        }

        StreamId = null;
    }

    public void OnStreamClosed() => StreamId = null;

    /// <summary>Closes the agent's connection to a real executor that is gone.</summary>
    public void Close()
    {
        _isReleased = true;
        Disconnect();
        simulator.Timers.Cancel(_timeout);
        real.Calls.Remove(this);

        // Clear the collections to free memory, since completed tasks keep this executor connection
        // alive.
        _endedByMock.Clear();
        _uuids.Clear();
        _uuids.TrimExcess();
        _uuidOrder.Clear();
        _uuidOrder.TrimExcess();
    }

    private void AwaitRegistration(TimeSpan span)
    {
        _timeout ??= new RegistrationTimeout(this);
        real.Host.SetRealTimer(_timeout, span);
    }

    private void RecoverUnacknowledged(Call call)
    {
        var subscribe = call.Subscribe!; // validated
        foreach (var update in subscribe.UnacknowledgedUpdates)
        {
            var status = update.Status with { Source = TaskStatusSource.Executor };
            if (ExecutorCalls.ValidateStatus(call, status) is { } mistake)
            {
                simulator.Warn($"Ignoring an unacknowledged update of {process.Name}: {mistake}");
            }
            else
            {
                OnUpdate(status);
            }
        }

        var received = subscribe.UnacknowledgedTasks.Select(task => task.TaskId).ToHashSet();
        foreach (var given in _tasks.ToArray())
        {
            var task = given.Task;
            var isUnanswered = given is { IsSent: true, HasReported: false };
            var wasLaunchLost = isUnanswered && !received.Contains(task.Id);
            var isForgotten = given.IsForgotten && task.Stage <= TaskStage.Starting;
            if (isForgotten || (wasLaunchLost && task.Stage == TaskStage.Starting))
            {
                _tasks.Remove(task.Id);
                var state = task.Framework.StateFor(TaskState.Dropped);
                var drop = simulator.Reasons.StatusOf(task, state, TaskStatusReason.AgentRestarted);
                simulator.TaskLifecycle.Finish(task, drop);
            }
            else if (given.IsQueued && task.Stage == TaskStage.Staging)
            {
                given.IsQueued = false;
                simulator.Timers.Set(task.StageTimer, simulator.Now);
            }
        }
    }

    /// <returns>Whether the agent accepts the update as belonging to one of its tasks.</returns>
    private bool TryAcceptNew(TaskStatusInfo status)
    {
        if (TryDiscardForEndedTask(status))
        {
            // Discard the executor's update: the scheduler already has the task's terminal update,
            // and a real cluster would not send another.
            return true;
        }

        if (status.State == TaskState.Unreachable)
        {
            // An executor's TASK_UNREACHABLE does not change the task. Differs from Mesos, whose
            // master would free the resources of a task that still runs.
            return false;
        }

        if (_tasks.Find(status.TaskId) is { IsSent: true } given)
        {
            given.HasReported = true;
            var container = executor.Container;
            var reportedNetworks = status.ContainerStatus?.NetworkInfos ?? [];
            if (container is not null && !reportedNetworks.IsEmpty)
            {
                container = container with { NetworkInfos = reportedNetworks };
            }

            given.Updates.Enqueue(Complete(status) with { ContainerStatus = container });
            return true;
        }

        var isSecondEnd = status.State.IsTerminal() && _justEnded.Contains(status.TaskId);
        return isSecondEnd || Agent.Tasks.Contains((executor.Framework.Id, status.TaskId));
    }

    /// <summary>
    /// Discards an update about a task that the mock has ended. Once a new task has the same id,
    /// only the answer to the KILL is about the old task.
    /// </summary>
    private bool TryDiscardForEndedTask(TaskStatusInfo status)
    {
        if (!_endedByMock.TryGetValue(status.TaskId, out var ended))
        {
            return false;
        }

        var answersKill = status.State is TaskState.Killing or TaskState.Killed;
        var isIdReused = _tasks.Find(status.TaskId) is { IsSent: true };
        var isOfNewTask = isIdReused && !answersKill;
        if (isOfNewTask)
        {
            // This update is for a new task that reuses the id, so forget the old task: the
            // executor will report no more about it.
            _endedByMock.Remove(status.TaskId);
            return false;
        }

        if (status.State.IsTerminal())
        {
            if (status.State == TaskState.Finished)
            {
                simulator.Observers.OnFinishedAnyway(ended);
            }

            _endedByMock.Remove(status.TaskId);
            RememberEnd(status.TaskId);
        }

        return true;
    }

    private void RememberEnd(TaskId task)
    {
        if (_justEnded.Add(task))
        {
            real.Host.SetRealTimer(new EndForgotten(this, task), AcknowledgementTimeMin);
        }
    }

    private TaskStatusInfo Complete(TaskStatusInfo status) => status with
    {
        AgentId = Agent.Id,
        Timestamp = status.Timestamp is >= 0 and < TimestampMax
            ? status.Timestamp
            : simulator.Now.UnixSeconds,
    };

    private void Remember(Bytes uuid)
    {
        if (_uuids.Add(uuid))
        {
            _uuidOrder.Enqueue(uuid);
        }

        if (_uuidOrder.Count > UuidsMax)
        {
            _uuids.Remove(_uuidOrder.Dequeue());
        }
    }

    /// <summary>
    /// Sends a task to the executor when both are ready, and reports the task's updates. Updates
    /// wait while the master considers the task lost.
    /// </summary>
    private void LaunchAndReport(GivenTask given)
    {
        var task = given.Task;
        if (!given.IsSent && IsRegistered && IsAssigned(task))
        {
            LaunchWithGroup(task);
        }

        while (CanReport(task) && given.Updates.TryDequeue(out var status))
        {
            given.HasEnded = status.State.IsTerminal();
            simulator.TaskLifecycle.OnReport(task, status);
        }
    }

    private bool HasEndedForGood(ClusterTask task) =>
        task.Stage == TaskStage.Ended && !Agent.TasksLostByMaster.Contains(task);

    private static bool CanReport(ClusterTask task) =>
        task.Stage is TaskStage.Staging or TaskStage.Starting or TaskStage.Running;

    private static bool IsAssigned(ClusterTask task) =>
        task.Stage is TaskStage.Starting or TaskStage.Running;

    /// <summary>An agent gives an executor all tasks of a group or none.</summary>
    private void LaunchWithGroup(ClusterTask task)
    {
        var group = task.Group ?? [task];
        if (group.All(IsAssigned))
        {
            Launch(task);
        }
        else if (group.Any(member => member.Stage == TaskStage.Ended))
        {
            simulator.TaskKills.Kill(task, policy: null);
        }
    }

    private void Launch(ClusterTask task)
    {
        foreach (var member in task.Group ?? [task])
        {
            _tasks.Find(member.Id)?.IsSent = true;
            real.Volumes.Link(member);
        }

        if (task.Group is { } group)
        {
            Send(new Event
            {
                Type = EventType.LaunchGroup,
                LaunchGroup = new() { TaskGroup = new() { Tasks = [.. group.Select(InfoOf)] } },
            });
        }
        else
        {
            Send(new Event { Type = EventType.Launch, Launch = new() { Task = InfoOf(task) } });
        }
    }

    private TaskInfo InfoOf(ClusterTask task) => task.Info with
    {
        Resources = Allocated(task.Info.Resources),
        Executor = task.Info.Executor is { } info ? WithAllocation(info) : null,
    };

    private ExecutorInfo WithAllocation(ExecutorInfo info) =>
        info with { Resources = Allocated(info.Resources) };

    private Repeated<Resource> Allocated(Repeated<Resource> resources) =>
        WireResources.Upgrade(resources, executor.Role);

    /// <summary>Removes a task from a real executor, which has to stop the task's work if the mock
    /// has ended it.</summary>
    private void Remove(GivenTask given)
    {
        _tasks.Remove(given.Task.Id);
        if (given.HasEnded)
        {
            RememberEnd(given.Task.Id);
        }

        if (given is { IsSent: true, HasEnded: false }
            && !given.Updates.Any(status => status.State.IsTerminal()))
        {
            _endedByMock[given.Task.Id] = given.Task;
            Kill(given.Task.Id, policy: null);
        }
    }

    private void Send(Event message)
    {
        if (StreamId is { } stream)
        {
            simulator.Journal.NoteProcess(process, ProcessEntries.Describe(process, message));
            simulator.Emit(new Effect.SendToExecutor(stream, message));
            if (message.Kill is { } kill && _tasks.Find(kill.TaskId) is { } killed)
            {
                killed.KillCause = simulator.Timers.Cause;
            }
            else if (message.Type == EventType.Shutdown)
            {
                process.Cause = simulator.Timers.Cause;
            }
        }
        else if (_isRecovering)
        {
            _duringRecovery.Add(message);
        }
    }

    /// <summary>Handles an executor that did not register or re-register in time
    /// (src/slave/slave.cpp, registerExecutorTimeout and reregisterExecutorTimeout).</summary>
    private void OnRegistrationTimeout()
    {
        var state = TaskState.Failed;
        var reason = TaskStatusReason.ExecutorRegistrationTimeout;
        if (_isRecovering)
        {
            state = executor.Framework.StateFor(TaskState.Gone);
            reason = TaskStatusReason.ExecutorReregistrationTimeout;
        }

        executor.Termination = simulator.Reasons.StatusOf(process.First, state, reason);
        simulator.Executors.Destroy(executor);
    }

    private sealed class GivenTask(ClusterTask task)
    {
        public ClusterTask Task => task;

        /// <summary>Whether the task waits for the executor to subscribe.</summary>
        public bool IsQueued { get; set; }

        /// <summary>Whether the task's LAUNCH was sent; the executor may have missed it.</summary>
        public bool IsSent { get; set; }

        /// <summary>Whether the agent restarted before it sent the task's LAUNCH. An agent keeps no
        /// TaskInfo across a restart.</summary>
        public bool IsForgotten { get; set; }

        public bool HasReported { get; set; }

        /// <summary>The journal entry that caused the task's KILL; null without a KILL.</summary>
        public long? KillCause { get; set; }

        public bool HasEnded { get; set; }

        /// <summary>
        /// The task's updates that wait to be reported. Empty after each turn, unless the master
        /// considers the task lost. Like an agent's queue of unacknowledged updates, this queue
        /// then has no limit.
        /// </summary>
        public Queue<TaskStatusInfo> Updates { get; } = new();
    }

    private sealed class RegistrationTimeout(ExecutorConnection connection) : Timer
    {
        public override void Fire(Simulator simulator) => connection.OnRegistrationTimeout();
    }

    private sealed class EndForgotten(ExecutorConnection connection, TaskId task) : Timer
    {
        public override void Fire(Simulator simulator) => connection._justEnded.Remove(task);
    }

    private sealed class LastGrace(ExecutorConnection connection, RealProcess process) : Timer
    {
        public override void Fire(Simulator simulator)
        {
            simulator.RealTasks?.Host.Signal(process, ProcessSignal.Kill);
            connection.Close();
        }
    }
}
