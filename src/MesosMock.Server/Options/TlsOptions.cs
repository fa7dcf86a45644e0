using System.Net.Security;

namespace MesosMock.Server.Options;

/// <summary>The TLS settings of masters and agents.</summary>
internal sealed record TlsOptions
{
    /// <summary>Whether TLS is on. Mesos variable <c>LIBPROCESS_SSL_ENABLED</c>.</summary>
    /// <value>Default false.</value>
    public bool IsEnabled { get; init; }

    /// <summary>The scheme of the mock's URLs.</summary>
    internal string Scheme => IsEnabled ? Uri.UriSchemeHttps : Uri.UriSchemeHttp;

    /// <summary>The file that the mock's CA certificate is written to. Its private key is kept
    /// beside it, so that the next start uses the same CA.</summary>
    /// <value>A path. Default null: nothing is written, and each start has a new authority.</value>
    public string? AuthorityFile { get; init; }

    /// <summary>
    /// The user's own certificate. Mesos variables <c>LIBPROCESS_SSL_CERT_FILE</c> and
    /// <c>LIBPROCESS_SSL_KEY_FILE</c>.
    /// </summary>
    /// <value>Default null: the mock's certificate authority issues a certificate.</value>
    public PemCertificate? Certificate { get; init; }

    /// <summary>
    /// Whether the same ports take plain HTTP, too. Mesos variable
    /// <c>LIBPROCESS_SSL_SUPPORT_DOWNGRADE</c>.
    /// </summary>
    /// <value>Default false.</value>
    public bool SupportsDowngrade { get; init; }

    /// <summary>
    /// Whether clients must show a certificate. Mesos variable
    /// <c>LIBPROCESS_SSL_REQUIRE_CLIENT_CERT</c>.
    /// </summary>
    /// <value>Default false.</value>
    public bool RequiresClientCertificate { get; init; }

    /// <summary>The certificate authorities trusted to issue client certificates. Mesos variables
    /// <c>LIBPROCESS_SSL_CA_FILE</c> and <c>LIBPROCESS_SSL_CA_DIR</c>.</summary>
    /// <value>Certificates as PEM. Default null: the mock's authority.</value>
    public string? ClientAuthorities { get; init; }

    /// <summary>
    /// Whether a client's certificate must name the host that the client connects from. Mesos
    /// variable <c>LIBPROCESS_SSL_HOSTNAME_VALIDATION_SCHEME</c>: true is <c>legacy</c>.
    /// </summary>
    /// <value>Default true.</value>
    public bool VerifiesClientName { get; init; } = true;

    /// <summary>Whether a client certificate may match the client's IPv4 address instead of its
    /// host name. Mesos variable <c>LIBPROCESS_SSL_VERIFY_IPADD</c>.</summary>
    /// <value>Default false.</value>
    public bool VerifiesClientAddress { get; init; }

    /// <summary>Whether TLS 1.2 is enabled. Mesos variable
    /// <c>LIBPROCESS_SSL_ENABLE_TLS_V1_2</c>.</summary>
    /// <value>Default true.</value>
    public bool IsTls12Enabled { get; init; } = true;

    /// <summary>Whether TLS 1.3 is enabled. Mesos variable
    /// <c>LIBPROCESS_SSL_ENABLE_TLS_V1_3</c>.</summary>
    /// <value>Default false.</value>
    public bool IsTls13Enabled { get; init; }

    /// <summary>The ciphers of TLS 1.2. Mesos variable <c>LIBPROCESS_SSL_CIPHERS</c>.</summary>
    /// <value>Default none: .NET chooses the ciphers.</value>
    public IReadOnlyList<TlsCipherSuite> Ciphers { get; init; } = [];

    /// <summary>
    /// File that the certificate for clients is written to, with its key; null if none is written.
    /// </summary>
    public string? ClientFile => IssuesClientCertificate && AuthorityFile is { } path
        ? AuthorityFiles.ClientFileOf(path)
        : null;

    /// <summary>Whether the mock's own certificate authority issues the client
    /// certificates.</summary>
    internal bool IssuesClientCertificate =>
        IsEnabled && RequiresClientCertificate && ClientAuthorities is null;

    /// <summary>Keeps the mock's own authority in a folder if it has no file, so that clients also
    /// trust the server of a fresh cluster.</summary>
    /// <exception cref="IOException">The folder cannot be made.</exception>
    internal TlsOptions WithLastingAuthority(PrivateFolder folder)
    {
        var usesAuthority = IsEnabled && (Certificate is null || IssuesClientCertificate);
        return usesAuthority && AuthorityFile is null
            ? this with { AuthorityFile = folder.PathOf("ca.pem") }
            : this;
    }
}

/// <summary>A certificate and its private key.</summary>
/// <param name="Chain">The certificate as PEM, then those of its issuers, if any.</param>
/// <param name="Key">The key as PEM, not encrypted.</param>
internal sealed record PemCertificate(string Chain, string Key)
{
    /// <summary>Returns only the certificate chain, since the private key is a secret.</summary>
    public override string ToString() => Chain;
}
