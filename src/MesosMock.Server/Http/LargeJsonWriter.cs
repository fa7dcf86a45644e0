using System.Buffers;

namespace MesosMock.Server.Http;

/// <summary>Streams an API message whose size depends on the cluster's as JSON, item by
/// item.</summary>
internal static class LargeJsonWriter
{
    /// <summary>Writes a whole message: its small leading fields, and then its last
    /// field.</summary>
    public static async Task WriteAsync<T>(T head, AnswerPart.Message body, IChunkWriter pieces)
        where T : IWireMessage<T>
    {
        var start = new ArrayBufferWriter<byte>();
        WireCodec.Write(head, WireFormat.Json, start);
        pieces.Buffer.Write(start.WrittenSpan[..^1]); // without the closing brace
        var stream = new JsonStream(pieces, isFirst: false);
        await WritePartAsync(body, stream);
        stream.Write(static (ref json) => json.EndObject());
    }

    private static async Task WritePartAsync(AnswerPart part, JsonStream stream)
    {
        switch (part)
        {
            case AnswerPart.Message message:
                stream.Write((ref json) =>
                {
                    json.Key(part.Name);
                    json.StartObject();
                });
                foreach (var field in message.Fields)
                {
                    await WritePartAsync(field, stream);
                }

                stream.Write(static (ref json) => json.EndObject());
                break;
            case AnswerPart.Number number:
                stream.Write((ref json) =>
                {
                    json.Key(part.Name);
                    json.Number(number.Value);
                });
                break;
            case AnswerPart.Items items:
                await stream.WritePagesAsync(
                    part.Name,
                    items.Sources,
                    (source, output) => items.Write(source, WireFormat.Json, output));
                break;
        }
    }
}
