using System.Text.Json;
using System.Text.Json.Serialization;

namespace MesosMock.Server.Recording;

/// <summary>Serializes the values that have no custom format in a record file: everything by name,
/// durations exactly. Source-generated, since a native build has no reflection for this.</summary>
[JsonSourceGenerationOptions(
    Converters = [typeof(DistributionConverter), typeof(BytesConverter)],
    GenerationMode = JsonSourceGenerationMode.Metadata,
    UnmappedMemberHandling = JsonUnmappedMemberHandling.Disallow,
    UseStringEnumConverter = true)]
[JsonSerializable(typeof(ClusterOptions))]
[JsonSerializable(typeof(Command.Watch))]
[JsonSerializable(typeof(Command.Act))]
[JsonSerializable(typeof(Command.Ask))]
[JsonSerializable(typeof(Command.AskAtAgent))]
[JsonSerializable(typeof(Command.Reconfigure))]
[JsonSerializable(typeof(Command.Report))]
[JsonSerializable(typeof(Command.BreakAgent))]
[JsonSerializable(typeof(Command.LoseAgent))]
[JsonSerializable(typeof(Command.ReturnAgent))]
[JsonSerializable(typeof(Command.UnregisterAgent))]
[JsonSerializable(typeof(Command.MarkAgentGone))]
[JsonSerializable(typeof(Command.DrainAgent))]
[JsonSerializable(typeof(Command.SetAgentActive))]
[JsonSerializable(typeof(Command.EndExecutor))]
[JsonSerializable(typeof(Command.ExecutorMessage))]
[JsonSerializable(typeof(Command.ExecutorStreamClosed))]
[JsonSerializable(typeof(Command.ProcessStarted))]
[JsonSerializable(typeof(Command.ProcessEnded))]
[JsonSerializable(typeof(Command.CheckDone))]
[JsonSerializable(typeof(Command.StartAgent))]
[JsonSerializable(typeof(Command.SignalAgent))]
[JsonSerializable(typeof(Command.ShortenOutages))]
[JsonSerializable(typeof(Command.SteerOffers))]
[JsonSerializable(typeof(Effect.EndExecutorStream))]
[JsonSerializable(typeof(Effect.StartProcess))]
[JsonSerializable(typeof(Effect.SignalProcess))]
[JsonSerializable(typeof(Effect.RunCheck))]
[JsonSerializable(typeof(Effect.LinkDirectory))]
[JsonSerializable(typeof(Effect.DeleteDirectory))]
[JsonSerializable(typeof(Effect.Shape))]
[JsonSerializable(typeof(Effect.Cut))]
[JsonSerializable(typeof(Effect.EndStream))]
[JsonSerializable(typeof(Effect.Listen))]
[JsonSerializable(typeof(RecordDamage))]
[JsonSerializable(typeof(ReplyContent.Spoilt))]
[JsonSerializable(typeof(ReplyContent.CutShort))]
internal sealed partial class RecordContext : JsonSerializerContext;

/// <summary>Converts bytes to and from base64 in a record file's JSON.</summary>
internal sealed class BytesConverter : JsonConverter<Bytes>
{
    public override Bytes Read(
        ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
        new(reader.GetBytesFromBase64());

    public override void Write(
        Utf8JsonWriter writer, Bytes value, JsonSerializerOptions options) =>
        writer.WriteBase64StringValue(value.Span);
}
