namespace MesosMock.Server.Security;

/// <summary>How masters and agents speak TLS.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record TlsOptions
{
    /// <summary>Whether they do. Mesos variable <c>LIBPROCESS_SSL_ENABLED</c>.</summary>
    /// <value>Default false.</value>
    public bool IsEnabled { get; init; }
}
