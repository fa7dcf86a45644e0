using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Simulation.Faults;

internal sealed class ConnSilent : Fault, IActiveFault, ICallFault
{
    private static readonly TypedParameter<DurationDistribution?> For = Parameter.DurationOrNever(
        "for", "120s", "How long the stream is silent.");

    private static readonly TypedParameter<DirectionKind> Direction = Parameter.Choice(
        "direction", DirectionKind.Events, "Whether events stop, calls hang, or both.");

    private static readonly TypedParameter<HeartbeatKind> Heartbeats = Parameter.Choice(
        "heartbeats", HeartbeatKind.Drop, "Whether heartbeats are still sent.");

    private static readonly TypedParameter<EventKind> Events = Parameter.Choice(
        "events", EventKind.Buffer, "Whether events arrive after the silence, or never.");

    private readonly HashSet<string> _silent = [];

    // Reported in douban/pymesos#93.
    public override FaultDefinition Definition => new()
    {
        Id = "conn.silent",
        Rank = 4,
        Title = "The event stream stays open but is silent",
        Keywords = "half-open connection, missed heartbeats, firewall timeout",
        Target = FaultTargetKind.Framework,
        Does = "The connection is half-open: the stream stays open, but carries no events and no "
            + "heartbeats. By default, calls are still answered.",
        Must = "After five missed heartbeats, subscribe again with the same id on a new "
            + "connection.",
        Heals = "Buffered events arrive at once.",
        Evidence = ["docs/scheduler-http-api.md, Network partitions"],
        Parameters = [For, Direction, Heartbeats, Events],
        Ignored =
        [
            IgnoredParameters.With(
                Direction, direction => direction == DirectionKind.Calls, Heartbeats, Events),
            .. IgnoredParameters.AfterHealing(For),
        ],
    };

    public override bool MayLinger => Simulator.FrameworkTable.Known.Any(
        framework => framework.StreamId is { } stream && _silent.Contains(stream));

    public override bool HasStepsLeft => MayLinger;

    public override Blocks BlocksNow(Framework framework) =>
        framework.StreamId is { } stream && _silent.Contains(stream)
            ? Blocks.Events
            : Blocks.Nothing;

    private enum DirectionKind
    {
        Events,
        Calls,
        Both,
    }

    private enum HeartbeatKind
    {
        Drop,
        Keep,
    }

    private enum EventKind
    {
        Buffer,
        Discard,
    }

    public override void Heal()
    {
        _silent.Clear();
        Simulator.Faults.Shapes.Clear(Rule);
    }

    public bool CanAct(in FaultSubject target) =>
        target.Framework is { StreamId: { } stream } && !_silent.Contains(stream);

    public void Act(in FaultSubject target)
    {
        var stream = target.Framework!.StreamId!; // CanAct checked it
        _silent.Add(stream);
        if (Value(Direction) is DirectionKind.Events or DirectionKind.Both)
        {
            Simulator.Faults.Shapes.Set(stream, Rule, shape => shape with
            {
                IsSilent = true,
                KeepsHeartbeats = Value(Heartbeats) == HeartbeatKind.Keep,
                Discards = Value(Events) == EventKind.Discard,
            });
        }

        After(DrawOrNever(For, target), () => EndSilence(stream));
    }

    public CallVerdict OnCall(Framework framework, Call call)
    {
        var stream = framework.StreamId!; // only a subscribed framework's calls get here
        var affectsCalls = Value(Direction) is DirectionKind.Calls or DirectionKind.Both;
        var hangs = affectsCalls && _silent.Contains(stream);
        return hangs ? CallVerdict.Answer(FaultReplies.NoAnswer) : CallVerdict.Pass;
    }

    private void EndSilence(string stream)
    {
        _silent.Remove(stream);
        Simulator.Faults.Shapes.Clear(stream, Rule);
    }
}
