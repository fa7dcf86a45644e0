using MesosMock.Protocol.V1;

namespace MesosMock.Server.Endpoints;

/// <summary>Helpers that the JSON writers of the state endpoints share
/// (src/common/http.cpp).</summary>
internal static class Json
{
    public static void Member(ReadOnlySpan<byte> name, string? value, ref JsonOutput json)
    {
        json.Name(name);
        json.String(value);
    }

    public static void Member(ReadOnlySpan<byte> name, double value, ref JsonOutput json)
    {
        json.Name(name);
        json.Number(value);
    }

    public static void Member(ReadOnlySpan<byte> name, bool value, ref JsonOutput json)
    {
        json.Name(name);
        json.Bool(value);
    }

    /// <summary>Writes a JSON string property, unless the value is null.</summary>
    public static void Optional(ReadOnlySpan<byte> name, string? value, ref JsonOutput json)
    {
        if (value is not null)
        {
            Member(name, value, ref json);
        }
    }

    public static void Integer(ReadOnlySpan<byte> name, long value, ref JsonOutput json)
    {
        json.Name(name);
        json.Number(value);
    }

    /// <summary>Writes a message in the JSON form of its protobuf.</summary>
    public static void Message<T>(T message, ref JsonOutput json)
        where T : IWireMessage<T> => T.WriteJson(message, ref json);

    /// <summary>Writes a protobuf message as a JSON property, unless it is null.</summary>
    public static void Message<T>(ReadOnlySpan<byte> name, T? message, ref JsonOutput json)
        where T : class, IWireMessage<T>
    {
        if (message is not null)
        {
            json.Name(name);
            T.WriteJson(message, ref json);
        }
    }

    public static void Messages<T>(
        ReadOnlySpan<byte> name, Repeated<T> messages, ref JsonOutput json)
        where T : IWireMessage<T> =>
        List(name, messages, static (item, ref json) => T.WriteJson(item, ref json), ref json);

    public static void List<T>(
        ReadOnlySpan<byte> name, Repeated<T> values, JsonWriter<T> write, ref JsonOutput json)
    {
        json.StartArray(name);
        foreach (var value in values)
        {
            json.Item();
            write(value, ref json);
        }

        json.EndArray();
    }

    public static void Strings(
        ReadOnlySpan<byte> name, IEnumerable<string> values, ref JsonOutput json)
    {
        json.StartArray(name);
        foreach (var value in values)
        {
            json.Item();
            json.String(value);
        }

        json.EndArray();
    }

    public static void Texts(
        IReadOnlyDictionary<string, string> texts, ref JsonOutput json)
    {
        json.StartObject();
        foreach (var (name, text) in texts)
        {
            json.Key(name);
            json.String(text);
        }

        json.EndObject();
    }

    /// <summary>Writes labels as a list, if they are set.</summary>
    public static void Labels(Labels? labels, ref JsonOutput json)
    {
        if (labels is not null)
        {
            Messages("labels"u8, labels.Items, ref json);
        }
    }

    /// <summary>Finds an entry, or adds an empty one.</summary>
    public static T GetOrAdd<T>(IDictionary<string, T> all, string name)
        where T : new()
    {
        if (!all.TryGetValue(name, out var found))
        {
            found = new T();
            all.Add(name, found);
        }

        return found;
    }

    /// <summary>Ranges as text: <c>[1-5, 7-7]</c>.</summary>
    public static string TextOf(IEnumerable<ValueRange> ranges)
    {
        var texts = ranges.Select(range => $"{range.Begin}-{range.End}");
        return $"[{string.Join(", ", texts)}]";
    }

    /// <summary>A set as text: <c>{a, b}</c>.</summary>
    public static string TextOf(IEnumerable<string> items) => "{" + string.Join(", ", items) + "}";
}
