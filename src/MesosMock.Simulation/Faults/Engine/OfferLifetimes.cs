namespace MesosMock.Simulation.Faults;

/// <summary>Tells whether a fault rescinds offers so soon that no framework can be asked to use
/// them.</summary>
internal sealed class OfferLifetimes
{
    // A framework may need this much real time to answer an offer.
    private static readonly TimeSpan AnswerTime = TimeSpan.FromMilliseconds(500);

    /// <summary>What the fault blocks, judged by the newest offer that it has hit.</summary>
    public Blocks Blocks { get; private set; }

    /// <returns>The lifetime.</returns>
    public TimeSpan Note(TimeSpan lifetime, Simulator simulator)
    {
        Blocks = lifetime < AnswerTime * simulator.Clock.Speed ? Blocks.Launches : Blocks.Nothing;
        return lifetime;
    }
}
