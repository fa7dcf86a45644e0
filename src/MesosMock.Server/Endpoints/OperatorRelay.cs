using System.Text;
using MesosMock.Protocol.V1.Master;
using Microsoft.AspNetCore.Http;

namespace MesosMock.Server.Endpoints;

/// <summary>Turns the body of a request into a call.</summary>
/// <param name="body">The body as text.</param>
/// <param name="problem">The error as a real master words it, if there is no call.</param>
/// <returns>The call; null if the body is invalid.</returns>
internal delegate Call? BodyParser(string body, out string problem);

/// <summary>
/// Passes requests of the older operator endpoints to the simulator. Each endpoint makes one call
/// of the v1 API and writes the answer in its own format.
/// </summary>
internal sealed class OperatorRelay(EndpointServices services)
{
    public ValueTask<CallReply> AskAsync(HttpContext context, Call call) =>
        services.OperateAsync(call, context);

    public bool IsWhitelisted(string role) =>
        RoleWhitelist.Contains(services.Options.Cluster, role);

    /// <summary>Turns the request's body into a v1 operator call, and responds with the text of the
    /// simulator's reply.</summary>
    public async Task RelayBodyAsync(HttpContext context, BodyParser read)
    {
        var body = await ReadBodyAsync(context);
        if (body is null)
        {
            return;
        }

        var call = read(body, out var problem);
        if (call is null)
        {
            await PlainResponse.SendReply(context, CallReply.BadRequest(problem));
            return;
        }

        var reply = await AskAsync(context, call);
        await PlainResponse.SendReply(context, reply);
    }

    /// <summary>Makes an operator call without arguments, and writes its response as
    /// JSON.</summary>
    public async Task ShowAsync(HttpContext context, CallType type, JsonWriter<Response> write)
    {
        var reply = await AskAsync(context, new() { Type = type });
        if (reply.Content is not ReplyContent.Operator content)
        {
            await PlainResponse.SendReply(context, reply);
            return;
        }

        await JsonResponse.SendAsync(context, (ref json) => write(content.Response, ref json));
    }

    /// <summary>Reads a body as text; its content type does not matter.</summary>
    /// <returns>The text; null if the request was refused or the client is gone.</returns>
    private async ValueTask<string?> ReadBodyAsync(HttpContext context)
    {
        try
        {
            using var body = await services.Bodies.ReadAsync(context);

            // Leave the socket's thread, which writing a long response would block.
            await Task.Yield();
            return Encoding.UTF8.GetString(body.Body);
        }
        catch (Exception error) when (error is InvalidDataException or IOException)
        {
            await PlainResponse.SendReply(context, RequestBodyReader.Refuse(context, error));
            return null;
        }
    }
}

/// <summary>Parses protobuf messages from JSON in a request body or a form parameter.</summary>
internal static class FormJson
{
    /// <summary>Parses a protobuf message from JSON.</summary>
    /// <param name="text">The JSON: an object, or the list that is the message's one field.</param>
    /// <param name="list">The name of the list field; null for an object.</param>
    /// <param name="problem">The error as a real master words it, if there is no message.</param>
    /// <param name="malformed">The text before an error in the JSON itself.</param>
    /// <param name="invalid">The text before an error in the message.</param>
    public static T? Read<T>(
        string text, string? list, out string problem, string malformed = "", string invalid = "")
        where T : class, IWireMessage<T>
    {
        var kind = list is null ? JsonNodeKind.Object : JsonNodeKind.Array;
        if (CheckShape(text, kind) is { } error)
        {
            problem = malformed + error;
            return null;
        }

        var json = list is null ? text : "{\"" + list + "\":" + text + "}";
        var bytes = Encoding.UTF8.GetBytes(json);
        if (!WireCodec.TryRead<T>(bytes, WireFormat.Json, out var message, out var wireError))
        {
            problem = invalid + wireError.Detail;
            return null;
        }

        problem = "";
        return message;
    }

    private static string? CheckShape(string text, JsonNodeKind kind)
    {
        if (LenientParser.Parse(Encoding.UTF8.GetBytes(text), out var root) is { } error)
        {
            return error.Sent;
        }

        return root.Kind == kind ? null : "Unexpected JSON type parsed";
    }
}
