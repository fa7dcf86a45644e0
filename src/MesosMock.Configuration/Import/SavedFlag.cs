namespace MesosMock.Configuration.Import;

/// <summary>A flag or a TLS setting of a real master.</summary>
/// <param name="Name">The flag's name in lower case, without the environment variable
/// prefix.</param>
/// <param name="Value">The flag's value.</param>
/// <param name="Line">The flag's line in the file; null if the format is not line-based.</param>
/// <param name="IsOfTls">Whether the setting is a <c>LIBPROCESS_SSL_*</c> variable.</param>
internal sealed record SavedFlag(string Name, string Value, int? Line, bool IsOfTls = false)
{
    /// <summary>Why the flag is not imported; null if it is.</summary>
    public string? Obstacle { get; init; }
}
