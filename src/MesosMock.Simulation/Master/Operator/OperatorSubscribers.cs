using MesosMock.Protocol.V1.Master;

namespace MesosMock.Simulation.Master;

/// <summary>
/// The operators' open streams, oldest first; limited (src/master/master.cpp, Master::subscribe).
/// </summary>
internal sealed class OperatorSubscribers(Simulator simulator)
{
    private readonly LinkedDictionary<string, string> _streams = new();

    public int Count => _streams.Count;

    /// <summary>Adds an operator's event stream. If there are too many, the oldest ends after the
    /// new one has begun.</summary>
    public void Add(string streamId)
    {
        simulator.SendSnapshot(streamId);
        if (_streams.Count == simulator.Options.OperatorStreamsMax)
        {
            var oldest = _streams.First!; // there is at least one
            simulator.Note("Reached the maximum number of operator event stream subscribers "
                + $"({simulator.Options.OperatorStreamsMax}) so the oldest connection ({oldest}) "
                + "will be closed");
            _streams.Remove(oldest);
            simulator.EndStream(oldest);
        }

        _streams.Add(streamId, streamId);
    }

    public void EndAll()
    {
        foreach (var stream in _streams)
        {
            simulator.EndStream(stream);
        }

        _streams.Clear();
    }

    public void Publish(Event message) => simulator.Emit(new Effect.Publish(message));

    /// <summary>Publishes an event about a task, which the ACLs may hide from some
    /// operators.</summary>
    public void Publish(Event message, ClusterTask task)
    {
        if (simulator.Authorizer is not null)
        {
            ViewRights.Attribute(message, task);
        }

        Publish(message);
    }

    /// <summary>Removes an operator's event stream from the subscribers; other streams are
    /// ignored.</summary>
    public void Remove(string streamId) => _streams.Remove(streamId);
}
