namespace MesosMock.Simulation.Faults;

/// <summary>Event streams that the master treats as ended, but whose connections stay open and
/// silent.</summary>
internal sealed class AbandonedStreams
{
    private readonly List<string> _open = [];

    public bool HasAny => _open.Count > 0;

    public void Abandon(string stream, Simulator simulator)
    {
        _open.Add(stream);
        simulator.Emit(new Effect.Shape(
            stream, StreamShape.Usual with { IsSilent = true, Discards = true }));
        simulator.Frameworks.OnStreamClosed(stream);
    }

    public void Close(string stream, Simulator simulator)
    {
        if (_open.Remove(stream))
        {
            simulator.Emit(new Effect.Cut(stream, StreamCut.Fin));
        }
    }

    public void CloseAll(Simulator simulator)
    {
        foreach (var stream in _open.ToArray())
        {
            Close(stream, simulator);
        }
    }
}
