using System.Net;
using System.Net.Sockets;

namespace MesosMock.Client.Control;

/// <summary>Sends the requests of one test to a mock that others may use, too. It names the test's
/// cluster in each, so that the mock refuses them after somebody else's reset.</summary>
internal sealed class TestSession(TimeProvider time)
{
    private const string ClusterHeader = "MesosMock-Cluster";

    // The mock ends a refusal that has kept its tests out for 30 s.
    private static readonly TimeSpan RefusalTimeMax = TimeSpan.FromSeconds(40);
    private static readonly TimeSpan RetryInterval = TimeSpan.FromMilliseconds(200);

    private volatile string? _cluster;

    /// <summary>Whether a request waits for a port that <c>conn.refused</c> may have closed.
    /// </summary>
    public bool WaitsOutRefusals { get; set; }

    public static bool IsRefused(HttpRequestException error) =>
        error.InnerException is SocketException { SocketErrorCode: SocketError.ConnectionRefused };

    /// <param name="http">The client.</param>
    /// <param name="create">Makes the request, once for each try.</param>
    /// <param name="cancellationToken">Cancels the request.</param>
    public async Task<HttpResponseMessage> SendAsync(
        HttpClient http, Func<HttpRequestMessage> create, CancellationToken cancellationToken)
    {
        var start = time.GetTimestamp();
        while (true)
        {
            using var request = create();
            if (_cluster is { } cluster)
            {
                request.Headers.Add(ClusterHeader, cluster);
            }

            var mayRetry = WaitsOutRefusals && time.GetElapsedTime(start) < RefusalTimeMax;
            if (await TrySendAsync(http, request, mayRetry, cancellationToken).ConfigureAwait(false)
                is { } response)
            {
                return response;
            }

            await Task.Delay(RetryInterval, time, cancellationToken).ConfigureAwait(false);
        }
    }

    /// <returns>Null if the request has not reached the mock, and is to be sent again.</returns>
    private async Task<HttpResponseMessage?> TrySendAsync(
        HttpClient http,
        HttpRequestMessage request,
        bool mayRetry,
        CancellationToken cancellationToken)
    {
        HttpResponseMessage response;
        try
        {
            response = await http.SendAsync(request, cancellationToken).ConfigureAwait(false);
        }
        catch (HttpRequestException error) when (mayRetry && IsRefused(error))
        {
            return null;
        }

        // A proxy gives this status for a refused connection, and the mock never does.
        if (mayRetry && response.StatusCode == HttpStatusCode.BadGateway)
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
