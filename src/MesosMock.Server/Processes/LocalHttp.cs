using System.Net;
using System.Net.NetworkInformation;
using System.Net.Sockets;

namespace MesosMock.Server.Processes;

/// <summary>HTTP clients for checks and URIs. They connect to this computer only, also after a
/// redirect.</summary>
internal static class LocalHttp
{
    /// <param name="isTrusting">Whether it takes any certificate, as an agent's checks do.</param>
    public static HttpClient Create(bool isTrusting)
    {
        var handler = new SocketsHttpHandler
        {
            UseProxy = false,
            UseCookies = false,

            // A task that has died must not seem to answer on an old connection.
            PooledConnectionLifetime = TimeSpan.Zero,
            ConnectCallback = OpenLocalStreamAsync,
        };
        handler.SslOptions.RemoteCertificateValidationCallback = (_, _, _, errors) =>
            isTrusting || errors == System.Net.Security.SslPolicyErrors.None;
        return new(handler) { Timeout = Timeout.InfiniteTimeSpan };
    }

    public static bool IsLocal(IPAddress address)
    {
        if (IPAddress.IsLoopback(address) || address.Equals(IPAddress.Any))
        {
            return true;
        }

        var unmapped = address.IsIPv4MappedToIPv6 ? address.MapToIPv4() : address;
        return NetworkInterface.GetAllNetworkInterfaces()
            .SelectMany(network => network.GetIPProperties().UnicastAddresses)
            .Any(own => own.Address.Equals(unmapped));
    }

    /// <summary>Connects to the first address that answers.</summary>
    /// <exception cref="SocketException">None does.</exception>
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
