using System.Text.Json;
using System.Text.Json.Serialization;

namespace MesosMock.Snapshots.Transfer;

/// <summary>Sends the cluster's options to a remote console as JSON, so a new option needs no
/// serialization code.</summary>
[JsonSourceGenerationOptions(
    Converters = [typeof(DistributionConverter)],
    GenerationMode = JsonSourceGenerationMode.Metadata,
    UseStringEnumConverter = true)]
[JsonSerializable(typeof(ClusterOptions))]
internal sealed partial class OptionsJson : JsonSerializerContext
{
    public static ClusterOptions Of(ViewCodec codec, ClusterOptions? source) =>
        codec.Json(source, Default.ClusterOptions) with
        {
            ChangedKeys = codec.PartOrNull<IReadOnlyList<KeyValuePair<string, string>>>(
                source?.ChangedKeys, (part, keys) => part.List(keys, RecordCopies.Of)),
            Design = codec.Part(source?.Design, ExpectationCopies.CopyDesign),
            Changes = codec.Part(source?.Changes, ExpectationCopies.CopyChanges),
            Rerun = codec.PartOrNull(codec.Private(source?.Rerun), CopyRerun),
        };

    public static TaskStateOptions Of(ViewCodec codec, TaskStateOptions? source) =>
        codec.Json(source, Default.TaskStateOptions);

    public static AgentEmulationOptions Of(ViewCodec codec, AgentEmulationOptions? source) =>
        codec.Json(source, Default.AgentEmulationOptions);

    private static RerunOptions CopyRerun(ViewCodec codec, RerunOptions? source) => new(
        codec.List(source?.Words, (part, word) => part.Text(word)),
        codec.List(source?.Notes, (part, note) => part.Text(note)));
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
