using MesosMock.Protocol;
using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Simulation.Faults;

internal sealed class UpdateDuplicate : UpdateFault, ICallFault
{
    private const int RepeatedMax = 100_000;

    private static readonly TypedParameter<int> Copies = Parameter.Integer(
        "copies", byDefault: 2, min: 2, max: 1000, "Number of deliveries, including the first.");

    private static readonly TypedParameter<DurationDistribution> Spacing = Parameter.Duration(
        "spacing", "10s", "Time from one copy to the next.");

    private static readonly TypedParameter<bool> AfterAck = Parameter.Flag(
        "after_ack",
        byDefault: true,
        "Whether copies follow an ACKNOWLEDGE; the task's later updates wait meanwhile.");

    private static readonly TypedParameter<bool> TerminalOnly = Parameter.Flag(
        "terminal_only", byDefault: false, "Whether only terminal updates are repeated.");

    private static readonly TypedParameter<bool> Stale = Parameter.Flag(
        "stale",
        byDefault: false,
        "Whether copies may follow later updates, unlike in Mesos; no ACKNOWLEDGE is lost then.");

    // Per update to duplicate: how many more of its acknowledgements to drop, and the last one
    // dropped.
    private readonly Dictionary<Bytes, (int Left, Framework Framework, Call? Lost)> _repeated = [];

    // Reported in Yelp/task_processing#43 and d2iq-archive/usi#88.
    public override FaultDefinition Definition => new()
    {
        Id = "update.duplicate",
        Rank = 5,
        Title = "A status update is duplicated",
        Keywords = "at least once, redelivery, idempotency, duplicate messages",
        Target = FaultTargetKind.Event,
        Does = "An UPDATE is sent again with the same uuid. By default this happens even after its "
            + "ACKNOWLEDGE, as if that was lost between master and agent.",
        Must = "Handle updates idempotently, and acknowledge every copy.",
        Heals = FaultCatalogue.OnlyStops,
        Parameters = [Copies, Spacing, AfterAck, TerminalOnly, Stale],
        Ignored = [.. IgnoredParameters.AfterHealing(Spacing)],
    };

    public override bool MayLinger => _repeated.Count > 0;

    /// <summary>Whether the fault duplicates updates by losing their acknowledgements.</summary>
    private bool LosesAcknowledgements =>
        Value(AfterAck) && !Value(Stale) && Simulator.Options.RequireAcknowledgement;

    public override void Heal()
    {
        foreach (var (_, framework, lostCall) in _repeated.Values.ToArray())
        {
            if (lostCall is not null && framework.IsConnected)
            {
                SchedulerCalls.Dispatch(CallType.Acknowledge, lostCall, framework, Simulator);
            }
        }

        _repeated.Clear();
    }

    public CallVerdict OnCall(Framework framework, Call call)
    {
        if (call.Acknowledge is not { } acknowledge
            || !_repeated.TryGetValue(acknowledge.Uuid, out var repeated))
        {
            return CallVerdict.Pass;
        }

        if (repeated.Left == 0)
        {
            _repeated.Remove(acknowledge.Uuid);
            return CallVerdict.Pass;
        }

        _repeated[acknowledge.Uuid] = (Left: repeated.Left - 1, framework, Lost: call);
        if (framework.Tasks.TryGet(acknowledge.TaskId, out var task))
        {
            var pause = Draw(Spacing, FaultSubject.Of(task));
            Simulator.StatusUpdateManager.Hold(task);
            After(pause, () => Repeat(task, acknowledge));
        }

        return CallVerdict.Drop;
    }

    protected override EventVerdict OnUpdate(
        Framework framework, Event message, TaskStatusInfo status)
    {
        // Updates from the master have no uuid and are never resent. The fault's duplicates are not
        // duplicated again.
        var isSentOnce = status.Uuid is null && Simulator.Options.RequireAcknowledgement;
        var isCopy = status.Uuid is { } uuid && _repeated.ContainsKey(uuid);
        var isExcluded = Value(TerminalOnly) && !status.State.IsTerminal();
        var subject = SubjectOf(framework, status);
        if (isSentOnce || isCopy || isExcluded || !TryFire(subject))
        {
            return EventVerdict.Pass(message);
        }

        if (LosesAcknowledgements && status.Uuid is { } repeatedUuid)
        {
            if (_repeated.Count >= RepeatedMax)
            {
                // Bound the table of duplicated updates, which grows only if the framework does not
                // acknowledge.
                _repeated.Clear();
            }

            // Drop one acknowledgement for each extra copy of the update, since each makes the
            // agent resend it.
            _repeated[repeatedUuid] = (Left: Value(Copies) - 1, framework, Lost: null);
        }
        else
        {
            SendCopies(framework, message, status, subject);
        }

        return EventVerdict.Pass(message);
    }

    /// <summary>The agent resends an update whose acknowledgement it did not get.</summary>
    private void Repeat(ClusterTask task, AcknowledgeCall acknowledge)
    {
        if (task.Agent.IsReachable && task.Updates?.InFlight.Uuid == acknowledge.Uuid)
        {
            Simulator.StatusUpdateManager.ResumeSending(task);
        }
    }

    private void SendCopies(
        Framework framework, Event message, TaskStatusInfo status, in FaultSubject subject)
    {
        var delay = TimeSpan.Zero;
        var task = TaskOf(framework, status);
        for (var copy = 1; copy < Value(Copies); copy++)
        {
            delay += Draw(Spacing, subject);
            After(delay, () =>
            {
                // An update without a uuid counts as unacknowledged while no other is in flight.
                var uuidInFlight = task?.Updates?.InFlight.Uuid;
                var isUnacknowledged = uuidInFlight == status.Uuid;
                if (Value(AfterAck) || isUnacknowledged)
                {
                    Simulator.SendWithoutFaults(framework, message);
                }
            });
        }
    }
}
