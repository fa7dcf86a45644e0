using Microsoft.AspNetCore.Http;
using SchedulerCall = MesosMock.Protocol.V1.Scheduler.Call;

namespace MesosMock.Server.Endpoints;

/// <summary>
/// Reads calls from requests, or returns a master's error. These are checks 6 to 8 of
/// src/master/http.cpp, Master::Http::scheduler and Master::Http::api, which are the same.
/// </summary>
internal sealed class CallReader(EndpointServices services)
{
    public async ValueTask<(T? Call, CallReply Refusal)> ReadAsync<T>(
        HttpContext context, Func<T, string?> validate, string prefix)
        where T : class, IWireMessage<T>
    {
        var contentType = context.Request.Headers.ContentType;
        if (contentType.Count == 0)
        {
            return (null, CallReply.BadRequest("Expecting 'Content-Type' to be present"));
        }

        var isLenient = services.Options.IsContentTypeLenient;
        if (MediaType.Read(RequestHeader.ValueOf(contentType), isLenient) is not { } format)
        {
            const string Text =
                $"Expecting 'Content-Type' of {MediaType.Json} or {MediaType.Protobuf}";
            return (null, new CallReply(StatusCodes.Status415UnsupportedMediaType, Text));
        }

        try
        {
            using var body = await services.Bodies.ReadAsync(context);
            services.Traffic.Begin(context, body.Body, format);
            return Parse(body.Body, format, validate, prefix);
        }
        catch (Exception error) when (error is InvalidDataException or IOException)
        {
            return (null, RequestBodyReader.Refuse(context, error));
        }
    }

    public Task RefuseAsync(HttpContext context, CallReply refusal, string? streamId = null)
    {
        services.Traffic.End(context, message: null, streamId, refusal, framework: null);
        services.Logger.RequestRefused(
            context.Request.Method, context.Request.Path, refusal.Status, refusal.Body);
        return PlainResponse.SendReply(context, refusal);
    }

    /// <summary>Parses a request body as an API call, and validates the call.</summary>
    public static (T? Call, CallReply Refusal) Parse<T>(
        ReadOnlySpan<byte> body, WireFormat format, Func<T, string?> validate, string prefix)
        where T : class, IWireMessage<T>
    {
        if (!WireCodec.TryRead<T>(body, format, out var call, out var error))
        {
            return (null, BadRequest(Describe(error), error.IsAboutUuid));
        }

        if (validate(call) is { } problem)
        {
            var isAboutUuid = call is SchedulerCall schedulerCall
                && CallValidation.IsRefusedForUuid(schedulerCall);
            return (null, BadRequest(prefix + problem, isAboutUuid));
        }

        return (call, default);
    }

    private static CallReply BadRequest(string text, bool isAboutUuid)
    {
        var reply = CallReply.BadRequest(text);
        return isAboutUuid ? reply with { Content = new ReplyContent.InvalidUuid() } : reply;
    }

    private static string Describe(WireError error) => error.Kind switch
    {
        WireErrorKind.Syntax => $"Failed to parse body into JSON: {error.Detail}",
        WireErrorKind.Conversion => $"Failed to convert JSON into Call protobuf: {error.Detail}",
        _ => "Failed to parse body into Call protobuf",
    };
}
