using MesosMock.Protocol;
using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Simulation.Faults;

internal sealed class UpdateAfterTerminal : UpdateFault
{
    private static readonly TypedParameter<TaskState> State = Parameter.Choice(
        "state", TaskState.Running, "What it is reported as.");

    private static readonly TypedParameter<DurationDistribution> AfterTime = Parameter.Duration(
        "after", "5s", "Time from the end to that report.");

    private static readonly TypedParameter<bool> NewUuid = Parameter.Flag(
        "new_uuid", true, "Whether it has a uuid of its own; else the one of the end.");

    public override FaultDefinition Definition => new()
    {
        Id = "update.after-terminal",
        Rank = 29,
        Title = "An update after the end",
        Target = FaultTargetKind.Event,
        Does = "After its terminal update a task is reported once more, running or with another "
            + "end. The master's own records stay as they were.",
        Must = "Acknowledge it, and ignore it or treat the task as unknown; never count it twice.",
        Heals = "No more late updates are sent.",
        Evidence = ["d2iq-archive/marathon#3924", "src/tests/partition_tests.cpp"],
        Parameters = [State, AfterTime, NewUuid],
    };

    protected override EventVerdict OnUpdate(
        Framework framework, Event message, TaskStatusInfo status)
    {
        var subject = SubjectOf(framework, status);
        if (status.State.IsTerminal()
            && status.Reason != TaskStatusReason.Reconciliation
            && Fires(subject))
        {
            var uuid = Value(NewUuid) && status.Uuid is not null
                ? Simulator.Random.Uuid(Rule.Key, subject.Key, Rule.Fired)
                : status.Uuid;
            After(Draw(AfterTime, subject), () => SendAgain(framework, status, uuid));
        }

        return EventVerdict.Pass(message);
    }

    private void SendAgain(Framework framework, TaskStatusInfo status, Bytes? uuid) =>
        Simulator.SendWithoutFaults(framework, With(status with
        {
            State = Value(State),
            Message = null,
            Reason = null,
            Timestamp = Simulator.Now.UnixSeconds,
            Uuid = uuid,
        }));
}
