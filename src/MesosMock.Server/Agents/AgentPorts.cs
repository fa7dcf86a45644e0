using System.Net;
using System.Net.Sockets;

namespace MesosMock.Server.Agents;

/// <summary>Finds the address and the ports of agents that listen.</summary>
internal static class AgentPorts
{
    // No system gives ports of this range to outgoing connections, so they stay free.
    private const int FirstPortMin = 20_000;
    private const int FirstPortMax = 30_000;

    // Spare ports for agents that are added later.
    private const int SparePorts = 32;

    private const int TriesMax = 100;

    /// <summary>Fills in the address and ports of listening agents in the cluster's
    /// options.</summary>
    /// <param name="options">The options, with the master's port.</param>
    /// <param name="listening">The address that the master listens on.</param>
    /// <exception cref="IOException">There are not enough free ports.</exception>
    public static ClusterOptions Complete(ClusterOptions options, IPAddress listening)
    {
        if (options.AgentPort is not { } port)
        {
            return options;
        }

        var count = options.Agents.Sum(group => group.Count) + SparePorts;

        // Agents that run real tasks have their own addresses. Testing for free ports on the
        // wildcard address covers them all.
        var probed = options.RunsTasks ? IPAddress.Any : listening;
        var picksFreePorts = port == 0;
        return options with
        {
            AgentIp = $"{listening}",
            AgentAdvertiseIp = FindAdvertised(listening, options.Hostname)?.ToString(),
            AgentPort = picksFreePorts ? FindFree(probed, count) : port,
        };
    }

    /// <summary>
    /// The address to advertise in place of a wildcard, to which nobody can connect. Like an agent,
    /// this resolves the host's name (3rdparty/libprocess/src/process.cpp, initialize).
    /// </summary>
    /// <returns>Null if the mock listens on one address.</returns>
    public static IPAddress? FindAdvertised(IPAddress listening, string hostname)
    {
        if (!listening.Equals(IPAddress.Any) && !listening.Equals(IPAddress.IPv6Any))
        {
            return null;
        }

        try
        {
            return Dns.GetHostAddresses(hostname, AddressFamily.InterNetwork).FirstOrDefault()
                ?? IPAddress.Loopback;
        }
        catch (SocketException)
        {
            return IPAddress.Loopback;
        }
    }

    public static int FindFree(IPAddress address, int count)
    {
        for (var i = 0; i < TriesMax; i++)
        {
            var first = Random.Shared.Next(FirstPortMin, FirstPortMax);
            var ports = Enumerable.Range(first, count);
            if (ports.All(port => IsFree(new IPEndPoint(address, port))))
            {
                return first;
            }
        }

        throw new IOException($"no {count} free ports in a row for agents; see agent_port");
    }

    public static bool IsFree(IPEndPoint endPoint)
    {
        using var socket = new Socket(endPoint.AddressFamily, SocketType.Stream, ProtocolType.Tcp);
        try
        {
            socket.Bind(endPoint);
            return true;
        }
        catch (SocketException)
        {
            return false;
        }
    }
}
