using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Simulation.Faults;

internal sealed class WireUnknown : Fault, IEventFault
{
    private static readonly TypedParameter<UnknownKind> Kind = Parameter.Choice(
        "kind", UnknownKind.Field, "The unexpected part.");

    private static readonly TypedParameter<IReadOnlyList<EventType>> Events =
        Parameter.Choices<EventType>("event", "", "The event types to affect.");

    // Reported in mantl/mantl#995 and DataBiosphere/toil#1630.
    public override FaultDefinition Definition => new()
    {
        Id = "wire.unknown",
        Rank = 40,
        Title = "Events have unknown fields or types",
        Keywords = "version skew, forward compatibility, upgrade",
        Target = FaultTargetKind.Event,
        Does = "An event has an unknown field or a null value, or follows an event of an unknown "
            + "type. Null values are sent in JSON only.",
        Must = "Ignore unknown fields and events.",
        Heals = FaultCatalogue.OnlyStops,
        Parameters = [Kind, Events],
    };

    private enum UnknownKind
    {
        Field,
        EventType,
        Null,
    }

    public EventVerdict OnEvent(Framework framework, Event message)
    {
        var type = message.Type ?? EventType.Unknown;
        if (!Includes(Events, type) || !TryFire(FaultSubject.Of(framework, message)))
        {
            return EventVerdict.Pass(message);
        }

        if (Value(Kind) != UnknownKind.EventType)
        {
            var damage = Value(Kind) == UnknownKind.Null
                ? RecordDamageKind.NullField
                : RecordDamageKind.UnknownField;
            return new EventVerdict(message, new RecordDamage(damage, Place: 0));
        }

        // Send an extra heartbeat, whose bytes are altered into an event of an unknown type.
        Simulator.SendWithoutFaults(
            framework,
            new Event { Type = EventType.Heartbeat },
            new RecordDamage(RecordDamageKind.UnknownType, Place: 0));
        return EventVerdict.Pass(message);
    }
}
