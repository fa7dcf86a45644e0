using MesosMock.Protocol.V1.Master;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;

namespace MesosMock.Server.Endpoints;

/// <summary>
/// <c>/api/v1</c>, and all paths below it without an endpoint of their own. Checks in the order of
/// src/master/http.cpp, Master::Http::api; the simulator makes the checks that need the cluster's
/// state.
/// </summary>
internal sealed class OperatorEndpoint(EndpointServices services)
{
    public const string Path = "/master/api/v1";

    private readonly CallReader _calls =
        new(services, new RequestWatch(services).InspectAtOperatorApi);

    private readonly ReadGuard _reads = new(services);
    private readonly SubscriptionHandler _streams = new(services);
    private readonly AccessGuard _access = new(services);
    private readonly FileCalls _files = new(services.Files);

    public async Task HandleAsync(HttpContext context)
    {
        var (call, refusal) = await _calls.ReadAsync<Call>(
            context, OperatorCallValidation.Validate, OperatorCallValidation.Prefix);

        // Leave the socket's thread, which writing a long response would block.
        await Task.Yield();
        if (call is null)
        {
            await _calls.RefuseAsync(context, refusal);
        }
        else if (AcceptedFormat.Negotiate(context) is not { } format)
        {
            await _calls.RefuseAsync(context, AcceptedFormat.Refusal);
        }
        else if (call.Type == CallType.Subscribe)
        {
            await SubscribeAsync(context, call, format);
        }
        else
        {
            var read = ReadEndpoints.OfCall(call.Type ?? CallType.Unknown);
            await _reads.AnswerAsync(context, read, request => CallAsync(request, call, format));
        }
    }

    /// <summary>Streams an operator API response whose size depends on the cluster's, item by
    /// item.</summary>
    public static Task SendAsync(
        HttpContext context, CallType asked, AnswerPart.Message body, WireFormat format)
    {
        var head = new Response { Type = Enum.Parse<ResponseType>(asked.ToString()) };
        return ChunkedResponse.SendAsync(context, MediaType.Of(format), pieces =>
            format == WireFormat.Json
                ? LargeJsonWriter.WriteAsync(head, body, pieces)
                : new LargeProtobufWriter().WriteAsync(head, body, pieces));
    }

    private async Task SubscribeAsync(HttpContext context, Call call, WireFormat format)
    {
        if (services.Hub.AsksBeforeSubscribe)
        {
            var reply = await services.OperateAsync(call);
            if (reply.Status == StatusCodes.Status503ServiceUnavailable)
            {
                await _calls.RefuseAsync(context, reply);
                return;
            }
        }

        await _streams.ServeOperatorAsync(context, call, format, _access.RightsOf(context));
    }

    private async Task CallAsync(HttpContext context, Call call, WireFormat format)
    {
        if (services.Logger.IsEnabled(LogLevel.Trace))
        {
            services.Logger.OperatorCalled(WireText.ForLog(call));
        }

        var reply = RefuseIfForbidden(context, call)
            ?? _files.Answer(call)
            ?? await AskAsync(context, call);
        if (services.Logger.IsEnabled(LogLevel.Debug))
        {
            services.Logger.OperatorAnswered(
                call.Type.ToString() ?? "", reply.Status, reply.Body);
        }

        if (services.Traffic.IsOn)
        {
            var message = new TrafficMessage.OfOperator(call);
            services.Traffic.End(context, message, streamId: null, reply, framework: null);
        }

        await ReplyAsync(context, call, reply, format);
    }

    /// <summary>
    /// Authorizes the calls that the simulator cannot: it has no files, and it gets
    /// SET_LOGGING_LEVEL also from endpoints with other rules.
    /// </summary>
    private CallReply? RefuseIfForbidden(HttpContext context, Call call)
    {
        if (call.Type == CallType.SetLoggingLevel)
        {
            return _access.Allows(context, AclAction.SetLogLevel) ? null : Authorizer.Forbidden;
        }

        var path = call.Type switch
        {
            CallType.ListFiles => call.ListFiles?.Path,
            CallType.ReadFile => call.ReadFile?.Path,
            _ => null,
        };
        var isAllowed = path is null || _access.AllowsFile(context, path);
        return isAllowed ? null : CallReply.Forbidden("");
    }

    private async ValueTask<CallReply> AskAsync(HttpContext context, Call call)
    {
        if (OperatorAnswers.NeedsSnapshot(call.Type))
        {
            await services.Loop.PrepareViewAsync();
        }

        return await services.OperateAsync(call, context);
    }

    private Task ReplyAsync(HttpContext context, Call call, CallReply reply, WireFormat format)
    {
        var asked = call.Type ?? CallType.Unknown;
        switch (reply.Content)
        {
            case ReplyContent.View { Cluster: var current }:
                var view = _access.ViewFor(context, current);
                if (LargeAnswers.Of(asked, view, format) is { } large)
                {
                    return SendAsync(context, asked, large, format);
                }

                var small = OperatorAnswers.Of(asked, view, format);
                return SendSmallAsync(context, reply, small, format);
            case ReplyContent.Metrics { Groups: var current }:
                var groups = ReadGuard.MetricsFor(context, current).Concat(HostMetrics.Read());
                return SendAsync(context, asked, LargeAnswers.Metrics(groups), format);
            case ReplyContent.Operator content:
                return SendSmallAsync(context, reply, content.Response, format);
            default:
                return PlainResponse.SendReply(context, reply);
        }
    }

    private static Task SendSmallAsync(
        HttpContext context, CallReply reply, Response? response, WireFormat format) =>
        response is null
            ? PlainResponse.SendReply(context, reply)
            : PlainResponse.SendMessage(context, reply.Status, response, format);
}
