using System.Buffers;
using System.Diagnostics;
using System.Diagnostics.CodeAnalysis;
using System.Text;

namespace MesosMock.Protocol.Json;

/// <summary>
/// Reads JSON as leniently as Mesos and reports errors in Mesos's words
/// (3rdparty/stout/include/stout/protobuf.hpp, protobuf::parse). The tree becomes protobuf bytes
/// first, so that the protobuf reader builds the message object.
/// </summary>
internal static class LenientReader
{
    /// <summary>In protobuf, a map entry adds a level of nesting that JSON does not have.</summary>
    private const int MessageDepthMax = LenientParser.DepthMax * 2;

    private const string UuidField = "uuid";

    public static bool TryRead<T>(
        ReadOnlySpan<byte> body, [MaybeNullWhen(false)] out T message, out WireError error)
        where T : IWireMessage<T>
    {
        message = default;
        error = default;
        if (LenientParser.Parse(body, out var root) is { } syntaxError)
        {
            error = new WireError(WireErrorKind.Syntax, syntaxError);
            return false;
        }

        var buffer = new ArrayBufferWriter<byte>();
        if (Convert<T>(root, buffer) is { } conversionError)
        {
            error = conversionError;
            return false;
        }

        var input = new ProtobufInput(buffer.WrittenSpan, MessageDepthMax);
        if (!T.TryReadProtobuf(ref input, out message))
        {
            throw new UnreachableException("The lenient reader wrote a message it cannot read.");
        }

        return true;
    }

    private static WireError? Convert<T>(JsonNode root, ArrayBufferWriter<byte> buffer)
        where T : IWireMessage<T>
    {
        if (root.Kind != JsonNodeKind.Object)
        {
            return new WireError(WireErrorKind.Conversion, "Expecting a JSON object");
        }

        var output = new ProtobufOutput(buffer);
        var converter = new LenientConverter();
        if (converter.Convert(T.Descriptor, root, ref output) is { } error)
        {
            output.Abandon();
            return new WireError(WireErrorKind.Conversion, error)
            {
                IsAboutUuid = converter.InvalidField?.Name == UuidField,
                InvalidField = converter.InvalidField,
            };
        }

        output.Flush();
        var missing = MissingFields.Find(T.Descriptor, root);
        if (missing.Count == 0)
        {
            return null;
        }

        var detail = "Missing required fields: " + string.Join(", ", missing);
        return new WireError(WireErrorKind.Conversion, detail)
        {
            IsAboutUuid = missing.Any(IsPathOfUuid),
            Missing = missing,
        };
    }

    private static bool IsPathOfUuid(string path) => path.Split('.')[^1] == UuidField;
}

/// <summary>
/// Converts a JSON tree into protobuf bytes, field by field in alphabetical order, and stops at the
/// first invalid one. Follows <c>protobuf::internal::Parser</c> of
/// 3rdparty/stout/include/stout/protobuf.hpp case by case; each method returns null or the error.
/// </summary>
internal sealed class LenientConverter
{
    /// <summary>The innermost field that could not be converted; null without an error.</summary>
    public FieldDescriptor? InvalidField { get; private set; }

    /// <summary>Writes the object's known members as fields of the message.</summary>
    public ErrorText? Convert(
        MessageDescriptor descriptor, JsonNode node, ref ProtobufOutput output)
    {
        foreach (var (name, value) in node.Members)
        {
            if (descriptor.Find(name) is not { } field)
            {
                IgnoredNames.PassOver();
                continue;
            }

            if (WriteField(field, value, ref output) is { } error)
            {
                InvalidField ??= field;
                return error;
            }
        }

        return null;
    }

    private ErrorText? WriteField(
        FieldDescriptor field, JsonNode node, ref ProtobufOutput output) => node.Kind switch
        {
            JsonNodeKind.Null => null,
            JsonNodeKind.Object => WriteObject(field, node, ref output),
            JsonNodeKind.Array => WriteArray(field, node, ref output),
            JsonNodeKind.String => WriteString(field, node, ref output),
            JsonNodeKind.Boolean => WriteBoolean(field, node, ref output),
            _ => WriteNumber(field, node, ref output),
        };

