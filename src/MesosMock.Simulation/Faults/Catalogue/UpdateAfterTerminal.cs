using MesosMock.Protocol;
using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Simulation.Faults;

internal sealed class UpdateAfterTerminal : UpdateFault
{
    private static readonly TypedParameter<TaskState> State = Parameter.Choice(
        "state", TaskState.Running, "The task state of the late update.");

    private static readonly TypedParameter<DurationDistribution> AfterTime = Parameter.Duration(
        "after", "5s", "Time from the terminal update to the late one.");

    private static readonly TypedParameter<bool> NewUuid = Parameter.Flag(
        "new_uuid", byDefault: true, "If false, the late update has the uuid of the terminal one.");

    // Reported in d2iq-archive/marathon#3924.
    public override FaultDefinition Definition => new()
    {
        Id = "update.after-terminal",
        Rank = 29,
        Title = "A status update follows the terminal one",
        Keywords = "late update, stale update, resurrection",
        Target = FaultTargetKind.Event,
        Does = "After its terminal update, a task gets one more update, as running or with another "
            + "state. The master's own state does not change.",
        Must = "Acknowledge the update. Ignore it or treat the task as unknown, but never count "
            + "the task twice.",
        Heals = "Pending late updates are cancelled.",
        Evidence = ["src/tests/partition_tests.cpp"],
        Parameters = [State, AfterTime, NewUuid],
        Ignored = [.. IgnoredParameters.AfterHealing(AfterTime)],
    };

    protected override EventVerdict OnUpdate(
        Framework framework, Event message, TaskStatusInfo status)
    {
        var subject = SubjectOf(framework, status);
        if (status.State.IsTerminal()
            && status.Reason != TaskStatusReason.Reconciliation
            && TryFire(subject))
        {
            var uuid = Value(NewUuid) && status.Uuid is not null
                ? Simulator.Random.Uuid(Rule.Key, subject.Key, Rule.Fired)
                : status.Uuid;
            After(Draw(AfterTime, subject), () => SendAgain(framework, status, uuid));
        }

        return EventVerdict.Pass(message);
    }

    private void SendAgain(Framework framework, TaskStatusInfo status, Bytes? uuid)
    {
        var lateStatus = status with
        {
            State = Value(State),
            Message = null,
            Reason = null,
            Timestamp = Simulator.Now.UnixSeconds,
            Uuid = uuid,
        };
        Simulator.SendWithoutFaults(framework, ToEvent(lateStatus));
    }
}
