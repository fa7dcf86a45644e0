using System.Net;
using System.Net.NetworkInformation;
using System.Net.Sockets;
using System.Text;

namespace MesosMock.Server.Processes;

/// <summary>HTTP clients for task checks and for fetching URIs. They connect to this computer only,
/// also after a redirect.</summary>
internal static class LocalHttp
{
    // The same redirect limit as curl's default.
    private const int RedirectsMax = 50;

    /// <param name="isTrusting">Whether the client accepts any certificate, as an agent's checks
    /// do.</param>
    public static HttpClient Create(bool isTrusting)
    {
        var handler = new SocketsHttpHandler
        {
            UseProxy = false,
            UseCookies = false,
            AllowAutoRedirect = false,

            // Connections are not reused, so that a dead task cannot pass a check over an old
            // connection.
            PooledConnectionLifetime = TimeSpan.Zero,
            ConnectCallback = OpenLocalStreamAsync,
        };
        handler.SslOptions.RemoteCertificateValidationCallback = (_, _, _, errors) =>
            isTrusting || errors == System.Net.Security.SslPolicyErrors.None;
        return new(handler) { Timeout = Timeout.InfiniteTimeSpan };
    }

    /// <summary>
    /// Gets the head of a response as <c>curl -L</c> does. A URL's credential goes to its own
    /// server only, and endless redirects are an error.
    /// </summary>
    public static async Task<HttpResponseMessage> GetAsync(
        HttpClient client, Uri first, CancellationToken cancellationToken)
    {
        var url = first;
        for (var i = 0; i <= RedirectsMax; i++)
        {
            var isFirstServer = url.Scheme == first.Scheme && url.Authority == first.Authority;
            var keepsCredential = isFirstServer && url.UserInfo.Length == 0;
            using var request = RequestOf(url, keepsCredential ? first.UserInfo : url.UserInfo);
            var response = await client
                .SendAsync(request, HttpCompletionOption.ResponseHeadersRead, cancellationToken)
                .ConfigureAwait(false);
            var isRedirect = (int)response.StatusCode is >= 300 and < 400;
            if (!isRedirect || !response.Headers.NonValidated.Contains("Location"))
            {
                return response;
            }

            var location = response.Headers.Location;
            response.Dispose();
            if (location is null || !Uri.TryCreate(url, location, out url))
            {
                throw new HttpRequestException("it redirects to a malformed URL");
            }
        }

        throw new HttpRequestException($"it redirects more than {RedirectsMax} times");
    }

    public static bool IsLocal(IPAddress address)
    {
        var unmapped = address.Unmapped();
        if (unmapped.IsOnLoopback() || unmapped.Equals(IPAddress.Any))
        {
            return true;
        }

        return NetworkInterface.GetAllNetworkInterfaces()
            .SelectMany(network => network.GetIPProperties().UnicastAddresses)
            .Any(own => own.Address.Equals(unmapped));
    }

    /// <summary>Connects to the first address that answers.</summary>
    /// <exception cref="SocketException">No address answers.</exception>
    public static async Task<Socket> ConnectAsync(
        IPAddress[] addresses, int port, CancellationToken cancellationToken)
    {
        var socket = new Socket(addresses[0].AddressFamily, SocketType.Stream, ProtocolType.Tcp);
        try
        {
            await socket.ConnectAsync(addresses[0], port, cancellationToken).ConfigureAwait(false);
            return socket;
        }
        catch (Exception error)
        {
            socket.Dispose();
            var canTryNext = error is SocketException && addresses.Length > 1;
            if (!canTryNext)
            {
                throw;
            }
        }

        return await ConnectAsync(addresses[1..], port, cancellationToken).ConfigureAwait(false);
    }

    private static HttpRequestMessage RequestOf(Uri url, string userInfo)
    {
        var request = new HttpRequestMessage(HttpMethod.Get, AsWritten(url));
        request.Headers.Accept.ParseAdd("*/*");
        if (userInfo.Length > 0)
        {
            var credential = userInfo.Contains(':') ? userInfo : $"{userInfo}:";
            var bytes = Encoding.UTF8.GetBytes(Uri.UnescapeDataString(credential));
            request.Headers.Authorization = new("Basic", Convert.ToBase64String(bytes));
        }

        return request;
    }

    /// <summary>Keeps a URL's escapes as written. curl sends %7E unchanged, and a URL's signature
    /// may depend on that.</summary>
    private static Uri AsWritten(Uri url)
    {
        var text = url.OriginalString;
        var needsNoChange = text.All(character => character is > ' ' and <= '~' and not '#')
            && !text.Contains("/.", StringComparison.Ordinal)
            && url.AbsolutePath != "/";
        var options = new UriCreationOptions
        {
            DangerousDisablePathAndQueryCanonicalization = needsNoChange,
        };
        return new Uri(text, options);
    }

    private static async ValueTask<Stream> OpenLocalStreamAsync(
        SocketsHttpConnectionContext context, CancellationToken cancellationToken)
    {
        var host = context.DnsEndPoint.Host;
        var port = context.DnsEndPoint.Port;
        var addresses = await ResolveAsync(host, cancellationToken).ConfigureAwait(false);
        var local = Array.FindAll(addresses, IsLocal);
        if (local.Length == 0)
        {
            throw new IOException("MesosMock fetches from this computer only");
        }

        var socket = await ConnectAsync(local, port, cancellationToken).ConfigureAwait(false);
        return new NetworkStream(socket, ownsSocket: true);
    }

    private static Task<IPAddress[]> ResolveAsync(string host, CancellationToken cancellationToken)
    {
        if (IPAddress.TryParse(host, out var literal))
        {
            return Task.FromResult<IPAddress[]>([literal]);
        }

        return Dns.GetHostAddressesAsync(host, cancellationToken);
    }
}
