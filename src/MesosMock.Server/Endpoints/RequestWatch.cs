using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;
using Microsoft.AspNetCore.Http;

namespace MesosMock.Server.Endpoints;

/// <summary>Decides which requests are a scheduler's mistakes, and notes them. It changes no
/// answer. A refused call of a subscribed framework is left to the linter.</summary>
internal sealed class RequestWatch(EndpointServices services)
{
    private RequestNotes Notes => services.Notes;

    /// <summary>Whether a request has a method that its API refuses, or a body that its endpoint
    /// never reads.</summary>
    public static bool MayBeMisdirected(EndpointRow endpoint, HttpRequest request) =>
        endpoint.Path switch
        {
            SchedulerEndpoint.Path or OperatorEndpoint.Path => request.Method != HttpMethods.Post,
            ControlEndpoint.Path => false,
            _ => endpoint.Methods is [] && UnreadBody.Exists(request),
        };

    /// <summary>Looks at a request that may have a wrong path or method, before its endpoint does.
    /// </summary>
    public async Task BeginAsync(EndpointRow endpoint, HttpContext context)
    {
        var body = await UnreadBody.PeekAsync(context, TrafficLog.BodyBytesMax);

        // Leave the socket's thread, which writing a long response would block.
        await Task.Yield();
        services.Traffic.Begin(context, body);
        NotePathOrMethod(endpoint, context, CallSketch.Of(body.Head));
    }

    /// <summary>Lists the request of <see cref="BeginAsync"/> in the traffic, with its answer.
    /// </summary>
    public void End(HttpContext context)
    {
        var answer = context.Features.Get<SentError>()?.Text ?? "";
        var reply = new CallReply(context.Response.StatusCode, answer);
        services.Traffic.End(context, message: null, streamId: null, reply, framework: null);
    }

    /// <summary>Looks at a body that the operator API has refused, or has ignored names in.
    /// </summary>
    public void InspectAtOperatorApi(HttpContext context, InspectedBody body)
    {
        // A framework may send its stream id with all requests, also with an operator's calls.
        var sketch = CallSketch.Of(body.Bytes);
        if (sketch.Subscribes || body.Mistake is not null)
        {
            NoteIfAstray(context, sketch, isOperatorApi: true);
        }
    }

    /// <summary>Looks at a body that the scheduler API has refused, or has ignored names in.
    /// </summary>
    public void InspectAtSchedulerApi(HttpContext context, InspectedBody body)
    {
        var sketch = CallSketch.Of(body.Bytes);
        var ignored =
            body.IsJson ? RequestMistake.OfIgnored(IgnoredNames.Find<Call>(body.Bytes)) : null;
        var streamId = SchedulerEndpoint.StreamIdOf(context);
        if (body.Mistake is { } mistake && MayBeSubscribe(sketch, streamId))
        {
            var isExplained = ignored is { Kind: RequestFlaw.Misspelt }
                && mistake.Kind is RequestFlaw.MissingField or RequestFlaw.Invalid;
            NoteRefusal(
                context, sketch, isExplained ? mistake.Because(ignored!) : mistake, body.Status);
        }
        else if (sketch.Type == CallType.Subscribe)
        {
            // It is noted once the framework has a stream.
            context.Features.Set(ignored);
        }
        else if (ignored is not null && services.Hub.FrameworkOf(streamId) is { } framework)
        {
            NoteIgnored(context, ignored, sketch.Type, framework, streamId!); // it names a stream
        }
    }

    /// <summary>Notes the first operation of an ACCEPT that the master ignores for its type.
    /// </summary>
    public void InspectOperations(HttpContext context, Call call, string? streamId)
    {
        if (call is not { Type: CallType.Accept, Accept: { } accept })
        {
            return;
        }

        foreach (var operation in accept.Operations)
        {
            if (operation.Type is null or OfferOperationType.Unknown)
            {
                NoteUntyped(context, operation, streamId);
                return;
            }
        }
    }

    /// <summary>Notes a valid call that is refused for a header, or for its sender.</summary>
    public void OnRefused(HttpContext context, Call call, RequestMistake mistake, int status)
    {
        var framework = call.Subscribe?.FrameworkInfo.Name
            ?? services.Hub.FrameworkOf(SchedulerEndpoint.StreamIdOf(context));
        var sender = SenderOf(context, framework);
        var name = RequestMistake.NameCall(call.Type, sender.Framework);
        context.Features.Set(Notes.AddRefusal(mistake.AsRefusal(name, status), sender));
    }

    /// <summary>Notes a request to the scheduler API that is refused for its credentials.</summary>
    public void OnUnauthenticated(HttpContext context, UnreadBody body, AuthenticationFailure why)
    {
        var sketch = CallSketch.Of(body.Head);
        if (sketch.Subscribes || SchedulerEndpoint.StreamIdOf(context) is null)
        {
            NoteRefusal(context, sketch, RequestMistake.OfCredentials(why.Why), why.Reply.Status);
        }
    }

