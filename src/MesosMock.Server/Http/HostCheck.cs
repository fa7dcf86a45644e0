using System.Net;
using Microsoft.AspNetCore.Http;

namespace MesosMock.Server.Http;

/// <summary>
/// Checks whether a request was meant for this listener. A web page can let its own host name
/// resolve to this computer, but its requests still contain that name.
/// </summary>
/// <param name="names">The names and addresses that the user has allowed.</param>
internal sealed class HostCheck(params IEnumerable<string> names)
{
    private readonly string[] _names = ["localhost", Dns.GetHostName(), .. names.Select(Trim)];

    /// <summary>Why a request for this host name is refused, and how to allow the name.</summary>
    public static string Refusal(HttpContext context) =>
        $"\"{context.Request.Host.Host}\" is no address of this listener; {HowToAllow(context)}, "
        + "or start the mock with a token (MESOSMOCK_TOKEN) and send that";

    public static string HowToAllow(HttpContext context) =>
        $"allow it with --hostname {Trim(context.Request.Host.Host)} or [control] hosts";

    /// <summary>Whether the request is for a name that another site may own. An address cannot be
    /// rebound, and over TLS a browser has checked the name against the certificate.</summary>
    public bool MayBeRebound(HttpContext context) => !context.Request.IsHttps
        && !IPAddress.TryParse(Trim(context.Request.Host.Host), out _)
        && !IsOwnHost(context);

    public bool IsOwnHost(HttpContext context)
    {
        var host = context.Request.Host;
        if (!host.HasValue)
        {
            return true;
        }

        var name = Trim(host.Host);
        if (_names.Contains(name, StringComparer.OrdinalIgnoreCase))
        {
            return true;
        }

        if (IPAddress.TryParse(name, out var address))
        {
            return address.IsOnLoopback() || address.Equals(IPAddress.Any)
                || address.Unmapped().Equals(context.Connection.LocalIpAddress?.Unmapped());
        }

        // No other computer can have a name that ends in .localhost (RFC 6761).
        return name.EndsWith(".localhost", StringComparison.OrdinalIgnoreCase);
    }

    private static string Trim(string name) => name.TrimEnd('.').Trim('[', ']');
}
