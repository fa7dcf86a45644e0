using System.Net;
using System.Net.Http.Headers;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;
using System.Security.Cryptography.X509Certificates;

namespace MesosMock.Client.Access;

/// <summary>
/// Sends the credential with each request, checks the certificates of servers, and says in plain
/// words why TLS failed.
/// </summary>
internal sealed class AccessHandler : DelegatingHandler
{
    private readonly ClientAccess _access;
    private volatile AuthenticationHeaderValue? _authorization;
    private volatile X509Certificate2Collection? _authorities;
    private volatile bool _wasAnswered;

    /// <summary>Wraps a handler that sets up TLS itself.</summary>
    public AccessHandler(ClientAccess access, HttpMessageHandler inner)
        : base(inner)
    {
        _access = access;
        _authorization = access.ReadAuthorization();
    }

    /// <summary>Wraps a sockets handler and sets up TLS on it.</summary>
    public AccessHandler(ClientAccess access, SocketsHttpHandler sockets)
        : this(access, (HttpMessageHandler)sockets)
    {
        _authorities = AccessFiles.ReadAuthorities(access);
        sockets.SslOptions = new()
        {
            ClientCertificateContext = AccessFiles.ReadCertificate(access),
            RemoteCertificateValidationCallback = Validate,

            // A resumed session would hide that the server's certificate has changed.
            AllowTlsResume = false,
        };
        if (_authorities is not null)
        {
            sockets.SslOptions.CertificateChainPolicy = new()
            {
                TrustMode = X509ChainTrustMode.CustomRootTrust,
                RevocationMode = X509RevocationMode.NoCheck,
                DisableCertificateDownloads = true,
            };
        }
    }

    protected override async Task<HttpResponseMessage> SendAsync(
        HttpRequestMessage request, CancellationToken cancellationToken)
    {
        request.Headers.Authorization ??= _authorization;
        try
        {
            var requested = request.RequestUri;
            var authorization = request.Headers.Authorization;
            var response = await base.SendAsync(request, cancellationToken).ConfigureAwait(false);
            if (response.StatusCode == HttpStatusCode.Unauthorized
                && IsOtherMaster(requested, request.RequestUri))
            {
                // .NET has followed a redirect to the leader, and has dropped the Authorization
                // header.
                response.Dispose();
                request.Headers.Authorization = authorization;
                response = await base.SendAsync(request, cancellationToken).ConfigureAwait(false);
            }

            _wasAnswered = true;
            if (response.StatusCode == HttpStatusCode.Unauthorized)
            {
                // Read the credential again, since its secret may have changed.
                _authorization = ReadAgain(_access.ReadAuthorization, _authorization);
            }

            return response;
        }
        catch (HttpRequestException error) when (request.RequestUri is { } url)
        {
            var reason = Explain(error, isHttps: url.Scheme == Uri.UriSchemeHttps);
            if (reason is null)
            {
                throw;
            }

            throw new AccessException($"{url.GetLeftPart(UriPartial.Authority)} {reason}", error);
        }
    }

    /// <summary>After a redirect, the secret is resent only to the same computer, with the same URL
    /// scheme.</summary>
    private static bool IsOtherMaster(Uri? requested, Uri? reached)
    {
        if (requested is null || reached is null)
        {
            return false;
        }

        var areBothLocal = requested.IsLoopback && reached.IsLoopback;
        var isSameHost = requested.Host == reached.Host || areBothLocal;
        return isSameHost && requested.Scheme == reached.Scheme && requested.Port != reached.Port;
    }

