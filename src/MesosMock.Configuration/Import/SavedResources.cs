using System.Text;
using System.Text.Json;
using MesosMock.Protocol;
using MesosMock.Protocol.V1;
using MesosMock.Simulation.Resources;

namespace MesosMock.Configuration.Import;

/// <summary>
/// Reads the resources of agents: from full lists where the file has them, or from the sums of
/// <c>/state</c> (src/common/http.cpp, json of Resources).
/// </summary>
/// <param name="notes">Takes what does not fit.</param>
/// <param name="noun">Whose resources they are, for the notes.</param>
/// <param name="isForRun">Whether dynamic reservations and volumes stay what they are. A
/// configuration file cannot hold them.</param>
internal sealed class SavedResources(ImportNotes notes, string noun, bool isForRun)
{
    private const string RevocableSuffix = "_revocable";

    // An agent that does not name them would have the amounts of the mock's own agents.
    private static readonly (string Name, string None)[] Expected =
        [("cpus", "cpus:0"), ("mem", "mem:0"), ("disk", "disk:0"), ("ports", "ports:[]")];

    // A note counts agents or tasks, not their resources.
    private readonly HashSet<string> _noted = [];

    /// <summary>Returns an agent's resources as the configuration takes them, and the dynamic
    /// reservations and volumes that are made of them.</summary>
    /// <param name="agent">The agent.</param>
    /// <param name="hasId">Whether it has an id, by which it gets those back.</param>
    public (string Text, ResourceSet Checkpointed) Of(JsonElement agent, bool hasId)
    {
        _noted.Clear();
        var all = agent.Find("total_resources") is { } total ? Read(total)
            : agent.Find("unreserved_resources_full") is { } free
                ? [.. Read(free), .. ReadReserved(agent)]
            : agent.Find("agent_info")?.Find("resources") is { } given ? Read(given)
            : Sums(agent);
        var read = ResourceSet.FromWire(
            [.. all.Select(item => Simplify(item, isForRun && hasId)).OfType<Resource>()]);
        var kept = CheckpointedResources.Of(read);
        return (Write(read.Subtract(kept).Add(CheckpointedResources.SourceOf(kept))), kept);
    }

    /// <summary>Returns the resources of a task or an executor.</summary>
    /// <param name="resources">A list, or sums.</param>
    /// <param name="role">The role to which they are allocated, if the list does not say.</param>
    public Repeated<Resource> OfTask(JsonElement resources, string? role)
    {
        _noted.Clear();
        var all = resources.ValueKind == JsonValueKind.Array
            ? Read(resources)
            : resources.MembersOf().SelectMany(item => Sum(item.Name, "*", item.Value));
        var allocation = new ResourceAllocationInfo { Role = role ?? "*" };
        return
        [
            .. all.Select(item => Simplify(item, isForRun) is { } simple
                ? simple with { AllocationInfo = item.AllocationInfo ?? allocation }
                : null).OfType<Resource>(),
        ];
    }

    private static JsonElement.ObjectEnumerator MembersOf(JsonElement element, string name) =>
        (element.Find(name) ?? default).MembersOf();

    private static List<Resource> Read(JsonElement list)
    {
        var resources = new List<Resource>();
        foreach (var item in list.ItemsOf())
        {
            resources.Add(WireCodec.TryRead<Resource>(
                Encoding.UTF8.GetBytes(item.GetRawText()),
                WireFormat.Json,
                out var resource,
                out var error)
                    ? resource
                    : throw new FormatException($"has an invalid resource: {error.Detail}"));
        }

        return resources;
    }

    private static List<Resource> ReadReserved(JsonElement agent) =>
        [.. MembersOf(agent, "reserved_resources_full").SelectMany(role => Read(role.Value))];

    private void Note(string text) => notes.Add(noun, text, _noted.Add(text) ? 1 : 0);

    /// <summary>Before Mesos 1.0 not all resources were told by role.</summary>
    private List<Resource> Sums(JsonElement agent)
    {
        var isByRole = agent.Find("unreserved_resources") is not null;
        var free = MembersOf(agent, isByRole ? "unreserved_resources" : "resources")
            .Select(item => (item.Name, Role: "*", item.Value));
        var full = isByRole ? ReadReserved(agent) : [];
        var reserved = !isByRole || full.Count > 0
            ? []
            : MembersOf(agent, "reserved_resources").SelectMany(role => role.Value.MembersOf()
                .Select(item => (item.Name, Role: role.Name, item.Value)));
        return
        [
            .. free.Concat(reserved).SelectMany(item => Sum(item.Name, item.Role, item.Value)),
            .. full,
        ];
    }

    private List<Resource> Sum(string name, string role, JsonElement value)
    {
        if (name.EndsWith(RevocableSuffix, StringComparison.Ordinal))
        {
            Note("revocable resources left out");
            return [];
        }

        var text = value.Text() ?? value.GetRawText();
        var (read, error) = ResourceSetText.Read($"{name}({role}):{text}");
        return error is null ? read : throw new FormatException($"has {name} of {text}: {error}");
    }

    /// <summary>
    /// Turns a resource into one that the mock can have. No flag of an agent takes dynamic
    /// reservations or volumes (src/common/resources.cpp, Resources::parse).
    /// </summary>
    private Resource? Simplify(Resource resource, bool keepsDynamic)
    {
        if (resource.Revocable is not null)
        {
            Note("revocable resources left out");
            return null;
        }

        if (resource.Disk?.Source is { } disk && FlagRules.Validate(disk, resource) is not null)
        {
            Note("disks left out that are neither PATH nor MOUNT with a root, such as RAW ones");
            return null;
        }

        if (resource.ProviderId is not null)
        {
            Note("resources of resource providers made the agent's own");
        }

        if (keepsDynamic)
        {
            return resource with { ProviderId = null, AllocationInfo = null };
        }

        var role = resource.Reservations is { Count: > 0 } all ? all[^1].Role : resource.Role;
        if (resource.Reservation is not null || resource.Reservations.Any(
            reservation => reservation.Type == ResourceReservationInfoType.Dynamic))
        {
            Note("dynamic reservations made static, for the same role");
        }

        if (resource.Disk?.Persistence is not null)
        {
            Note("volumes made plain disk, reserved for the same role");
        }

        return new()
        {
            Name = resource.Name,
            Type = resource.Type,
            Scalar = resource.Scalar,
            Ranges = resource.Ranges,
            Set = resource.Set,
            Role = role ?? "*",
            Disk = resource.Disk?.Source is { } source ? new() { Source = source } : null,
        };
    }

    private static string Write(ResourceSet resources)
    {
        // Agents tell of them in any order.
        Resource[] wire =
        [
            .. resources.ToWire(new(null, HasRefinement: false))
                .OrderBy(item => RankOf(item.Name))
                .ThenBy(item => item.Name, StringComparer.Ordinal)
                .ThenBy(item => item.Role, StringComparer.Ordinal),
        ];
        if (wire.Any(item => item.Disk is not null))
        {
            return ResourceText.Write(wire);
        }

        var named = wire.Select(item => item.Name).ToHashSet();
        return string.Join(';', wire.Select(item => ResourceText.Write([item])).Concat(
            Expected.Where(item => !named.Contains(item.Name)).Select(item => item.None)));
    }

    private static int RankOf(string name) =>
        Array.FindIndex(Expected, item => item.Name == name) is >= 0 and var rank
            ? rank
            : Expected.Length;
}
