using MesosMock.Protocol.V1.Scheduler;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;

namespace MesosMock.Server.Endpoints;

/// <summary>
/// <c>/api/v1/scheduler</c>. Checks in the order of src/master/http.cpp, Master::Http::scheduler;
/// the simulator makes the checks that need the cluster's state.
/// </summary>
internal sealed class SchedulerEndpoint(EndpointServices services)
{
    public const string Path = "/master/api/v1/scheduler";

    /// <summary>The header that ties calls to a subscription.</summary>
    public const string StreamIdHeader = "Mesos-Stream-Id";

    // Differs from Mesos in the text, since the user may look only at the framework's own log. A
    // framework answers this status with another try, and changes nothing.
    private static readonly CallReply OfEarlierCluster = new(
        StatusCodes.Status503ServiceUnavailable,
        "MesosMock waits for a fresh framework, and this id is of an earlier cluster");

    private readonly RequestWatch _watch = new(services);
    private readonly SubscriptionHandler _subscriptions = new(services);

    private CallReader Calls => field ??= new(services, _watch.InspectAtSchedulerApi);

    public async Task HandleAsync(HttpContext context)
    {
        var principal = Principal.Of(context);
        var validate = principal is null ? ValidateAnonymous : CreateValidator(principal);
        var (call, refusal) =
            await Calls.ReadAsync(context, validate, "Failed to validate scheduler::Call: ");
        if (call is null)
        {
            await RefuseAsync(context, refusal);
        }
        else if (call.Type == CallType.Subscribe)
        {
            await SubscribeAsync(context, WithPrincipal(call, principal));
        }
        else if (services.Options.Cluster.RunsTasks && Launches(call))
        {
            await LaunchRealTasksAsync(context, call, principal);
        }
        else
        {
            await CallAsync(context, call, principal);
        }
    }

    /// <returns>Null if the request has no such header.</returns>
    public static string? StreamIdOf(HttpContext context) =>
        context.Request.Headers[StreamIdHeader] is { Count: > 0 } header
            ? RequestHeader.ValueOf(header)
            : null;

    private static string? ValidateAnonymous(Call call) => CallValidation.Validate(call);

    private static Func<Call, string?> CreateValidator(string principal) =>
        call => CallValidation.Validate(call, principal);

    private static bool Launches(Call call) => call.Accept is { } accept
        && accept.Operations.Any(one => one.Launch is not null || one.LaunchGroup is not null);

    /// <summary>A framework that names no principal gets the authenticated principal.</summary>
    private static Call WithPrincipal(Call call, string? principal)
    {
        if (principal is null || call.Subscribe is not { } subscribe)
        {
            return call;
        }

        var info = subscribe.FrameworkInfo with { Principal = principal };
        return call with { Subscribe = subscribe with { FrameworkInfo = info } };
    }

    private async Task SubscribeAsync(HttpContext context, Call call)
    {
        if (AcceptedFormat.Negotiate(context) is not { } format)
        {
            var accept = RequestHeader.ValueOf(context.Request.Headers.Accept);
            var mistake = RequestMistake.OfAccept(accept);
            _watch.OnRefused(context, call, mistake, AcceptedFormat.Refusal.Status);
            await RefuseAsync(context, AcceptedFormat.Refusal);
        }
        else if (context.Request.Headers.ContainsKey(StreamIdHeader))
        {
            const string Text = $"Subscribe calls should not include the '{StreamIdHeader}' header";
            var info = call.Subscribe!.FrameworkInfo; // validated
            var reply = CallReply.BadRequest(Text);
            _watch.OnRefused(context, call, RequestMistake.StreamId, reply.Status);
            await ObserveAsync(new SeenRequest.SubscribeWithStreamId(StreamIdOf(context), info));
            await Calls.RefuseAsync(context, reply, StreamIdOf(context));
        }
        else if (await FindRefusalAsync(context, call) is { } refusal)
        {
            var message = new TrafficMessage.OfScheduler(call);
            services.Traffic.End(context, message, streamId: null, refusal, framework: null);
            await AnswerAsync(context, refusal);
        }
        else
        {
            await _subscriptions.ServeSchedulerAsync(context, call, format);
        }
    }

    /// <summary>The reply with which the gate or an injected fault refuses a SUBSCRIBE; null if
    /// neither does.</summary>
    private async ValueTask<CallReply?> FindRefusalAsync(HttpContext context, Call call)
    {
        if (services.Options.SubscribeGate is { } gate)
        {
            var info = call.Subscribe!.FrameworkInfo; // validated
            var isKnown = info.Id is { } id && await services.Loop.ReadAsync(
                cluster => cluster.Simulator.FrameworkTable.Known.Contains(id));
            if (!await gate(info, isKnown))
            {
                return OfEarlierCluster;
            }
        }

        if (!services.Hub.AsksBeforeSubscribe || services.IsAtDeposed(context))
        {
            return null;
        }

        var reply = await services.PostAsync(context, new Command.Knock(call));
        return reply.Content is ReplyContent.Spoilt ? reply : null;
    }

