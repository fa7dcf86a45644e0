using System.Net;
using System.Net.Security;
using System.Security.Authentication;
using System.Security.Cryptography.X509Certificates;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Connections.Features;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.Extensions.Logging;

namespace MesosMock.Server.Security;

/// <summary>
/// Puts TLS between the sockets and the web servers
/// (3rdparty/libprocess/src/ssl/openssl_socket.cpp, accept). As in Mesos, a handshake may take any
/// time; it holds no thread.
/// </summary>
internal sealed class TlsServer
{
    // A TLS connection that is closed unused after more than this time counts as a spare
    // connection, not as a rejected certificate.
    private static readonly TimeSpan RefusalTimeMax = TimeSpan.FromSeconds(1);

    private readonly TlsOptions _options;
    private readonly TimeProvider _time;
    private readonly CipherSuitesPolicy? _ciphers;
    private readonly ClientCheck? _clients;
    private readonly HandshakeLog _log;

    /// <summary>Loads or generates the TLS certificates.</summary>
    /// <exception cref="IOException">The files of the authority cannot be used.</exception>
    public TlsServer(MasterServerOptions options, ILogger logger, TimeProvider time)
    {
        _options = options.Tls;
        _time = time;
        _ciphers = TlsCiphers.PolicyOf(_options.Ciphers);

        // Debian calls ::1 "ip6-localhost".
        var clientNames =
            CertificateAuthority.Name([.. ServerCertificates.HostsOf(options), "ip6-localhost"]);
        var (authority, client) = LoadAuthority(clientNames);
        if (_options.Certificate is null)
        {
            Certificates = new ServerCertificates(options, authority);
            Authority = CertificateAuthority.Export(authority.Certificate).Chain;
        }
        else
        {
            Certificates = new ServerCertificates(options, authority: null);
        }

        _log = new HandshakeLog(_options, Certificates, logger, time);
        if (_options.RequiresClientCertificate)
        {
            // If the user configures the CAs for client certificates, in-process clients get their
            // certificate from an extra private CA.
            var clientIssuer =
                _options.IssuesClientCertificate ? authority : CertificateAuthority.Create();
            X509Certificate2Collection trusted = [clientIssuer.Certificate];
            trusted.ImportFromPem(_options.ClientAuthorities);
            _clients = new(_options, trusted);
            client ??= clientIssuer.IssueForClients(clientNames);
            ClientCertificate = CertificateAuthority.Export(client);
        }
    }

    public ServerCertificates Certificates { get; }

    /// <summary>The CA certificate of the mock's servers as PEM; null if the user supplied the
    /// server certificate.</summary>
    public string? Authority { get; }

    /// <summary>A client certificate that the mock's servers accept; null if they require
    /// none.</summary>
    public PemCertificate? ClientCertificate { get; }

    /// <summary>Serves one connection.</summary>
    /// <param name="connection">The connection of a socket.</param>
    /// <param name="next">The web server.</param>
    /// <param name="notes">Gets the mistakes of clients; null at a port without schedulers.</param>
    public async Task ServeAsync(
        ConnectionContext connection, ConnectionDelegate next, RequestNotes? notes)
    {
        var stopping = connection.Features
            .GetRequiredFeature<IConnectionLifetimeNotificationFeature>().ConnectionClosedRequested;
        var protocol = await FirstBytes.PeekAsync(connection, stopping).ConfigureAwait(false);
        if (protocol == ClientProtocol.None)
        {
            return;
        }

        if (protocol == ClientProtocol.Tls)
        {
            await ServeTlsAsync(connection, next, notes, stopping).ConfigureAwait(false);
        }
        else if (_options.SupportsDowngrade)
        {
            await next(connection).ConfigureAwait(false);
        }
        else
        {
            _log.Write(AddressOf(connection.RemoteEndPoint), HandshakeLog.PlainHttp);
            if (protocol != ClientProtocol.Browser)
            {
                Note(notes, connection, HandshakeLog.PlainHttp);
            }
        }
    }

    private static void Note(RequestNotes? notes, ConnectionContext connection, Refusal refusal) =>
        notes?.AddRefusal(
            RequestMistake.OfHandshake(refusal.Cause, refusal.Remedy), Sender.Of(connection));

    private static IPAddress AddressOf(EndPoint? endPoint)
    {
        var address = ((IPEndPoint)endPoint!).Address; // All connections are of TCP.
        return address.Unmapped();
    }

