using System.Net;
using Microsoft.AspNetCore.Http;

namespace MesosMock.Server.Endpoints;

/// <summary>The URLs of the master and of a control API with a port of its own, as a client of the
/// other one sees them.</summary>
internal sealed class ListenerUrls(MasterServerOptions options)
{
    /// <summary>The port that the control API has got; null before it is bound.</summary>
    public int? ControlPort { get; set; }

    /// <summary>Whether a test has found the control port through the master's port. The next test
    /// then needs the master's port too.</summary>
    public bool HasReferred { get; set; } = options.Predecessor is { HasReferred: true };

    /// <summary>The origin that the client has used, also behind a port mapping or a proxy. The web
    /// page adds a proxy's prefix by itself.</summary>
    public string OfRequest(HttpContext context)
    {
        var scheme = ForwardedHeaders.SchemeOf(context, options.Tls.IsEnabled);
        return $"{scheme}://{HostOf(context).Value}";
    }

    public string OfMaster(HttpContext context) =>
        OfOther(context, options.Address, options.Cluster.Port);

    public string OfControl(HttpContext context) => OfOther(
        context,
        options.ControlAddress ?? options.Address,
        ControlPort ?? options.ControlPort ?? options.Port);

    private static HostString HostOf(HttpContext context) => context.Request.Host.HasValue
        ? context.Request.Host
        : new HostString($"{context.Connection.LocalIpAddress}", context.Connection.LocalPort);

    /// <summary>The URL names the mock's own port, so it has the mock's own scheme, too.</summary>
    private string OfOther(HttpContext context, IPAddress address, int port)
    {
        var own = HostOf(context).Host;
        var sharesAddress = options.Address.Equals(options.ControlAddress ?? options.Address);
        var hasSameName = UrlHost.IsWildcard(address) || sharesAddress;
        var host = new HostString(hasSameName && own.Length > 0 ? own : $"{address}", port);
        return $"{options.Tls.Scheme}://{host.Value}";
    }
}
