using System.Buffers;
using System.Text;
using System.Text.Json;
using Microsoft.AspNetCore.Http;

namespace MesosMock.Server.Http;

/// <summary>
/// Answers in JSON, or in JavaScript for a page of another origin
/// (3rdparty/libprocess/src/http.cpp, http::OK with <c>jsonp</c>).
/// </summary>
internal static class JsonResponse
{
    private const string JavaScript = "text/javascript";

    /// <summary>The query parameter that names the JSONP callback.</summary>
    public const string Callback = "jsonp";

    /// <summary>Responds with 200 and a small JSON value.</summary>
    public static Task SendAsync(HttpContext context, JsonWriter write)
    {
        var query = RequestQuery.Of(context);
        var body = new ArrayBufferWriter<byte>(1024);
        Begin(query, body);
        var json = new JsonOutput(body);
        write(ref json);
        json.Flush();
        End(query, body);
        return PlainResponse.SendAsync(
            context, StatusCodes.Status200OK, ContentTypeOf(query), body.WrittenMemory);
    }

    /// <summary>Answers 200 with a small object.</summary>
    public static Task SendObjectAsync(HttpContext context, JsonWriter writeMembers) =>
        SendAsync(context, (ref json) =>
        {
            json.StartObject();
            writeMembers(ref json);
            json.EndObject();
        });

    /// <summary>Answers 200 with a short list of objects.</summary>
    public static Task SendObjectsAsync<T>(
        HttpContext context, IEnumerable<T> values, JsonWriter<T> writeMembers) =>
        SendAsync(context, (ref json) => WriteObjects(values, writeMembers, ref json));

    /// <summary>Writes a list with one object for each value.</summary>
    public static void WriteObjects<T>(
        IEnumerable<T> values, JsonWriter<T> writeMembers, ref JsonOutput json)
    {
        json.StartArray();
        foreach (var value in values)
        {
            json.Item();
            json.StartObject();
            writeMembers(value, ref json);
            json.EndObject();
        }

        json.EndArray();
    }

    public static string ContentTypeOf(RequestQuery query) =>
        query[Callback] is null ? MediaType.Json : JavaScript;

    /// <summary>Writes the JSONP prefix before the value. The callback's name is not
    /// checked.</summary>
    public static void Begin(RequestQuery query, IBufferWriter<byte> body)
    {
        if (query[Callback] is { } name)
        {
            Encoding.UTF8.GetBytes(name, body);
            body.Write("("u8);
        }
    }

    /// <summary>Writes the JSONP suffix after the value, without a semicolon.</summary>
    public static void End(RequestQuery query, IBufferWriter<byte> body)
    {
        if (query[Callback] is not null)
        {
            body.Write(")"u8);
        }
    }
}

/// <summary>Writes JSON: a whole value, or a part of one.</summary>
internal delegate void JsonWriter(ref JsonOutput json);

internal delegate void JsonWriter<in T>(T value, ref JsonOutput json);

/// <summary>
/// Writes messages with the keys of all objects sorted, as a master does where it builds an
/// answer of <c>JSON::Object</c> (3rdparty/stout/include/stout/json.hpp).
/// </summary>
internal static class SortedJson
{
    /// <summary>Writes a protobuf message as JSON with sorted keys, or an empty object for
    /// null.</summary>
    public static void Write<T>(T? message, ref JsonOutput json)
        where T : class, IWireMessage<T>
    {
        if (message is null)
        {
            json.StartObject();
            json.EndObject();
            return;
        }

        using var document = JsonDocument.Parse(WireText.Of(message));
        Write(document.RootElement, ref json);
    }

    private static void Write(JsonElement element, ref JsonOutput json)
    {
        switch (element.ValueKind)
        {
            case JsonValueKind.Object:
                json.StartObject();
                foreach (var member in element.EnumerateObject()
                    .OrderBy(member => member.Name, StringComparer.Ordinal))
                {
                    json.Key(member.Name);
                    Write(member.Value, ref json);
                }

                json.EndObject();
                break;
            case JsonValueKind.Array:
                json.StartArray();
                foreach (var item in element.EnumerateArray())
                {
                    json.Item();
                    Write(item, ref json);
                }

                json.EndArray();
                break;
            case JsonValueKind.String:
                json.String(element.GetString());
                break;
            case JsonValueKind.Number when IsInteger(element):
                json.Number(element.GetInt64());
                break;
            case JsonValueKind.Number:
                json.Number(element.GetDouble());
                break;
            default:
                json.Bool(element.ValueKind == JsonValueKind.True);
                break;
        }
    }

    private static bool IsInteger(JsonElement number) =>
        number.TryGetInt64(out _) && !number.GetRawText().Contains('.', StringComparison.Ordinal);
}
