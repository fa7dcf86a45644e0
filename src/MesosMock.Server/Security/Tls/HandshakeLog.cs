using System.Net;
using Microsoft.Extensions.Logging;

namespace MesosMock.Server.Security;

/// <summary>Logs why connections fail, each cause once a minute, since clients keep
/// retrying.</summary>
internal sealed partial class HandshakeLog(
    TlsOptions options, ServerCertificates certificates, ILogger logger, TimeProvider time)
{
    public static readonly Refusal PlainHttp = new(
        "it does not speak TLS",
        "let it use https://, or allow plain HTTP with [tls] support_downgrade = true");

    private static readonly TimeSpan Pause = TimeSpan.FromMinutes(1);

    private readonly Dictionary<string, long> _loggedAt = [];

    /// <summary>The logged reason for a TLS connection closed without a request: some clients
    /// reject the certificate only after the handshake.</summary>
    public Refusal LeftUnused => CertificateRefusal(
        "it has closed the connection right after the handshake",
        $"if it refuses the certificate, {TrustAdvice}");

    private string TrustAdvice => options switch
    {
        { Certificate: not null } => "let it trust the authority of [tls] cert_file",
        { AuthorityFile: { } file } => $"let it trust {file}",
        _ => "let it trust the mock's authority",
    };

    /// <summary>Explains a handshake error, whose message comes from OpenSSL.</summary>
    public Refusal Explain(Exception error)
    {
        var text = error.GetBaseException().Message;
        bool Has(string words) => text.Contains(words, StringComparison.OrdinalIgnoreCase);

        // These exceptions mean an unreadable ClientHello: .NET asks for the server certificate
        // only if it can parse that.
        if (error is NotSupportedException or IndexOutOfRangeException)
        {
            return new("its first message is not valid TLS", "let it use https://");
        }

        if (Has("unsupported protocol") || Has("protocol version") || Has("version too low"))
        {
            return new(
                "it has no version of TLS in common with the mock",
                "see [tls] enable_tls_v1_2 and enable_tls_v1_3; like Mesos, the mock speaks only "
                    + "1.2 by default");
        }

        if (Has("no shared cipher") || Has("signature algorithm"))
        {
            return new("it has no cipher in common with the mock", "see [tls] ciphers");
        }

        if (Has("unknown ca"))
        {
            return CertificateRefusal("it does not know the certificate's authority", TrustAdvice);
        }

        if (Has("certificate") || error is IOException)
        {
            return CertificateRefusal(
                "it has ended the handshake, probably because of the certificate",
                $"{TrustAdvice}, and use a host name that the certificate has");
        }

        return new("the handshake failed", text.ReplaceLineEndings(" "));
    }

    /// <summary>Logs a failed connection, unless its cause was logged a moment ago.</summary>
    public void Write(IPAddress peer, Refusal refusal)
    {
        lock (_loggedAt)
        {
            var wasLogged = _loggedAt.TryGetValue(refusal.Cause, out var loggedAt);
            if (wasLogged && time.GetElapsedTime(loggedAt) < Pause)
            {
                return;
            }

            _loggedAt[refusal.Cause] = time.GetTimestamp();
        }

        ConnectionFailed(logger, peer, refusal.Cause, refusal.Remedy);
    }

    private Refusal CertificateRefusal(string cause, string remedy) =>
        certificates.Flaw == CertificateFlaw.None
            ? new(cause, remedy)
            : new(
                "it refuses the certificate",
                "expected, because a fault has made the certificate invalid");

    [LoggerMessage(
        ServerLog.HandshakeFailedId,
        LogLevel.Warning,
        "TLS with a client at {Peer} failed: {Cause}; {Remedy}")]
    private static partial void ConnectionFailed(
        ILogger logger, IPAddress peer, string cause, string remedy);
}

/// <summary>Why a connection failed.</summary>
/// <param name="Cause">One of a few fixed texts.</param>
/// <param name="Remedy">How to fix the failure.</param>
internal sealed record Refusal(string Cause, string Remedy);
