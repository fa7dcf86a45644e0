using System.Buffers;
using System.Text;
using MesosMock.Protocol;
using MesosMock.Protocol.Descriptors;
using MesosMock.Protocol.Protobuf;

namespace MesosMock.Simulation.Views;

/// <summary>Masks the secrets of tasks and executors, wherever they stand in a message of Mesos.
/// </summary>
/// <param name="maskWord">Masks what looks like a secret in a word of a command. It gets the word
/// before, and the word.</param>
internal sealed class TaskSecrets(Func<string, string, string> maskWord)
{
    public const string Mask = "***";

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

    private static readonly HashSet<(string Message, string Field)> CommandFields =
    [
        ("mesos.v1.CommandInfo", "value"),
        ("mesos.v1.CommandInfo", "arguments"),
        ("mesos.v1.CommandInfo.URI", "value"),
    ];

    public T MaskIn<T>(T message)
        where T : IWireMessage<T>
    {
        var plain = new ArrayBufferWriter<byte>();
        WireCodec.Write(message, WireFormat.Protobuf, plain);
        var masked = MaskIn(plain.WrittenSpan, T.Descriptor);
        return WireCodec.TryRead<T>(masked, WireFormat.Protobuf, out var read, out _)
            ? read
            : throw new FormatException($"this is no {typeof(T).Name}");
    }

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

    private void Copy(ReadOnlySpan<byte> message, MessageDescriptor type, ref ProtobufOutput output)
    {
        var previousWord = "";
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
                CopyBlock(block.GetValueOrDefault(), type, field, ref previousWord, ref output);
            }
        }
    }

    private void CopyBlock(
        Bytes block,
        MessageDescriptor type,
        FieldDescriptor field,
        ref string previousWord,
        ref ProtobufOutput output)
    {
        if (SecretFields.Contains((type.Name, field.Name)))
        {
            output.String(field.Number, Mask);
        }
        else if (CommandFields.Contains((type.Name, field.Name)))
        {
            var word = Encoding.UTF8.GetString(block.Span);
            output.String(field.Number, maskWord(previousWord, word));
            previousWord = word;
        }
        else if (field.Message is { } inner)
        {
            var start = output.Start(field.Number);
            Copy(block.Span, inner(), ref output);
            output.End(start);
        }
        else
        {
            output.Bytes(field.Number, block);
        }
    }
}
