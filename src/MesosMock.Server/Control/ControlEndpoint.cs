using System.Text.Json;
using Microsoft.AspNetCore.Http;

namespace MesosMock.Server.Control;

/// <summary>
/// The control API, <c>/mesosmock/v1</c> and below. A Mesos master does not have it. Web pages of
/// other origins cannot use it.
/// </summary>
internal sealed class ControlEndpoint(EndpointServices services)
{
    public const string Path = "/mesosmock/v1";

    private const string EvidencePath = "/evidence";

    /// <summary>All routes of the control API. The reply to an unknown path lists them.</summary>
    public static readonly IReadOnlyList<ControlRoute> Routes =
    [
        new("/actions", HttpMethods.Get, _ => ActionHandlers.ListAsync),
        Post("/actions", ["action", "targets", "parameters"],
            services => new ActionHandlers(services).ActAsync),
        Post("/check", ["lines"], services => new ActionHandlers(services).CheckAsync),
        new("/checks", HttpMethods.Get, services => new CheckHandlers(services).ListAsync),
        Post("/checks", ["check", "framework"], services => new CheckHandlers(services).PlayAsync),
        Post("/checks/cancel", ["number"], services => new CheckHandlers(services).CancelAsync),
        new(ConnectHandler.Route, HttpMethods.Get,
            services => new ConnectHandler(services).AnswerAsync),
        new("/console", HttpMethods.Get, services => new ConsoleHandler(services).NextAsync),
        new("/state", HttpMethods.Get, services => new StateHandlers(services).StateAsync),
        new("/faults", HttpMethods.Get, services => new StateHandlers(services).FaultsAsync),
        new("/journal", HttpMethods.Get, services => new JournalHandlers(services).ReadAsync),
        new("/journal/stream", HttpMethods.Get,
            services => new JournalHandlers(services).StreamAsync),
        new("/lint", HttpMethods.Get, services => new LintHandlers(services).FindingsAsync),
        new("/lint/rules", HttpMethods.Get, _ => LintHandlers.RulesAsync),
        new("/stories", HttpMethods.Get, services => new StoryHandlers(services).ListAsync),
        new("/output", HttpMethods.Get, services => new OutputHandler(services).ReadAsync),
        Post("/wait", WaitHandler.Keys, services => new WaitHandler(services).WaitAsync),
        Post("/recovery", ["action", "timeout", "after"],
            services => new RecoveryHandler(services).JudgeAsync),
        new("/tasks", HttpMethods.Get, services => new HistoryHandlers(services).TasksAsync),
        new("/calls", HttpMethods.Get, services => new HistoryHandlers(services).CallsAsync),
        Post("/wait/exit", ["timeout"], services => new TestHandlers(services).WaitForExitAsync),
        Post("/checks/run", ["check", "timeout"],
            services => new TestHandlers(services).RunCheckAsync),
        Post("/scenario", [], services => new TestHandlers(services).RunScenarioAsync),
        Post(EvidencePath, [], services => new TestHandlers(services).SaveEvidenceAsync),
        Post("/stop", [], services => new TestHandlers(services).StopAsync),
        new("/openapi.json", HttpMethods.Get, _ => OpenApiDocument.SendAsync),
    ];

    // A test may begin and end on any cluster. For actions and waits, their bodies decide.
    private static readonly string[] ForAnyCluster =
        [ConnectHandler.Route, EvidencePath, "/stop", "/actions", "/wait"];

    private readonly ControlAccess _access = services.ControlAccess;
    private readonly LockOutGuard _lockOut = new(services);

    // The handlers by path, then by method.
    private readonly Dictionary<string, Dictionary<string, ControlHandler>> _routes =
        Routes.GroupBy(route => route.Path).ToDictionary(
            routes => routes.Key,
            routes => routes.ToDictionary(route => route.Method, route => route.Create(services)));

    public async Task HandleAsync(HttpContext context)
    {
        if (!SharedCluster.IsNamedIn(context))
        {
            context.Response.Headers[SharedCluster.Header] = services.ClusterId;
        }

        if (await AnswerAsync(context) is { } answer)
        {
            await answer.SendAsync(context);
        }
    }

    /// <summary>A route whose body is a JSON object that may have only the given keys.</summary>
    private static ControlRoute Post(
        string path, string[] keys, Func<EndpointServices, PostHandler> create) =>
        new(path, HttpMethods.Post, services =>
        {
            var handle = create(services);
            return async context =>
            {
                var (body, refusal) = await ControlBody.ReadAsync(context, services.Bodies, keys);
                return refusal ?? await handle(context, body);
            };
        });

