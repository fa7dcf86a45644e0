using System.Text;
using MesosMock.Protocol.V1.Agent;
using Microsoft.AspNetCore.Http;

namespace MesosMock.Server.Endpoints;

/// <summary><c>/api/v1</c> of an agent: validates requests in the order of src/slave/http.cpp,
/// Http::api and Http::_api.</summary>
internal sealed class AgentCallEndpoint(EndpointServices services)
{
    private const string RecordIo = "application/recordio";
    private const string MessageContentType = "Message-Content-Type";
    private const string MessageAccept = "Message-Accept";

    private readonly ReadGuard _reads = new(services);

    public async Task HandleAsync(HttpContext context)
    {
        var accepted = AcceptedFormat.Negotiate(context);
        var (call, refusal) = await CheckAsync(context, accepted);
        if (call is null)
        {
            await PlainResponse.SendReply(context, refusal);
            return;
        }

        var endpoint = ReadEndpoints.OfPath(AgentCallRules.NameOf(call));
        await _reads.AnswerAsync(
            context, endpoint, request => AnswerAsync(request, call, accepted));
    }

    private async Task AnswerAsync(HttpContext context, Call call, WireFormat? accepted)
    {
        var (reply, response) = await new AgentAnswers(services, context).AnswerAsync(call);
        if (response is null)
        {
            await PlainResponse.SendReply(context, reply);
            return;
        }

        var format = accepted ?? WireFormat.Json;
        await PlainResponse.SendMessage(context, reply.Status, response, format);
    }

    private async ValueTask<(Call? Call, CallReply Refusal)> CheckAsync(
        HttpContext context, WireFormat? accepted)
    {
        var request = context.Request;
        var headerRefusal = RefuseContent(request) ?? RefuseAccept(request, accepted);
        if (headerRefusal is { } refusal)
        {
            return (null, refusal);
        }

        if (RequestHeader.ValueOf(context.Request.Headers.ContentType) == RecordIo)
        {
            // The only streaming request is ATTACH_CONTAINER_INPUT, which the mock does not
            // implement.
            return (null, CallReply.NotImplemented());
        }

        var (call, problem) = await ReadAsync(context);
        if (call is null)
        {
            return (null, problem);
        }

        // RefuseAccept has made sure that a client without a plain format accepts RecordIO.
        var wantsStream = accepted is null;
        if (AgentCallRules.RefuseStream(call, wantsStream) is { } streamRefusal)
        {
            return (null, streamRefusal);
        }

        return (call, default);
    }

    private async ValueTask<(Call? Call, CallReply Refusal)> ReadAsync(HttpContext context)
    {
        var header = RequestHeader.ValueOf(context.Request.Headers.ContentType);

        // RefuseContent has refused all content types that are not a known format.
        var format = MediaType.Read(header, services.Options.IsContentTypeLenient)!.Value;
        try
        {
            using var body = await services.Bodies.ReadAsync(context);
            return CallReader.Parse<Call>(
                body.Body, format, AgentCallRules.Validate, AgentCallRules.Prefix);
        }
        catch (Exception error) when (error is InvalidDataException or IOException)
        {
            return (null, RequestBodyReader.Refuse(context, error));
        }
    }

    private CallReply? RefuseContent(HttpRequest request)
    {
        var type = RequestHeader.ValueOf(request.Headers.ContentType);
        var messageTypes = request.Headers[MessageContentType];
        if (request.Headers.ContentType.Count == 0)
        {
            return CallReply.BadRequest("Expecting 'Content-Type' to be present");
        }

        if (type == RecordIo)
        {
            if (messageTypes.Count == 0)
            {
                return CallReply.BadRequest(
                    $"Expecting '{MessageContentType}' to be set for streaming requests");
            }

            if (MediaType.Read(RequestHeader.ValueOf(messageTypes), isLenient: false) is null)
            {
                return Unsupported($"Expecting '{MessageContentType}' of {MediaType.Json} or "
                    + MediaType.Protobuf);
            }

            return null;
        }

        if (MediaType.Read(type, services.Options.IsContentTypeLenient) is null)
        {
            return Unsupported(
                $"Expecting 'Content-Type' of {MediaType.Json} or {MediaType.Protobuf} or "
                    + RecordIo);
        }

        return messageTypes.Count == 0
            ? null
            : Unsupported(
                $"Expecting '{MessageContentType}' to be not set for non-streaming requests");
    }

    private static CallReply? RefuseAccept(HttpRequest request, WireFormat? accepted)
    {
        if (accepted is not null)
        {
            return request.Headers.ContainsKey(MessageAccept)
                ? NotAcceptable(
                    $"Expecting '{MessageAccept}' to be not set for non-streaming responses")
                : null;
        }

        if (!AcceptHeader.AllowsApplication(request.Headers.Accept, "recordio"))
        {
            return NotAcceptable($"Expecting 'Accept' to allow {MediaType.Json} or "
                + $"{MediaType.Protobuf} or {RecordIo}");
        }

        var messageTypes = request.Headers[MessageAccept];
        if (AcceptHeader.AllowsApplication(messageTypes, "json")
            || AcceptHeader.AllowsApplication(messageTypes, "x-protobuf"))
        {
            return null;
        }

        return NotAcceptable(
            $"Expecting '{MessageAccept}' to allow {MediaType.Json} or {MediaType.Protobuf}");
    }

    private static CallReply Unsupported(string text) =>
        new(StatusCodes.Status415UnsupportedMediaType, text);

    private static CallReply NotAcceptable(string text) =>
        new(StatusCodes.Status406NotAcceptable, text);
}

/// <summary>The validation rules for agent calls (src/slave/validation.cpp,
/// agent::call::validate).</summary>
internal static class AgentCallRules
{
    public const string Prefix = "Failed to validate agent::Call: ";

    public static string? Validate(Call call)
    {
        var missingField = call.Type switch
        {
            null => "type",
            CallType.GetMetrics when call.GetMetrics is null => "get_metrics",
            CallType.SetLoggingLevel when call.SetLoggingLevel is null => "set_logging_level",
            CallType.ListFiles when call.ListFiles is null => "list_files",
            CallType.ReadFile when call.ReadFile is null => "read_file",
            _ => null,
        };
        return missingField is null ? null : $"Expecting '{missingField}' to be present";
    }

    public static string NameOf(Call call) =>
        Encoding.UTF8.GetString(CallTypeCodec.Table.NameOf(call.Type ?? CallType.Unknown));

    /// <summary>Refuses an agent call that uses streaming where it is unsupported, or lacks it
    /// where it is required.</summary>
    public static CallReply? RefuseStream(Call call, bool isStream)
    {
        var name = NameOf(call);
        if (call.Type == CallType.AttachContainerInput)
        {
            return new(
                StatusCodes.Status415UnsupportedMediaType,
                $"Expecting 'Content-Type' to be application/recordio for {name} call");
        }

        var canStream =
            call.Type is CallType.AttachContainerOutput or CallType.LaunchNestedContainerSession;
        if (isStream && !canStream)
        {
            return new CallReply(
                StatusCodes.Status406NotAcceptable,
                $"Streaming response is not supported for {name} call");
        }

        return null;
    }
}
