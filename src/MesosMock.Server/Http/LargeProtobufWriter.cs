using System.Buffers;
using MesosMock.Protocol.Protobuf;

namespace MesosMock.Server.Http;

/// <summary>
/// Writes a message that grows with the cluster in protobuf, item by item. Protobuf has the length
/// before the content, so each item is written twice: to measure it and to send it.
/// </summary>
internal sealed class LargeProtobufWriter
{
    // A tag holds the wire type in its lowest bits, and the field's number above them.
    private const int WireTypeBits = 3;

    // Each byte of a varint holds 7 bits of the value. Its top bit says that more bytes follow.
    private const int VarintBits = 7;
    private const int VarintContinues = 0x80;
    private const int VarintBytesMax = 10;

    // The length of each message's content.
    private readonly Dictionary<AnswerPart.Message, long> _lengths = [];

    /// <summary>Writes a whole message: its small leading fields, and then its last
    /// field.</summary>
    public async Task WriteAsync<T>(T head, AnswerPart.Message body, IChunkWriter pieces)
        where T : IWireMessage<T>
    {
        WireCodec.Write(head, WireFormat.Protobuf, pieces.Buffer);
        await WritePartAsync(body, T.Descriptor, pieces);
    }

    /// <summary>The length of a whole message in bytes.</summary>
    public async Task<long> MeasureAsync<T>(T head, AnswerPart.Message body)
        where T : IWireMessage<T>
    {
        var start = new MeasuredPieces();
        WireCodec.Write(head, WireFormat.Protobuf, start.Buffer);
        return start.Length + await MeasurePartAsync(body, T.Descriptor);
    }

    private async Task WritePartAsync(
        AnswerPart part, MessageDescriptor parent, IChunkWriter pieces)
    {
        var field = parent.Find(part.Name)!; // the names are those of the schema
        switch (part)
        {
            case AnswerPart.Items items:
                var pages = new ItemPages(pieces, separator: []);
                await pages.WriteAsync(
                    items.Sources,
                    (source, output) => WriteItem(items, source, field.Number, output));
                break;
            case AnswerPart.Number number:
                var output = new ProtobufOutput(pieces.Buffer);
                output.Double(field.Number, number.Value);
                output.Flush();
                break;
            case AnswerPart.Message nested:
                var schema = field.Message!.Invoke(); // a part with fields is a message
                var length = await MeasureContentAsync(nested, schema);
                WriteHead(field.Number, length, pieces.Buffer);
                var children = nested.Fields.OrderBy(child => schema.Find(child.Name)!.Number);
                foreach (var child in children)
                {
                    await WritePartAsync(child, schema, pieces);
                }

                break;
        }
    }

    /// <summary>The protobuf-encoded length of a part of the response, including its field
    /// tags.</summary>
    private async Task<long> MeasurePartAsync(AnswerPart part, MessageDescriptor parent)
    {
        var measured = new MeasuredPieces();
        if (part is AnswerPart.Message nested)
        {
            var field = parent.Find(part.Name)!; // the names are those of the schema
            var schema = field.Message!.Invoke(); // a part with fields is a message
            var length = await MeasureContentAsync(nested, schema);
            WriteHead(field.Number, length, measured.Buffer);
            return measured.Length + length;
        }

        await WritePartAsync(part, parent, measured);
        return measured.Length;
    }

    private async Task<long> MeasureContentAsync(AnswerPart.Message part, MessageDescriptor schema)
    {
        if (_lengths.TryGetValue(part, out var knownLength))
        {
            return knownLength;
        }

        var length = 0L;
        foreach (var child in part.Fields)
        {
            length += await MeasurePartAsync(child, schema);
        }

        _lengths[part] = length;
        return length;
    }

    private static void WriteItem(
        AnswerPart.Items items, object source, int number, IBufferWriter<byte> output)
    {
        using var item = RecordBuffer.Take();
        items.Write(source, WireFormat.Protobuf, item);
        WriteHead(number, item.Body.Length, output);
        output.Write(item.Body);
    }

    /// <summary>Writes a field's tag and the length of its content.</summary>
    private static void WriteHead(int number, long length, IBufferWriter<byte> output)
    {
        Span<byte> head = stackalloc byte[2 * VarintBytesMax];
        var tag = (number << WireTypeBits) | (int)WireType.Length;
        var used = WriteVarint(tag, head);
        used += WriteVarint(length, head[used..]);
        output.Write(head[..used]);
    }

    /// <returns>The number of bytes written.</returns>
    private static int WriteVarint(long value, Span<byte> bytes)
    {
        var index = 0;
        while (value >= VarintContinues)
        {
            bytes[index] = (byte)(value | VarintContinues);
            value >>= VarintBits;
            index++;
        }

        bytes[index] = (byte)value;
        return index + 1;
    }
}
