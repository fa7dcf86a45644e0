using System.Text;

namespace MesosMock.Load.Yardstick;

/// <summary>A framework subscribed to the reference server: its stream, and the agents that it was
/// not offered yet.</summary>
internal sealed class YardstickFramework(string id, int agents, YardstickWork work)
{
    private readonly Lock _lock = new();
    private List<int> _free = [.. Enumerable.Range(0, agents)];
    private List<int> _offered = [];

    public byte[] Id { get; } = Encoding.UTF8.GetBytes(id);

    public YardstickStream Stream { get; } = new();

    /// <summary>Offers the agents that are free.</summary>
    public void Offer()
    {
        lock (_lock)
        {
            if (_free.Count == 0)
            {
                return;
            }

            (_free, _offered) = (_offered, _free);
            Stream.Append(YardstickEvents.OfThread(work).Offers(Id, _offered));
            _offered.Clear();
        }

        Stream.Wake();
    }

    /// <summary>Makes agents available for new offers after their offers were answered.</summary>
    public void Free(IReadOnlyList<int> answered)
    {
        lock (_lock)
        {
            _free.AddRange(answered);
        }
    }
}
