using MesosMock.Client.Control;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Hosting.Server.Abstractions;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;

namespace MesosMock.Server.Endpoints;

/// <summary>Handles the requests of the web server. There is no middleware and no ASP.NET Core
/// routing in between: that saves more than half of the startup time.</summary>
/// <param name="endpoints">The endpoints of the listener.</param>
/// <param name="pages">Keeps other web pages out.</param>
/// <param name="gate">The master's or agent's handling before the endpoint; null for the control
/// API.</param>
internal sealed class MasterApplication(
    EndpointMap endpoints, PageGuard pages, IRequestGate? gate = null)
    : IHttpApplication<DefaultHttpContext>
{
    public DefaultHttpContext CreateContext(IFeatureCollection contextFeatures)
    {
        // Requests of one connection come one after the other and share one context.
        if (contextFeatures is IHostContextContainer<DefaultHttpContext> container)
        {
            if (container.HostContext is { } used)
            {
                used.Initialize(contextFeatures);
                return used;
            }

            contextFeatures.Get<FirstRequest>()?.EndWait();
            container.HostContext = new DefaultHttpContext(contextFeatures);
            return container.HostContext;
        }

        return new DefaultHttpContext(contextFeatures);
    }

    public Task ProcessRequestAsync(DefaultHttpContext context)
    {
        // Use the raw request target, since Kestrel removes dot segments from the path and a master
        // does not.
        var target = context.Features.GetRequiredFeature<IHttpRequestFeature>().RawTarget;
        var isWellFormed =
            RequestPath.TryRead(target, out var path) && RequestQuery.IsWellFormed(target);
        if (!isWellFormed)
        {
            return PlainResponse.SendText(context, 400, "400 Bad Request.");
        }

        if (!path.StartsWith('/'))
        {
            return PlainResponse.SendText(context, 400, "Request URL path must start with '/'");
        }

        var endpoint = endpoints.Find(path);
        if (endpoint.Row.Path == ControlEndpoint.Path)
        {
            context.Response.Headers[MockVersion.Header] = ProgramVersion.Text;
        }

        if (Refuse(endpoint.Row, context) is { } refusal)
        {
            return PlainResponse.SendText(context, StatusCodes.Status403Forbidden, refusal);
        }

        if (gate?.Answer(endpoint, context) is { } answer)
        {
            return answer;
        }

        return endpoint.Row.IsBrief
            ? endpoint.HandleAsync(context)
            : HandleInPoolAsync(endpoint, context);
    }

    public void DisposeContext(DefaultHttpContext context, Exception? exception) =>
        context.Uninitialize();

    private string? Refuse(EndpointRow endpoint, HttpContext context)
    {
        var method = context.Request.Method;
        var isRead = HttpMethods.IsGet(method) || HttpMethods.IsHead(method)
            || HttpMethods.IsOptions(method);
        if (!isRead || endpoint.ChangesByGet)
        {
            return pages.RefuseChange(context);
        }

        return endpoint.GuardsOwnReads ? null : pages.RefuseRead(context);
    }

    /// <summary>Handles the request in the thread pool. Serializing a large cluster takes long, and
    /// the receiving thread must stay free for scheduler calls.</summary>
    private static async Task HandleInPoolAsync(ServedEndpoint endpoint, HttpContext context)
    {
        await Task.Yield();
        await endpoint.HandleAsync(context);
    }
}

/// <summary>Handles a request before it reaches its endpoint.</summary>
internal interface IRequestGate
{
    /// <summary>Answers a request that is intercepted before it reaches its endpoint.</summary>
    /// <returns>The answer; null if the endpoint gives it.</returns>
    Task? Answer(ServedEndpoint endpoint, HttpContext context);
}
