using System.Buffers.Binary;
using System.Globalization;
using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Master;

/// <summary>How the master describes itself (src/master/master.cpp, Master::initialize).</summary>
internal static class MasterInfos
{
    /// <summary>Copies a MasterInfo with another address.</summary>
    /// <param name="info">The master.</param>
    /// <param name="hostname">The master's host name.</param>
    /// <param name="ip">The IP address of the host name.</param>
    /// <param name="port">The master's port.</param>
    public static MasterInfo At(MasterInfo info, string hostname, string ip, int port)
    {
        return info with
        {
            Ip = PackedIp(ip),
            Port = (uint)port,
            Pid = $"master@{hostname}:{port}",
            Hostname = hostname,
            Address = new() { Hostname = hostname, Ip = ip, Port = port },
        };
    }

    internal static MasterInfo Of(ClusterOptions options, string id, int port)
    {
        var host = IsWildcard(options.Ip) ? options.Hostname : options.Ip;
        var ip = LiteralOf(host);
        return new()
        {
            Id = id,
            Ip = PackedIp(ip),
            Port = (uint)port,
            Pid = $"master@{host}:{port}",
            Hostname = options.Hostname,
            Version = options.Version,
            Address = new() { Hostname = options.Hostname, Ip = ip, Port = port },
            Domain = FaultDomains.Of(options.Region, options.Zone),
            Capabilities = MesosVersions.MasterCapabilitiesOf(options),
        };
    }

    /// <summary>Whether an IP address is the wildcard address, which clients cannot connect
    /// to.</summary>
    private static bool IsWildcard(string ip) => ip is "0.0.0.0" or "::";

    // The IP address of a host name. Unlike a master, the simulator must not use DNS, and knows
    // only localhost. A name with a colon is an IPv6 address.
    private static string? LiteralOf(string host)
    {
        if (host == "localhost")
        {
            return "127.0.0.1";
        }

        var isIPv4 = PackedIp(host) != 0;
        var isIPv6 = host.Contains(':');
        return isIPv4 || isIPv6 ? host : null;
    }

    /// <summary>
    /// An IPv4 address in network byte order, read as a little-endian number; 0 for anything else.
    /// </summary>
    private static uint PackedIp(string? ip)
    {
        Span<byte> bytes = stackalloc byte[4];
        var parts = ip?.Split('.') ?? [];
        if (parts.Length != bytes.Length)
        {
            return 0;
        }

        for (var i = 0; i < parts.Length; i++)
        {
            if (!byte.TryParse(
                parts[i], NumberStyles.None, CultureInfo.InvariantCulture, out bytes[i]))
            {
                return 0;
            }
        }

        return BinaryPrimitives.ReadUInt32LittleEndian(bytes);
    }
}
