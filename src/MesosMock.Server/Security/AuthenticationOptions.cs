namespace MesosMock.Server.Security;

/// <summary>Who must authenticate over HTTP, and how.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record AuthenticationOptions
{
    /// <summary>For schedulers. Mesos flag <c>--authenticate_http_frameworks</c>.</summary>
    /// <value>Default false.</value>
    public bool AuthenticatesFrameworks { get; init; }

    /// <summary>For operators. Mesos flag <c>--authenticate_http_readwrite</c>.</summary>
    /// <value>Default false.</value>
    public bool AuthenticatesReadWrite { get; init; }

    /// <summary>For readers. Mesos flag <c>--authenticate_http_readonly</c>.</summary>
    /// <value>Default false.</value>
    public bool AuthenticatesReadOnly { get; init; }

    /// <summary>
    /// Principals with their secrets. The control API asks for one of them, too. Mesos flag
    /// <c>--credentials</c>.
    /// </summary>
    /// <value>Default none.</value>
    public IReadOnlyList<KeyValuePair<string, string>> Credentials { get; init; } = [];
}
