using Microsoft.AspNetCore.Connections;

namespace MesosMock.Server.Http;

/// <summary>A feature of a connection that tells when its first request has begun. Until then,
/// Kestrel takes the connection for idle, and closes it at a stop.</summary>
internal sealed class FirstRequest
{
    private Action? _onOver;

    /// <param name="connection">A connection that was just accepted.</param>
    /// <param name="onOver">Called once, when the request begins or the connection ends.</param>
    public static void Await(ConnectionContext connection, Action onOver)
    {
        var request = new FirstRequest { _onOver = onOver };
        connection.Features.Set(request);
        connection.ConnectionClosed.Register(request.EndWait);
    }

    public void EndWait() => Interlocked.Exchange(ref _onOver, null)?.Invoke();
}