    private ErrorText? WriteObject(
        FieldDescriptor field, JsonNode node, ref ProtobufOutput output)
    {
        if (field.Message is not { } getDescriptor)
        {
            return Unexpected("object", field);
        }

        if (field.Label == FieldLabel.Map)
        {
            return WriteMap(field.Number, getDescriptor(), node, ref output);
        }

        var start = output.Start(field.Number);
        var error = Convert(getDescriptor(), node, ref output);
        output.End(start);
        return error;
    }

    private ErrorText? WriteMap(
        int number, MessageDescriptor entry, JsonNode node, ref ProtobufOutput output)
    {
        foreach (var (key, value) in node.Members)
        {
            var start = output.Start(number);
            output.String(entry.MapKey.Number, key);
            if (WriteField(entry.MapValue, value, ref output) is { } error)
            {
                return error;
            }

            output.End(start);
        }

        return null;
    }

    /// <summary>Converts a JSON array to a repeated field. Nested arrays are flattened into the
    /// same field.</summary>
    private ErrorText? WriteArray(
        FieldDescriptor field, JsonNode node, ref ProtobufOutput output)
    {
        if (!field.IsRepeated)
        {
            return Unexpected("array", field);
        }

        foreach (var item in node.Items)
        {
            if (WriteField(field, item, ref output) is { } error)
            {
                return error;
            }
        }

        return null;
    }

    private static string? WriteBoolean(
        FieldDescriptor field, JsonNode node, ref ProtobufOutput output)
    {
        if (field.Kind != FieldKind.Bool)
        {
            return Unexpected("boolean", field);
        }

        output.Bool(field.Number, node.Integer != 0);
        return null;
    }

    /// <summary>
    /// Integers are cast as in C++. If a double is out of range, the result is undefined in C++;
    /// here it is the nearest value.
    /// </summary>
    private static string? WriteNumber(
        FieldDescriptor field, JsonNode node, ref ProtobufOutput output)
    {
        var isInteger = node.Kind == JsonNodeKind.Integer;
        switch (field.Kind)
        {
            case FieldKind.Double:
                output.Double(field.Number, isInteger ? node.Integer : node.Float);
                return null;
            case FieldKind.Int32:
                output.Int32(field.Number, isInteger ? (int)node.Integer : (int)node.Float);
                return null;
            case FieldKind.Int64:
                output.Int64(field.Number, isInteger ? node.Integer : (long)node.Float);
                return null;
            case FieldKind.UInt32:
                output.UInt32(field.Number, isInteger ? (uint)node.Integer : (uint)node.Float);
                return null;
            case FieldKind.UInt64:
                output.UInt64(field.Number, isInteger ? (ulong)node.Integer : (ulong)node.Float);
                return null;
            default:
                return Unexpected("number", field);
        }
    }

    private ErrorText? WriteString(
        FieldDescriptor field, JsonNode node, ref ProtobufOutput output)
    {
        switch (field.Kind)
        {
            case FieldKind.String:
                output.String(field.Number, Encoding.UTF8.GetString(node.Text));
                return null;
            case FieldKind.Bytes:
                return WriteBytes(field, node, ref output);
            case FieldKind.Enum:
                return WriteEnum(field, Encoding.UTF8.GetString(node.Text), ref output);
            case FieldKind.Message:
                return Unexpected("string", field);
            case FieldKind.Double when LenientInfinity(node) is { } infinity:
                output.Double(field.Number, infinity);
                return null;
            default:
                return WriteParsed(field, node, ref output);
        }
    }

