using System.Text.Json;
using System.Text.Json.Nodes;
using Json.Schema;

namespace MesosMock.EndToEndTests.Control;

/// <summary>The OpenAPI document of a mock, as a strict JSON validator.</summary>
internal sealed class ApiDescription(string text)
{
    private static readonly EvaluationOptions Options = new()
    {
        OutputFormat = OutputFormat.List,
        RequireFormatValidation = true,
    };

    public JsonNode Root { get; } = JsonNode.Parse(text)!; // a document is an object

    /// <summary>All operations of the OpenAPI document, by names such as <c>GET
    /// state</c>.</summary>
    public Dictionary<string, JsonNode> Operations => Root["paths"]!.AsObject()
        .SelectMany(path => path.Value!.AsObject().Select(method => (
            $"{method.Key.ToUpperInvariant()} {path.Key[1..]}", method.Value!)))
        .ToDictionary();

    /// <summary>Resolves an OpenAPI <c>$ref</c>; any other JSON node is returned
    /// unchanged.</summary>
    public JsonNode Resolve(JsonNode node) => (string?)node["$ref"] is { } path
        ? path.Split('/')[1..].Aggregate(Root, (at, name) => at[name]!)
        : node;

    /// <summary>Asserts that a body fits the description of its media type.</summary>
    public void Check(JsonNode content, string mediaType, string body)
    {
        var schema = content[mediaType]?["schema"];
        Assert.True(schema is not null, $"{content.GetPath()} lacks {mediaType}");
        if (schema["contentSchema"] is not { } ofLines)
        {
            Check(schema, mediaType == "text/plain" ? JsonSerializer.Serialize(body) : body);
            return;
        }

        var start = mediaType == "text/event-stream" ? "data: " : "";
        var lines = body.Split('\n', StringSplitOptions.RemoveEmptyEntries)
            .Where(line => line.StartsWith(start, StringComparison.Ordinal)).ToArray();
        Assert.NotEmpty(lines);
        Check(
            new JsonObject { ["type"] = "array", ["items"] = ofLines.DeepClone() },
            $"[{string.Join(',', lines.Select(line => line[start.Length..]))}]");
    }

    private void Check(JsonNode schema, string json)
    {
        var judge = JsonSchema.Build(
            JsonSerializer.SerializeToElement(Close(schema)), new() { SchemaRegistry = new() });
        var result = judge.Evaluate(JsonElement.Parse(json), Options);
        if (!result.IsValid)
        {
            var errors = result.Details?.SelectMany(detail => (detail.Errors ?? [])
                .Select(error => $"{detail.InstanceLocation}: {error.Value}"));
            Assert.Fail($"{string.Join('\n', errors ?? [])}\nin {json}");
        }
    }

    /// <summary>Makes a schema forbid members that it does not describe. The OpenAPI document
    /// allows them in answers, so that clients go on working with a newer mock.</summary>
    private JsonNode? Close(JsonNode? node)
    {
        if (node is JsonArray list)
        {
            return new JsonArray([.. list.Select(Close)]);
        }

        if (node is not JsonObject)
        {
            return node?.DeepClone();
        }

        var closed = new JsonObject(Resolve(node).AsObject()
            .Select(member => KeyValuePair.Create(member.Key, Close(member.Value))));
        if (closed.ContainsKey("properties"))
        {
            closed["additionalProperties"] = false;
        }

        // Remove Kiota's x-ms-primary-error-message and OpenAPI's number formats, which JSON Schema
        // does not know.
        closed.Remove("x-ms-primary-error-message");
        if (closed["format"] is JsonValue format && $"{format}" is "int32" or "int64" or "double")
        {
            closed.Remove("format");
        }

        return closed;
    }
}
