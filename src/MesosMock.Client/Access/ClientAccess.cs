using System.Net.Http.Headers;
using System.Net.Security;
using System.Text;
using static System.Net.Security.TlsCipherSuite;

namespace MesosMock.Testing;

/// <summary>The TLS trust settings and credentials that a client needs to reach a protected
/// master.</summary>
public sealed record ClientAccess
{
    // The best ciphers come first. By default a master has only the last two, which .NET does not
    // offer.
    private static readonly TlsCipherSuite[] Ciphers =
    [
        TLS_AES_256_GCM_SHA384, TLS_CHACHA20_POLY1305_SHA256, TLS_AES_128_GCM_SHA256,
        TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384, TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256,
        TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384, TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256,
        TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305_SHA256, TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305_SHA256,
        TLS_ECDHE_ECDSA_WITH_AES_256_CBC_SHA384, TLS_ECDHE_ECDSA_WITH_AES_128_CBC_SHA256,
        TLS_ECDHE_RSA_WITH_AES_256_CBC_SHA384, TLS_ECDHE_RSA_WITH_AES_128_CBC_SHA256,
        TLS_RSA_WITH_AES_256_CBC_SHA, TLS_RSA_WITH_AES_128_CBC_SHA,
    ];

    /// <summary>A bearer token. It is sent instead of <see cref="Credential"/>.</summary>
    /// <value>Visible ASCII. Default null: none.</value>
    public string? Token { get; init; }

    /// <summary>The credential for HTTP Basic.</summary>
    /// <value>
    /// <c>principal:secret</c>, or a file in one of Mesos's forms, of which the first credential
    /// counts. The file is read again after a 401. Default null: none.
    /// </value>
    public string? Credential { get; init; }

    /// <summary>
    /// The certificate authorities to trust. The file is read for each connection, so it may
    /// change. If it contains the server's own certificate, exactly that certificate is trusted,
    /// under any host name.
    /// </summary>
    /// <value>A PEM file. Default null: the system's certificate authorities.</value>
    public string? CaFile { get; init; }

    /// <summary>The client's certificate, for a master that asks for one.</summary>
    /// <value>A PEM file, which may hold a chain. Default null: none.</value>
    public string? CertFile { get; init; }

    /// <summary>The private key of <see cref="CertFile"/>.</summary>
    /// <value>A PEM file. Default null: the key is in <c>CertFile</c>.</value>
    public string? KeyFile { get; init; }

    /// <summary>
    /// Whether any certificate is accepted, so that a man in the middle could read the credential.
    /// This is meant for ending a fault in the mock's certificate; no environment variable enables
    /// it.
    /// </summary>
    /// <value>Default false.</value>
    public bool Insecure { get; init; }

    /// <summary>Maps a property to its name in error messages, for example its flag.</summary>
    /// <value>Default: the property's own name.</value>
    public Func<string, string> NameOf { get; init; } = name => name;

    /// <summary>
    /// Fills in missing values from <c>MESOSMOCK_TOKEN</c>, <c>MESOSMOCK_CREDENTIAL</c>,
    /// <c>MESOSMOCK_CA_FILE</c>, <c>MESOSMOCK_CERT_FILE</c> and <c>MESOSMOCK_KEY_FILE</c>.
    /// </summary>
    /// <returns>The completed copy.</returns>
    public ClientAccess WithEnvironment()
    {
        var access = this with { CaFile = CaFile ?? ReadVariable("CA_FILE") };

        // A token from the environment must not override an explicit credential, and a key from the
        // environment must not be paired with an explicit certificate.
        if (Token is null && Credential is null)
        {
            access = access with
            {
                Token = ReadVariable("TOKEN"),
                Credential = ReadVariable("CREDENTIAL"),
            };
        }

        if (CertFile is null)
        {
            access = access with
            {
                CertFile = ReadVariable("CERT_FILE"),
                KeyFile = KeyFile ?? ReadVariable("KEY_FILE"),
            };
        }

        return access;

        static string? ReadVariable(string name)
        {
            var value = Environment.GetEnvironmentVariable($"MESOSMOCK_{name}")?.Trim();
            return string.IsNullOrEmpty(value) ? null : value;
        }
    }

