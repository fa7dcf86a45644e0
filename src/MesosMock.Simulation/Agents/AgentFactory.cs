using MesosMock.Protocol;
using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Agents;

/// <summary>Creates the agents of one group, which share their common data.</summary>
internal sealed class AgentFactory
{
    private readonly Simulator _simulator;
    private readonly AgentGroupOptions _group;
    private readonly string[] _hostnames;
    private readonly string[] _ids;
    private readonly string[] _advertisedIps;
    private readonly int _firstNumber;
    private readonly (Repeated<Resource> Wire, ResourceSet Total) _resources;
    private readonly Repeated<AgentAttribute> _attributes;
    private readonly DomainInfo? _domain;

    /// <param name="simulator">The simulator.</param>
    /// <param name="group">The group.</param>
    /// <param name="first">The number of the group's first agent.</param>
    public AgentFactory(Simulator simulator, AgentGroupOptions group, int first)
    {
        _simulator = simulator;
        _group = group;
        _hostnames = AgentTexts.Split(group.Hostname);
        _ids = AgentTexts.Split(group.Ids);
        _advertisedIps = AgentTexts.Split(group.AdvertiseIp ?? "");
        _firstNumber = first;

        _resources = ResourcesOf(group.Resources);
        _attributes = AttributesText.Parse(group.Attributes).Attributes;
        _domain = FaultDomains.Of(group.Region, group.Zone);
    }

    /// <summary>Whether agents offer all their ports even if tasks are real.</summary>
    public bool KeepsPorts { get; init; }

    /// <summary>Creates an agent of the group; numbers start at 0.</summary>
    public Agent Make(int number)
    {
        // Generate an id even for an agent with a configured one, so that the number in each id
        // stays the agent's index.
        var id = _simulator.Ids.NewAgentId();
        var indexInGroup = number - _firstNumber;
        if (indexInGroup < _ids.Length)
        {
            id = new AgentId(_ids[indexInGroup]);
        }

        var index = _simulator.AgentTable.CountEver;
        var group = _advertisedIps.Length > 1
            ? _group with { AdvertiseIp = AgentTexts.Of(_advertisedIps, indexInGroup) }
            : _group;
        var hostname = AgentTexts.HostnameOf(_hostnames, indexInGroup, number);
        var address = _simulator.AgentAddresses.Assign(group, index, number);
        var sharesPorts = _simulator.Options.RunsTasks && !KeepsPorts;
        var resources = sharesPorts ? ResourcesOf(WithOwnPorts(index)) : _resources;
        var info = new AgentInfo
        {
            Hostname = hostname,
            Port = address.Port,
            Resources = resources.Wire,
            Attributes = _attributes,
            Id = id,
            Domain = _domain,
        };
        return new(index, id, info, resources.Total)
        {
            Ip = address.Ip,
            Listener = address.Listener,
            Processes = address.Listener is null ? null : _simulator.AgentProcesses,
            JoinedAt = _simulator.Now,
            RegisteredAt = _simulator.Now,
            IsRemote = IsRemote(_simulator, _domain),
            Flags = _group,
        };
    }

    public static bool IsRemote(Simulator simulator, DomainInfo? domain) =>
        FaultDomains.RegionOf(domain) is { } region
        && simulator.Options.Region is { } masterRegion
        && region != masterRegion;

    /// <summary>Creates an agent on the same host with a new id, and with the state kept on its
    /// disk.</summary>
    public static Agent Renew(Simulator simulator, Agent former, AgentRecovery recovery)
    {
        var id = simulator.Ids.NewAgentId();
        var info = recovery.Info with { Id = id };
        former.Host.Agent = new(simulator.AgentTable.CountEver, id, info, recovery.Total)
        {
            Host = former.Host,
            Ip = former.Ip,
            Listener = former.Listener,
            Processes = former.Processes,
            JoinedAt = simulator.Now,
            RegisteredAt = simulator.Now,
            IsRemote = IsRemote(simulator, info.Domain),
            StandIn = former.StandIn,
            Flags = former.Flags,
        };
        return former.Host.Agent;
    }

    /// <summary>Parses an agent's resources leniently. A configuration rejects invalid ones, but a
    /// stored record may have them.</summary>
    private (Repeated<Resource> Wire, ResourceSet Total) ResourcesOf(string text)
    {
        var resources = ResourceSetText.Parse(text, _group.DefaultRole).Resources;
        var revocable = ResourceSetText.Parse(_group.Revocable).Resources.ToRevocable();
        return (resources.ToWire(ResourceFormat.Unallocated), resources.Add(revocable));
    }

    /// <summary>The real tasks of all agents bind ports of one computer, so each agent gets a part
    /// of the default range.</summary>
    private string WithOwnPorts(int index)
    {
        const int RangeStart = 31_000;
        const int RangeSize = 1000;
        const int PartsMin = 10;
        var agents = _simulator.Options.Agents.Sum(group => group.Count);
        var parts = Math.Clamp(agents, PartsMin, RangeSize);
        var size = RangeSize / parts;
        var part = index % parts;
        var partStart = RangeStart + (part * size);
        return _group.Resources.Replace(
            $"ports:[{RangeStart}-{RangeStart + RangeSize}]",
            $"ports:[{partStart}-{partStart + size - 1}]",
            StringComparison.Ordinal);
    }
}
