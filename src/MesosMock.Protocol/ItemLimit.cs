using System.Globalization;

namespace MesosMock.Protocol;

/// <summary>
/// Bounds the items of a body before it is parsed: an item of three bytes takes a hundred in
/// memory. Each value of JSON is an item, and each field of protobuf. Differs from Mesos, which has
/// no such limit.
/// </summary>
internal static class ItemLimit
{
    /// <summary>A RECONCILE has five items for each task.</summary>
    public const int Max = 3_000_000;

    // A tag of protobuf has the wire type in its lowest bits, and the field's number above them.
    private const int WireTypeBits = 3;

    public static string Refusal { get; } =
        string.Create(CultureInfo.InvariantCulture, $"The body has more than {Max:N0} items");

    /// <summary>Each item takes a byte or more, so a usual call is never counted.</summary>
    public static bool IsExceeded<T>(ReadOnlySpan<byte> body, WireFormat format)
        where T : IWireMessage<T>
    {
        if (format == WireFormat.Json)
        {
            return IsExceededByJson(body);
        }

        if (body.Length <= Max)
        {
            return false;
        }

        var input = new ProtobufInput(body);
        var count = 0;
        TryCountFields(ref input, T.Descriptor, ref count);
        return count > Max;
    }

    /// <summary>Counts the marks before values, so it also works on text that only Mesos takes for
    /// JSON, and on text that breaks off.</summary>
    public static bool IsExceededByJson(ReadOnlySpan<byte> text)
    {
        if (text.Length <= Max)
        {
            return false;
        }

        var count = 0;
        var isInString = false;
        for (var i = 0; i < text.Length && count <= Max; i++)
        {
            switch ((char)text[i])
            {
                case '"':
                    isInString = !isInString;
                    break;
                case '\\':
                    i++;
                    break;
                case '{' or '[' or ',' when !isInString:
                    count++;
                    break;
            }
        }

        return count > Max;
    }

    /// <returns>False at the limit, and where the reader of the message would stop, too.</returns>
    private static bool TryCountFields(
        ref ProtobufInput input, MessageDescriptor message, ref int count)
    {
        if (!input.TryEnter(out var outerEnd))
        {
            return false;
        }

        while (input.TryReadTag(out var tag))
        {
            count++;
            if (count > Max || !TryCountValue(ref input, tag, message, ref count))
            {
                return false;
            }
        }

        return input.TryLeave(outerEnd);
    }

    private static bool TryCountValue(
        ref ProtobufInput input, uint tag, MessageDescriptor message, ref int count)
    {
        switch (FindFieldWithLength(tag, message))
        {
            case { Message: { } nested }:
                return TryCountFields(ref input, nested(), ref count);
            case { IsRepeated: true, Kind: FieldKind.Enum or FieldKind.UInt32 }:
                // Each byte of a packed list may be a number.
                var isRead = input.TryRead(out Bytes? packed);
                count += packed?.Length ?? 0;
                return isRead;
            default:
                return input.TrySkip(tag);
        }
    }

    private static FieldDescriptor? FindFieldWithLength(uint tag, MessageDescriptor message)
    {
        for (var i = 0; i < message.Fields.Count; i++)
        {
            var field = message.Fields[i];
            if (tag == ((field.Number << WireTypeBits) | (int)WireType.Length))
            {
                return field;
            }
        }

        return null;
    }
}