    public void OnSubscribed(HttpContext context, string framework) =>
        Notes.OnSubscribed(SenderOf(context, framework));

    /// <summary>Notes the ignored names of a SUBSCRIBE. Its stream must be in the hub, or the next
    /// subscriber takes the note for that of a framework that has gone.</summary>
    public void OnStreamAdded(HttpContext context, string framework, string streamId)
    {
        if (context.Features.Get<RequestMistake>() is { } ignored)
        {
            NoteIgnored(context, ignored, CallType.Subscribe, framework, streamId);
        }
    }

    private static bool IsBrowser(HttpContext context) => context.Request.Headers.UserAgent
        .ToString().StartsWith(FirstBytes.BrowserAgent, StringComparison.Ordinal);

    // Some clients send other calls before they have subscribed, which harms nobody.
    private static bool MayBeSubscribe(CallSketch sketch, string? streamId) =>
        sketch.Type == CallType.Subscribe || (sketch.Type is null && streamId is null);

    private void NotePathOrMethod(EndpointRow endpoint, HttpContext context, CallSketch sketch)
    {
        // The old driver has a note of its own, since another path would not help it.
        if (endpoint == EndpointTable.Unknown
            && UnknownPathEndpoint.FindOldDriverMessage(context.Request) is not null)
        {
            return;
        }

        if (endpoint.Path != SchedulerEndpoint.Path)
        {
            NoteIfAstray(context, sketch, endpoint.Path == OperatorEndpoint.Path);
        }
        else if (sketch.Type is not null || !IsBrowser(context))
        {
            var mistake = RequestMistake.OfMethod(context.Request.Method);
            NoteRefusal(context, sketch, mistake, StatusCodes.Status405MethodNotAllowed);
        }
    }

    private void NoteIfAstray(HttpContext context, CallSketch sketch, bool isOperatorApi)
    {
        // Both APIs have SUBSCRIBE and TEARDOWN, but only a scheduler's calls name a framework.
        var isOfScheduler = sketch.Subscribes
            || (sketch.IsSchedulerCall && SchedulerEndpoint.StreamIdOf(context) is not null);
        if (isOfScheduler)
        {
            var sender = FindSender(context, sketch);
            var call = RequestMistake.NameCall(sketch.Type, sender.Framework);
            var mistake = RequestMistake.OfPath(call, RequestPath.Of(context), isOperatorApi);
            context.Features.Set(Notes.AddRefusal(mistake, sender));
        }
    }

    private void NoteRefusal(
        HttpContext context, CallSketch sketch, RequestMistake mistake, int status)
    {
        var sender = FindSender(context, sketch);
        var call = RequestMistake.NameCall(sketch.Type, sender.Framework);
        var told = status == 0 ? mistake.In(call) : mistake.AsRefusal(call, status);
        context.Features.Set(Notes.AddRefusal(told, sender));
    }

    private void NoteUntyped(HttpContext context, OfferOperation operation, string? streamId)
    {
        // A note such as that on "Type" says it better.
        var isTold = context.Features.Get<RequestNote>() is { Symptom: OfferSymptom.Filtered };
        if (!isTold && streamId is not null && services.Hub.FrameworkOf(streamId) is { } name)
        {
            var mistake = RequestMistake.OfUntyped(operation);
            NoteIgnored(context, mistake, CallType.Accept, name, streamId);
        }
    }

    private void NoteIgnored(
        HttpContext context, RequestMistake ignored, CallType? type, string name, string streamId)
    {
        var mistake = ignored.In(RequestMistake.NameCall(type, name));
        context.Features.Set(Notes.AddIgnored(mistake, SenderOf(context, name), streamId));
    }

    private Sender FindSender(HttpContext context, CallSketch sketch) => SenderOf(
        context,
        sketch.FrameworkName ?? services.Hub.FrameworkOf(SchedulerEndpoint.StreamIdOf(context)));

    private static Sender SenderOf(HttpContext context, string? framework) =>
        new(context.Connection.RemoteIpAddress, framework);
}

/// <summary>The body of a call that is refused, or has names that the master ignores.</summary>
/// <param name="Bytes">The body, or its beginning.</param>
/// <param name="Mistake">Why the call is refused; null if it is not.</param>
/// <param name="Status">The HTTP status of the refusal. It is 0 if the call is not refused, or if
/// the master closes the connection without an answer.</param>
internal sealed record InspectedBody(byte[] Bytes, RequestMistake? Mistake = null, int Status = 0)
{
    /// <summary>The most bytes that are searched for ignored names, and kept in the traffic log.
    /// </summary>
    public const int BytesMax = 256 * 1024;

    /// <summary>Whether the master has read the body as JSON.</summary>
    public bool IsJson { get; init; }
}
