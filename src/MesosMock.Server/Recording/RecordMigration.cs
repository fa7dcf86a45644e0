using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization.Metadata;
using JsonNode = System.Text.Json.Nodes.JsonNode;

namespace MesosMock.Server.Recording;

/// <summary>Turns the lines of a stored record into today's. No other code knows a record's age.
/// </summary>
internal static class RecordMigration
{
    /// <summary>The oldest format that is read.</summary>
    public const int FormatMin = 2;

    /// <summary>
    /// The defaults of all options. The serializer would use zero or null for missing ones.
    /// </summary>
    private static readonly object[] Defaults =
    [
        new ClusterOptions(), new AgentGroupOptions(), new TaskStateOptions(),
        new AgentEmulationOptions(), new ResourceEmulationOptions(), new RealTaskOptions(),
        new FaultOptions { Fault = "" }, new TaskRuleOptions { Match = "" },
        new ExecutorRuleOptions { Match = "" }, LiveOptions.Of(new()),
    ];

    private static readonly Dictionary<Type, object> DefaultsByType =
        Defaults.ToDictionary(options => options.GetType());

    /// <summary>Rewrites a line of the given format in today's format.</summary>
    /// <exception cref="JsonException">The line is not JSON.</exception>
    public static string Upgrade(string line, int format)
    {
        if (format == RecordJson.FormatVersion || JsonNode.Parse(line) is not JsonObject members)
        {
            return line;
        }

        // The digests of format 2 cover the mock's own sentences, which no later run repeats.
        members.Remove(RecordJson.Digest);
        return members.ToJsonString();
    }

    /// <summary>Deserializes an object of a record file. Missing options were introduced after the
    /// file was written, and get their defaults.</summary>
    /// <exception cref="FormatException">The object has unknown or missing parts, or parts of a
    /// wrong type.</exception>
    public static T ReadParts<T>(JsonElement json, Type type)
        where T : class
    {
        if (json.ValueKind != JsonValueKind.Object)
        {
            throw new FormatException($"{type.Name} is not an object");
        }

        var parts = JsonObject.Create(json)!; // an object, as checked above
        AddDefaults(parts, TypeOf(type), type.Name);
        try
        {
            return (T)parts.Deserialize(TypeOf(type))!; // an object is never read as null
        }
        catch (JsonException error)
        {
            const string JsonPathRoot = "$";
            var path = error.Path?[JsonPathRoot.Length..];
            throw new FormatException($"{type.Name}{path} has a value of a wrong type");
        }
    }

    private static JsonTypeInfo TypeOf(Type type) => RecordContext.Default.GetTypeInfo(type)
        ?? throw new InvalidOperationException($"{type} is missing in {nameof(RecordContext)}");

    private static void AddDefaults(JsonNode? json, JsonTypeInfo type, string place)
    {
        if (json is JsonArray list && type.ElementType is { } element)
        {
            foreach (var (index, item) in list.Index())
            {
                AddDefaults(item, TypeOf(element), $"{place}[{index}]");
            }
        }
        else if (json is JsonObject parts && type.Kind == JsonTypeInfoKind.Object)
        {
            AddDefaultsToObject(parts, type, place);
        }
    }

    private static void AddDefaultsToObject(JsonObject parts, JsonTypeInfo type, string place)
    {
        var known = type.Properties.Select(property => property.Name);
        var unknown = parts.Select(part => part.Key).Except(known).FirstOrDefault();
        if (unknown is not null)
        {
            throw new FormatException($"this program does not know {place}.{unknown}");
        }

        foreach (var property in type.Properties)
        {
            if (parts.TryGetPropertyValue(property.Name, out var value))
            {
                AddDefaults(value, TypeOf(property.PropertyType), $"{place}.{property.Name}");
            }
            else if (!property.IsRequired && DefaultsByType.TryGetValue(type.Type, out var options))
            {
                var defaultValue = property.Get!.Invoke(options); // every option has a getter
                parts[property.Name] =
                    JsonSerializer.SerializeToNode(defaultValue, TypeOf(property.PropertyType));
            }
            else if (property.AssociatedParameter is { HasDefaultValue: false })
            {
                throw new FormatException($"{place}.{property.Name} is missing");
            }
        }
    }
}