    private static ErrorText? WriteBytes(
        FieldDescriptor field, JsonNode node, ref ProtobufOutput output)
    {
        if (LenientBase64.TryDecode(node.Text, out var bytes, out var problem))
        {
            output.Bytes(field.Number, bytes);
            return null;
        }

        var failure = $"Failed to base64 decode bytes field '{field.Name}'";
        return new($"{failure}: {problem}", failure);
    }

    /// <summary>Unknown enum values are dropped, unless the field is required.</summary>
    private static ErrorText? WriteEnum(
        FieldDescriptor field, string name, ref ProtobufOutput output)
    {
        var descriptor = field.Enum!.Invoke(); // every enum field has one
        if (descriptor.TryFind(name, out var number))
        {
            output.Int32(field.Number, number);
            return null;
        }

        IgnoredNames.PassOver();
        const string Failure = "Failed to find enum for";
        return field.Label == FieldLabel.Required
            ? new($"{Failure} '{name}'", $"{Failure} the value of field '{field.Name}'")
            : null;
    }

    /// <summary>A number or a boolean in a string is parsed as a JSON text of its own.</summary>
    private ErrorText? WriteParsed(
        FieldDescriptor field, JsonNode node, ref ProtobufOutput output)
    {
        var isBool = field.Kind == FieldKind.Bool;
        var problem = LenientParser.Parse(node.Text, out var parsed);
        if (problem is null && !IsExpected(parsed.Kind, isBool))
        {
            problem = "Unexpected JSON type parsed";
        }

        if (problem is null)
        {
            return WriteField(field, parsed, ref output);
        }

        var text = Encoding.UTF8.GetString(node.Text);
        var kind = isBool ? "boolean" : "number";
        var wanted = $"as a JSON {kind} for field '{field.Name}'";
        return new(
            $"Failed to parse '{text}' {wanted}: {problem.Sent}",
            $"Failed to parse a string {wanted}");
    }

    private static bool IsExpected(JsonNodeKind kind, bool isBool) => isBool
        ? kind == JsonNodeKind.Boolean
        : kind is JsonNodeKind.Integer or JsonNodeKind.Float;

    private static double? LenientInfinity(JsonNode node)
    {
        var text = node.Text.AsSpan();
        if (text.SequenceEqual("Infinity"u8))
        {
            return double.PositiveInfinity;
        }

        return text.SequenceEqual("-Infinity"u8) ? double.NegativeInfinity : null;
    }

    private static string Unexpected(string kind, FieldDescriptor field) =>
        $"Not expecting a JSON {kind} for field '{field.Name}'";
}

/// <summary>
/// Base64 as Mesos decodes it (3rdparty/stout/include/stout/base64.hpp): blanks are skipped, the
/// first padding character ends the data, and the amount of padding is not checked.
/// </summary>
internal static class LenientBase64
{
    private static readonly SearchValues<byte> Digits = SearchValues.Create(
        "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/"u8);

    private static ReadOnlySpan<byte> Blanks => " \t\n\v\f\r"u8;

    /// <summary>Decodes the text or reports the first invalid character.</summary>
    public static bool TryDecode(
        ReadOnlySpan<byte> text, out Bytes bytes, [NotNullWhen(false)] out string? problem)
    {
        var digits = text.ToArray().TakeWhile(character => character != '=')
            .Where(character => !Blanks.Contains(character))
            .ToArray();
        var invalid = digits.AsSpan().IndexOfAnyExcept(Digits);
        if (invalid >= 0)
        {
            bytes = default;
            problem = $"Invalid character '{Encoding.UTF8.GetString([digits[invalid]])}'";
            return false;
        }

        bytes = Bytes.FromBase64(CompleteLastGroup(Encoding.ASCII.GetString(digits)));
        problem = null;
        return true;
    }

    private static string CompleteLastGroup(string digits)
    {
        const int GroupSize = 4;
        var digitsLeftOver = digits.Length % GroupSize;
        return digitsLeftOver switch
        {
            0 => digits,
            1 => digits[..^1], // A lone digit has too few bits for a byte.
            2 => digits + "==",
            _ => digits + "=",
        };
    }
}
