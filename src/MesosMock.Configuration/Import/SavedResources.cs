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
/// <param name="notes">Collects notes on resources that the mock cannot represent.</param>
/// <param name="noun">The noun for the owner of the resources, used in notes.</param>
/// <param name="isForRun">Whether dynamic reservations and volumes are preserved. A configuration
/// file cannot hold them.</param>
internal sealed class SavedResources(ImportNotes notes, string noun, bool isForRun)
{
    private const string RevocableSuffix = "_revocable";

    // Zero amounts for standard resources that an imported agent lacks; otherwise it would get the
    // mock's defaults.
    private static readonly (string Name, string ZeroText)[] StandardResources =
        [("cpus", "cpus:0"), ("mem", "mem:0"), ("disk", "disk:0"), ("ports", "ports:[]")];

    // The import notes of the current agent or task. Each counts once, however many resources need
    // it.
    private readonly HashSet<string> _noted = [];

    public AgentTotals Totals { get; } = new();

    /// <summary>Returns an agent's resources in the configuration's format, and the dynamic
    /// reservations and volumes made from them.</summary>
    /// <param name="agent">The agent.</param>
    /// <param name="hasId">Whether the agent has an ID, by which its reservations and volumes are
    /// restored.</param>
    public (string Text, ResourceSet Checkpointed) ReadForAgent(JsonElement agent, bool hasId)
    {
        _noted.Clear();
        var keepsDynamic = isForRun && hasId;
        var all = ReadTotal(agent);
        if (all.Count == 0)
        {
            Note("no resources in the file");
        }

        var supported = all
            .Select(resource => Simplify(resource, keepsDynamic))
            .OfType<Resource>();
        var total = ResourceSet.FromWire([.. supported]);
        var checkpointed = total.Checkpointed;

        // The configuration has the plain resources from which reservations and volumes were made.
        var sources = CheckpointedResources.SourceOf(checkpointed);
        var configured = total.Subtract(checkpointed).Add(sources);
        return (Write(configured), checkpointed);
    }

    /// <summary>Returns the resources of a task or an executor.</summary>
    /// <param name="resources">A list, or sums.</param>
    /// <param name="role">The role that the resources are allocated to, if the list names
    /// none; null for the role of the framework.</param>
    public Repeated<Resource> ReadForTask(JsonElement resources, string? role)
    {
        _noted.Clear();
        var all = resources.ValueKind == JsonValueKind.Array
            ? Read(resources)
            : ReadSumsOfRole("*", resources.MembersOf());
        var defaultAllocation = role is null ? null : new ResourceAllocationInfo { Role = role };
        var allocated = new List<Resource>();
        foreach (var resource in all)
        {
            if (Simplify(resource, keepsDynamic: isForRun) is { } simple)
            {
                var allocation = resource.AllocationInfo ?? defaultAllocation;
                allocated.Add(simple with { AllocationInfo = allocation });
            }
        }

        return [.. allocated];
    }

    /// <summary>Reads an agent's resources from the most detailed fields that it has, and fits them
    /// to its total.</summary>
    private List<Resource> ReadTotal(JsonElement agent)
    {
        var declared = agent.Find("agent_info")?.Find("resources");
        if (agent.Find("total_resources") is { } total)
        {
            // Resource providers add to what an agent has declared.
            return Totals.FillUp(Read(total), Read(declared ?? default));
        }

        var unreserved = ReadUnreserved(agent);
        if (unreserved is null && declared is not null)
        {
            return Read(declared.Value);
        }

        var reserved = ReadReserved(agent);
        var sums = MembersOf(agent, "resources");
        if (unreserved is null && reserved.Count == 0)
        {
            // Before Mesos 1.0 not all sums were reported by role.
            return [.. ReadSumsOfRole("*", sums)];
        }

        // A sum that cannot be read is no reason to refuse its parts.
        var readable = sums.Where(sum => !IsRevocable(sum.Name))
            .Select(sum => ParseSum(sum.Name, "*", sum.Value))
            .Where(sum => sum.Error is null)
            .SelectMany(sum => sum.Resources);
        return Totals.Fit([.. unreserved ?? [], .. reserved], [.. readable]);
    }

