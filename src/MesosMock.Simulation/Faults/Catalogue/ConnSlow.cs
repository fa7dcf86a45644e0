namespace MesosMock.Simulation.Faults;

internal sealed class ConnSlow : Fault, IStreamFault
{
    private static readonly TypedParameter<DurationDistribution> Latency = Parameter.Duration(
        "latency", "1s", "Delay of each record, in real time.");

    private static readonly TypedParameter<DurationDistribution> Jitter = Parameter.Duration(
        "jitter", "0.5s", "Largest random deviation from that delay.");

    private static readonly TypedParameter<int> Rate = Parameter.Integer(
        "rate", byDefault: 0, min: 0, max: int.MaxValue, "Bytes per second; 0 for no limit.");

    private static readonly TypedParameter<int> Dribble = Parameter.Integer(
        "dribble",
        byDefault: 0,
        min: 0,
        max: 1_000_000,
        "Bytes per piece of a record; 0 for whole records.");

    private static readonly TypedParameter<DurationDistribution> DribbleGap = Parameter.Duration(
        "dribble_gap", "100ms", "Real time between two pieces.");

    private static readonly TypedParameter<DurationDistribution> HeartbeatLate = Parameter.Duration(
        "heartbeat_late", "0s", "Extra delay of heartbeats, in real time.");

    // Reported in d2iq-archive/marathon#4512.
    public override FaultDefinition Definition => new()
    {
        Id = "conn.slow",
        Rank = 42,
        Title = "The stream is slow",
        Keywords = "latency, lag, delay, slow network, low bandwidth, congestion",
        Target = FaultTargetKind.Framework,
        Does = "Events arrive late, at a low rate, or a few bytes at a time.",
        Must = "Keep the connection until five heartbeats are missed, and do not block on a "
            + "half-read record.",
        Heals = "Delayed bytes arrive at once, also on open streams.",
        Evidence = ["docs/scheduler-http-api.md"],
        Parameters = [Latency, Jitter, Rate, Dribble, DribbleGap, HeartbeatLate],
        Ignored = [IgnoredParameters.With(Dribble, bytes => bytes == 0, DribbleGap)],
    };

    public override bool MayLinger => true;

    public override void Heal() => Simulator.Faults.Shapes.Clear(Rule);

    public void OnStream(Framework framework)
    {
        var subject = FaultSubject.Of(framework);
        if (!TryFire(subject))
        {
            return;
        }

        var latency = Draw(Latency, subject);
        var jitter = Draw(Jitter, subject);
        var gap = Draw(DribbleGap, subject);
        var late = Draw(HeartbeatLate, subject);
        var stream = framework.StreamId!; // the framework is connected
        Simulator.Faults.Shapes.Set(stream, Rule, SlowDown);

        StreamShape SlowDown(StreamShape shape)
        {
            shape = shape with { Latency = latency, Jitter = jitter, HeartbeatDelay = late };
            if (Value(Rate) > 0)
            {
                shape = shape with { BytesPerSecond = Value(Rate) };
            }

            if (Value(Dribble) > 0)
            {
                shape = shape with
                {
                    Split = StreamSplit.Bytes,
                    PieceBytes = Value(Dribble),
                    PieceGap = gap,
                };
            }

            return shape;
        }
    }
}
