namespace MesosMock.Server.Options;

/// <summary>Who must authenticate over HTTP, and how.</summary>
internal sealed record AuthenticationOptions
{
    private static readonly IReadOnlyList<AuthenticationScheme> Basic =
        [AuthenticationScheme.Basic];

    /// <summary>Whether schedulers must authenticate. Mesos flag
    /// <c>--authenticate_http_frameworks</c>.</summary>
    /// <value>Default false.</value>
    public bool AuthenticatesFrameworks { get; init; }

    /// <summary>Whether operators must authenticate. Mesos flag
    /// <c>--authenticate_http_readwrite</c>.</summary>
    /// <value>Default false.</value>
    public bool AuthenticatesReadWrite { get; init; }

    /// <summary>Whether readers must authenticate. Mesos flag
    /// <c>--authenticate_http_readonly</c>.</summary>
    /// <value>Default false.</value>
    public bool AuthenticatesReadOnly { get; init; }

    /// <summary>
    /// Whether operators and readers must authenticate at agents, with the master's credentials.
    /// Mesos agent flags <c>--authenticate_http_readonly</c> and
    /// <c>--authenticate_http_readwrite</c>.
    /// </summary>
    /// <value>Default false.</value>
    public bool AuthenticatesAtAgents { get; init; }

    /// <summary>
    /// Principals with their secrets. The control API asks for one of them, too. Mesos flag
    /// <c>--credentials</c>.
    /// </summary>
    /// <value>Default none.</value>
    public IReadOnlyList<KeyValuePair<string, string>> Credentials { get; init; } = [];

    /// <summary>The file of the credentials, which <c>/flags</c> names.</summary>
    /// <value>A path. Default null: the credentials do not come from a file.</value>
    public string? CredentialsFile { get; init; }

    /// <summary>The authentication schemes for operators and readers, in order. Mesos flag
    /// <c>--http_authenticators</c>.</summary>
    /// <value>At least one. Default Basic.</value>
    public IReadOnlyList<AuthenticationScheme> Schemes { get; init; } = Basic;

    /// <summary>The authentication schemes for schedulers, in order. Mesos flag
    /// <c>--http_framework_authenticators</c>. Differs from Mesos, which has no default.</summary>
    /// <value>At least one. Default Basic.</value>
    public IReadOnlyList<AuthenticationScheme> FrameworkSchemes { get; init; } = Basic;

    /// <summary>The key that signs bearer tokens. Mesos agent flag <c>--jwt_secret_key</c>.
    /// </summary>
    /// <value>Default empty: no token is valid.</value>
    public ReadOnlyMemory<byte> JwtSecretKey { get; init; }

    /// <summary>The Mesos master flags that correspond to these authentication options.</summary>
    internal IEnumerable<KeyValuePair<string, string>> Flags()
    {
        yield return new("authenticate_http_frameworks", Print(AuthenticatesFrameworks));
        yield return new("authenticate_http_readonly", Print(AuthenticatesReadOnly));
        yield return new("authenticate_http_readwrite", Print(AuthenticatesReadWrite));
        yield return new("http_authenticators", Print(Schemes));
        if (AuthenticatesFrameworks)
        {
            yield return new("http_framework_authenticators", Print(FrameworkSchemes));
        }

        if (CredentialsFile is not null)
        {
            yield return new("credentials", CredentialsFile);
        }
    }

    private static string Print(bool value) => value ? "true" : "false";

    private static string Print(IEnumerable<AuthenticationScheme> schemes) =>
        string.Join(',', schemes).ToLowerInvariant();
}

/// <summary>A way to authenticate over HTTP.</summary>
internal enum AuthenticationScheme
{
    /// <summary>HTTP Basic authentication with a principal and a secret.</summary>
    Basic,

    /// <summary>A JSON Web Token as a bearer token, signed with HS256.</summary>
    Jwt,
}
