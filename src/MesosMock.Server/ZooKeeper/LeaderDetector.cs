using System.Net;
using System.Net.Sockets;
using MesosMock.Protocol.V1;

namespace MesosMock.Server.ZooKeeper;

/// <summary>Finds the leading master as an agent does (src/master/detector/zookeeper.cpp).
/// </summary>
internal static class LeaderDetector
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(10);

    /// <returns>The leader's host and port; null if no server answers, or no master is
    /// registered.</returns>
    public static async Task<string?> FindAsync(ZooKeeperUrl url, CancellationToken cancellation)
    {
        foreach (var host in url.Hosts)
        {
            try
            {
                var addresses =
                    await Dns.GetHostAddressesAsync(host.Host, cancellation).ConfigureAwait(false);
                var ip = addresses.MinBy(address => address.AddressFamily)!; // else Dns throws
                var server = new IPEndPoint(ip, host.Port);
                return await AskAsync(server, url.Path, cancellation).ConfigureAwait(false);
            }
            catch (Exception error) when (error is IOException or SocketException)
            {
                // Ignore the error and try the next ZooKeeper server.
            }
        }

        return null;
    }

    /// <summary>Asks one ZooKeeper server for the leader, without authenticating: everybody may
    /// read the masters' nodes.</summary>
    private static async Task<string?> AskAsync(
        IPEndPoint server, string path, CancellationToken cancellation)
    {
        using var connection = new ZooKeeperConnection(TimeProvider.System, Timeout);
        await connection.OpenAsync(server, ZooKeeperSession.New(Timeout), cancellation)
            .ConfigureAwait(false);
        var children = await connection.ListAsync(path, cancellation).ConfigureAwait(false);
        var oldest = MasterNodes.MembersOf(children?.Names ?? []).FirstOrDefault();
        var node = oldest is null
            ? null
            : await connection.ReadAsync($"{path}/{oldest}", cancellation).ConfigureAwait(false);
        await connection.CloseAsync(cancellation).ConfigureAwait(false);

        var leader = WireText.Read<MasterInfo>(node?.Data ?? "");
        return leader?.Pid?.Split('@')[^1];
    }
}
