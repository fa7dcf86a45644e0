namespace MesosMock.SystemTests;

/// <summary>
/// A test with programs that a computer may not have. Where one is missing the test says so and is
/// skipped; in continuous integration on Linux it runs all the same, and fails.
/// </summary>
public sealed class FactWithAttribute : FactAttribute
{
    public FactWithAttribute(params string[] programs) => Skip = Installed.Missing(programs);
}

/// <inheritdoc cref="FactWithAttribute"/>
public sealed class TheoryWithAttribute : TheoryAttribute
{
    public TheoryWithAttribute(params string[] programs) => Skip = Installed.Missing(programs);
}

/// <summary>The programs of this computer.</summary>
internal static class Installed
{
    /// <summary>Whether a missing program fails its tests.</summary>
    public static bool IsRequired =>
        OperatingSystem.IsLinux() && Environment.GetEnvironmentVariable("CI") == "true";

    /// <summary>What is missing, in words; null when nothing is.</summary>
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
