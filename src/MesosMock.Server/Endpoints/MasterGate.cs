using System.Collections.Concurrent;
using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;
using Microsoft.AspNetCore.Http;

namespace MesosMock.Server.Endpoints;

/// <summary>
/// One master's handling of a request before the request reaches its endpoint: first the master
/// authenticates (3rdparty/libprocess/src/process.cpp, ProcessBase::_consume), then it redirects
/// unless it is the leader (the first lines of the handlers in src/master/http.cpp).
/// </summary>
internal sealed class MasterGate(EndpointServices services) : IRequestGate
{
    private readonly RedirectEndpoint _redirects = new(services);
    private readonly CallReader _calls = new(services);
    private readonly RequestWatch _watch = new(services);

    // Each cause of a failed authentication is logged once. There are only a handful of causes,
    // plus two for each known principal.
    private readonly ConcurrentDictionary<(Realm, string), bool> _logged = new();

    public Task? Answer(ServedEndpoint endpoint, HttpContext context)
    {
        var path = endpoint.Row.Path;
        if (!IsMockPath(path))
        {
            context.Features.Set(services.Loop.Masters.LifetimeOf(services.Master));
        }

        var self = services.OwnStatus;
        var faults = services.Loop.Masters.Faults;
        var isAway = self.State == MasterState.Down || faults.PortOutages > 0;
        if (isAway && !IsMockPath(path))
        {
            // A master that is down aborts the connection. Differs from Mesos, where its port is
            // closed: the mock serves the control API at this port, too.
            context.Abort();
            return Task.CompletedTask;
        }

        if (endpoint.Realm is { } realm)
        {
            var failure = services.Authenticator.Authenticate(context, realm, faults.Credentials);
            if (failure is not null)
            {
                return RefuseAsync(context, endpoint, realm, failure);
            }
        }

        var hasRedirectLoop =
            faults.Redirects.Count > 0 && faults.Redirects[^1].Location == BadLocation.Loop;
        var mustRedirect = self.State == MasterState.Following || hasRedirectLoop;
        if (mustRedirect && IsLeaderPath(path))
        {
            var reply = _redirects.Redirect(context);
            return MayBeSubscribe(context, path) && IsLinted(self, faults)
                ? ObserveAndSendAsync(context, endpoint, reply)
                : SendAsync(context, endpoint, reply);
        }

        var hasOwnView =
            self.State is MasterState.Following or MasterState.Deposed && !IsMockPath(path);
        if (RequestWatch.MayBeMisdirected(endpoint.Row, context.Request))
        {
            return AnswerWatchedAsync(context, endpoint, hasOwnView ? self : null);
        }

        return hasOwnView ? AnswerWithOwnViewAsync(context, endpoint, self) : null;
    }

    private static bool IsMockPath(string path) =>
        path is "/" or ControlEndpoint.Path or PrometheusEndpoint.Path or StandInLink.Path;

    private static bool IsLeaderPath(string path) =>
        path.StartsWith("/master/", StringComparison.Ordinal)
        && path is not ("/master/flags" or "/master/health" or RedirectEndpoint.Path);

    private static bool MayBeSubscribe(HttpContext context, string path) =>
        path == SchedulerEndpoint.Path && HttpMethods.IsPost(context.Request.Method)
        && !context.Request.Headers.ContainsKey(SchedulerEndpoint.StreamIdHeader);

    /// <summary>
    /// An HTTP client may follow a redirect loop dozens of times in one attempt. So the linter sees
    /// only correct redirects to a master that is the leader, or was until it died.
    /// </summary>
    private bool IsLinted(MasterStatus self, HttpFaults faults)
    {
        if (services.Loop.Lint is null || faults.Redirects.Count > 0)
        {
            return false;
        }

        if (self.Leader is not { } leaderNumber)
        {
            return true;
        }

        var leaderState = services.Loop.Masters.All[leaderNumber - 1].State;
        return leaderState is MasterState.Leading or MasterState.Recovering or MasterState.Down;
    }

