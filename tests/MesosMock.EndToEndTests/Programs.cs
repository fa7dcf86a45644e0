using System.Diagnostics;

namespace MesosMock.EndToEndTests;

/// <summary>
/// A test with programs that a computer may not have. Where one is missing the test says so and is
/// skipped; in continuous integration it runs all the same, and fails.
/// </summary>
public sealed class FactWithAttribute : FactAttribute
{
    public FactWithAttribute(params string[] programs) => Skip = Programs.Missing(programs);
}

/// <inheritdoc cref="FactWithAttribute"/>
public sealed class TheoryWithAttribute : TheoryAttribute
{
    public TheoryWithAttribute(params string[] programs) => Skip = Programs.Missing(programs);
}

/// <summary>Other programs that tests run.</summary>
internal static class Programs
{
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(5);

    /// <summary>What is missing, in words; null when nothing is.</summary>
    public static string? Missing(string[] programs)
    {
        var missing = programs.Where(program => !IsThere(program)).ToArray();
        return Environment.GetEnvironmentVariable("CI") == "true" ? null
            : missing.Length > 0 ? $"needs {string.Join(", ", missing)} on the path"
            : programs.Contains("node") && !NodeClient.IsInstalled
                ? $"needs the client's packages: npm ci --prefix {NodeClient.Folder}"
            : null;
    }

    /// <summary>Runs a program that ends by itself.</summary>
    public static async Task<(int ExitCode, string Output, string Errors)> RunAsync(
        ProcessStartInfo start, string input = "", TimeSpan? timeMax = null)
    {
        start.RedirectStandardInput = true;
        start.RedirectStandardOutput = true;
        start.RedirectStandardError = true;
        using var process = Process.Start(start)!; // a program that cannot be started throws
        using var patience = new CancellationTokenSource(timeMax ?? Patience);
        try
        {
            var output = process.StandardOutput.ReadToEndAsync(patience.Token);
            var errors = process.StandardError.ReadToEndAsync(patience.Token);
            await process.StandardInput.WriteAsync(input);
            process.StandardInput.Close();
            await process.WaitForExitAsync(patience.Token);
            return (process.ExitCode, await output, await errors);
        }
        finally
        {
            if (!process.HasExited)
            {
                process.Kill(entireProcessTree: true);
            }
        }
    }

    public static bool IsThere(string program) =>
        (Environment.GetEnvironmentVariable("PATH") ?? "").Split(Path.PathSeparator)
            .Any(folder => File.Exists(Path.Combine(folder, program)));
}
