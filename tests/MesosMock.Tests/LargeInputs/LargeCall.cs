using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace MesosMock.Tests.LargeInputs;

/// <summary>A call in which one repeated field can have any number of items.</summary>
/// <param name="Sample">The call with one item at most.</param>
/// <param name="Path">The fields that lead from the call to the repeated one.</param>
internal sealed record LargeCall(SampleCall Sample, FieldDescriptor[] Path)
{
    /// <summary>Each sample call combined with each repeated field that the protobuf schema allows
    /// in it.</summary>
    public static IReadOnlyList<LargeCall> All { get; } =
    [
        .. from sample in SampleCall.All
           from path in FindLists([sample.Body], seen: [])
           where Regex.IsMatch(NameOf(path), sample.Lists)
           group new LargeCall(sample, path)
           by (sample.Api, NameOf(path.TakeLast(3)), sample.Variant) into alike
           select alike.First(),
    ];

    /// <summary>The calls that create the objects which this call refers to.</summary>
    public IEnumerable<LargeCall> Preparation
    {
        get
        {
            const string Schedule = "update_maintenance_schedule.schedule.windows";
            string[] names = NameOf(Path) switch
            {
                "unreserve_resources.resources" => ["reserve_resources.resources"],
                "destroy_volumes.volumes" => ["create_volumes.volumes"],
                "start_maintenance.machines" or Schedule => [Schedule],
                "stop_maintenance.machines" => [Schedule, "start_maintenance.machines"],
                "suppress.roles" or "revive.roles" or "update_framework.framework_info.roles" =>
                    ["update_framework.framework_info.roles"],
                "reconcile.tasks" => ["accept.operations.launch.task_infos"],
                _ => [],
            };
            return names.Select(name => All.First(call => NameOf(call.Path) == name));
        }
    }

    /// <summary>The paths to all repeated fields below a field, once for each field that holds
    /// their message.</summary>
    public static IEnumerable<FieldDescriptor[]> FindLists(
        FieldDescriptor[] path, HashSet<(FieldDescriptor, FieldDescriptor)> seen)
    {
        var below = (ItemOf(path[^1]).Message?.Invoke().Fields ?? [])
            .Where(field => seen.Add((path[^1], field)))
            .SelectMany(field => FindLists([.. path, field], seen));
        return path[^1].IsRepeated ? below.Prepend(path) : below;
    }

    /// <summary>The JSON of the call, whose items have their number in place of <c>#</c>.</summary>
    public string Write(int count)
    {
        const string Mark = "ITEMS";
        var call = Sample.Parse();
        var owner = Path[..^1].Aggregate(call, GetOrAdd);
        var list = Path[^1];
        GetOrAdd(owner, list);
        var one = owner[list.Name]!.ToJsonString(); // just added
        owner[list.Name] = Mark;
        var items = Enumerable.Range(0, count).Select(number => Fill(one[1..^1], number));
        var many = one[0] + string.Join(',', items) + one[^1];
        return Fill(call.ToJsonString(), 0).Replace($"\"{Mark}\"", many);
    }

    public override string ToString() => $"{Sample.Api} {NameOf(Path)} {Sample.Variant}";

    private static string NameOf(IEnumerable<FieldDescriptor> path) =>
        string.Join('.', path.Select(field => field.Name));

    // Only even numbers are used, so that ports do not merge into one range.
    private static string Fill(string json, int number) =>
        json.Replace("\"#\"", "#").Replace("#", $"{100_000 + (2 * number)}");

    private static JsonNode GetOrAdd(JsonNode owner, FieldDescriptor field)
    {
        var value = owner[field.Name] ??= field.Label switch
        {
            FieldLabel.Map => new JsonObject { ["x#"] = Create(ItemOf(field)) },
            FieldLabel.Repeated => new JsonArray(Create(field)),
            _ => Create(field),
        };
        return field.IsRepeated ? value[0]! : value; // no sample has an empty list
    }

    private static FieldDescriptor ItemOf(FieldDescriptor field) =>
        field is { Label: FieldLabel.Map, Message: { } entry } ? entry().MapValue : field;

    private static JsonNode Create(FieldDescriptor field)
    {
        if (field.Message?.Invoke() is not { } message)
        {
            return field.Kind switch
            {
                FieldKind.String => "x#",
                FieldKind.Bytes => "eA==",
                FieldKind.Bool => "true",
                FieldKind.Enum => field.Enum!().Members[^1].Name, // set for this kind
                _ => "#",
            };
        }

        var created = SampleCall.CreateMessage(message.Name);
        foreach (var member in message.Fields)
        {
            if (member.Label == FieldLabel.Required)
            {
                GetOrAdd(created, member);
            }
        }

        return created;
    }
}
