using MesosMock.Protocol;
using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Simulation.Master;

/// <summary>
/// Writes offers in the form that the framework's capabilities require (src/master/master.cpp,
/// Master::offer). Agents of one group have the same resources, so the result for one serves all.
/// </summary>
internal sealed class OfferWriter
{
    // With finite capacity each agent has its own resource set. Caching the wire forms of 40,000
    // sets took 85 MB.
    private const int SetsMax = 256;

    private readonly Dictionary<ResourceSet, Dictionary<ResourceFormat, Repeated<Resource>>>
        _written = new(ReferenceEqualityComparer.Instance);

    // The last wire form of resources, cached because the offers of one allocation run are mostly
    // alike.
    private (ResourceSet? Set, ResourceFormat Format, Repeated<Resource> Wire) _lastWritten;

    public WireOffer Write(Offer offer)
    {
        var framework = offer.Framework;
        var agent = offer.Agent;
        var hasRoles = framework.Has(Capabilities.MultiRole);
        return new()
        {
            Id = offer.Id,
            FrameworkId = framework.Id,
            AgentId = agent.Id,
            Hostname = agent.Hostname,
            Url = agent.Url,
            Domain = agent.Info.Domain,
            Resources = Resources(offer),
            Attributes = agent.Info.Attributes,
            ExecutorIds = offer.ExecutorIds,
            Unavailability = offer.Unavailability,
            AllocationInfo = hasRoles ? offer.Subscription.AllocationInfo : null,
        };
    }

    private Repeated<Resource> Resources(Offer offer)
    {
        var framework = offer.Framework;
        var role = framework.Has(Capabilities.MultiRole) ? offer.Role : null;
        var format = new ResourceFormat(role, framework.Has(Capabilities.ReservationRefinement));
        if (ReferenceEquals(offer.Resources, _lastWritten.Set) && format == _lastWritten.Format)
        {
            return _lastWritten.Wire;
        }

        var wire = GetOrWrite(offer.Resources, format);
        _lastWritten = (offer.Resources, format, wire);
        return wire;
    }

    private Repeated<Resource> GetOrWrite(ResourceSet resources, ResourceFormat format)
    {
        if (_written.Count == SetsMax)
        {
            _written.Clear();
        }

        if (!_written.TryGetValue(resources, out var wireByFormat))
        {
            wireByFormat = [];
            _written.Add(resources, wireByFormat);
        }

        if (!wireByFormat.TryGetValue(format, out var wire))
        {
            wire = resources.ToWire(format);
            wireByFormat.Add(format, wire);
        }

        return wire;
    }
}

/// <summary>Collects the offers of one allocation run: one OFFERS event per framework.</summary>
internal sealed class OfferBatch(Simulator simulator)
{
    private readonly OfferWriter _writer = new();
    private readonly Dictionary<Framework, List<WireOffer>> _offers = [];
    private readonly List<Framework> _order = [];

    // A pool of offer lists for reuse, since lists of thousands of offers are costly to reallocate.
    private readonly Stack<List<WireOffer>> _spare = [];

    public void Add(Offer offer)
    {
        if (!_offers.TryGetValue(offer.Framework, out var offers))
        {
            offers = _spare.TryPop(out var spare) ? spare : [];
            _offers.Add(offer.Framework, offers);
            _order.Add(offer.Framework);
        }

        offers.Add(_writer.Write(offer));
    }

    public void Send()
    {
        foreach (var framework in _order)
        {
            var offers = _offers[framework];
            framework.Metrics.OffersSent += offers.Count;
            simulator.Send(framework, new()
            {
                Type = EventType.Offers,
                Offers = new() { Offers = [.. offers] },
            });
            offers.Clear();
            _spare.Push(offers);
        }

        _offers.Clear();
        _order.Clear();
    }
}
