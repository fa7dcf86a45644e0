using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Simulation.Faults;

internal sealed class FrameworkAmnesiaProbe : Fault, IEventFault
{
    private static readonly TypedParameter<CutKind> Cut = Parameter.Choice(
        "cut", CutKind.AfterSubscribed, "When the stream closes.");

    private static readonly TypedParameter<int> Bytes = Parameter.Integer(
        "bytes",
        byDefault: 10,
        min: 1,
        max: 1_000_000,
        "With after-bytes: the bytes of SUBSCRIBED that are sent.");

    private string? _closingStreamId;

    // Reported in mesos/chronos#520 and d2iq-archive/marathon#793.
    public override FaultDefinition Definition => new()
    {
        Id = "framework.amnesia-probe",
        Rank = 11,
        Title = "The event stream closes around SUBSCRIBED",
        Keywords = "lost framework id, duplicate registration",
        Target = FaultTargetKind.Framework,
        Does = "The master registers the framework, but the stream closes before, during or right "
            + "after SUBSCRIBED. The next SUBSCRIBE shows whether the framework has stored its id.",
        Must = "Store the id before you launch anything, and subscribe again with it.",
        Heals = FaultCatalogue.OnlyStops,
        Parameters = [Cut, Bytes],
        Ignored = [IgnoredParameters.With(Cut, cut => cut != CutKind.AfterBytes, Bytes)],
    };

    public override Blocks BlocksWhenFiring => Blocks.All;

    private enum CutKind
    {
        BeforeSubscribed,
        AfterBytes,
        AfterSubscribed,
    }

    public EventVerdict OnEvent(Framework framework, Event message)
    {
        if (framework.StreamId == _closingStreamId)
        {
            return EventVerdict.Drop;
        }

        if (message.Type != EventType.Subscribed || !TryFire(FaultSubject.Of(framework)))
        {
            return EventVerdict.Pass(message);
        }

        var stream = framework.StreamId;
        _closingStreamId = stream;
        After(TimeSpan.Zero, () => BreakOff(framework, stream));
        return Value(Cut) switch
        {
            CutKind.BeforeSubscribed => EventVerdict.Drop,
            CutKind.AfterBytes => new EventVerdict(
                message,
                new RecordDamage(RecordDamageKind.Truncated, Place: 0) { Bytes = Value(Bytes) }),
            _ => EventVerdict.Pass(message),
        };
    }

    private void BreakOff(Framework framework, string? stream)
    {
        if (framework.StreamId == stream)
        {
            Simulator.Frameworks.Cut(framework, StreamCut.Fin);
        }
    }
}
