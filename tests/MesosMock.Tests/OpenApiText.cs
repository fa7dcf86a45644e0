using System.Text.Json;
using System.Text.Json.Nodes;

namespace MesosMock.Tests;

/// <summary>Reads and normalizes OpenAPI documents, to compare them by meaning.</summary>
internal static class OpenApiText
{
    /// <summary>
    /// Inlines referenced components, writes each <c>type</c>, including a choice of types, as a
    /// list, and keeps only the server's path. A list may grow, so response types are written as
    /// one string: a request may accept more than before, but a response may not return more.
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

    /// <summary>The named schemas of the control API, as the checkout has them.</summary>
    public static JsonNode ReadSchemas()
    {
        var path = Path.Combine(Checkout.Root, "src/MesosMock.Server/Control/openapi.json");
        return JsonNode.Parse(File.ReadAllText(path))!["components"]!["schemas"]!; // it has them
    }

    /// <returns>The name of the schema that this one refers to; null if it is no reference.
    /// </returns>
    public static string? FindReference(JsonNode schema) =>
        ((string?)schema["$ref"])?.Split('/')[^1];

    /// <summary>The values of a schema's <c>type</c>, which is one word or a list.</summary>
    public static string[] TypesOf(JsonNode schema) => schema["type"] is JsonArray types
        ? [.. types.GetValues<string>()]
        : [$"{schema["type"]}"];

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

            // With a name, a choice is compared member by member, as every other schema is.
            foreach (var choice in choices.OfType<JsonObject>())
            {
                choice["name"] = choice["type"]?.ToJsonString();
            }
        }
        else if (schema["type"] is JsonValue type)
        {
            schema["type"] = new JsonArray(type.DeepClone());
        }

        return schema;
    }
}
