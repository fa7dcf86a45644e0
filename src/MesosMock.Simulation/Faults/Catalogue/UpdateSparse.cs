using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Simulation.Faults;

internal sealed class UpdateSparse : UpdateFault
{
    private static readonly TypedParameter<IReadOnlyList<FieldKind>> Omit =
        Parameter.Choices<FieldKind>("omit", "", "Which fields are left out.");

    private static readonly TypedParameter<bool> EmptyStrings = Parameter.Flag(
        "empty_strings", false, "Whether texts are there and empty instead of missing.");

    public override FaultDefinition Definition => new()
    {
        Id = "update.sparse",
        Rank = 21,
        Title = "Updates that are legal but minimal",
        Target = FaultTargetKind.Event,
        Does = "Optional fields of an UPDATE are left out. An update without its uuid needs no "
            + "acknowledgement, so the next one follows without it.",
        Must = "Not rely on optional fields, and not acknowledge an update without a uuid.",
        Heals = "Later updates are complete.",
        Evidence = ["mesos/mesos-go#156", "mesos/kafka#159"],
        Parameters = [Omit, EmptyStrings],
    };

    private enum FieldKind
    {
        AgentId,
        Uuid,
        Reason,
        Message,
        Timestamp,
        ExecutorId,
        ContainerStatus,
        Labels,
    }

    protected override EventVerdict OnUpdate(
        Framework framework, Event message, TaskStatusInfo status)
    {
        if (!Fires(SubjectOf(framework, status)))
        {
            return EventVerdict.Pass(message);
        }

        if (status is { Uuid: { } uuid, AgentId: { } agentId } && Includes(Omit, FieldKind.Uuid))
        {
            After(TimeSpan.Zero, () => Acknowledge(framework, new()
            {
                AgentId = agentId,
                TaskId = status.TaskId,
                Uuid = uuid,
            }));
        }

        return EventVerdict.Pass(With(Enum.GetValues<FieldKind>()
            .Where(field => Includes(Omit, field))
            .Aggregate(status, Without)));
    }

    private TaskStatusInfo Without(TaskStatusInfo status, FieldKind field) => field switch
    {
        FieldKind.AgentId => status with { AgentId = null },
        FieldKind.Uuid => status with { Uuid = null },
        FieldKind.Reason => status with { Reason = null },
        FieldKind.Message => status with { Message = Value(EmptyStrings) ? "" : null },
        FieldKind.Timestamp => status with { Timestamp = null },
        FieldKind.ExecutorId => status with { ExecutorId = null },
        FieldKind.ContainerStatus => status with { ContainerStatus = null },
        _ => status with { Labels = null },
    };

    private void Acknowledge(Framework framework, AcknowledgeCall acknowledge)
    {
        if (framework.IsConnected)
        {
            SchedulerCalls.Dispatch(
                CallType.Acknowledge,
                new()
                {
                    FrameworkId = framework.Id,
                    Type = CallType.Acknowledge,
                    Acknowledge = acknowledge,
                },
                framework,
                Simulator);
        }
    }
}
