using System.Text;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using MesosMock.Protocol.Descriptors;

namespace MesosMock.EndToEndTests.Lint;

/// <summary>Makes a call for each place of the schema, with a marker at that place, and finds the
/// markers again. The calls have the placeholders <c>$framework</c>, <c>$agent</c>, <c>$offer</c>
/// and <c>$number</c>.</summary>
internal sealed partial class MarkedCalls
{
    /// <summary>The field of a marker that is no valid value of its place.</summary>
    public const string WrongValue = "a wrong value";

    public const string PlainExecutor = $$$"""
        {"type":"CUSTOM","executor_id":{"value":"e$number"},"command":{"value":"run"},
        "framework_id":{"value":"$framework"},"resources":{{{Resources}}}}
        """;

    private const string Resources = """
        [{"name":"cpus","type":"SCALAR","scalar":{"value":0.1}},
        {"name":"mem","type":"SCALAR","scalar":{"value":32}},
        {"name":"disk","type":"SCALAR","scalar":{"value":32}}]
        """;

    // What a message needs, beyond its required fields, to be valid.
    private static readonly Dictionary<string, string> Seeds = new()
    {
        ["FrameworkID"] = """{"value":"$framework"}""",
        ["AgentID"] = """{"value":"$agent"}""",
        ["TaskID"] = """{"value":"t$number"}""",
        ["FrameworkInfo"] = """{"user":"u","name":"real","checkpoint":true}""",
        ["TaskInfo"] = $$$"""{"command":{"value":"run"},"resources":{{{Resources}}}}""",
        ["ExecutorInfo"] = PlainExecutor,
        ["CommandInfo"] = """{"value":"run"}""",
        ["Environment.Variable"] = """{"value":"x"}""",
        ["TaskStatus"] = """
            {"task_id":{"value":"t"},"state":"TASK_RUNNING","source":"SOURCE_EXECUTOR"}
            """,
        ["scheduler.Call"] = """{"framework_id":{"value":"$framework"}}""",
        ["scheduler.Call.Accept"] =
            """{"offer_ids":[{"value":"$offer"}],"filters":{"refuse_seconds":0}}""",
        ["executor.Call"] = """{"executor_id":{"value":"x"}}""",
    };

    // A field that takes the place of one of the seed.
    private static readonly Dictionary<string, string> Rivals =
        new() { ["executor"] = "command", ["secret"] = "value" };

    // These have dozens of fields and many places, and one piece of code checks all of those.
    private readonly Dictionary<string, int> _placesLeft =
        new() { ["Resource"] = 1, ["ContainerInfo"] = 2 };

    private readonly List<string> _fields = [];
    private readonly Dictionary<string, string> _fieldsByBase64 = [];
    private readonly HashSet<string> _wronged = [];

    /// <summary>The calls, each with the field of its marker.</summary>
    public List<(string Field, JsonObject Call)> Of<T>()
        where T : IWireMessage<T> => [.. Vary(T.Descriptor, outer: [])];

    /// <summary>Six characters, so that base64 has them in eight of its own.</summary>
    public string MarkerOf(string field)
    {
        if (!_fields.Contains(field))
        {
            _fields.Add(field);
        }

        var marker = $"zqj{_fields.IndexOf(field):D3}";
        _fieldsByBase64[Base64Of(marker)] = field;
        return marker;
    }

    /// <summary>The fields whose markers a text has, as they are or in base64.</summary>
    public IEnumerable<string> FindIn(string text) => Marker().Matches(text).Select(match =>
        _fieldsByBase64.GetValueOrDefault(match.Value) ?? _fields[int.Parse(match.Value[^3..])]);

    private static string Base64Of(string text) =>
        Convert.ToBase64String(Encoding.ASCII.GetBytes(text));

    private static string NameOf(MessageDescriptor type) => type.Name["mesos.v1.".Length..];

    private static JsonObject LeastOf(MessageDescriptor type)
    {
        var json = JsonNode.Parse(Seeds.GetValueOrDefault(NameOf(type), "{}"))!.AsObject();
        foreach (var field in type.Fields.Where(field => field.Label == FieldLabel.Required))
        {
            json.TryAdd(field.Name, LeastOf(field));
        }

        return json;
    }

    private static JsonNode LeastOf(FieldDescriptor field) => field.Kind switch
    {
        FieldKind.Message => LeastOf(field.Message!()),
        FieldKind.Enum => field.Enum!().Members[^1].Name,
        FieldKind.String => "x",
        FieldKind.Bytes => "qL8oBx1hShGLYhvWT8aVaQ==", // a valid UUID
        FieldKind.Bool => true,
        _ => 1,
    };

    private static JsonNode Wrap(FieldDescriptor field, JsonNode one) => (field.Label, one) switch
    {
        (FieldLabel.Repeated, _) => new JsonArray(one),
        (FieldLabel.Map, JsonObject entry) => new JsonObject
        {
            [(string?)entry["key"] ?? "x"] =
                entry["value"]?.DeepClone() ?? LeastOf(field.Message!().MapValue),
        },
        _ => one,
    };

    private IEnumerable<(string Field, JsonObject Json)> Vary(
        MessageDescriptor type, MessageDescriptor[] outer)
    {
        foreach (var field in type.Fields)
        {
            foreach (var (marked, value) in ValuesOf(field, [.. outer, type]))
            {
                var json = LeastOf(type);
                json.Remove(Rivals.GetValueOrDefault(field.Name, ""));
                json[field.Name] = Wrap(field, value);

                // Mesos's unions have a type that is named as their field.
                var union = field.Name.ToUpperInvariant();
                if (type.Find("type")?.Enum?.Invoke().TryFind(union, out _) == true)
                {
                    json["type"] = union;
                }

                yield return (marked, json);
            }
        }
    }

    private IEnumerable<(string Field, JsonNode Value)> ValuesOf(
        FieldDescriptor field, MessageDescriptor[] outer)
    {
        var name = $"{NameOf(outer[^1])}.{field.Name}";
        if (field.Kind == FieldKind.String && field.Message is null)
        {
            yield return (name, MarkerOf(name));
            yield break;
        }

        if (field.Kind == FieldKind.Bytes && field.Message is null)
        {
            yield return (name, Base64Of(MarkerOf(name)));
        }

        if (_wronged.Add(name))
        {
            yield return (WrongValue, $"{MarkerOf(WrongValue)}!");
        }

        if (field.Message?.Invoke() is { } inner && !outer.Contains(inner) && TakePlace(inner))
        {
            foreach (var (marked, json) in Vary(inner, outer))
            {
                yield return (marked, json);
            }
        }
    }

    private bool TakePlace(MessageDescriptor type)
    {
        var left = _placesLeft.GetValueOrDefault(NameOf(type), int.MaxValue);
        _placesLeft[NameOf(type)] = left - 1;
        return left > 0;
    }

    // "enFq" is "zqj" in base64, and three digits begin with M, N or O there.
    [GeneratedRegex("zqj[0-9]{3}|enFq[MNO][A-Za-z0-9]{3}")]
    private static partial Regex Marker();
}
