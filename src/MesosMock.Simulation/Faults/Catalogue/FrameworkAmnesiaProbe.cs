using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Simulation.Faults;

internal sealed class FrameworkAmnesiaProbe : Fault, IEventFault
{
    private static readonly TypedParameter<CutKind> Cut = Parameter.Choice(
        "cut", CutKind.AfterSubscribed, "When the stream breaks off.");

    private static readonly TypedParameter<int> Bytes = Parameter.Integer(
        "bytes", 10, 1, 1_000_000, "How much of SUBSCRIBED gets through with after-bytes.");

    private string? _doomed;

    public override FaultDefinition Definition => new()
    {
        Id = "framework.amnesia-probe",
        Rank = 11,
        Title = "The stream breaks off while the framework learns its id",
        Target = FaultTargetKind.Framework,
        Does = "The master registers the framework, and the stream closes before, during or right "
            + "after SUBSCRIBED. The next SUBSCRIBE shows whether the framework has stored its id.",
        Must = "Store the id before anything is launched, and subscribe again with it.",
        Heals = "Later subscriptions are left alone.",
        Evidence = ["mesos/chronos#520", "d2iq-archive/marathon#793"],
        Parameters = [Cut, Bytes],
    };

    private enum CutKind
    {
        BeforeSubscribed,
        AfterBytes,
        AfterSubscribed,
    }

    public EventVerdict OnEvent(Framework framework, Event message)
    {
        if (framework.StreamId == _doomed)
        {
            return EventVerdict.Drop;
        }

        if (message.Type != EventType.Subscribed || !Fires(FaultSubject.Of(framework)))
        {
            return EventVerdict.Pass(message);
        }

        var stream = _doomed = framework.StreamId;
        After(TimeSpan.Zero, () => BreakOff(framework, stream));
        return Value(Cut) switch
        {
            CutKind.BeforeSubscribed => EventVerdict.Drop,
            CutKind.AfterBytes => new(
                message, new(RecordDamageKind.Truncated, 0) { Bytes = Value(Bytes) }),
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
