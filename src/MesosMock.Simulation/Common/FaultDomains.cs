using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Common;

/// <summary>Where a master or an agent is: a region and a zone of it.</summary>
internal static class FaultDomains
{
    /// <summary>Builds a fault domain; null unless both region and zone are given.</summary>
    public static DomainInfo? Of(string? region, string? zone)
    {
        if (region is null || zone is null)
        {
            return null;
        }

        return new DomainInfo
        {
            FaultDomain = new()
            {
                Region = new() { Name = region },
                Zone = new() { Name = zone },
            },
        };
    }

    /// <summary>The name of the region; null without a domain.</summary>
    public static string? RegionOf(DomainInfo? domain) => domain?.FaultDomain?.Region.Name;
}
