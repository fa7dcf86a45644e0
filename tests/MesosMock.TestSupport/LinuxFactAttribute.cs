namespace MesosMock.TestSupport;

/// <summary>A test that runs only on Linux; other systems skip it and give the reason.</summary>
internal sealed class LinuxFactAttribute : FactAttribute
{
    /// <param name="need">The Linux feature that the test needs: a text of
    /// <see cref="Linux"/>.</param>
    public LinuxFactAttribute(string need) => Skip = Linux.Missing(need);
}

/// <inheritdoc cref="LinuxFactAttribute"/>
internal sealed class LinuxTheoryAttribute : TheoryAttribute
{
    /// <param name="need">The Linux feature that the test needs: a text of
    /// <see cref="Linux"/>.</param>
    public LinuxTheoryAttribute(string need) => Skip = Linux.Missing(need);
}

/// <summary>A test of something that Windows lacks: signals.</summary>
internal sealed class UnixTheoryAttribute : TheoryAttribute
{
    public UnixTheoryAttribute() => Skip = OperatingSystem.IsWindows() ? "needs signals" : null;
}

/// <summary>The Linux features that tests need.</summary>
internal static class Linux
{
    public const string Addresses = "loopback addresses beside 127.0.0.1";
    public const string Files = "devices such as /dev/full, file modes and links";
    public const string Processes = "signals, sh and GNU env";
    public const string Shell = "the paths, quotes and continued lines of its shells";
    public const string Sockets = "its sizes of socket buffers, and reads after a reset";
    public const string Tls = "the versions and ciphers of OpenSSL";

    /// <summary>Why a test is skipped; null on Linux.</summary>
    public static string? Missing(string need) =>
        OperatingSystem.IsLinux() ? null : $"needs Linux: {need}";
}
