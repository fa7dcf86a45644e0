using System.Text;
using System.Text.Json;

namespace MesosMock.Protocol.Json;

/// <summary>
/// Checks JSON that a user wrote. A master ignores unknown fields and values; here they are
/// mistakes, and each is reported with its position.
/// </summary>
internal static class JsonProof
{
    /// <summary>Finds the first error in JSON that a user wrote.</summary>
    /// <typeparam name="T">The expected type of message.</typeparam>
    /// <param name="json">The text in UTF-8.</param>
    /// <returns>The mistake; null if there is none. Missing fields do not count.</returns>
    public static JsonProblem? Find<T>(ReadOnlySpan<byte> json)
        where T : IWireMessage<T>
    {
        var reader = new Utf8JsonReader(json, new() { MaxDepth = LenientParser.DepthMax });
        try
        {
            reader.Read();
            var problem = FindProblemInObject(ref reader, T.Descriptor, "the message");
            if (problem is null)
            {
                // Throws if anything follows the object.
                reader.Read();
                return null;
            }

            return WithPosition(json, (int)reader.TokenStartIndex, problem);
        }
        catch (JsonException error)
        {
            var lineStart = FindLineStart(json, (int)(error.LineNumber ?? 0));
            var offset = Math.Min(json.Length, lineStart + (int)(error.BytePositionInLine ?? 0));

            // .NET appends its own position to the message.
            var message = error.Message.Split(" LineNumber:")[0].TrimEnd('.');
            return WithPosition(json, offset, Problem(message));
        }
    }

    private static JsonProblem? FindProblemInObject(
        ref Utf8JsonReader reader, MessageDescriptor message, string name)
    {
        if (reader.TokenType != JsonTokenType.StartObject)
        {
            return Problem($"{name} must be an object in braces");
        }

        while (reader.Read() && reader.TokenType == JsonTokenType.PropertyName)
        {
            var given = reader.GetString()!; // a name is never null
            if (message.Find(given) is not { } field)
            {
                return Problem($"\"{given}\" is no field of {name}") with
                {
                    Given = given,
                    Known = [.. message.Fields.Select(field => field.Name)],
                };
            }

            reader.Read();
            if (FindProblemInField(ref reader, field) is { } problem)
            {
                return problem;
            }
        }

        return null;
    }

    private static JsonProblem? FindProblemInField(ref Utf8JsonReader reader, FieldDescriptor field)
    {
        if (reader.TokenType == JsonTokenType.Null)
        {
            return null;
        }

        if (field.Label == FieldLabel.Map)
        {
            // Any key of a map is valid, and the codec checks the values.
            reader.Skip();
            return null;
        }

        if (reader.TokenType != JsonTokenType.StartArray)
        {
            return FindProblemInValue(ref reader, field);
        }

        if (!field.IsRepeated)
        {
            return Problem($"{field.Name} must be one value, not a list");
        }

        while (reader.Read() && reader.TokenType != JsonTokenType.EndArray)
        {
            if (FindProblemInValue(ref reader, field) is { } problem)
            {
                return problem;
            }
        }

        return null;
    }

    private static JsonProblem? FindProblemInValue(ref Utf8JsonReader reader, FieldDescriptor field)
    {
        var isText = reader.TokenType == JsonTokenType.String;
        switch (field.Kind)
        {
            case FieldKind.Message:
                var message = field.Message!.Invoke(); // every message field has a descriptor
                return FindProblemInObject(ref reader, message, field.Name);
            case FieldKind.Enum:
                var members = field.Enum!.Invoke(); // every enum field has a descriptor
                var given = isText ? reader.GetString() : null;
                var isMember = given is not null && members.TryFind(given, out _);
                return isMember ? null : DescribeInvalidEnum(ref reader, field, members);
            case FieldKind.String or FieldKind.Bytes:
                return isText ? null : Problem($"{field.Name} must be a text in quotes");
            case FieldKind.Bool:
                return reader.TokenType is JsonTokenType.True or JsonTokenType.False
                    ? null
                    : Problem($"{field.Name} must be true or false");
            default:
                // The codec accepts the text "Infinity" as a number.
                return isText || reader.TokenType == JsonTokenType.Number
                    ? null
                    : Problem($"{field.Name} must be a number");
        }
    }

    private static JsonProblem DescribeInvalidEnum(
        ref Utf8JsonReader reader, FieldDescriptor field, EnumDescriptor members)
    {
        string[] known = [.. members.Members.Select(member => member.Name)];
        if (reader.TokenType != JsonTokenType.String)
        {
            return Problem($"{field.Name} must be a word in quotes, such as \"{known[^1]}\"");
        }

        var given = reader.GetString();
        return Problem($"\"{given}\" is no value of {field.Name}") with
        {
            Given = given,
            Known = known,
        };
    }

    /// <summary>Creates a problem that has no position yet.</summary>
    private static JsonProblem Problem(string message) => new(Line: 0, Column: 0, message);

    private static JsonProblem WithPosition(
        ReadOnlySpan<byte> json, int offset, JsonProblem problem)
    {
        var before = json[..offset];
        var lineStart = before.LastIndexOf((byte)'\n') + 1;
        return problem with
        {
            Line = before.Count((byte)'\n') + 1,
            Column = Encoding.UTF8.GetCharCount(before[lineStart..]) + 1,
        };
    }

    private static int FindLineStart(ReadOnlySpan<byte> json, int line)
    {
        var start = 0;
        for (; line > 0; line--)
        {
            start += json[start..].IndexOf((byte)'\n') + 1;
        }

        return start;
    }
}
