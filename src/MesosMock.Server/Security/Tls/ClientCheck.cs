using System.Net;
using System.Net.Sockets;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace MesosMock.Server.Security;

/// <summary>Checks the certificates of clients.</summary>
/// <param name="options">How strictly certificates are checked.</param>
/// <param name="authorities">The authorities that may issue client certificates.</param>
internal sealed class ClientCheck(TlsOptions options, X509Certificate2Collection authorities)
{
    /// <summary>The chain policy for one handshake. Validation downloads nothing.</summary>
    public X509ChainPolicy CreatePolicy()
    {
        var policy = new X509ChainPolicy
        {
            TrustMode = X509ChainTrustMode.CustomRootTrust,
            RevocationMode = X509RevocationMode.NoCheck,
            DisableCertificateDownloads = true,
        };
        policy.CustomTrustStore.AddRange(authorities);
        policy.ApplicationPolicy.Add(CertificateAuthority.ForClients);
        return policy;
    }

    /// <summary>Explains why the TLS handshake rejected a client certificate, and how to fix
    /// that.</summary>
    public Refusal Explain(X509Certificate? certificate, X509Chain? chain)
    {
        var remedy = options.ClientFile is { } file
            ? $"let it use {file}"
            : "it needs one of an authority in [tls] ca_file or ca_dir";
        if (certificate is null)
        {
            return new("it has shown no client certificate", remedy);
        }

        var status = chain?.ChainStatus.Aggregate(
            X509ChainStatusFlags.NoError, (all, flaw) => all | flaw.Status);
        var cause = status switch
        {
            X509ChainStatusFlags.NotTimeValid => "has expired or is not valid yet",
            X509ChainStatusFlags.NotValidForUsage => "is not meant for clients",
            _ => "is of an unknown authority",
        };
        return new($"its certificate {cause}", remedy);
    }

    /// <summary>
    /// Checks that a certificate names the client's host (3rdparty/libprocess/src/openssl.cpp,
    /// verify). Names are compared character by character, and wildcards mean nothing.
    /// </summary>
    /// <returns>Why the certificate is refused; null if it is accepted.</returns>
    public async Task<Refusal?> CheckNameAsync(
        X509Certificate2 certificate, IPAddress peer, CancellationToken cancellationToken)
    {
        if (!options.VerifiesClientName)
        {
            return null;
        }

        var alternatives =
            certificate.Extensions.OfType<X509SubjectAlternativeNameExtension>().ToList();
        var addresses = alternatives.SelectMany(names => names.EnumerateIPAddresses());
        var isIPv4 = peer.AddressFamily == AddressFamily.InterNetwork;
        if (options.VerifiesClientAddress && isIPv4 && addresses.Contains(peer))
        {
            return null;
        }

        var host = await LookUpAsync(peer, cancellationToken).ConfigureAwait(false);
        var hostNames = alternatives.SelectMany(names => names.EnumerateDnsNames());
        if (hostNames.Contains(host) || CommonNameOf(certificate) == host)
        {
            return null;
        }

        return new Refusal(
            "its certificate does not name its host",
            $"Mesos wants the name {host} there; or set [tls] hostname_validation_scheme = "
                + "\"openssl\"");
    }

    private static string? CommonNameOf(X509Certificate2 certificate)
    {
        var commonName = Oid.FromFriendlyName("CN", OidGroup.Attribute).Value;
        var parts = certificate.SubjectName.EnumerateRelativeDistinguishedNames(reversed: false);
        var name = parts.FirstOrDefault(
            part => !part.HasMultipleElements && part.GetSingleElementType().Value == commonName);
        return name?.GetSingleElementValue();
    }

    private static async Task<string> LookUpAsync(
        IPAddress peer, CancellationToken cancellationToken)
    {
        try
        {
            var entry = await Dns.GetHostEntryAsync($"{peer}", cancellationToken)
                .WaitAsync(cancellationToken).ConfigureAwait(false);
            return entry.HostName;
        }
        catch (SocketException)
        {
            // 3rdparty/stout/include/stout/net.hpp, getHostname: if the reverse lookup fails, the
            // IP address is used as the host name.
            return $"{peer}";
        }
    }
}
