using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Simulation.Faults;

internal sealed class TimeSkew : UpdateFault
{
    private static readonly TypedParameter<DurationDistribution> Offset = Parameter.Duration(
        "offset", "1h", "The error of the timestamp.");

    private static readonly TypedParameter<DirectionKind> Direction = Parameter.Choice(
        "direction", DirectionKind.Past, "The kind of error.");

    public override FaultDefinition Definition => new()
    {
        Id = "time.skew",
        Rank = 57,
        Title = "Timestamps are wrong",
        Keywords = "clock skew, clock drift, NTP",
        Target = FaultTargetKind.Event,
        Does = "The timestamp of an UPDATE is in the past, in the future, or missing.",
        Must = "Do not order updates by timestamp, and tolerate a missing timestamp.",
        Heals = FaultCatalogue.OnlyStops,
        Evidence = ["docs/task-state-reasons.md"],
        Parameters = [Offset, Direction],
        Ignored =
        [
            IgnoredParameters.With(
                Direction, direction => direction == DirectionKind.Missing, Offset),
        ],
    };

    private enum DirectionKind
    {
        Past,
        Future,
        Missing,
    }

    protected override EventVerdict OnUpdate(
        Framework framework, Event message, TaskStatusInfo status)
    {
        var subject = SubjectOf(framework, status);
        if (!TryFire(subject))
        {
            return EventVerdict.Pass(message);
        }

        var seconds = Draw(Offset, subject).TotalSeconds;
        var timestamp = Value(Direction) switch
        {
            DirectionKind.Past => status.Timestamp - seconds,
            DirectionKind.Future => status.Timestamp + seconds,
            _ => null,
        };
        return EventVerdict.Pass(ToEvent(status with { Timestamp = timestamp }));
    }
}
