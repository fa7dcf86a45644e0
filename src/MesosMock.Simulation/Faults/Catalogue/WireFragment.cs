namespace MesosMock.Simulation.Faults;

internal sealed class WireFragment : Fault, IStreamFault
{
    private static readonly TypedParameter<StreamSplit> Split = Parameter.Choice(
        "split", StreamSplit.Bytes, "Where records are split.");

    private static readonly TypedParameter<int> Size = Parameter.Integer(
        "size", byDefault: 1, min: 1, max: 1_000_000, "With split = bytes: bytes per chunk.");

    private static readonly TypedParameter<int> Coalesce = Parameter.Integer(
        "coalesce", byDefault: 1, min: 1, max: 10_000, "Records per chunk.");

    private static readonly TypedParameter<DurationDistribution> Gap = Parameter.Duration(
        "gap", "0s", "Real time between two chunks of a record.");

    // Reported in mesos/mesos-go#329 and MESOS-5943.
    public override FaultDefinition Definition => new()
    {
        Id = "wire.fragment",
        Rank = 22,
        Title = "RecordIO records are split across HTTP chunks",
        Keywords = "fragmentation, partial read, short read, chunked encoding",
        Target = FaultTargetKind.Framework,
        Does = "Records are split into chunks at any byte, or several records share a chunk. Both "
            + "are legal.",
        Must = "Decode RecordIO incrementally, however many bytes one read returns.",
        Heals = "Each record is one chunk again, also on open streams.",
        Evidence = ["Mesos's own decoder once failed if a read ended inside a request"],
        Parameters = [Split, Size, Coalesce, Gap],
        Ignored =
        [
            IgnoredParameters.With(Split, split => split != StreamSplit.Bytes, Size),
            IgnoredParameters.With(Split, split => split == StreamSplit.None, Gap),
        ],
    };

    public override bool MayLinger => true;

    public override void Heal() => Simulator.Faults.Shapes.Clear(Rule);

    public void OnStream(Framework framework)
    {
        var subject = FaultSubject.Of(framework);
        if (TryFire(subject))
        {
            var gap = Draw(Gap, subject);
            var stream = framework.StreamId!; // the framework is connected
            Simulator.Faults.Shapes.Set(stream, Rule, shape => shape with
            {
                Split = Value(Split),
                PieceBytes = Value(Size),
                Coalesce = Value(Coalesce),
                PieceGap = gap,
            });
        }
    }
}
