using System.Net;
using System.Net.Sockets;

namespace MesosMock.Client.Control;

/// <summary>Sends the requests of one test to a mock that others may use, too. It names the test's
/// cluster in each, so that the mock refuses them after somebody else's reset.</summary>
internal sealed class TestSession(TimeProvider time)
{
    public const string ClusterHeader = "MesosMock-Cluster";

    // The mock ends a refusal that has kept its tests out for 30 s.
    private static readonly TimeSpan RefusalTimeMax = TimeSpan.FromSeconds(40);
    private static readonly TimeSpan RetryInterval = TimeSpan.FromMilliseconds(200);

    private volatile string? _cluster;

    /// <summary>Whether a request waits for a port that <c>conn.refused</c> may have closed.
    /// </summary>
    public bool WaitsOutRefusals { get; set; }

    public static bool IsRefused(HttpRequestException error) =>
        error.InnerException is SocketException { SocketErrorCode: SocketError.ConnectionRefused };

    /// <param name="send">Sends the request once, given the cluster's id if that is known.</param>
    /// <param name="isGet">Whether the request may reach the mock twice.</param>
    /// <param name="cancellationToken">Cancels the request.</param>
    public async Task<HttpResponseMessage> SendAsync(
        Func<string?, Task<HttpResponseMessage>> send,
        bool isGet,
        CancellationToken cancellationToken)
    {
        var start = time.GetTimestamp();
        while (true)
        {
            var mayRetry = WaitsOutRefusals && time.GetElapsedTime(start) < RefusalTimeMax;
            if (await TrySendAsync(send, isGet, mayRetry).ConfigureAwait(false) is { } response)
            {
                return response;
            }

            await Task.Delay(RetryInterval, time, cancellationToken).ConfigureAwait(false);
        }
    }

    /// <returns>Null if the request is to be sent again.</returns>
    private async Task<HttpResponseMessage?> TrySendAsync(
        Func<string?, Task<HttpResponseMessage>> send, bool isGet, bool mayRetry)
    {
        HttpResponseMessage response;
        try
        {
            response = await send(_cluster).ConfigureAwait(false);
        }
        catch (HttpRequestException error) when (mayRetry && IsRefused(error))
        {
            return null;
        }

        // A proxy gives this status for a refused connection, but also if it has lost the answer.
        if (mayRetry && isGet && response.StatusCode == HttpStatusCode.BadGateway)
        {
            response.Dispose();
            return null;
        }

        if (response.Headers.TryGetValues(ClusterHeader, out var values))
        {
            _cluster = values.First();
        }

        return response;
    }
}
