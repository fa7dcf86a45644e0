using System.Globalization;
using MesosMock.Protocol;
using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Simulation.Faults;

internal sealed class WireHugeOffers : Fault, IActiveFault
{
    private static readonly TypedParameter<int> Agents = Parameter.Integer(
        "agents", byDefault: 1000, min: 1, max: 10_000, "Number of offers.");

    private static readonly TypedParameter<int> PortRanges = Parameter.Integer(
        "ranges", byDefault: 200, min: 1, max: 20_000, "Port ranges per offer.");

    private static readonly TypedParameter<int> Attributes = Parameter.Integer(
        "attributes", byDefault: 50, min: 0, max: 1000, "Attributes per offer.");

    private int _firings;

    // Reported in MESOS-5943 and HubSpot/Singularity#1622.
    public override FaultDefinition Definition => new()
    {
        Id = "wire.huge-offers",
        Rank = 39,
        Title = "An OFFERS event of an enormous size",
        Keywords = "large payload, oversized message, buffer limit",
        Target = FaultTargetKind.Framework,
        Does = "One OFFERS event has thousands of offers, with fragmented ports and many "
            + "attributes. Their agents do not exist, so an ACCEPT fails as for any invalid offer.",
        Must = "Read the event in bounded time and memory, and decline the offers.",
        Heals = FaultCatalogue.OnlyStops,
        Parameters = [Agents, PortRanges, Attributes],
    };

    public bool CanAct(in FaultSubject target) => target.Framework is { IsConnected: true };

    public void Act(in FaultSubject target)
    {
        var framework = target.Framework!; // set for this target kind
        var resourceText = $"cpus:64;mem:262144;disk:1000000;ports:{Ports()}";
        var format = new ResourceFormat(AllocationRole: null, HasRefinement: false);
        var resources = ResourceSetText.Parse(resourceText).Resources.ToWire(format);
        Repeated<AgentAttribute> attributes =
            [.. Enumerable.Range(0, Value(Attributes)).Select(CreateAttribute)];
        var firing = _firings;
        _firings++;
        var offers = Enumerable.Range(0, Value(Agents)).Select(number => new WireOffer
        {
            Id = new($"huge-{Rule.Number}-{firing}-O{number}"),
            FrameworkId = framework.Id,
            AgentId = new($"huge-{Rule.Number}-S{number}"),
            Hostname = $"huge-{number}",
            Resources = resources,
            Attributes = attributes,
        });
        Simulator.Send(framework, new Event
        {
            Type = EventType.Offers,
            Offers = new() { Offers = [.. offers] },
        });
    }

    private static AgentAttribute CreateAttribute(int number) => new()
    {
        Name = $"attribute-{number}",
        Type = ValueKind.Text,
        Text = new() { Value = "a value that is long enough to weigh something" },
    };

    /// <summary>Port ranges with a gap after each, so that no two of them join.</summary>
    private string Ports()
    {
        const int FirstPort = 1024;
        const int Step = 3;
        var ranges = new string[Value(PortRanges)];
        for (var i = 0; i < ranges.Length; i++)
        {
            var begin = FirstPort + (i * Step);
            ranges[i] = string.Create(CultureInfo.InvariantCulture, $"{begin}-{begin + 1}");
        }

        return $"[{string.Join(',', ranges)}]";
    }
}
