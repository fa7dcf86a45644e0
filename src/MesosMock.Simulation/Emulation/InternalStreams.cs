using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Simulation.Emulation;

/// <summary>Event streams of frameworks that run inside the simulator; their events never reach the
/// network.</summary>
internal sealed class InternalStreams
{
    private readonly Dictionary<string, BackgroundFramework?> _streams = [];

    /// <summary>Opens an event stream for a framework inside the simulator.</summary>
    /// <param name="streamId">The stream's id.</param>
    /// <param name="reader">The stream's reader; null for none.</param>
    public void Open(string streamId, BackgroundFramework? reader) =>
        _streams.Add(streamId, reader);

    /// <summary>Delivers an event if its stream belongs to a framework inside the
    /// simulator.</summary>
    public bool TryReceive(string streamId, Event message)
    {
        if (_streams.Count == 0 || !_streams.TryGetValue(streamId, out var reader))
        {
            return false;
        }

        reader?.Receive(message);
        return true;
    }

    public bool Contains(string streamId) => _streams.ContainsKey(streamId);

    public bool Forget(string streamId) => _streams.Remove(streamId);
}
