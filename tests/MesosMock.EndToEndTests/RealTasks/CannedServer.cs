using System.Net;
using System.Net.Sockets;
using System.Text;

namespace MesosMock.EndToEndTests.RealTasks;

/// <summary>An HTTP server that closes each connection after one response.</summary>
internal sealed class CannedServer : IAsyncDisposable
{
    private readonly TcpListener _listener = new(IPAddress.Loopback, 0);
    private readonly Task _serving;

    /// <param name="answer">Receives a request's head, and returns the response, starting at the
    /// status code.</param>
    public CannedServer(Func<string, string> answer)
    {
        _listener.Start();
        _serving = ServeAsync(answer);
    }

    public int Port => ((IPEndPoint)_listener.LocalEndpoint).Port;

    public async ValueTask DisposeAsync()
    {
        _listener.Dispose();
        await _serving.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    private async Task ServeAsync(Func<string, string> answer)
    {
        while (true)
        {
            using var client = await _listener.AcceptTcpClientAsync();
            using var reader = new StreamReader(client.GetStream());
            var head = new StringBuilder();
            while (await reader.ReadLineAsync() is { Length: > 0 } line)
            {
                head.AppendLine(line);
            }

            var response = $"HTTP/1.1 {answer(head.ToString())}";
            await client.GetStream().WriteAsync(Encoding.UTF8.GetBytes(response));
        }
    }
}