    /// <returns>Null if TLS is surely not the cause.</returns>
    private string? Explain(HttpRequestException error, bool isHttps)
    {
        var cause = error.GetBaseException();
        var socketError = (cause as SocketException)?.SocketErrorCode;
        var isClosed = error.HttpRequestError == HttpRequestError.ResponseEnded
            || socketError is SocketError.ConnectionReset or SocketError.Shutdown;
        var certificate = _access.NameOf(nameof(ClientAccess.CertFile));
        var advice = _access.CertFile is null
            ? $"if it asks for a client certificate, give one with {certificate}"
            : $"check that it trusts the certificate of {certificate}";
        return cause switch
        {
            CertificateException => cause.Message,

            // An earlier request was answered, so URL scheme and client certificate are right and
            // the server has gone.
            _ when _wasAnswered => null,

            // .NET could not parse the response as TLS. A TLS alert from the server would have an
            // inner exception.
            AuthenticationException => "does not speak TLS; use http://",
            _ when error.HttpRequestError == HttpRequestError.SecureConnectionError =>
                $"broke off the TLS handshake; if it does not speak TLS, use http://; {advice}",
            _ when isClosed && isHttps => $"closed the connection without an answer; {advice}",
            _ when isClosed =>
                "closed the connection without an answer; if it speaks TLS, use https://",
            _ => null,
        };
    }

    // A bad certificate throws, since a result of false would not say what is wrong with it.
    private bool Validate(
        object sender, X509Certificate? presented, X509Chain? chain, SslPolicyErrors errors)
    {
        if (presented is not X509Certificate2 certificate || chain is null)
        {
            return false;
        }

        var isPinned = false;
        _authorities = ReadAgain(() => AccessFiles.ReadAuthorities(_access), _authorities);
        if (_authorities is { } authorities)
        {
            isPinned = authorities.Any(authority => AreIdentical(authority, certificate));
            chain.ChainPolicy.CustomTrustStore.AddRange(authorities);
            if (chain.Build(certificate))
            {
                errors &= ~SslPolicyErrors.RemoteCertificateChainErrors;
            }
            else
            {
                errors |= SslPolicyErrors.RemoteCertificateChainErrors;
            }
        }

        var problem = FindProblem(certificate, chain, errors, isPinned);
        if (problem is not null && !_access.Insecure)
        {
            throw new CertificateException(problem + SuggestInsecure());
        }

        return true;
    }

    private static bool AreIdentical(X509Certificate2 left, X509Certificate2 right) =>
        left.RawDataMemory.Span.SequenceEqual(right.RawDataMemory.Span);

    private string? FindProblem(
        X509Certificate2 certificate, X509Chain chain, SslPolicyErrors errors, bool isPinned)
    {
        var flaws = chain.ChainStatus.Aggregate(
            X509ChainStatusFlags.NoError, (all, element) => all | element.Status);
        var caFile = _access.NameOf(nameof(ClientAccess.CaFile));
        var hasChainErrors = errors.HasFlag(SslPolicyErrors.RemoteCertificateChainErrors);
        var isOnlyTimeInvalid = flaws == X509ChainStatusFlags.NotTimeValid;
        var isAuthorityUnknown = hasChainErrors && !isOnlyTimeInvalid;
        if (!isPinned && isAuthorityUnknown)
        {
            var expected = _access.CaFile is null ? "trusted" : $"in {_access.CaFile}";
            return $"has a certificate of an authority that is not {expected}; "
                + $"give that authority's file with {caFile}";
        }

        if (!isPinned && errors.HasFlag(SslPolicyErrors.RemoteCertificateNameMismatch))
        {
            return "has a certificate for another name; use a name or an address that is in it";
        }

        if (!flaws.HasFlag(X509ChainStatusFlags.NotTimeValid))
        {
            return null;
        }

        return certificate.NotBefore > DateTime.Now
            ? "has a certificate that is not valid yet"
            : "has a certificate that has expired";
    }

    // Suggests skipping certificate validation only if a CA file was given. Otherwise the likely
    // cause is the missing file, not an injected fault.
    private string SuggestInsecure() => _access.CaFile is null
        ? ""
        : $"; if a fault causes this, {_access.NameOf(nameof(ClientAccess.Insecure))} skips the "
            + "check, so that you can end it";

    private static T ReadAgain<T>(Func<T> read, T before)
    {
        try
        {
            return read();
        }
        catch (ArgumentException)
        {
            // The file is being replaced, so keep using its previous content.
            return before;
        }
    }

    private sealed class CertificateException(string message) : AuthenticationException(message);
}
