using System.Net;
using System.Net.Sockets;

namespace MesosMock.Server;

/// <summary>Chooses what the host name <c>{loopback}</c> means on this computer. macOS has only
/// 127.0.0.1, and a connection to 127.1.0.1 hangs there. The choice is part of the cluster's
/// options, so a record replays with the same names everywhere.</summary>
internal static class LoopbackNames
{
    private const string Substitute = $"mesos-agent-{AgentTexts.Number}.localhost";

    private static readonly TimeSpan LookupTimeMax = TimeSpan.FromSeconds(2);

    public static ClusterOptions Complete(ClusterOptions cluster) => Complete(cluster, IsLocal);

    /// <param name="cluster">The cluster as it is configured.</param>
    /// <param name="isLocal">Whether a name or an address leads to this computer.</param>
    public static ClusterOptions Complete(ClusterOptions cluster, Func<string, bool> isLocal)
    {
        // With real tasks the agents keep their loopback addresses as host names, since they listen
        // at those addresses.
        if (cluster.RunsTasks || !cluster.Agents.Any(UsesLoopback))
        {
            return cluster;
        }

        // If neither the agents' loopback addresses nor the substitute host names reach this
        // computer, keep the addresses, since they resolve and differ. With 127.0.0.1 for all
        // agents, a framework could not spread its tasks over hosts.
        if (isLocal(FirstOf(AgentTexts.Loopback)) || !isLocal(FirstOf(Substitute)))
        {
            return cluster;
        }

        return cluster with { Agents = [.. cluster.Agents.Select(Rename)] };
    }

    /// <summary>Agents whose address is their name keep it, since machine ids compare
    /// both.</summary>
    private static bool UsesLoopback(AgentGroupOptions group) =>
        group is { Hostname: AgentTexts.Loopback, Ip: not AgentTexts.Loopback };

    private static string FirstOf(string pattern) =>
        AgentTexts.HostnameOf([pattern], index: 0, number: 0);

    private static AgentGroupOptions Rename(AgentGroupOptions group) =>
        UsesLoopback(group) ? group with { Hostname = Substitute } : group;

    private static bool IsLocal(string host)
    {
        if (IPAddress.TryParse(host, out var address))
        {
            return AgentPorts.IsFree(new IPEndPoint(address, port: 0));
        }

        try
        {
            var lookup = Dns.GetHostAddressesAsync(host).WaitAsync(LookupTimeMax);
            return lookup.GetAwaiter().GetResult().Any(IPAddress.IsLoopback);
        }
        catch (Exception error) when (error is SocketException or TimeoutException)
        {
            // If the mock cannot resolve the host name, a framework cannot either.
            return false;
        }
    }
}
