using System.Text;
using System.Text.Json;

namespace MesosMock.Protocol.Json;

/// <summary>
/// Checks JSON that a user wrote. A master ignores unknown fields and values; here they are
/// mistakes, and each is reported with its position.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class JsonProof
{
    /// <summary>Finds the first mistake.</summary>
    /// <typeparam name="T">The expected type of message.</typeparam>
    /// <param name="json">The text in UTF-8.</param>
    /// <returns>The mistake; null if there is none. Missing fields do not count.</returns>
    public static JsonProblem? Find<T>(ReadOnlySpan<byte> json)
        where T : IWireMessage<T>
    {
        var reader = new Utf8JsonReader(json, new() { MaxDepth = LenientParser.DepthMax });
        try
        {
            _ = reader.Read();
            var found = ReadObject(ref reader, T.Descriptor, "the message");
            if (found is null)
            {
                // Throws if anything follows the object.
                _ = reader.Read();
                return null;
            }

            return Place(json, (int)reader.TokenStartIndex, found);
        }
        catch (JsonException error)
        {
            var start = StartOf(json, (int)(error.LineNumber ?? 0));
            return Place(
                json,
                Math.Min(json.Length, start + (int)(error.BytePositionInLine ?? 0)),
                new(0, 0, error.Message.Split(" LineNumber:")[0].TrimEnd('.')));
        }
    }

    private static JsonProblem? ReadObject(
        ref Utf8JsonReader reader, MessageDescriptor message, string name)
    {
        if (reader.TokenType != JsonTokenType.StartObject)
        {
            return new(0, 0, $"{name} must be an object in braces");
        }

        while (reader.Read() && reader.TokenType == JsonTokenType.PropertyName)
        {
            var given = reader.GetString()!; // a name is never null
            if (message.Find(given) is not { } field)
            {
                return new(0, 0, $"\"{given}\" is no field of {name}")
                {
                    Given = given,
                    Known = [.. message.Fields.Select(field => field.Name)],
                };
            }

            _ = reader.Read();
            if (ReadField(ref reader, field) is { } problem)
            {
                return problem;
            }
        }

        return null;
    }

    private static JsonProblem? ReadField(ref Utf8JsonReader reader, FieldDescriptor field)
    {
        if (reader.TokenType == JsonTokenType.Null)
        {
            return null;
        }

        if (field.Label == FieldLabel.Map)
        {
            // Any key is valid, and the codec checks the values.
            reader.Skip();
            return null;
        }

        if (reader.TokenType != JsonTokenType.StartArray)
        {
            return ReadValue(ref reader, field);
        }

        if (!field.IsRepeated)
        {
            return new(0, 0, $"{field.Name} must be one value, not a list");
        }

        while (reader.Read() && reader.TokenType != JsonTokenType.EndArray)
        {
            if (ReadValue(ref reader, field) is { } problem)
            {
                return problem;
            }
        }

        return null;
    }

    private static JsonProblem? ReadValue(ref Utf8JsonReader reader, FieldDescriptor field)
    {
        var isText = reader.TokenType == JsonTokenType.String;
        switch (field.Kind)
        {
            case FieldKind.Message:
                return ReadObject(ref reader, field.Message!(), field.Name); // set for this kind
            case FieldKind.Enum:
                var members = field.Enum!(); // as above
                return isText && members.TryFind(reader.GetString()!, out _) // not null: isText
                    ? null
                    : ReadWrongWord(ref reader, field, members);
            case FieldKind.String or FieldKind.Bytes:
                return isText ? null : new(0, 0, $"{field.Name} must be a text in quotes");
            case FieldKind.Bool:
                return reader.TokenType is JsonTokenType.True or JsonTokenType.False
                    ? null
                    : new(0, 0, $"{field.Name} must be true or false");
            default:
                // The codec accepts the text "Infinity" as a number.
                return isText || reader.TokenType == JsonTokenType.Number
                    ? null
                    : new(0, 0, $"{field.Name} must be a number");
        }
    }

    private static JsonProblem ReadWrongWord(
        ref Utf8JsonReader reader, FieldDescriptor field, EnumDescriptor members)
    {
        string[] known = [.. members.Members.Select(member => member.Name)];
        return reader.TokenType == JsonTokenType.String
            ? new(0, 0, $"\"{reader.GetString()}\" is no value of {field.Name}")
            {
                Given = reader.GetString(),
                Known = known,
            }
            : new(0, 0, $"{field.Name} must be a word in quotes, such as \"{known[^1]}\"");
    }

    private static JsonProblem Place(ReadOnlySpan<byte> json, int at, JsonProblem found)
    {
        var before = json[..at];
        return found with
        {
            Line = before.Count((byte)'\n') + 1,
            Column = Encoding.UTF8.GetCharCount(before[(before.LastIndexOf((byte)'\n') + 1)..]) + 1,
        };
    }

    private static int StartOf(ReadOnlySpan<byte> json, int line)
    {
        var start = 0;
        for (; line > 0; line--)
        {
            start += json[start..].IndexOf((byte)'\n') + 1;
        }

        return start;
    }
}
