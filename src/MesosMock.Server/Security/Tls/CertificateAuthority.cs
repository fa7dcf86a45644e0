using System.Net;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace MesosMock.Server.Security;

/// <summary>A certificate authority that the mock created. It issues certificates for servers and
/// clients.</summary>
/// <remarks>
/// Strict clients require both key identifiers, a critical key usage, and names as subject
/// alternative names (RFC 5280, section 4.2). Times come from the system clock, since clients check
/// against it.
/// </remarks>
/// <param name="certificate">The authority's certificate, with the private key.</param>
internal sealed class CertificateAuthority(X509Certificate2 certificate)
{
    public static readonly Oid ForServers = new("1.3.6.1.5.5.7.3.1");
    public static readonly Oid ForClients = new("1.3.6.1.5.5.7.3.2");

    private const string NameStart = "CN=MesosMock authority ";
    private const string Organization = "O=MesosMock";
    private const int YearsValid = 20;
    private const int SerialBytes = 16;
    private const int RsaBits = 2048;

    public X509Certificate2 Certificate => certificate;

    /// <summary>Creates a certificate authority with a unique name.</summary>
    public static CertificateAuthority Create()
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var name = $"{NameStart}{RandomNumberGenerator.GetHexString(8)}, {Organization}";
        var request = new CertificateRequest(name, key, HashAlgorithmName.SHA256);
        var extensions = request.CertificateExtensions;
        extensions.Add(
            X509BasicConstraintsExtension.CreateForCertificateAuthority(pathLengthConstraint: 0));
        extensions.Add(new X509KeyUsageExtension(
            X509KeyUsageFlags.KeyCertSign | X509KeyUsageFlags.CrlSign, critical: true));
        extensions.Add(new X509SubjectKeyIdentifierExtension(request.PublicKey, critical: false));
        var now = DateTimeOffset.UtcNow;
        return new(request.CreateSelfSigned(now.AddYears(-2), now.AddYears(YearsValid)));
    }

    /// <summary>Whether a certificate was issued by a CA that any MesosMock instance
    /// generated.</summary>
    public static bool IsOfMock(X509Certificate2 certificate) =>
        certificate.Issuer.StartsWith(NameStart, StringComparison.Ordinal)
        && certificate.Issuer.EndsWith(Organization, StringComparison.Ordinal);

    /// <summary>Encodes host names and addresses as subject alternative names.</summary>
    public static X509Extension Name(IEnumerable<string> hosts)
    {
        var names = new SubjectAlternativeNameBuilder();
        foreach (var host in hosts.Distinct(StringComparer.OrdinalIgnoreCase))
        {
            if (IPAddress.TryParse(host, out var address))
            {
                names.AddIpAddress(address);
            }
            else if (Uri.CheckHostName(host) == UriHostNameType.Dns)
            {
                AddIfValid(names, host.TrimEnd('.'));
            }
        }

        return names.Build();
    }

    /// <summary>Generates a key. An RSA key takes up to half a second.</summary>
    public static AsymmetricAlgorithm CreateKey(bool isRsa) =>
        isRsa ? RSA.Create(RsaBits) : ECDsa.Create(ECCurve.NamedCurves.nistP256);

    /// <summary>Issues a certificate.</summary>
    /// <param name="key">The certificate's key.</param>
    /// <param name="purpose"><see cref="ForServers"/> or <see cref="ForClients"/>.</param>
    /// <param name="names">The certificate's hosts.</param>
    /// <param name="validity">The certificate's validity period.</param>
    /// <returns>The certificate, with the private key.</returns>
    public X509Certificate2 Issue(
        AsymmetricAlgorithm key, Oid purpose, X509Extension names, Validity validity)
    {
        var role = purpose == ForServers ? "server" : "client";
        var request = new CertificateRequest(
            new X500DistinguishedName($"CN=MesosMock {role}, {Organization}"),
            new PublicKey(key),
            HashAlgorithmName.SHA256);
        var usage = X509KeyUsageFlags.DigitalSignature;
        if (key is RSA)
        {
            usage |= X509KeyUsageFlags.KeyEncipherment;
        }

        var extensions = request.CertificateExtensions;
        extensions.Add(X509BasicConstraintsExtension.CreateForEndEntity(critical: true));
        extensions.Add(new X509KeyUsageExtension(usage, critical: true));
        extensions.Add(new X509EnhancedKeyUsageExtension([purpose], critical: false));
        extensions.Add(new X509SubjectKeyIdentifierExtension(request.PublicKey, critical: false));
        extensions.Add(X509AuthorityKeyIdentifierExtension.CreateFromCertificate(
            certificate, includeKeyIdentifier: true, includeIssuerAndSerial: false));
        extensions.Add(names);

        using var signingKey = certificate.GetECDsaPrivateKey()!; // Authorities use ECDSA.
        using var issued = request.Create(
            certificate.SubjectName,
            X509SignatureGenerator.CreateForECDsa(signingKey),
            validity.From,
            validity.Until,
            RandomNumberGenerator.GetBytes(SerialBytes));
        return key is RSA rsa
            ? issued.CopyWithPrivateKey(rsa)
            : issued.CopyWithPrivateKey((ECDsa)key);
    }

    public X509Certificate2 IssueForClients(X509Extension names)
    {
        using var key = CreateKey(isRsa: false);
        return Issue(key, ForClients, names, Validity.Of(CertificateFlaw.None));
    }

    /// <summary>Exports a mock-generated certificate and its elliptic-curve key as PEM.</summary>
    public static PemCertificate Export(X509Certificate2 certificate)
    {
        using var key = certificate.GetECDsaPrivateKey()!; // Only servers have other keys.
        return new(
            certificate.ExportCertificatePem() + "\n", key.ExportPkcs8PrivateKeyPem() + "\n");
    }

    private static void AddIfValid(SubjectAlternativeNameBuilder names, string host)
    {
        try
        {
            names.AddDnsName(host);
        }
        catch (ArgumentException)
        {
            // An invalid DNS name is left out of the certificate, since no client can ask for it.
        }
    }
}

internal sealed record Validity(DateTimeOffset From, DateTimeOffset Until)
{
    // Browsers refuse certificates that are valid for more than 398 days.
    private const int Days = 365;

    /// <summary>A certificate's validity period of one year. For a valid certificate it began
    /// yesterday, for clients whose clock is behind.</summary>
    public static Validity Of(CertificateFlaw flaw)
    {
        const int Yesterday = -1;
        const int Tomorrow = 1;
        var daysUntilStart = flaw switch
        {
            CertificateFlaw.Expired => Yesterday - Days,
            CertificateFlaw.NotYetValid => Tomorrow,
            _ => Yesterday,
        };
        var from = DateTimeOffset.UtcNow.AddDays(daysUntilStart);
        return new(from, from.AddDays(Days));
    }
}
