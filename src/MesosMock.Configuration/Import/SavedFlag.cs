namespace MesosMock.Configuration.Import;

/// <summary>A flag of a real master, or a setting of its TLS.</summary>
/// <param name="Name">Its name in small letters, without the prefix of a variable.</param>
/// <param name="Value">Its value.</param>
/// <param name="Line">Its line in the file; null if the format is not made of lines.</param>
/// <param name="IsOfTls">Whether it is a variable <c>LIBPROCESS_SSL_*</c>.</param>
internal sealed record SavedFlag(string Name, string Value, int? Line, bool IsOfTls = false)
{
    /// <summary>Why it is not taken; null if it is.</summary>
    public string? Obstacle { get; init; }
}