    /// <summary>Differs from Mesos, where anybody may launch: these tasks run as the mock's user.
    /// Each call is checked, since anybody can learn the id of a stream.</summary>
    private async Task LaunchRealTasksAsync(HttpContext context, Call call, string? principal)
    {
        // Leave the socket's thread, which the search for the connection's user would block.
        await Task.Yield();
        if (principal is not null || services.IsOwner(context))
        {
            await CallAsync(context, call, principal);
            return;
        }

        var mistake = RequestMistake.OtherUser;
        var reply = CallReply.Forbidden($"{mistake.Cause}; {mistake.Remedy}");
        _watch.OnRefused(context, call, mistake, reply.Status);
        await Calls.RefuseAsync(context, reply, StreamIdOf(context));
    }

    private async Task CallAsync(HttpContext context, Call call, string? principal)
    {
        // Mesos still checks the Accept header for RECONCILE_OPERATIONS, because its response used
        // to have a body.
        if (call.Type == CallType.ReconcileOperations && AcceptedFormat.Negotiate(context) is null)
        {
            await RefuseAsync(context, AcceptedFormat.Refusal);
            return;
        }

        var streamId = StreamIdOf(context);
        if (services.Logger.IsEnabled(LogLevel.Trace))
        {
            services.Logger.CallReceived(streamId ?? "", WireText.ForLog(call));
        }

        _watch.InspectOperations(context, call, streamId);
        Command command = services.IsAtDeposed(context)
            ? new Command.AtDeposed(services.Master, streamId, call)
            : new Command.Scheduler(streamId, call) { Principal = principal };
        var reply = await services.Loop.PostAsync(command, MasterLifetime.Of(context));
        if (reply.Status == StatusCodes.Status307TemporaryRedirect)
        {
            // An injected fault asks for a redirect. It is built here because the simulator does
            // not know the URL.
            reply = new RedirectEndpoint(services).Redirect(context);
        }

        if (services.Logger.IsEnabled(LogLevel.Debug))
        {
            var frameworkId = call.FrameworkId?.Value ?? "";
            services.Logger.CallAnswered(
                call.Type.ToString() ?? "", frameworkId, reply.Status, reply.Body);
        }

        var isAcknowledgement = call.Acknowledge is not null;
        if (services.Traffic.TryReserveCall(context, isAcknowledgement))
        {
            var message = new TrafficMessage.OfScheduler(call);
            var framework = services.Hub.FrameworkOf(streamId);
            var interference = (command as Command.Scheduler)?.Interference;
            services.Traffic.End(context, message, streamId, reply, framework, interference);
        }

        var answer = AnswerAsync(context, reply);
        if (reply.Content is ReplyContent.Spoilt)
        {
            await ReportIfLateAsync(answer, streamId, call.Type ?? CallType.Unknown);
        }

        await answer;
    }

    /// <summary>Notifies the linter if a client waits too long for a response that a fault holds
    /// back. The response also ends if the client gives up.</summary>
    private async Task ReportIfLateAsync(Task answer, string? streamId, CallType type)
    {
        var answerOrTimeout = answer.WaitAsync(SeenRequest.Unanswered.Limit, services.Streams.Time);
        await answerOrTimeout.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (!answer.IsCompleted)
        {
            await ObserveAsync(new SeenRequest.Unanswered(streamId, type));
        }
    }

    private async Task ObserveAsync(SeenRequest request)
    {
        if (services.Loop.Lint is not null && request.StreamId is not null)
        {
            await services.Loop.PostAsync(new Command.Observe(request));
        }
    }

    private Task AnswerAsync(HttpContext context, CallReply reply) =>
        reply.Content is ReplyContent.Spoilt spoilt
            ? CorruptedResponse.SendAsync(context, reply, spoilt, services.Streams.Time)
            : PlainResponse.SendReply(context, reply);

    private async Task RefuseAsync(HttpContext context, CallReply refusal)
    {
        // A body that broke off with its connection does not count as malformed.
        var streamId = StreamIdOf(context);
        var hasBrokenOff =
            context.RequestAborted.IsCancellationRequested || refusal.Body.Length == 0;
        if (!hasBrokenOff)
        {
            await ObserveAsync(new SeenRequest.Malformed(streamId, refusal.Status, refusal.KeptBody)
            {
                IsAboutUuid = refusal.Content is ReplyContent.InvalidUuid,
            });
        }

        await Calls.RefuseAsync(context, refusal, streamId);
    }
}
