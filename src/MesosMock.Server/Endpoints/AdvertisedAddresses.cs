using System.Net;
using Microsoft.AspNetCore.Http;

namespace MesosMock.Server.Endpoints;

/// <summary>
/// Advertises to each client an address of the master and its agents that the client can reach.
/// Differs from Mesos, which needs <c>--advertise_ip</c> and <c>--advertise_port</c> behind a
/// container's mapped port: a test does not know that port before the container runs.
/// </summary>
internal readonly struct AdvertisedAddresses(ClusterOptions options)
{
    private const int HttpPort = 80;
    private const int HttpsPort = 443;

    private static readonly ClusterOptions Defaults = new();

    /// <summary>The master's address to advertise to the client of a request.</summary>
    /// <returns>The address; null if the configured address applies.</returns>
    public ClientAddress? Of(HttpContext context)
    {
        var hostHeader = context.Request.Host;
        if (options.Ip == Defaults.Ip || !hostHeader.HasValue)
        {
            return null;
        }

        var peer = context.Connection.RemoteIpAddress;
        var isOutside = peer is null || !peer.IsOnLoopback();
        var port = ChoosePort(context, isOutside);
        var host = hostHeader.Host.Trim('[', ']');

        // Like a master, the mock advertises a configured host name. A client that came through a
        // mapped port cannot know that name, and so gets the name from its own Host header.
        var isForwardedLoopback = isOutside && IsLoopback(host);
        var isMapped = port != options.Port || isForwardedLoopback;
        var hasConfiguredHostname = options.Hostname != Defaults.Hostname;
        if (hasConfiguredHostname && !isMapped)
        {
            host = options.Hostname;
        }

        var ip = ChooseIp(host, context.Connection.LocalIpAddress);
        return new ClientAddress(host, $"{ip}", port, options.AgentAdvertiseIp);
    }

    /// <summary>Rewrites a snapshot with the advertised addresses that this client can
    /// reach.</summary>
    public ClusterView Adapt(HttpContext context, ClusterView view)
    {
        if (Of(context) is not { } address)
        {
            return view;
        }

        var masterInfo = address.Adapt(view.Master.Info);
        return view.With(masterInfo);
    }

    private int ChoosePort(HttpContext context, bool isOutside)
    {
        var hostHeader = context.Request.Host;
        if (hostHeader.Port is > 0 and <= ushort.MaxValue)
        {
            return hostHeader.Port.Value;
        }

        // A local client that sends no port has set the Host header itself, unless it is a proxy
        // with another scheme. For other clients, no port means the default of their scheme.
        var usesTls = ForwardedHeaders.SchemeOf(context, options.HasTls) == Uri.UriSchemeHttps;
        if (!isOutside && usesTls == options.HasTls)
        {
            return options.Port;
        }

        return usesTls ? HttpsPort : HttpPort;
    }

    private static IPAddress? ChooseIp(string host, IPAddress? local)
    {
        if (IPAddress.TryParse(host, out var literal))
        {
            return literal;
        }

        if (IsLoopback(host))
        {
            return IPAddress.Loopback;
        }

        return local?.Unmapped();
    }

    private static bool IsLoopback(string host) => host == Defaults.Hostname
        || (IPAddress.TryParse(host, out var address) && address.IsOnLoopback());
}
