using System.Buffers;
using MesosMock.Protocol;
using MesosMock.Protocol.Descriptors;
using MesosMock.Protocol.Protobuf;
using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Views;

/// <summary>Masks the secrets of tasks and executors, wherever they stand in a message of Mesos.
/// </summary>
/// <param name="maskCommand">Masks the secrets that it recognises in the words of a command.
/// </param>
internal sealed class TaskSecrets(Func<CommandInfo, CommandInfo> maskCommand)
{
    public const string Mask = "***";

    private const string Command = "mesos.v1.CommandInfo";

    // A tag has the wire type in its low bits, and above them the number of the field.
    private const int WireTypeBits = 3;

    private static readonly HashSet<(string Message, string Field)> SecretFields =
    [
        ("mesos.v1.Environment.Variable", "value"),
        ("mesos.v1.Secret.Value", "data"),
        ("mesos.v1.Credential", "secret"),
        ("mesos.v1.TaskInfo", "data"),
        ("mesos.v1.ExecutorInfo", "data"),
    ];

    public T MaskIn<T>(T message)
        where T : IWireMessage<T> => Decode<T>(MaskIn(Encode(message), T.Descriptor));

    /// <param name="protobuf">A message as <see cref="WireCodec"/> writes it.</param>
    /// <param name="type">The type of the message.</param>
    public ReadOnlySpan<byte> MaskIn(ReadOnlySpan<byte> protobuf, MessageDescriptor type)
    {
        var masked = new ArrayBufferWriter<byte>();
        var output = new ProtobufOutput(masked);
        Copy(protobuf, type, ref output);
        output.Flush();
        return masked.WrittenSpan;
    }

    private static ReadOnlySpan<byte> Encode<T>(T message)
        where T : IWireMessage<T>
    {
        var protobuf = new ArrayBufferWriter<byte>();
        WireCodec.Write(message, WireFormat.Protobuf, protobuf);
        return protobuf.WrittenSpan;
    }

    private static T Decode<T>(ReadOnlySpan<byte> protobuf)
        where T : IWireMessage<T> =>
        WireCodec.TryRead<T>(protobuf, WireFormat.Protobuf, out var read, out _)
            ? read
            : throw new FormatException($"this is no {typeof(T).Name}");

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
        if (SecretFields.Contains((type.Name, field.Name)))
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
