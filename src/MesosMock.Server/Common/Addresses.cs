using System.Net;

namespace MesosMock.Server.Common;

/// <summary>A socket for both IP versions reports an IPv4 address in its IPv6 form.</summary>
internal static class Addresses
{
    public static IPAddress Unmapped(this IPAddress address) =>
        address.IsIPv4MappedToIPv6 ? address.MapToIPv4() : address;

    /// <summary>Of the IPv6 forms, <see cref="IPAddress.IsLoopback"/> knows only that of 127.0.0.1.
    /// </summary>
    public static bool IsOnLoopback(this IPAddress address) =>
        IPAddress.IsLoopback(address.Unmapped());
}
