using System.Net;
using System.Net.Sockets;
using System.Text;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Connections.Features;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.AspNetCore.Server.Kestrel.Transport.Sockets;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace MesosMock.Server;

/// <summary>Creates Kestrel without an ASP.NET Core host, so that it listens 75 ms after the
/// process starts instead of 200 ms.</summary>
internal static class KestrelFactory
{
    // Not Timeout.InfiniteTimeSpan: Kestrel adds that to the current time, which overflows, and
    // then closes idle connections at its next heartbeat.
    private static readonly TimeSpan Forever = TimeSpan.FromDays(365);

    public static PortListener CreateListener(Socket socket, ILoggerFactory loggers)
    {
        var transport = ClientOutput.CreateTransportOptions();

        // No handler blocks its thread, and long work starts in the thread pool.
        transport.UnsafePreferInlineScheduling = true;
        var logger = loggers.CreateLogger("Microsoft.AspNetCore.Server.Kestrel.Transport.Sockets");
        var connections = new SocketConnectionContextFactory(transport, logger);
        return new PortListener(socket, connections, loggers.CreateLogger("MesosMock"));
    }

    public static KestrelServer Create<TListener>(
        MasterServerOptions options,
        TListener listener,
        TlsServer? tls,
        ILoggerFactory loggers,
        Backlogs backlogs,
        RequestNotes? notes = null)
        where TListener : IConnectionListenerFactory, IConnectionListener => new(
            new OptionsWrapper<KestrelServerOptions>(
                CreateOptions(options, (IPEndPoint)listener.EndPoint, tls, backlogs, notes)),
            listener,
            loggers);

    private static KestrelServerOptions CreateOptions(
        MasterServerOptions options,
        IPEndPoint endPoint,
        TlsServer? tls,
        Backlogs backlogs,
        RequestNotes? notes)
    {
        var kestrel = new KestrelServerOptions
        {
            ApplicationServices = new NoServices(),
            AddServerHeader = false,
            AllowSynchronousIO = false,

            // Mesos puts the raw bytes of a file's name into a response header
            // (src/files/files.cpp, download).
            ResponseHeaderEncodingSelector =
                header => header == "Content-Disposition" ? Encoding.UTF8 : null,
        };
        var limits = kestrel.Limits;
        limits.MaxConcurrentConnections = MasterServer.ConnectionsMax;
        limits.MaxRequestBodySize = null; // RequestBodyReader has the limit
        limits.MaxRequestHeadersTotalSize = RequestHeader.BytesMax;
        limits.MaxRequestLineSize = RequestHeader.BytesMax;
        limits.MaxRequestBufferSize =
            Math.Max(limits.MaxRequestBufferSize!.Value, RequestHeader.BytesMax);
        limits.MaxResponseBufferSize = options.StreamBacklogBytesMax;

        // A scheduler that is paused in a debugger, or an idle connection, must stay connected.
        limits.MinRequestBodyDataRate = null;
        limits.MinResponseDataRate = null;
        limits.KeepAliveTimeout = Forever;
        limits.RequestHeadersTimeout = Forever;
        kestrel.Listen(endPoint, listener =>
        {
            listener.Protocols = HttpProtocols.Http1;
            listener.Use(http => connection =>
                ClientOutput.ServeAsync(connection, http, backlogs, options.StreamBacklogBytesMax));
            if (tls is not null)
            {
                listener.Use(http => connection => tls.ServeAsync(connection, http, notes));
            }

            if (notes is not null)
            {
                listener.Use(http => connection => NoteProtocolAsync(connection, http, notes));
            }

            listener.Use(http => connection => MissingHost.ServeAsync(connection, http));
        });
        return kestrel;
    }

    /// <summary>Notes a client that does not speak HTTP/1. Kestrel still answers it.</summary>
    private static async Task NoteProtocolAsync(
        ConnectionContext connection, ConnectionDelegate next, RequestNotes notes)
    {
        var lifetime = connection.Features.Get<IConnectionLifetimeNotificationFeature>();
        var stopping = lifetime?.ConnectionClosedRequested ?? CancellationToken.None;
        var mistake = await FirstBytes.PeekAsync(connection, stopping) switch
        {
            // A browser may try https first, and then goes on with http.
            ClientProtocol.Tls when !notes.HasSubscriber => RequestMistake.TlsAtPlainPort,
            ClientProtocol.Http2 => RequestMistake.Http2,
            _ => null,
        };
        if (mistake is not null)
        {
            notes.AddRefusal(mistake, Sender.Of(connection));
        }

        await next(connection);
    }

    /// <summary>An empty service provider, since Kestrel needs one and runs without an ASP.NET Core
    /// host.</summary>
    private sealed class NoServices : IServiceProvider
    {
        public object? GetService(Type serviceType) => null;
    }
}
