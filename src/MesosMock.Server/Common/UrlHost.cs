using System.Net;
using System.Net.NetworkInformation;
using System.Net.Sockets;

namespace MesosMock.Server.Common;

internal static class UrlHost
{
    private const int HostsMax = 2;

    /// <summary>The hosts by which a container or another computer reaches a listener.</summary>
    /// <returns>None for a loopback address.</returns>
    public static string[] FromOutside(IPAddress address)
    {
        if (!IsWildcard(address))
        {
            return address.IsOnLoopback() ? [] : [Of(address)];
        }

        string[] own =
        [
            .. NetworkInterface.GetAllNetworkInterfaces()
                .SelectMany(network => network.GetIPProperties().UnicastAddresses)
                .Select(unicast => unicast.Address)
                .Where(ip => ip.AddressFamily == AddressFamily.InterNetwork)
                .Where(ip => !ip.IsOnLoopback())
                .Select(Of)
                .Take(HostsMax),
        ];
        return own is [] ? [Dns.GetHostName()] : own;
    }

    /// <summary>The host in a listener's URL. Loopback replaces a wildcard address.</summary>
    public static string Of(IPAddress address)
    {
        if (IsWildcard(address))
        {
            return $"{IPAddress.Loopback}";
        }

        var isV6 = address.AddressFamily == AddressFamily.InterNetworkV6;
        return isV6 ? $"[{address}]" : $"{address}";
    }

    public static bool IsWildcard(IPAddress address) =>
        address.Equals(IPAddress.Any) || address.Equals(IPAddress.IPv6Any);
}
