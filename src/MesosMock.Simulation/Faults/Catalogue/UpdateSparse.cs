using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Simulation.Faults;

internal sealed class UpdateSparse : UpdateFault
{
    private static readonly TypedParameter<IReadOnlyList<FieldKind>> Omit =
        Parameter.Choices<FieldKind>(
            "omit", "", "The fields to leave out; data only if it is named.");

    private static readonly TypedParameter<bool> EmptyStrings = Parameter.Flag(
        "empty_strings", byDefault: false, "Whether message is empty instead of missing.");

    // Reported in mesos/mesos-go#156 and mesos/kafka#159.
    public override FaultDefinition Definition => new()
    {
        Id = "update.sparse",
        Rank = 21,
        Title = "Status updates lack optional fields",
        Keywords = "missing fields, null pointer, optional fields",
        Target = FaultTargetKind.Event,
        Does = "An UPDATE lacks optional fields. An update without a uuid needs no "
            + "acknowledgement, so the next update does not wait for one.",
        Must = "Do not rely on optional fields, and do not acknowledge an update without a uuid.",
        Heals = FaultCatalogue.OnlyStops,
        Parameters = [Omit, EmptyStrings],
        Ignored =
        [
            IgnoredParameters.With(
                Omit,
                fields => fields.Count > 0 && !fields.Contains(FieldKind.Message),
                EmptyStrings),
        ],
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
        Data,
    }

    protected override EventVerdict OnUpdate(
        Framework framework, Event message, TaskStatusInfo status)
    {
        if (!TryFire(SubjectOf(framework, status)))
        {
            return EventVerdict.Pass(message);
        }

        if (status is { Uuid: { } uuid, AgentId: { } agentId } && Includes(Omit, FieldKind.Uuid))
        {
            var acknowledge = new AcknowledgeCall
            {
                AgentId = agentId,
                TaskId = status.TaskId,
                Uuid = uuid,
            };
            After(TimeSpan.Zero, () => Acknowledge(framework, acknowledge));
        }

        var sparse = status;
        foreach (var field in Enum.GetValues<FieldKind>())
        {
            if (Omits(field))
            {
                sparse = Without(sparse, field);
            }
        }

        return EventVerdict.Pass(ToEvent(sparse));
    }

    /// <summary>Whether the fault omits a field of a status update. "All fields" excludes
    /// <c>data</c>, which may be a task's only result.</summary>
    private bool Omits(FieldKind field) =>
        field == FieldKind.Data ? Value(Omit).Contains(field) : Includes(Omit, field);

    private TaskStatusInfo Without(TaskStatusInfo status, FieldKind field) => field switch
    {
        FieldKind.AgentId => status with { AgentId = null },
        FieldKind.Uuid => status with { Uuid = null },
        FieldKind.Reason => status with { Reason = null },
        FieldKind.Message => status with { Message = Value(EmptyStrings) ? "" : null },
        FieldKind.Timestamp => status with { Timestamp = null },
        FieldKind.ExecutorId => status with { ExecutorId = null },
        FieldKind.ContainerStatus => status with { ContainerStatus = null },
        FieldKind.Data => status with { Data = null },
        _ => status with { Labels = null },
    };

    private void Acknowledge(Framework framework, AcknowledgeCall acknowledge)
    {
        if (framework.IsConnected)
        {
            SchedulerCalls.Dispatch(
                CallType.Acknowledge,
                new Call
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
