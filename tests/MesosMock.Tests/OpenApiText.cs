using System.Text.Json;
using System.Text.Json.Nodes;

namespace MesosMock.Tests;

/// <summary>Brings OpenAPI documents into one form, to compare what they mean.</summary>
internal static class OpenApiText
{
    /// <summary>
    /// Puts components where they are referred to, writes each <c>type</c>, also a choice of
    /// types, as a list, and leaves only the path of the server. A list may grow, so the types of
    /// answers are one text: a request may take more than it did, but an answer not give more.
    /// </summary>
    public static JsonElement Expand(string text)
    {
        var root = JsonNode.Parse(text)!; // a document is an object
        var expanded = Expand(root, root)!.AsObject();
        expanded.Remove("components");
        JoinTypes(expanded, isAnswer: false);
        var server = expanded["servers"]![0]!;
        server["url"] = new Uri(new("http://mock"), $"{server["url"]}").AbsolutePath;
        return JsonSerializer.SerializeToElement(expanded);
    }

    private static JsonNode? Expand(JsonNode? node, JsonNode root) => node switch
    {
        JsonArray list => new JsonArray([.. list.Select(item => Expand(item, root))]),
        JsonObject one when (string?)one["$ref"] is { } path =>
            Expand(path.Split('/')[1..].Aggregate(root, (at, name) => at[name]!), root),
        JsonObject one => ListTypes(new(one.Select(
            member => KeyValuePair.Create(member.Key, Expand(member.Value, root))))),
        _ => node?.DeepClone(),
    };

    private static void JoinTypes(JsonNode? node, bool isAnswer)
    {
        if (isAnswer && node is JsonObject schema && schema["type"] is JsonArray types)
        {
            schema["type"] = string.Join(
                " or ", types.Select(type => $"{type}").Distinct().Order(StringComparer.Ordinal));
        }

        IEnumerable<JsonNode?> children = node switch
        {
            JsonArray list => list,
            JsonObject one => one.Select(member => member.Value),
            _ => [],
        };
        foreach (var child in children.OfType<JsonNode>())
        {
            JoinTypes(
                child, isAnswer || (node is JsonObject && child.GetPropertyName() == "responses"));
        }
    }

    private static JsonObject ListTypes(JsonObject schema)
    {
        if (schema["oneOf"] is JsonArray choices)
        {
            schema["type"] = new JsonArray([.. choices
                .SelectMany(choice => choice!["type"]!.AsArray()) // expanded already
                .Select(type => type?.DeepClone())]);
            schema["default"] ??= choices[0]?["default"]?.DeepClone();
        }
        else if (schema["type"] is JsonValue type)
        {
            schema["type"] = new JsonArray(type.DeepClone());
        }

        return schema;
    }
}
