using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Simulation.Emulation;

/// <summary>Streams that end inside the simulator; nothing on them is sent out.</summary>
internal sealed class InternalStreams
{
    private readonly Dictionary<string, BackgroundFramework?> _streams = [];

    /// <summary>Opens a stream.</summary>
    /// <param name="streamId">The stream's id.</param>
    /// <param name="reader">The stream's reader; null for none.</param>
    public void Open(string streamId, BackgroundFramework? reader) =>
        _streams.Add(streamId, reader);

    /// <summary>Delivers an event if it is for one of these streams.</summary>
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
