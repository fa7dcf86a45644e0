namespace MesosMock.Simulation.Agents;

/// <summary>The status updates that frameworks have received but not yet acknowledged, the longest
/// wait first.</summary>
internal sealed class PendingStatuses
{
    private readonly PagedList<PendingStatus, FrameworkWait> _order =
        new(static status => status.View);

    public int Count => _order.Count;

    public ViewList<FrameworkWait> Views => _order.Views;

    /// <summary>Records that a status update was sent to its framework, for the first time or
    /// again.</summary>
    public void OnSent(PendingStatus status, Instant now)
    {
        if (status.IsPending)
        {
            status.TimesSentAgain++;
        }
        else
        {
            status.Since = now;
            status.TimesSentAgain = 0;
            status.WrongAcknowledgements = 0;
            status.PageSlot = _order.Add(status);
        }

        status.Changed();
    }

    /// <summary>Records an acknowledgement that does not match the pending status update of its
    /// task or operation.</summary>
    public static void OnWrongAcknowledgement(PendingStatus? status)
    {
        if (status is { IsPending: true })
        {
            status.WrongAcknowledgements++;
            status.Changed();
        }
    }

    /// <summary>Removes a status that was acknowledged, or whose acknowledgement would be lost. Has
    /// no effect if the status is not pending.</summary>
    public void Remove(PendingStatus? status)
    {
        if (status is { IsPending: true })
        {
            _order.Remove(status.PageSlot);
            status.PageSlot = default;
        }
    }

    /// <summary>Stops waiting for acknowledgements that can no longer arrive.</summary>
    public void RemoveAll(IEnumerable<ClusterTask> tasks, IEnumerable<ClusterOperation> operations)
    {
        foreach (var task in tasks)
        {
            Remove(task.Updates?.Resend);
        }

        foreach (var operation in operations)
        {
            Remove(operation.Resend);
        }
    }
}

/// <summary>Sends the status of a task or an operation, and resends it until its framework
/// acknowledges it.</summary>
/// <param name="agent">The agent that reports the status.</param>
/// <param name="framework">The framework that receives the status.</param>
internal abstract class PendingStatus(Agent agent, Framework framework) : Timer
{
    /// <summary>The delay before a status update is first resent (Mesos src/slave/constants.hpp,
    /// STATUS_UPDATE_RETRY_INTERVAL_MIN).</summary>
    private static readonly TimeSpan DelayMin = TimeSpan.FromSeconds(10);

    /// <summary>The longest delay between resends of a status update (Mesos
    /// src/slave/constants.hpp, STATUS_UPDATE_RETRY_INTERVAL_MAX).</summary>
    private static readonly TimeSpan DelayMax = TimeSpan.FromMinutes(10);

    private FrameworkWait? _view;
    private TimeSpan _delay;

    /// <summary>
    /// The status's slot in <see cref="PendingStatuses"/>; none while the framework cannot
    /// acknowledge it.
    /// </summary>
    public PageSlot PageSlot { get; set; }

    /// <summary>Whether the framework could acknowledge the status now.</summary>
    public bool IsPending => PageSlot.IsTaken;

    /// <summary>Since when the framework could have acknowledged the status.</summary>
    public Instant Since { get; set; }

    public int TimesSentAgain { get; set; }

    public int WrongAcknowledgements { get; set; }

    /// <summary>The status's snapshot; the same object until it changes.</summary>
    public FrameworkWait View => _view ??= MakeView();

    public void Changed()
    {
        _view = null;
        PageSlot.Touch();
    }

    public void SendFirst(Simulator simulator)
    {
        _delay = DelayMin;
        Send(simulator);
    }

    /// <summary>Resends the status update, since no acknowledgement arrived in time.</summary>
    public override void Fire(Simulator simulator)
    {
        _delay = Durations.Min(_delay * 2, DelayMax);
        Send(simulator);
    }

    /// <summary>Stops sending the status until <see cref="SendFirst"/>.</summary>
    public void Hold(Simulator simulator)
    {
        simulator.Timers.Cancel(this);
        simulator.PendingStatuses.Remove(this);
    }

    protected abstract FrameworkWait MakeView();

    protected abstract void Deliver(Simulator simulator);

    private void Send(Simulator simulator)
    {
        if (!agent.IsReachable)
        {
            Hold(simulator);
            return;
        }

        if (framework.CanAnswer)
        {
            simulator.PendingStatuses.OnSent(this, simulator.Now);
        }

        simulator.Timers.Set(this, simulator.Now + _delay);
        Deliver(simulator);
    }
}

/// <summary>The timer that resends a task's status update until its framework acknowledges
/// it.</summary>
internal sealed class ResendTimer(ClusterTask task, StatusUpdateStream updates)
    : PendingStatus(task.Agent, task.Framework)
{
    protected override void Deliver(Simulator simulator)
    {
        updates.SentAt ??= simulator.Now;
        simulator.Tasks.OnAgentUpdate(task, updates.InFlight, task.AgentState);
    }

    protected override FrameworkWait MakeView() =>
        new(WaitKind.Acknowledge, task.Framework.Id, task.Framework.Info.Name, Since)
        {
            TaskId = task.Id,
            TaskName = task.Info.Name,
            TaskHasTwin = task.HasTwin,
            AgentId = task.Agent.Id,
            State = updates.InFlight.State,
            Reason = updates.InFlight.Reason,
            TimesSentAgain = TimesSentAgain,
            HeldBack = updates.WaitingCount,
            WrongAcknowledgements = WrongAcknowledgements,
        };
}

/// <summary>The timer that resends an operation's status update until its framework acknowledges
/// it.</summary>
internal sealed class OperationResendTimer(ClusterOperation operation)
    : PendingStatus(operation.Agent, operation.Framework)
{
    protected override void Deliver(Simulator simulator)
    {
        simulator.Metrics.Count(MasterCounter.MessagesOperationStatusUpdate);
        operation.OnReported();
        simulator.Operations.SendStatus(operation.Framework, operation.LatestStatus);
    }

    protected override FrameworkWait MakeView()
    {
        var framework = operation.Framework;
        return new(
            WaitKind.AcknowledgeOperationStatus, framework.Id, framework.Info.Name, Since)
        {
            OperationId = operation.Info.Id,
            AgentId = operation.Agent.Id,
            TimesSentAgain = TimesSentAgain,
            WrongAcknowledgements = WrongAcknowledgements,
        };
    }
}
