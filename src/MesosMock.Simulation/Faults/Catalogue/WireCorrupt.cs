using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Simulation.Faults;

internal sealed class WireCorrupt : Fault, IEventFault
{
    private static readonly TypedParameter<CorruptionKind> Kind = Parameter.Choice(
        "kind", CorruptionKind.Length, "The kind of corruption.");

    private static readonly TypedParameter<IReadOnlyList<EventType>> Events =
        Parameter.Choices<EventType>("event", "", "The event types to affect.");

    private string? _closingStreamId;

    // Reported in mesos/mesos-go#329 and Shopify/toxiproxy#451.
    public override FaultDefinition Definition => new()
    {
        Id = "wire.corrupt",
        Rank = 41,
        Title = "A RecordIO record is corrupt",
        Keywords = "corruption, malformed message, garbage, parse error, truncated record",
        Target = FaultTargetKind.Event,
        Does = "A record has a wrong or unreadable length, a body that is not a message, invalid "
            + "UTF-8 or a flipped bit. Or the connection ends inside a record.",
        Must = "Close the stream and subscribe again, without a crash or a busy loop.",
        Heals = FaultCatalogue.OnlyStops,
        Parameters = [Kind, Events],
    };

    public override Blocks BlocksWhenFiring => Blocks.All;

    private enum CorruptionKind
    {
        Length,
        Digits,
        Json,
        Utf8,
        Bitflip,
        Truncate,
    }

    public EventVerdict OnEvent(Framework framework, Event message)
    {
        if (framework.StreamId == _closingStreamId)
        {
            return EventVerdict.Drop;
        }

        var type = message.Type ?? EventType.Unknown;
        var subject = FaultSubject.Of(framework, message);
        if (!Includes(Events, type) || !TryFire(subject))
        {
            return EventVerdict.Pass(message);
        }

        if (Value(Kind) == CorruptionKind.Truncate)
        {
            // After the truncated RecordIO record, nothing more is sent before the connection
            // closes.
            _closingStreamId = framework.StreamId;
            After(TimeSpan.Zero, () => Simulator.Frameworks.Cut(framework, StreamCut.Fin));
        }

        var place = Rule.Draw("place", subject.MessageKey);
        return new EventVerdict(message, new RecordDamage(DamageOf(Value(Kind)), place));
    }

    private static RecordDamageKind DamageOf(CorruptionKind kind) => kind switch
    {
        CorruptionKind.Length => RecordDamageKind.WrongLength,
        CorruptionKind.Digits => RecordDamageKind.LengthNotDigits,
        CorruptionKind.Json => RecordDamageKind.BrokenBody,
        CorruptionKind.Utf8 => RecordDamageKind.BrokenText,
        CorruptionKind.Bitflip => RecordDamageKind.BitFlip,
        _ => RecordDamageKind.Truncated,
    };
}
