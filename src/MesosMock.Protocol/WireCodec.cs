using System.Buffers;
using System.Diagnostics.CodeAnalysis;
using System.Text;
using System.Text.Json;
using System.Text.Unicode;

namespace MesosMock.Protocol;

/// <summary>Writes messages to bytes and reads them back, in both encodings.</summary>
internal static class WireCodec
{
    /// <summary>Writes one message, without allocating when the buffer has room.</summary>
    /// <typeparam name="T">The message's type.</typeparam>
    /// <param name="message">The message; its required fields are there by construction.</param>
    /// <param name="format">The encoding.</param>
    /// <param name="output">Where the bytes go.</param>
    public static void Write<T>(T message, WireFormat format, IBufferWriter<byte> output)
        where T : IWireMessage<T>
    {
        if (format == WireFormat.Json)
        {
            var json = new JsonOutput(output);
            T.WriteJson(message, ref json);
            json.Flush();
        }
        else
        {
            var protobuf = new ProtobufOutput(output);
            T.WriteProtobuf(message, ref protobuf);
            protobuf.Flush();
        }
    }

    /// <summary>
    /// Writes JSON that reads back as the same message. A master's JSON does not always, since it
    /// shows explicit defaults even if they are not set.
    /// </summary>
    /// <typeparam name="T">The message's type.</typeparam>
    /// <param name="message">The message.</param>
    /// <param name="output">Where the bytes go.</param>
    public static void WriteAsGiven<T>(T message, IBufferWriter<byte> output)
        where T : IWireMessage<T>
    {
        var json = new JsonOutput(output) { OmitsUnset = true };
        T.WriteJson(message, ref json);
        json.Flush();
    }

    /// <summary>A message as a tree of JSON values, whatever numbers it has.</summary>
    /// <typeparam name="T">The message's type.</typeparam>
    /// <param name="message">The message.</param>
    public static JsonDocument ToDocument<T>(T message)
        where T : IWireMessage<T>
    {
        var bytes = new ArrayBufferWriter<byte>();
        var json = new JsonOutput(bytes) { QuotesNaN = true };
        T.WriteJson(message, ref json);
        json.Flush();
        return JsonDocument.Parse(bytes.WrittenMemory);
    }

    /// <summary>
    /// Reads one message that fills the whole body. Never throws, whatever the bytes are.
    /// </summary>
    /// <typeparam name="T">The message's type.</typeparam>
    /// <param name="body">The bytes.</param>
    /// <param name="format">The encoding.</param>
    /// <param name="message">The message, if the body is valid.</param>
    /// <param name="error">Mesos's error for the body, if it is invalid.</param>
    /// <returns>Whether the body is a message of this type with all its required fields.</returns>
    public static bool TryRead<T>(
        ReadOnlySpan<byte> body,
        WireFormat format,
        [MaybeNullWhen(false)] out T message,
        out WireError error)
        where T : IWireMessage<T>
    {
        if (format == WireFormat.Json)
        {
            error = default;
            return TryReadStrictly(body, out message)
                || LenientReader.TryRead(body, out message, out error);
        }

        var input = new ProtobufInput(body);
        var isRead = T.TryReadProtobuf(ref input, out message);
        error = isRead ? default : WireError.BadProtobuf;
        return isRead;
    }

    internal static string ToJson<T>(T message)
        where T : IWireMessage<T>
    {
        var json = new ArrayBufferWriter<byte>();
        Write(message, WireFormat.Json, json);
        return Encoding.UTF8.GetString(json.WrittenSpan);
    }