    private (CertificateAuthority Authority, X509Certificate2? Client) LoadAuthority(
        X509Extension clientNames)
    {
        var mustOutliveRun = _options.Certificate is null || _options.IssuesClientCertificate;
        if (mustOutliveRun && _options.AuthorityFile is { } path)
        {
            return AuthorityFiles.Load(path, _options.IssuesClientCertificate ? clientNames : null);
        }

        return (CertificateAuthority.Create(), Client: null);
    }

    private async Task ServeTlsAsync(
        ConnectionContext connection,
        ConnectionDelegate next,
        RequestNotes? notes,
        CancellationToken stopping)
    {
        // The thread of the socket answers calls of schedulers, and must not wait while a TLS key
        // is generated.
        await Task.Yield();
        var socket = connection.Transport;
        var peer = AddressOf(connection.RemoteEndPoint);
        var tls = new TlsConnection(socket);
        try
        {
            var refusal =
                await RunHandshakeAsync(connection, tls.Ssl, stopping).ConfigureAwait(false);
            if (refusal is not null)
            {
                _log.Write(peer, refusal);

                // A browser ends handshakes even after its user has accepted the certificate.
                if (notes is { HasSubscriber: false })
                {
                    Note(notes, connection, refusal);
                }

                return;
            }

            var start = _time.GetTimestamp();
            connection.Transport = tls;
            connection.Features.Set(tls);

            // The web server derives the scheme of requests from this feature.
            connection.Features.Set<ITlsConnectionFeature>(new TlsConnectionFeature());
            tls.Open();
            await next(connection).ConfigureAwait(false);
            if (tls.WasLeftUnused && _time.GetElapsedTime(start) < RefusalTimeMax)
            {
                _log.Write(peer, _log.LeftUnused);
            }
        }
        catch (OperationCanceledException)
        {
            // The server stops, or the agent is down.
        }
        finally
        {
            connection.Transport = socket;
            await tls.DisposeAsync().ConfigureAwait(false);
        }
    }

    /// <returns>Why the handshake failed; null if it succeeded.</returns>
    private async Task<Refusal?> RunHandshakeAsync(
        ConnectionContext connection, SslStream ssl, CancellationToken cancellationToken)
    {
        Refusal? certificateRefusal = null;
        var options = CreateOptions();
        if (_clients is not null)
        {
            options.RemoteCertificateValidationCallback = (_, certificate, chain, errors) =>
            {
                var isGood = errors == SslPolicyErrors.None;
                certificateRefusal = isGood ? null : _clients.Explain(certificate, chain);
                return isGood;
            };
        }

        try
        {
            await ssl.AuthenticateAsServerAsync(
                (_, hello, _, _) => AddCertificateFor(hello.ServerName),
                state: null,
                cancellationToken).ConfigureAwait(false);
            if (_clients is null || ssl.RemoteCertificate is not X509Certificate2 client)
            {
                return null;
            }

            var peer = AddressOf(connection.RemoteEndPoint);
            return await _clients.CheckNameAsync(client, peer, cancellationToken)
                .ConfigureAwait(false);
        }
        catch (Exception error) when (error is not OperationCanceledException)
        {
            // Catch every exception type, since a malformed ClientHello even causes
            // IndexOutOfRangeException.
            return certificateRefusal ?? _log.Explain(error);
        }

        ValueTask<SslServerAuthenticationOptions> AddCertificateFor(string serverName)
        {
            var local = AddressOf(connection.LocalEndPoint);
            options.ServerCertificateContext = Certificates.For(serverName, local);
            return ValueTask.FromResult(options);
        }
    }

    private SslProtocols GetEnabledProtocols()
    {
#pragma warning disable CA5398 // The versions are the user's choice, as in Mesos.
        var tls12 = _options.IsTls12Enabled ? SslProtocols.Tls12 : SslProtocols.None;
        var tls13 = _options.IsTls13Enabled ? SslProtocols.Tls13 : SslProtocols.None;
#pragma warning restore CA5398
        return tls12 | tls13;
    }

    private SslServerAuthenticationOptions CreateOptions() => new()
    {
        EnabledSslProtocols = GetEnabledProtocols(),
        CipherSuitesPolicy = _ciphers,
        ClientCertificateRequired = _clients is not null,
        CertificateChainPolicy = _clients?.CreatePolicy(),

        // A client that resumes a session would not see that the certificate has changed.
        AllowTlsResume = false,
    };
}
