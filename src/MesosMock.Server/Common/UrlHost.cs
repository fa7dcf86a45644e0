using System.Net;
using System.Net.Sockets;

namespace MesosMock.Server.Common;

internal static class UrlHost
{
    /// <summary>The host in a listener's URL. Loopback replaces a wildcard address.</summary>
    public static string Of(IPAddress address)
    {
        if (address.Equals(IPAddress.Any) || address.Equals(IPAddress.IPv6Any))
        {
            return $"{IPAddress.Loopback}";
        }

        var isV6 = address.AddressFamily == AddressFamily.InterNetworkV6;
        return isV6 ? $"[{address}]" : $"{address}";
    }
}
