using MesosMock.Protocol;
using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Master;

/// <summary>What depends on <c>[master] version</c>. A JSON client that was built for an old
/// version may fail on a capability that it does not know.</summary>
internal static class MesosVersions
{
    private static readonly Version Newest = new(int.MaxValue, 0);

    // src/master/constants.cpp, MASTER_CAPABILITIES, in the releases 1.5.0 to 1.11.0.
    private static readonly (Version Since, MasterInfoCapability Capability)[] OfMasters =
    [
        (new(1, 5), new() { Type = MasterInfoCapabilityType.AgentUpdate }),
        (new(1, 9), new() { Type = MasterInfoCapabilityType.AgentDraining }),
        (new(1, 9), new() { Type = MasterInfoCapabilityType.QuotaV2 }),
    ];

    // src/slave/constants.cpp, AGENT_CAPABILITIES, and before that Slave::doReliableRegistration,
    // in the releases 1.2.0 to 1.11.0. The order is that of src/common/protobuf_utils.hpp,
    // slave::Capabilities::toRepeatedPtrField.
    private static readonly (Version Since, AgentInfoCapability Capability)[] OfAgents =
    [
        (new(1, 2), new() { Type = AgentInfoCapabilityType.MultiRole }),
        (new(1, 4), new() { Type = AgentInfoCapabilityType.HierarchicalRole }),
        (new(1, 4), new() { Type = AgentInfoCapabilityType.ReservationRefinement }),
        (new(1, 6), new() { Type = AgentInfoCapabilityType.ResourceProvider }),
        (new(1, 6), new() { Type = AgentInfoCapabilityType.ResizeVolume }),
        (new(1, 8), new() { Type = AgentInfoCapabilityType.AgentOperationFeedback }),
        (new(1, 9), new() { Type = AgentInfoCapabilityType.AgentDraining }),
        (new(1, 10), new() { Type = AgentInfoCapabilityType.TaskResourceLimits }),
    ];

    public static Repeated<MasterInfoCapability> MasterCapabilitiesOf(ClusterOptions options) =>
        [.. KnownTo(options, OfMasters)];

    public static Repeated<AgentInfoCapability> AgentCapabilitiesOf(ClusterOptions options) =>
        [.. KnownTo(options, OfAgents)];

    public static bool Has(ClusterOptions options, MasterInfoCapabilityType type) =>
        KnownTo(options, OfMasters).Any(capability => capability.Type == type);

    public static bool Has(ClusterOptions options, AgentInfoCapabilityType type) =>
        KnownTo(options, OfAgents).Any(capability => capability.Type == type);

    public static bool IsBefore(ClusterOptions options, Version version) =>
        Parse(options.Version) < version;

    /// <summary>Whether this version still has the endpoint names that end in <c>.json</c>
    /// (removed in 1.8.0, see Mesos CHANGELOG).</summary>
    public static bool HasOldNames(string version) => Parse(version) < new Version(1, 8);

    private static IEnumerable<T> KnownTo<T>(
        ClusterOptions options, (Version Since, T Capability)[] all)
    {
        var version = Parse(options.Version);
        return all.Where(row => row.Since <= version).Select(row => row.Capability);
    }

    private static Version Parse(string version)
    {
        // .NET cannot parse a single number such as "1" as a version.
        var padded = version.Contains('.') ? version : $"{version}.0";
        return Version.TryParse(padded, out var parsed) ? parsed : Newest;
    }
}