    /// <returns>The answer; null if it was sent already, or the client is gone.</returns>
    private Task<ControlAnswer?> AnswerAsync(HttpContext context)
    {
        // With a token any host name is allowed, since a foreign web page does not know the token.
        if (!_access.IsRequired && !services.Hosts.IsOwnHost(context))
        {
            return Refuse(StatusCodes.Status403Forbidden, HostCheck.Refusal(context));
        }

        if (_access.IsRequired && !_access.IsGrantedTo(context))
        {
            context.Response.Headers.WWWAuthenticate = _access.ChallengeFor(context);
            return Refuse(StatusCodes.Status401Unauthorized, _access.Advice);
        }

        var path = ControlPath.Of(context);
        var rest = path.Route;
        var refusal = path.Prefix is ""
            ? RefuseOtherCluster(context, rest)
            : new ConnectHandler(services).Refer(context, path.RelativeUrl);
        if (refusal is not null)
        {
            return Task.FromResult<ControlAnswer?>(refusal);
        }

        if (!_routes.TryGetValue(rest, out var routes))
        {
            return Refuse(
                StatusCodes.Status404NotFound,
                $"there is nothing at {Path}{rest}; known: {string.Join(", ", _routes.Keys)}",
                NearestName.FindAll(rest, _routes.Keys));
        }

        if (rest != EvidencePath)
        {
            // Forget which output the last failure report showed: a test that sends another request
            // has caught that failure, so nobody reads the report.
            services.Evidence.ReportedOutput = [];
        }

        if (routes.TryGetValue(context.Request.Method, out var handle))
        {
            var needsMasterPort = services.IsAtMaster || services.Urls.HasReferred;
            return needsMasterPort && SharedCluster.IsNamedIn(context)
                ? _lockOut.FollowAsync(() => RunHandlerAsync(context, handle))
                : RunHandlerAsync(context, handle);
        }

        context.Response.Headers.Allow = string.Join(", ", routes.Keys);
        return Refuse(
            StatusCodes.Status405MethodNotAllowed,
            $"{Path}{rest} takes {context.Response.Headers.Allow}, not {context.Request.Method}");
    }

    private ControlAnswer? RefuseOtherCluster(HttpContext context, string route) =>
        ForAnyCluster.Contains(route) ? null : SharedCluster.RefuseIfReplaced(context, services);

    private static Task<ControlAnswer?> Refuse(
        int status, string error, IReadOnlyList<string>? nearest = null) =>
        Task.FromResult<ControlAnswer?>(ControlAnswer.Refuse(status, error, nearest));

    /// <summary>Reports the cause of an internal error to the client, too.</summary>
    private async Task<ControlAnswer?> RunHandlerAsync(HttpContext context, ControlHandler handle)
    {
        try
        {
            // A connection that was open before the end must not act on a cluster that is gone.
            if (!HttpMethods.IsGet(context.Request.Method))
            {
                services.End.Token.ThrowIfCancellationRequested();
            }

            return await handle(context);
        }
        catch (OperationCanceledException) when (services.End.Reason is { } reason
            && !context.Response.HasStarted)
        {
            context.Response.Headers.Connection = "close";
            return ControlAnswer.Refuse(StatusCodes.Status409Conflict, reason);
        }
        catch (OperationCanceledException) when (context.RequestAborted.IsCancellationRequested
            || services.Stopping.IsCancellationRequested)
        {
            context.Abort();
            return null;
        }
        catch (Exception error) when (!context.Response.HasStarted)
        {
            // If the simulator failed, its loop has reported that, and the host ends the process.
            services.Logger.ControlBroke(error, context.Request.Method, $"{context.Request.Path}");
            return ControlAnswer.Refuse(
                StatusCodes.Status500InternalServerError,
                $"a fault of the mock itself: {error.Message.ReplaceLineEndings(" ")}");
        }
    }
}

/// <summary>Handles a request to one control API route.</summary>
/// <returns>The answer; null if it was sent already, or the client is gone.</returns>
internal delegate Task<ControlAnswer?> ControlHandler(HttpContext context);

/// <inheritdoc cref="ControlHandler"/>
internal delegate Task<ControlAnswer?> PostHandler(HttpContext context, JsonElement request);

/// <summary>A route of the control API; <c>openapi.json</c> describes it.</summary>
/// <param name="Path">The path below <see cref="ControlEndpoint.Path"/>.</param>
/// <param name="Method">The HTTP method.</param>
/// <param name="Create">Creates the handler for a server.</param>
internal sealed record ControlRoute(
    string Path, string Method, Func<EndpointServices, ControlHandler> Create);
