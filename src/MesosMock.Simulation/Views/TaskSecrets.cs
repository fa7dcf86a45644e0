using System.Buffers;
using MesosMock.Protocol;
using MesosMock.Protocol.Descriptors;
using MesosMock.Protocol.Protobuf;
using MesosMock.Protocol.V1;
using SchedulerEvent = MesosMock.Protocol.V1.Scheduler.Event;

namespace MesosMock.Simulation.Views;

/// <summary>Masks the secrets of tasks and executors, wherever they stand in a message of Mesos.
/// </summary>
/// <param name="maskCommand">Masks the secrets that it recognises in the words of a command.
/// </param>
internal sealed class TaskSecrets(Func<CommandInfo, CommandInfo> maskCommand)
{
    public const string Mask = "***";

    private const string Command = "mesos.v1.CommandInfo";
    private const string Uuid = "mesos.v1.UUID";

    // A tag has the wire type in its low bits, and above them the number of the field.
    private const int WireTypeBits = 3;

    // Of the texts, only these are secrets. All bytes are, except for UUIDs.
    private static readonly HashSet<(string Message, string Field)> SecretTexts =
    [
        ("mesos.v1.Environment.Variable", "value"),
        ("mesos.v1.Credential", "secret"),
    ];

    public T MaskIn<T>(T message)
        where T : IWireMessage<T> => Decode<T>(EncodeMasked(message));

    /// <returns>The masked message in protobuf.</returns>
    public ReadOnlySpan<byte> EncodeMasked<T>(T message)
        where T : IWireMessage<T>
    {
        var whole = message is SchedulerEvent sent ? Encode(Unquote(sent)) : Encode(message);
        var masked = new ArrayBufferWriter<byte>();
        var output = new ProtobufOutput(masked);
        Copy(whole, T.Descriptor, ref output);
        output.Flush();
        return masked.WrittenSpan;
    }

    /// <summary>A fault may have taken the message out of an update.</summary>
    private static SchedulerEvent Unquote(SchedulerEvent sent) =>
        sent.Update is { Status: { Message.Length: > 0, KeptMessage: { } kept } status } update
            ? sent with { Update = update with { Status = status with { Message = kept } } }
            : sent;

    private static bool IsSecret(MessageDescriptor type, FieldDescriptor field)
    {
        if (field is not { Kind: FieldKind.Bytes, Message: null })
        {
            return SecretTexts.Contains((type.Name, field.Name));
        }

        return type.Name != Uuid && !field.Name.EndsWith("uuid", StringComparison.Ordinal);
    }

    private static ReadOnlySpan<byte> Encode<T>(T message)
        where T : IWireMessage<T>
    {
        var protobuf = new ArrayBufferWriter<byte>();
        WireCodec.Write(message, WireFormat.Protobuf, protobuf);
        return protobuf.WrittenSpan;
    }

    private static T Decode<T>(ReadOnlySpan<byte> protobuf)
        where T : IWireMessage<T>
    {
        // A call in JSON may be nested more deeply than a master allows in protobuf.
        var input = new ProtobufInput(protobuf, depthMax: int.MaxValue);
        return T.TryReadProtobuf(ref input, out var read)
            ? read
            : throw new FormatException($"this is no {typeof(T).Name}");
    }

    private ReadOnlySpan<byte> MaskWords(Bytes command) =>
        Encode(maskCommand(Decode<CommandInfo>(command.Span)));

    private void Copy(ReadOnlySpan<byte> message, MessageDescriptor type, ref ProtobufOutput output)
    {
        var input = new ProtobufInput(message);
        while (input.TryReadTag(out var tag))
        {
            var number = (int)(tag >> WireTypeBits);
            var wireType = (WireType)(tag - ((uint)number << WireTypeBits));
            if (wireType == WireType.Varint && input.TryRead(out ulong? integer))
            {
                output.UInt64(number, integer.GetValueOrDefault());
            }
            else if (wireType == WireType.Fixed64 && input.TryRead(out double? real))
            {
                output.Double(number, real.GetValueOrDefault());
            }
            else if (input.TryRead(out Bytes? block))
            {
                var field = type.Fields.First(known => known.Number == number);
                CopyBlock(block.GetValueOrDefault(), type, field, ref output);
            }
        }
    }

    private void CopyBlock(
        Bytes block, MessageDescriptor type, FieldDescriptor field, ref ProtobufOutput output)
    {
        if (IsSecret(type, field))
        {
            output.String(field.Number, Mask);
        }
        else if (field.Message is { } inner)
        {
            var start = output.Start(field.Number);
            Copy(inner().Name == Command ? MaskWords(block) : block.Span, inner(), ref output);
            output.End(start);
        }
        else
        {
            output.Bytes(field.Number, block);
        }
    }
}
