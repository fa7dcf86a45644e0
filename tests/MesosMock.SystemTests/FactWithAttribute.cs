namespace MesosMock.SystemTests;

/// <summary>A test that needs programs which may not be installed. If one is missing, the test is
/// skipped with a message; in continuous integration on Linux it runs anyway, and fails.</summary>
public sealed class FactWithAttribute : FactAttribute
{
    public FactWithAttribute(params string[] programs) => Skip = Installed.Missing(programs);
}

/// <inheritdoc cref="FactWithAttribute"/>
public sealed class TheoryWithAttribute : TheoryAttribute
{
    public TheoryWithAttribute(params string[] programs) => Skip = Installed.Missing(programs);
}

/// <summary>Finds out which programs are installed on this computer.</summary>
internal static class Installed
{
    /// <summary>Whether a missing program fails its tests.</summary>
    public static bool IsRequired =>
        OperatingSystem.IsLinux() && Environment.GetEnvironmentVariable("CI") == "true";

    /// <summary>The missing programs, as text; null if none is missing.</summary>
    public static string? Missing(string[] programs)
    {
        var missing = programs.Where(program => !Has(program)).ToArray();
        return Linux.Missing(Linux.Processes) ?? (IsRequired ? null
            : missing.Length > 0 ? $"needs {string.Join(", ", missing)} on the path"
            : programs.Contains("node") && !NodeClient.IsInstalled
                ? $"needs the client's packages: npm ci --prefix {NodeClient.Folder}"
            : null);
    }

    public static bool Has(string program) =>
        (Environment.GetEnvironmentVariable("PATH") ?? "").Split(Path.PathSeparator)
            .Any(folder => File.Exists(Path.Combine(folder, program)));
}
