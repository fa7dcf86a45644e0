using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;

namespace MesosMock.Simulation.Transfer;

/// <summary>Sends the cluster's options to a remote console as JSON, so a new option needs no
/// serialization code.</summary>
[JsonSourceGenerationOptions(
    Converters = [typeof(DistributionConverter)],
    GenerationMode = JsonSourceGenerationMode.Metadata,
    UseStringEnumConverter = true)]
[JsonSerializable(typeof(ClusterOptions))]
internal sealed partial class OptionsJson : JsonSerializerContext
{
    public static ClusterOptions Of(ViewCodec codec, ClusterOptions? source)
    {
        var released = ReleasedOptions.Of(codec, source);
        var options = Copy(codec, source, released, Default.ClusterOptions);
        var changedKeys = codec.PartOrNull<IReadOnlyList<KeyValuePair<string, string>>>(
            source?.ChangedKeys, (part, keys) => part.List(keys, RecordCopies.Of, "keys"));
        var design = codec.PartOrNull(source?.Design, ExpectationCopies.CopyDesign);
        var changes = codec.PartOrNull(source?.Changes, ExpectationCopies.CopyChanges);
        return options with
        {
            ChangedKeys = changedKeys,
            Design = design ?? ExpectationCopies.DesignOf(changedKeys ?? []),
            Changes = changes ?? ExpectationChanges.None,
            Rerun = codec.PartOrNull(codec.Private(source?.Rerun), CopyRerun),
        };
    }

    public static TaskStateOptions Of(ViewCodec codec, TaskStateOptions? source) =>
        Copy(codec, source, ReleasedOptions.Of(codec, source), Default.TaskStateOptions);

    public static AgentEmulationOptions Of(ViewCodec codec, AgentEmulationOptions? source) =>
        Copy(codec, source, ReleasedOptions.Of(codec, source), Default.AgentEmulationOptions);

    private static RerunOptions CopyRerun(ViewCodec codec, RerunOptions? source) => new(
        codec.List(source?.Words, (part, word) => part.Text(word, "word")),
        codec.List(source?.Notes, (part, note) => part.Text(note, "note")));

    private static T Copy<T>(ViewCodec codec, T? source, T released, JsonTypeInfo<T> type)
    {
        const string Property = "source.NewerOptions";
        if (source is not null)
        {
            // Given a source object, the codec serializes it; without one it deserializes.
            codec.TextOrNull(JsonSerializer.Serialize(source, type), Property);
            return released;
        }

        var text = codec.TextOrNull(value: null, Property);
        if (text is null)
        {
            return released;
        }

        // The mock may be older than the console, and lack some options.
        var sent = JsonNode.Parse(text);
        AddDefaults(sent, JsonSerializer.SerializeToNode(released, type));
        return sent.Deserialize(type)!; // an object is never read as null
    }

    private static void AddDefaults(JsonNode? sent, JsonNode? defaults)
    {
        if (sent is JsonObject options && defaults is JsonObject defaultOptions)
        {
            foreach (var (name, value) in defaultOptions)
            {
                options.TryAdd(name, value?.DeepClone());
                AddDefaults(options[name], value);
            }
        }
        else if (sent is JsonArray items && defaults is JsonArray defaultItems)
        {
            foreach (var (item, defaultItem) in items.Zip(defaultItems))
            {
                AddDefaults(item, defaultItem);
            }
        }
    }
}

/// <summary>Converts duration distributions to and from JSON, in the syntax of the configuration
/// file.</summary>
internal sealed class DistributionConverter : JsonConverter<DurationDistribution>
{
    public override DurationDistribution Read(
        ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options)
    {
        var text = reader.GetString() ?? "";
        var isValid = DurationText.TryParse(text, out DurationDistribution? value, out var error);
        if (!isValid || value is null)
        {
            throw new JsonException(error);
        }

        return value;
    }

    public override void Write(
        Utf8JsonWriter writer, DurationDistribution value, JsonSerializerOptions options) =>
        writer.WriteStringValue(value.ToString());
}