    /// <summary>Notifies the linter before the client gets the reply and tries again.</summary>
    private async Task ObserveAndSendAsync(
        HttpContext context, ServedEndpoint endpoint, CallReply reply)
    {
        var isTurnedAway = reply.Status
            is StatusCodes.Status307TemporaryRedirect or StatusCodes.Status503ServiceUnavailable;
        await KeepBodyAsync(context, endpoint);
        var subscriber = isTurnedAway ? await ReadSubscriberAsync(context) : null;
        if (subscriber is not null)
        {
            var request = new SeenRequest.AtFollower(subscriber, services.Master, reply.Status);
            await services.Loop.PostAsync(new Command.Observe(request));
        }

        await _calls.RefuseAsync(context, reply);
    }

    /// <returns>Null unless the body is a valid SUBSCRIBE.</returns>
    private async Task<FrameworkInfo?> ReadSubscriberAsync(HttpContext context)
    {
        var contentType = RequestHeader.ValueOf(context.Request.Headers.ContentType);
        if (MediaType.Read(contentType, services.Options.IsContentTypeLenient) is not { } format)
        {
            return null;
        }

        try
        {
            using var body = await services.Bodies.ReadAsync(context);
            var (call, _) = CallReader.Parse<Call>(
                body.Body, format, static call => CallValidation.Validate(call), prefix: "");
            return call?.Type == CallType.Subscribe ? call.Subscribe?.FrameworkInfo : null;
        }
        catch (Exception error) when (error is InvalidDataException or IOException)
        {
            // A non-leading master gives the same response whatever the request's body is.
            return null;
        }
    }

    private async Task RefuseAsync(
        HttpContext context, ServedEndpoint endpoint, Realm realm, AuthenticationFailure failure)
    {
        var isNewCause = _logged.TryAdd((realm, failure.Why), true);
        if (isNewCause)
        {
            services.Logger.AuthenticationFailed(realm.Name, failure.Reply.Status, failure.Why);
        }

        context.Response.Headers.WWWAuthenticate = failure.Challenge;
        if (realm != Realm.Scheduler || !HttpMethods.IsPost(context.Request.Method))
        {
            await SendAsync(context, endpoint, failure.Reply);
            return;
        }

        var body = await UnreadBody.PeekAsync(context, TrafficLog.BodyBytesMax);
        services.Traffic.Begin(context, body);
        _watch.OnUnauthenticated(context, body, failure);
        await _calls.RefuseAsync(context, failure.Reply);
    }

    private async Task SendAsync(HttpContext context, ServedEndpoint endpoint, CallReply reply)
    {
        await KeepBodyAsync(context, endpoint);
        await _calls.RefuseAsync(context, reply);
    }

    /// <summary>Keeps an API call for the console's traffic list, though no endpoint reads it.
    /// </summary>
    private async Task KeepBodyAsync(HttpContext context, ServedEndpoint endpoint)
    {
        var isCall = endpoint.Row.Path is SchedulerEndpoint.Path or OperatorEndpoint.Path;
        if (isCall && services.Traffic.IsOn)
        {
            var body = await UnreadBody.PeekAsync(context, TrafficLog.BodyBytesMax);
            services.Traffic.Begin(context, body);
        }
    }

    /// <param name="context">A request that may have a wrong path or method.</param>
    /// <param name="endpoint">The endpoint that answers.</param>
    /// <param name="self">Null unless the master answers from its own view.</param>
    private async Task AnswerWatchedAsync(
        HttpContext context, ServedEndpoint endpoint, MasterStatus? self)
    {
        await _watch.BeginAsync(endpoint.Row, context);
        await (self is { } own
            ? AnswerWithOwnViewAsync(context, endpoint, own)
            : endpoint.HandleAsync(context));
        _watch.End(context);
    }

    private async Task AnswerWithOwnViewAsync(
        HttpContext context, ServedEndpoint endpoint, MasterStatus self)
    {
        var ownView = await services.Loop.ReadAsync(cluster => cluster.ViewMaster(self.Number));
        context.Features.Set(ownView);
        context.Features.Set(self);

        // Leave the socket's thread, which writing a long response would block.
        await Task.Yield();
        await endpoint.HandleAsync(context);
    }
}
