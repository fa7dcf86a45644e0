using System.Net;
using Microsoft.AspNetCore.Http;

namespace MesosMock.Server.Endpoints;

/// <summary>
/// Tells each client an address of the master and its agents that it can reach. Differs from Mesos,
/// which needs <c>--advertise_ip</c> and <c>--advertise_port</c> behind a container's mapped port:
/// a test does not know that port before the container runs.
/// </summary>
internal readonly struct AdvertisedAddresses(ClusterOptions options)
{
    private const int HttpPort = 80;
    private const int HttpsPort = 443;

    private static readonly ClusterOptions Defaults = new();

    /// <summary>The address for the client of a request.</summary>
    /// <returns>The address; null if the configured one stands.</returns>
    public ClientAddress? Of(HttpContext context)
    {
        var used = context.Request.Host;
        if (options.Ip == Defaults.Ip || !used.HasValue)
        {
            return null;
        }

        // Without a port a client means that of HTTP, unless it is here and has set Host itself.
        var isOutside = !IPAddress.IsLoopback(context.Connection.RemoteIpAddress ?? IPAddress.None);
        var port = used.Port switch
        {
            > 0 and <= ushort.MaxValue and var given => given,
            _ when isOutside => options.HasTls ? HttpsPort : HttpPort,
            _ => options.Port,
        };
        var host = used.Host.Trim('[', ']');

        // A host name that the user has set is told as a master tells it, except to a client that
        // came through a mapped port: that one cannot know the name.
        var isMapped = port != options.Port || (isOutside && IsLoopback(host));
        host = options.Hostname == Defaults.Hostname || isMapped ? host : options.Hostname;
        var local = context.Connection.LocalIpAddress;
        var ip = IPAddress.TryParse(host, out var literal) ? literal
            : IsLoopback(host) ? IPAddress.Loopback
            : local is { IsIPv4MappedToIPv6: true } ? local.MapToIPv4()
            : local;
        return new(host, $"{ip}", port, options.AgentAdvertiseIp);
    }

    /// <summary>Puts the client's address into a snapshot.</summary>
    public ClusterView Adapt(HttpContext context, ClusterView view) =>
        Of(context) is { } address ? view.With(address.Adapt(view.Master.Info)) : view;

    private static bool IsLoopback(string host) => host == Defaults.Hostname
        || (IPAddress.TryParse(host, out var address) && IPAddress.IsLoopback(address));
}