    /// <summary>Reads plain JSON; the lenient reader handles everything else.</summary>
    internal static bool TryReadStrictly<T>(
        ReadOnlySpan<byte> body, [MaybeNullWhen(false)] out T message)
        where T : IWireMessage<T>
    {
        message = default;
        if (!Utf8.IsValid(body))
        {
            return false;
        }

        var options = new JsonReaderOptions { MaxDepth = LenientParser.DepthMax };
        var reader = new Utf8JsonReader(body, options);
        try
        {
            if (!reader.Read() || !T.TryReadJson(ref reader, out message))
            {
                return false;
            }

            var hasMoreTokens = reader.Read();
            return !hasMoreTokens;
        }
        catch (JsonException)
        {
            // Not strict JSON. The lenient reader accepts it or reports the error in Mesos's words.
            return false;
        }
    }
}

/// <summary>
/// A message of the Mesos v1 API. Every generated record implements it. Other types cannot, since
/// the codec behind it is internal. Use <see cref="WireCodec"/> to write and read messages.
/// </summary>
/// <typeparam name="TSelf">The record itself.</typeparam>
internal interface IWireMessage<TSelf>
    where TSelf : IWireMessage<TSelf>
{
    /// <summary>The message's fields.</summary>
    internal static abstract MessageDescriptor Descriptor { get; }

    /// <summary>Writes the message as a JSON object.</summary>
    internal static abstract void WriteJson(TSelf message, ref JsonOutput output);

    /// <summary>Reads a JSON object on the fast path; fails for anything that needs the lenient
    /// reader.</summary>
    internal static abstract bool TryReadJson(
        ref Utf8JsonReader reader, [MaybeNullWhen(false)] out TSelf message);

    /// <summary>Writes the message's fields in the proto2 encoding.</summary>
    internal static abstract void WriteProtobuf(TSelf message, ref ProtobufOutput output);

    /// <summary>Reads a message in the proto2 encoding.</summary>
    internal static abstract bool TryReadProtobuf(
        ref ProtobufInput input, [MaybeNullWhen(false)] out TSelf message);
}

/// <summary>The two encodings that a Mesos master supports.</summary>
internal enum WireFormat
{
    /// <summary><c>application/json</c>, with the mapping rules of Mesos itself.</summary>
    Json,

    /// <summary><c>application/x-protobuf</c>, the proto2 binary encoding.</summary>
    Protobuf,
}

/// <summary>Why a body could not be read as a message.</summary>
/// <param name="Kind">The step that failed.</param>
/// <param name="Text">
/// Mesos's error text without its beginning, which names the step. Empty for protobuf.
/// </param>
internal readonly record struct WireError(WireErrorKind Kind, ErrorText Text)
{
    /// <summary>The error as Mesos words it; empty if there is none.</summary>
    public string Detail => Text?.Sent ?? "";

    /// <summary>The error of every protobuf body that cannot be read.</summary>
    internal static WireError BadProtobuf => new(WireErrorKind.Protobuf, "");

    /// <summary>Whether a field named <c>uuid</c> is missing or cannot be converted.</summary>
    internal bool IsAboutUuid { get; init; }

    /// <summary>The field whose value cannot be converted; null for other errors.</summary>
    internal FieldDescriptor? InvalidField { get; init; }

    /// <summary>The paths of the required fields that JSON lacks; null for other errors.</summary>
    internal IReadOnlyList<string>? Missing { get; init; }

    /// <summary>Compares the kind and the detail, which are all that a caller can set.</summary>
    public bool Equals(WireError other) => Kind == other.Kind && Detail == other.Detail;

    /// <inheritdoc/>
    public override int GetHashCode() => HashCode.Combine(Kind, Detail);
}

/// <summary>The step at which reading a body failed.</summary>
internal enum WireErrorKind
{
    /// <summary>There is no error.</summary>
    None,

    /// <summary>
    /// The body is not JSON. Mesos answers <c>Failed to parse body into JSON: </c> and the
    /// detail.
    /// </summary>
    Syntax,

    /// <summary>
    /// The JSON does not fit the message. Mesos answers
    /// <c>Failed to convert JSON into Call protobuf: </c> and the detail.
    /// </summary>
    Conversion,

    /// <summary>The body is not the message in protobuf. Mesos gives no detail.</summary>
    Protobuf,
}
