using System.Diagnostics;

namespace MesosMock.SystemTests.Packages;

/// <summary>A folder outside the checkout, with packages made from the build output.</summary>
internal sealed class PackageFolder : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    public string Path => _folder.Path;

    /// <summary>NuGet's cache of the packages restored on this machine.</summary>
    public static string MachineCache =>
        Environment.GetEnvironmentVariable("NUGET_PACKAGES") is { Length: > 0 } set
            ? set
            : System.IO.Path.Combine(
                Environment.GetFolderPath(Environment.SpecialFolder.UserProfile),
                ".nuget",
                "packages");

    /// <summary>The configuration that these tests were built in: …/bin/Debug/net10.0.</summary>
    public static string Configuration =>
        new DirectoryInfo(AppContext.BaseDirectory).Parent?.Name ?? "Debug";

    /// <summary>The start settings for a program in the package folder, chosen so that it leaves no
    /// background process.</summary>
    public ProcessStartInfo StartOf(string program, params string[] arguments) =>
        new(program, arguments)
        {
            WorkingDirectory = Path,
            Environment =
            {
                ["NUGET_PACKAGES"] = MachineCache,
                ["MSBUILDDISABLENODEREUSE"] = "1",
                ["DOTNET_CLI_TELEMETRY_OPTOUT"] = "1",
                ["DOTNET_NOLOGO"] = "1",
            },
        };

    /// <summary>Runs a program in the folder. It must succeed.</summary>
    /// <returns>Its standard output.</returns>
    public Task<string> RunAsync(string program, params string[] arguments) =>
        RunAsync(StartOf(program, arguments));

    /// <inheritdoc cref="RunAsync(string, string[])"/>
    public static async Task<string> RunAsync(ProcessStartInfo start)
    {
        var (exitCode, output, errors) = await Programs.RunAsync(start);
        Assert.True(
            exitCode == 0,
            $"{start.FileName} {string.Join(' ', start.ArgumentList)}\n{output}\n{errors}");
        return output;
    }

    public void Dispose() => _folder.Dispose();
}
