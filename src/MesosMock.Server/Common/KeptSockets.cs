using System.Net;
using System.Net.Sockets;

namespace MesosMock.Server.Common;

/// <summary>The listening sockets between two servers. The kernel queues their connections, so a
/// request that arrives meanwhile waits for the fresh cluster.</summary>
internal sealed class KeptSockets : IDisposable
{
    private readonly List<Socket> _sockets = [];

    public void Add(Socket socket) => _sockets.Add(socket);

    /// <returns>The socket, which the caller now owns; null if none has that address.</returns>
    public Socket? Take(IPEndPoint endPoint)
    {
        var socket = _sockets.Find(kept => endPoint.Equals(kept.LocalEndPoint));
        _sockets.RemoveAll(kept => kept == socket);
        return socket;
    }

    /// <summary>Closes the ports that no server has taken.</summary>
    public void Dispose() => _sockets.ForEach(socket => socket.Dispose());
}
