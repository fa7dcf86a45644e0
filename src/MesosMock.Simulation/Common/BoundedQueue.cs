using System.Collections;

namespace MesosMock.Simulation.Common;

/// <summary>The newest items, oldest first, limited by number and by bytes. The oldest is dropped,
/// but the newest stays whatever its size.</summary>
internal sealed class BoundedQueue<T>(int countMax, long bytesMax) : IEnumerable<T>
{
    private readonly Queue<(T Item, long Bytes)> _entries = new();
    private long _bytes;

    public void Add(T item, long bytes)
    {
        _bytes += bytes;
        while (_entries.Count == countMax || (_bytes > bytesMax && _entries.Count > 0))
        {
            _bytes -= _entries.Dequeue().Bytes;
        }

        _entries.Enqueue((item, bytes));
    }

    public IEnumerator<T> GetEnumerator() => _entries.Select(entry => entry.Item).GetEnumerator();

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();
}
