using System.Text.Json;

namespace MesosMock.Protocol.Json;

/// <summary>A name in a JSON message that a master ignores: an unknown field or enum value.
/// </summary>
/// <param name="Given">The name as it was sent.</param>
/// <param name="Field">The field whose value has the name; empty at the top level.</param>
/// <param name="IsValue">Whether the name is an enum value; otherwise it is a field.</param>
/// <param name="Candidates">The valid names in its place, without the fields that are set.</param>
internal sealed record IgnoredName(
    string Given, string Field, bool IsValue, IReadOnlyList<string> Candidates);

/// <summary>Finds the names that the readers of JSON pass over. The readers only count them, so
/// that a message without any is read once.</summary>
internal static class IgnoredNames
{
    public const int FoundMax = 16;

    // The generated readers have no state but .NET's reader, and never leave their thread.
    [ThreadStatic]
    private static int passedOver;

    /// <summary>Changes whenever a reader on this thread ignores a name.</summary>
    public static int PassedOver => passedOver;

    public static void PassOver() => passedOver++;

    /// <returns>The first <see cref="FoundMax"/> names, up to the first error of syntax.</returns>
    public static IReadOnlyList<IgnoredName> Find<T>(ReadOnlySpan<byte> json)
        where T : IWireMessage<T>
    {
        List<IgnoredName> found = [];
        var reader = new Utf8JsonReader(json, new() { MaxDepth = LenientParser.DepthMax });
        try
        {
            if (reader.Read() && reader.TokenType == JsonTokenType.StartObject)
            {
                VisitObject(ref reader, T.Descriptor, parent: "", found);
            }
        }
        catch (Exception error) when (error is JsonException or InvalidOperationException)
        {
            // The text is cut off, or is not strict JSON or Unicode. The names so far are right.
        }

        return found;
    }

    private static void VisitObject(
        ref Utf8JsonReader reader, MessageDescriptor type, string parent, List<IgnoredName> found)
    {
        List<string> unknown = [];
        HashSet<string> known = [];
        while (reader.Read() && reader.TokenType == JsonTokenType.PropertyName)
        {
            var name = reader.GetString()!; // a name is never null
            reader.Read();
            if (type.Find(name) is { } field)
            {
                known.Add(name);
                VisitValue(ref reader, field, found);
                continue;
            }

            // A null would be ignored under the right name, too.
            if (unknown.Count < FoundMax && reader.TokenType != JsonTokenType.Null)
            {
                unknown.Add(name);
            }

            reader.Skip();
        }

        foreach (var name in unknown)
        {
            var unset = type.Fields.Select(field => field.Name).Except(known);
            Add(found, name, parent, isValue: false, unset);
        }
    }

    private static void VisitValue(
        ref Utf8JsonReader reader, FieldDescriptor field, List<IgnoredName> found)
    {
        switch (reader.TokenType)
        {
            case JsonTokenType.StartArray:
                while (reader.Read() && reader.TokenType != JsonTokenType.EndArray)
                {
                    VisitValue(ref reader, field, found);
                }

                break;
            case JsonTokenType.StartObject
                when field is { Label: not FieldLabel.Map, Message: { } getMessage }:
                VisitObject(ref reader, getMessage(), field.Name, found);
                break;
            case JsonTokenType.String when field.Enum?.Invoke() is { } values:
                var given = reader.GetString()!; // the token is a string
                if (!values.TryFind(given, out _))
                {
                    var names = values.Members.Select(member => member.Name);
                    Add(found, given, field.Name, isValue: true, names);
                }

                break;
            default:
                reader.Skip();
                break;
        }
    }

    private static void Add(
        List<IgnoredName> found, string given, string field, bool isValue, IEnumerable<string> all)
    {
        if (found.Count < FoundMax && !found.Exists(name => name.Given == given))
        {
            found.Add(new(given, field, isValue, [.. all]));
        }
    }
}
