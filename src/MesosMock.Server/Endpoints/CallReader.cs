using Microsoft.AspNetCore.Http;
using SchedulerCall = MesosMock.Protocol.V1.Scheduler.Call;

namespace MesosMock.Server.Endpoints;

/// <summary>
/// Reads calls from requests, or returns a master's error. These are checks 6 to 8 of
/// src/master/http.cpp, Master::Http::scheduler and Master::Http::api, which are the same.
/// </summary>
/// <param name="services">The services of the endpoint.</param>
/// <param name="inspect">Gets each body that is refused or has ignored names; may be null.</param>
internal sealed class CallReader(
    EndpointServices services, Action<HttpContext, InspectedBody>? inspect = null)
{
    public async ValueTask<(T? Call, CallReply Refusal)> ReadAsync<T>(
        HttpContext context, Func<T, string?> validate, string prefix)
        where T : class, IWireMessage<T>
    {
        var contentType = context.Request.Headers.ContentType;
        var header = contentType.Count == 0 ? null : RequestHeader.ValueOf(contentType);
        if (MediaType.Read(header ?? "", services.Options.IsContentTypeLenient) is not { } format)
        {
            return (null, await RefuseContentTypeAsync(context, header));
        }

        try
        {
            using var body = await services.Bodies.ReadAsync(context);
            services.Traffic.Begin(context, body.Body, format);
            var passedOver = IgnoredNames.PassedOver;
            var (call, refusal) = Parse(body.Body, format, validate, prefix, out var mistake);
            if (mistake is not null || IgnoredNames.PassedOver != passedOver)
            {
                Inspect(context, body.Body, format, mistake);
            }

            return (call, refusal);
        }
        catch (Exception error) when (error is InvalidDataException or IOException)
        {
            var refusal = RequestBodyReader.Refuse(context, error);
            if (refusal.Status == StatusCodes.Status413PayloadTooLarge)
            {
                inspect?.Invoke(context, new([], RequestMistake.TooLong, refusal.Status));
            }
            else if (error is InvalidDataException)
            {
                inspect?.Invoke(context, new([], RequestMistake.BadGzip));
            }

            return (null, refusal);
        }
    }

    public Task RefuseAsync(HttpContext context, CallReply refusal, string? streamId = null)
    {
        services.Traffic.End(context, message: null, streamId, refusal, framework: null);
        services.Logger.RequestRefused(
            context.Request.Method, context.Request.Path, refusal.Status, refusal.KeptBody);
        return PlainResponse.SendReply(context, refusal);
    }

    /// <summary>Parses a request body as an API call, and validates the call.</summary>
    public static (T? Call, CallReply Refusal) Parse<T>(
        ReadOnlySpan<byte> body, WireFormat format, Func<T, string?> validate, string prefix)
        where T : class, IWireMessage<T> => Parse(body, format, validate, prefix, out _);

    private static (T? Call, CallReply Refusal) Parse<T>(
        ReadOnlySpan<byte> body,
        WireFormat format,
        Func<T, string?> validate,
        string prefix,
        out RequestMistake? mistake)
        where T : class, IWireMessage<T>
    {
        if (ItemLimit.IsExceeded<T>(body, format))
        {
            mistake = RequestMistake.TooManyItems;
            return (null, CallReply.BadRequest(ItemLimit.Refusal));
        }

        if (!WireCodec.TryRead<T>(body, format, out var call, out var error))
        {
            mistake = RequestMistake.OfBody(error, CallSketch.FormatOf(body));
            return (null, BadRequest(Describe(error), error.IsAboutUuid));
        }

        if (validate(call) is { } problem)
        {
            mistake = RequestMistake.OfInvalidCall(problem);
            var isAboutUuid = call is SchedulerCall schedulerCall
                && CallValidation.IsRefusedForUuid(schedulerCall);
            return (null, BadRequest(prefix + problem, isAboutUuid));
        }

        mistake = null;
        return (call, default);
    }

    private async ValueTask<CallReply> RefuseContentTypeAsync(HttpContext context, string? header)
    {
        const string Text = $"Expecting 'Content-Type' of {MediaType.Json} or {MediaType.Protobuf}";
        var refusal = header is null
            ? CallReply.BadRequest("Expecting 'Content-Type' to be present")
            : new CallReply(StatusCodes.Status415UnsupportedMediaType, Text);
        var body = await UnreadBody.PeekAsync(context, TrafficLog.BodyBytesMax);
        services.Traffic.Begin(context, body);
        inspect?.Invoke(
            context, new(body.Head, RequestMistake.OfContentType(header), refusal.Status));
        return refusal;
    }

    private void Inspect(
        HttpContext context, ReadOnlySpan<byte> body, WireFormat format, RequestMistake? mistake)
    {
        var bytes = body[..Math.Min(body.Length, InspectedBody.BytesMax)].ToArray();
        TrafficLog.KeepMore(context, bytes);
        var status = mistake is null ? 0 : StatusCodes.Status400BadRequest;
        var isJson = format == WireFormat.Json;
        inspect?.Invoke(context, new(bytes, mistake, status) { IsJson = isJson });
    }

    private static CallReply BadRequest(ErrorText text, bool isAboutUuid)
    {
        var reply = CallReply.BadRequest(text.Sent) with { KeptBody = text.Kept };
        return isAboutUuid ? reply with { Content = new ReplyContent.InvalidUuid() } : reply;
    }

    private static ErrorText Describe(WireError error) => error.Kind switch
    {
        WireErrorKind.Syntax => error.Text.Map(why => $"Failed to parse body into JSON: {why}"),
        WireErrorKind.Conversion =>
            error.Text.Map(why => $"Failed to convert JSON into Call protobuf: {why}"),
        _ => "Failed to parse body into Call protobuf",
    };
}