    /// <returns>Null if the file does not tell which resources are unreserved.</returns>
    private List<Resource>? ReadUnreserved(JsonElement agent)
    {
        if (agent.Find("unreserved_resources_full") is { } list)
        {
            return Read(list);
        }

        return agent.Find("unreserved_resources") is { } sums
            ? [.. ReadSumsOfRole("*", sums.MembersOf())]
            : null;
    }

    private List<Resource> ReadReserved(JsonElement agent)
    {
        var lists = MembersOf(agent, "reserved_resources_full")
            .Where(role => role.Value.ItemsOf().Any())
            .ToList();
        var fromSums = MembersOf(agent, "reserved_resources")
            .ExceptBy(lists.Select(role => role.Name), role => role.Name)
            .SelectMany(role => ReadSumsOfRole(role.Name, role.Value.MembersOf()));
        return [.. lists.SelectMany(role => Read(role.Value)), .. fromSums];
    }

    private static JsonElement.ObjectEnumerator MembersOf(JsonElement element, string name) =>
        (element.Find(name) ?? default).MembersOf();

    private static List<Resource> Read(JsonElement list)
    {
        var resources = new List<Resource>();
        foreach (var item in list.ItemsOf())
        {
            var json = Encoding.UTF8.GetBytes(item.GetRawText());
            if (!WireCodec.TryRead<Resource>(json, WireFormat.Json, out var parsed, out var error))
            {
                throw new FormatException($"has an invalid resource: {error.Detail}");
            }

            resources.Add(parsed);
        }

        return resources;
    }

    private void Note(string text)
    {
        if (_noted.Add(text))
        {
            notes.Add(noun, text);
        }
    }

    private IEnumerable<Resource> ReadSumsOfRole(string role, IEnumerable<JsonProperty> sums) =>
        sums.SelectMany(sum => ReadSum(sum.Name, role, sum.Value));

    private List<Resource> ReadSum(string name, string role, JsonElement value)
    {
        if (IsRevocable(name))
        {
            Note("revocable resources left out");
            return [];
        }

        var (resources, error) = ParseSum(name, role, value);
        if (error is not null)
        {
            throw new FormatException($"has {name} of {TextOf(value)}: {error}");
        }

        return resources;
    }

    private static bool IsRevocable(string name) =>
        name.EndsWith(RevocableSuffix, StringComparison.Ordinal);

    private static (List<Resource> Resources, string? Error) ParseSum(
        string name, string role, JsonElement value) =>
        ResourceSetText.Read($"{name}({role}):{TextOf(value)}");

    private static string TextOf(JsonElement value) => value.Text() ?? value.GetRawText();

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

        var source = resource.Disk?.Source;
        var diskProblem = source is null ? null : FlagRules.Validate(source, resource);
        if (diskProblem is not null)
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

        var reservations = resource.Reservations;
        var role = reservations.Count > 0 ? reservations[^1].Role : resource.Role;
        var isDynamic = resource.Reservation is not null
            || reservations.Any(item => item.Type == ResourceReservationInfoType.Dynamic);
        if (isDynamic)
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
            Disk = source is null ? null : new() { Source = source },
        };
    }

    private static string Write(ResourceSet resources)
    {
        // Sort the resources, because agents report them in any order.
        Resource[] wire =
        [
            .. resources.ToWire(new ResourceFormat(AllocationRole: null, HasRefinement: false))
                .OrderBy(item => RankOf(item.Name))
                .ThenBy(item => item.Name, StringComparer.Ordinal)
                .ThenBy(item => item.Role, StringComparer.Ordinal),
        ];
        if (wire.Any(item => item.Disk is not null))
        {
            return ResourceText.Write(wire);
        }

        var named = wire.Select(item => item.Name).ToHashSet();
        var present = wire.Select(item => ResourceText.Write([item]));
        var absent = StandardResources
            .Where(item => !named.Contains(item.Name))
            .Select(item => item.ZeroText);
        return string.Join(';', present.Concat(absent));
    }

    private static int RankOf(string name)
    {
        var index = Array.FindIndex(StandardResources, item => item.Name == name);
        return index >= 0 ? index : StandardResources.Length;
    }
}