    /// <summary>Reads all credential and certificate files.</summary>
    /// <returns>The errors, one line each.</returns>
    public IReadOnlyList<string> FindProblems()
    {
        List<string> problems = [];
        Check(() => ReadAuthorization());
        Check(() => AccessFiles.ReadAuthorities(this));
        Check(() => AccessFiles.ReadCertificate(this));
        return problems;

        void Check(Action read)
        {
            try
            {
                read();
            }
            catch (ArgumentException error)
            {
                problems.Add(error.Message);
            }
        }
    }

    /// <summary>Makes a client without a timeout that sends token or credential with each request.
    /// </summary>
    /// <param name="url">The master's URL. A local address bypasses any proxy set in the
    /// environment, because the proxy would look for the master on another computer.</param>
    /// <param name="configure">Changes the handler; null for no change.</param>
    /// <returns>The client. It throws <see cref="AccessException"/> where TLS fails.</returns>
    /// <exception cref="ArgumentException"><see cref="FindProblems"/> reports a
    /// problem.</exception>
    public HttpClient CreateClient(Uri url, Action<SocketsHttpHandler>? configure = null)
    {
        ArgumentNullException.ThrowIfNull(url);
        var sockets = new SocketsHttpHandler { UseProxy = !url.IsLoopback };
        configure?.Invoke(sockets);
        var handler = new AccessHandler(this, sockets);
        if (url.Scheme == Uri.UriSchemeHttps && !OperatingSystem.IsWindows())
        {
            sockets.SslOptions.CipherSuitesPolicy = new(Ciphers);
        }

        return new(handler) { Timeout = Timeout.InfiniteTimeSpan };
    }

    /// <summary>Says why a server answered 401, and what to do.</summary>
    /// <param name="response">The answer.</param>
    /// <returns>One line without any secret.</returns>
    public string ExplainUnauthorized(HttpResponseMessage response)
    {
        ArgumentNullException.ThrowIfNull(response);
        var server = response.RequestMessage?.RequestUri?.GetLeftPart(UriPartial.Authority);
        var takesBasic = response.Headers.WwwAuthenticate.Any(header => header.Scheme == "Basic");
        var credential = NameOf(nameof(Credential));
        var token = NameOf(nameof(Token));
        if (!string.IsNullOrEmpty(Token))
        {
            var hint = takesBasic ? $", or give a credential with {credential} instead" : "";
            return $"{server} refuses the token (401); check {token}{hint}";
        }

        if (!takesBasic)
        {
            return $"{server} needs its token (401); give it with {token}";
        }

        if (Credential is null)
        {
            return $"{server} needs a credential (401); give principal:secret or a "
                + $"file with {credential}";
        }

        return $"{server} refuses the credential (401): it is wrong or has expired; "
            + $"check {credential}";
    }

    /// <summary>Formats the access settings without the secrets, which a C# record's default
    /// ToString would print.</summary>
    /// <returns>The name of the type.</returns>
    public override string ToString() => nameof(ClientAccess);

    /// <summary>The Authorization header for each request; null for none.</summary>
    internal AuthenticationHeaderValue? ReadAuthorization()
    {
        if (!string.IsNullOrEmpty(Token))
        {
            var isVisibleAscii = Token.All(character => character is > ' ' and <= '~');
            if (!isVisibleAscii)
            {
                throw new ArgumentException("the token has a character that no header takes; "
                    + "use visible ASCII without spaces");
            }

            return new AuthenticationHeaderValue("Bearer", Token);
        }

        if (AccessFiles.ReadCredential(this) is not { } credential)
        {
            return null;
        }

        var bytes = Encoding.UTF8.GetBytes($"{credential.Principal}:{credential.Secret}");
        return new AuthenticationHeaderValue("Basic", Convert.ToBase64String(bytes));
    }
}
