using System.Globalization;
using System.Net;
using System.Text.Json;
using MesosMock.Protocol.V1.Master;
using MesosMock.Simulation.Resources;

namespace MesosMock.Configuration.Import;

/// <summary>An agent listed in a real master's saved state.</summary>
internal sealed record SavedAgent
{
    /// <summary>The agent's ID; empty if the file has none.</summary>
    public string Id { get; init; } = "";

    public string Hostname { get; init; } = "";

    /// <summary>The agent's address; null if the file has none.</summary>
    public string? Ip { get; init; }

    /// <summary>The agent's port; null if the file has none.</summary>
    public int? Port { get; init; }

    /// <summary>The agent's attributes in the configuration's format.</summary>
    public string Attributes { get; init; } = "";

    /// <summary>The agent's resources in the configuration's format.</summary>
    public string Resources { get; init; } = "";

    public string? Region { get; init; }

    public string? Zone { get; init; }
}

/// <summary>
/// Reads agents of <c>/state</c>, <c>/slaves</c> and <c>/state-summary</c>
/// (src/master/readonly_handler.cpp, SlaveWriter), and of GET_STATE and GET_AGENTS.
/// </summary>
internal sealed class SavedAgentReader(ImportNotes notes, bool isForRun)
{
    private const string Noun = "agent";

    // Agent fields that need no import: the mock derives them, or has them for every agent.
    private static readonly HashSet<string> DerivedFields = new(StringComparer.Ordinal)
    {
        "port", "registered_time", "reregistered_time", "checkpoint",
        "capabilities", "estimated_drain_start_time", "estimated_drain_start_time_seconds",
        "resources", "used_resources", "offered_resources", "reserved_resources",
        "unreserved_resources", "reserved_resources_full", "unreserved_resources_full",
        "used_resources_full", "offered_resources_full", "total_resources",
        "allocated_resources", "framework_ids", "webui_hostname", "webui_port", "active",
        "deactivated",
    };

    private readonly SavedResources _resources = new(notes, Noun, isForRun);

    /// <summary>The agents that have dynamic reservations or volumes, each with only those
    /// resources.</summary>
    public List<GetAgentsResponseAgent> Checkpointed { get; } = [];

    /// <summary>The version of each agent that reports one.</summary>
    public List<string?> Versions { get; } = [];

    /// <inheritdoc cref="AgentTotals.NoteDifferences"/>
    public void NoteDifferences() => _resources.Totals.NoteDifferences(notes);

    public SavedAgent Read(JsonElement agent)
    {
        var saved = new SavedAgent();
        foreach (var member in agent.EnumerateObject())
        {
            if (member.Name == "agent_info")
            {
                foreach (var infoMember in member.Value.EnumerateObject())
                {
                    saved = ReadMember(saved, infoMember);
                }
            }
            else
            {
                saved = ReadMember(saved, member);
            }
        }

        if (Uri.CheckHostName(saved.Hostname) == UriHostNameType.Unknown)
        {
            notes.Add(Noun, "no host name that is one, so the mock makes it up");
            saved = saved with { Hostname = "" };
        }

        var (text, checkpointed) = _resources.ReadForAgent(agent, hasId: saved.Id.Length > 0);
        if (!checkpointed.IsEmpty)
        {
            var format = new ResourceFormat(AllocationRole: null, HasRefinement: true);
            Checkpointed.Add(new GetAgentsResponseAgent
            {
                AgentInfo = new() { Id = new(saved.Id), Hostname = saved.Hostname },
                Active = true,
                Version = "",
                TotalResources = checkpointed.ToWire(format),
            });
        }

        return saved with { Resources = text };
    }

    /// <summary>Reads the fault domain of a master or an agent.</summary>
    public static (string? Region, string? Zone) DomainOf(JsonElement domain)
    {
        var faultDomain = domain.Find("fault_domain");
        var region = faultDomain?.Find("region")?.Find("name")?.Text();
        if (string.IsNullOrEmpty(region))
        {
            return (null, null);
        }

        var zone = faultDomain?.Find("zone")?.Find("name")?.Text();
        return string.IsNullOrEmpty(zone) ? (null, null) : (region, zone);
    }

    private SavedAgent ReadMember(SavedAgent agent, JsonProperty member)
    {
        var value = member.Value;
        switch (member.Name)
        {
            case "id":
                var wrappedId = value.Find("value")?.Text();
                return agent with { Id = wrappedId ?? value.Text() ?? "" };
            case "hostname":
                return agent with { Hostname = value.Text() ?? "" };
            case "pid":
                // A pid has the form NAME@IP:PORT.
                var endPoint = value.Text()?.Split('@')[^1] ?? "";
                if (IPEndPoint.TryParse(endPoint, out var address))
                {
                    return agent with { Ip = $"{address.Address}", Port = address.Port };
                }

                break;
            case "attributes":
                return agent with { Attributes = AttributesOf(value) };
            case "domain":
                var (region, zone) = DomainOf(value);
                return agent with { Region = region, Zone = zone };
            case "active" when value.ValueKind == JsonValueKind.False:
                notes.Add(Noun, "inactive there, active here");
                break;
            case "deactivated" when value.ValueKind == JsonValueKind.True:
                notes.Add(Noun, "deactivated there, not here");
                break;
            case "drain_info":
                notes.Add(Noun, "drained or draining there, not here");
                break;
            case "version":
                Versions.Add(value.Text());
                break;
            case "resource_providers" when value.ValueKind == JsonValueKind.Array:
                if (value.GetArrayLength() > 0)
                {
                    notes.Add(Noun, "resource providers left out");
                }

                break;
            default:
                var isTaskCount = member.Name.StartsWith("TASK_");
                var isDerived = isTaskCount || DerivedFields.Contains(member.Name);
                if (!isDerived)
                {
                    notes.LeaveOut(Noun, member.Name);
                }

                break;
        }

        return agent;
    }

    /// <summary>Reads attributes, which are an object of plain values or a list of
    /// messages.</summary>
    private string AttributesOf(JsonElement attributes)
    {
        var pairs = attributes.ValueKind switch
        {
            JsonValueKind.Object =>
                attributes.EnumerateObject().Select(item => (item.Name, item.Value)),
            JsonValueKind.Array => attributes.EnumerateArray()
                .Select(item => (Name: item.Find("name")?.Text() ?? "", Value: ValueOf(item))),
            _ => [],
        };
        var valid = new List<string>();
        foreach (var (name, value) in pairs)
        {
            var text = $"{name}:{TextOf(value)}";
            if (AttributeText.TryParse(text, out var items, out _) && items.Count == 1)
            {
                valid.Add(text);
            }
            else
            {
                notes.Add(Noun, $"attribute {text} left out, as no agent takes it");
            }
        }

        return string.Join(';', valid);
    }

    private static JsonElement ValueOf(JsonElement attribute)
    {
        var scalar = attribute.Find("scalar")?.Find("value");
        var text = attribute.Find("text")?.Find("value");
        var ranges = attribute.Find("ranges");
        return scalar ?? text ?? ranges ?? attribute;
    }

    private static string TextOf(JsonElement value) => value.ValueKind switch
    {
        JsonValueKind.String => value.Text() ?? "",
        JsonValueKind.Number => value.GetDouble().ToString("R", CultureInfo.InvariantCulture),
        JsonValueKind.Object when value.Find("range") is { } ranges =>
            $"[{string.Join(',', ranges.ItemsOf().Select(TextOfRange))}]",
        _ => value.GetRawText(),
    };

    private static string TextOfRange(JsonElement range) =>
        $"{range.Find("begin")}-{range.Find("end")}";
}
