using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization.Metadata;
using MesosMock.Testing;

namespace MesosMock.Tests.Testing;

/// <summary>Compares the client's records with the schemas of <c>openapi.json</c>. The reader skips
/// a member that it does not know, so a wrong name would only give a default value.</summary>
public sealed class AnswerRecordTests
{
    private static readonly (Type Record, string[] Schemas)[] Answers =
    [
        (typeof(ActionDescription), ["ActionInfo"]),
        (typeof(ActionReport), ["ActionResult"]),
        (typeof(CheckListing), ["GradeCheckList"]),
        (typeof(ControlError), ["Refusal", "Connection"]),
        (typeof(LineChecks), ["CheckResult"]),
        (typeof(LintReport), ["FindingList"]),
        (typeof(LintRuleDescription), ["LintRule"]),
        (typeof(MockConnection), ["Connection"]),
        (typeof(MockOutput), ["Output"]),
        (typeof(MockState), ["ClusterState"]),
        (typeof(StoryList), ["StoryList"]),
        (typeof(WaitReport), ["WaitResult", "Refusal"]),
    ];

    private readonly JsonNode _schemas = OpenApiText.ReadSchemas();
    private readonly List<string> _mistakes = [];
    private readonly HashSet<string> _described = [];
    private readonly HashSet<string> _read = [];

    /// <summary>The members that no record has are a golden file, so that leaving a new one out is
    /// a decision.</summary>
    [Fact]
    public void The_records_of_the_client_fit_the_schemas_of_the_OpenAPI_document()
    {
        foreach (var (record, names) in Answers)
        {
            CompareMembers(record, [.. names.Select(name => _schemas[name]!)]); // listed above
        }

        Assert.True(_mistakes is [], string.Join('\n', _mistakes));
        var unread = _described.Except(_read).Order(StringComparer.Ordinal);
        Golden.Verify("Api/unread-members.txt", string.Concat(unread.Select(name => name + "\n")));
    }

    private void CompareMembers(Type record, JsonNode[] schemas)
    {
        var members = schemas
            .SelectMany(schema => schema["properties"]?.AsObject().Select(member => (
                Name: member.Key,
                FullName: $"{schema.GetPropertyName()}.{member.Key}",
                Schema: member.Value!)) ?? []) // a member has a schema
            .ToLookup(member => member.Name);
        _described.UnionWith(members.SelectMany(same => same).Select(member => member.FullName));
        var properties = ControlJson.Describe(record).Properties;
        foreach (var property in properties.Where(property => property.Set is not null))
        {
            var place = $"{record.Name}.{property.Name}";
            if (!members.Contains(property.Name))
            {
                _mistakes.Add($"{place} is in no schema");
            }

            foreach (var (_, fullName, schema) in members[property.Name])
            {
                _read.Add(fullName);
                Compare(place, property.PropertyType, property.IsSetNullable, schema);
            }
        }
    }

    private void Compare(string place, Type declared, bool takesNull, JsonNode schema)
    {
        var choices = schema["oneOf"]?.AsArray().OfType<JsonNode>() ?? [schema];
        foreach (var choice in choices.Select(Resolve))
        {
            var type = Nullable.GetUnderlyingType(declared) ?? declared;
            foreach (var kind in OpenApiText.TypesOf(choice))
            {
                var fits = kind == "null" ? takesNull : Takes(type, kind, $"{choice["format"]}");
                if (!fits)
                {
                    _mistakes.Add($"{place} cannot take {kind} {choice["format"]}");
                }
                else if (kind is "array" or "object" && type != typeof(JsonElement))
                {
                    CompareContent(place, ControlJson.Describe(type), choice);
                }
            }
        }
    }

    private void CompareContent(string place, JsonTypeInfo info, JsonNode schema)
    {
        if (info.ElementType is not { } element)
        {
            CompareMembers(info.Type, [schema]);
            return;
        }

        // A dictionary may also stand for an object with fixed members.
        var items = schema["properties"]?.AsObject().Select(member => member.Value)
            ?? [schema["items"] ?? schema["additionalProperties"]];
        foreach (var item in items.OfType<JsonNode>())
        {
            Compare($"{place}[]", element, takesNull: !element.IsValueType, item);
        }
    }

    private JsonNode Resolve(JsonNode schema) =>
        OpenApiText.FindReference(schema) is { } name ? _schemas[name]! : schema; // it resolves

    private static bool Takes(Type type, string kind, string format) => (kind, format) switch
    {
        ("string", "date-time") => type == typeof(DateTimeOffset) || type == typeof(DateTime),
        ("string", _) => type == typeof(string) || type == typeof(Uri) || type.IsEnum,
        ("integer", "int64") => type == typeof(long) || type == typeof(ulong),
        ("integer", _) => type == typeof(int),
        ("number", _) => type == typeof(double),
        ("boolean", _) => type == typeof(bool),
        ("array", _) => ControlJson.Describe(type).Kind == JsonTypeInfoKind.Enumerable,
        _ => type == typeof(JsonElement)
            || ControlJson.Describe(type).Kind is JsonTypeInfoKind.Object
                or JsonTypeInfoKind.Dictionary,
    };
}
