using System.IO.Compression;

namespace MesosMock.SystemTests.Packages;

/// <summary>Anybody may publish a package under the library's name. A folder stands in for the
/// public feed, and all packages are empty.</summary>
[Trait(Tier.Name, Tier.Packages)]
public sealed class NuGetSourceTests : IDisposable
{
    private const string Own = "0.2.0";

    // Whichever command writes the public feed into the file, the next one gets the folder.
    private const string WithoutNetwork = """
        dotnet() {
            [ ! -e nuget.config ] || sed -i 's|https://[^"]*|../public|' nuget.config
            command dotnet "$@"
        }
        """;

    private readonly PackageFolder _folder = new();

    public NuGetSourceTests()
    {
        Publish("public", "9.0.0");
        Publish("MyTests/feed", Own);
        File.WriteAllText(
            Project,
            """
            <Project Sdk="Microsoft.NET.Sdk">
              <PropertyGroup><TargetFramework>net10.0</TargetFramework></PropertyGroup>
            </Project>
            """);
    }

    private string Project => Path.Combine(_folder.Path, "MyTests", "MyTests.csproj");

    [LinuxFact(Linux.Processes)]
    public async Task The_first_recipe_ignores_a_higher_version_in_the_public_feed()
    {
        var recipe = ReaderFolder.BlocksOf(nameof(TestingManualTests), "sh")[0].Text;

        // The first line makes the project and the package.
        await RunAsync(recipe.Split('\n', 2)[1]);

        AssertUsesOwnPackage();
    }

    [LinuxFact(Linux.Processes)]
    public async Task The_upgrade_of_a_project_without_a_mapping_ignores_it_too()
    {
        var upgrade = Pages.Blocks.Single(block => block.OtherTest == nameof(LibraryPackageTests));
        Publish("MyTests/feed", "0.1.0");

        await RunAsync($"""
            dotnet new nugetconfig
            dotnet nuget add source ./feed --configfile nuget.config
            dotnet add package MesosMock.Testing --version 0.1.0 --no-restore
            {upgrade.Text}
            """);

        AssertUsesOwnPackage();
    }

    public void Dispose() => _folder.Dispose();

    private void Publish(string feed, string version)
    {
        var folder = Directory.CreateDirectory(Path.Combine(_folder.Path, feed)).FullName;
        using var zip = ZipFile.Open(
            Path.Combine(folder, $"MesosMock.Testing.{version}.nupkg"), ZipArchiveMode.Create);
        using var nuspec = new StreamWriter(zip.CreateEntry("MesosMock.Testing.nuspec").Open());
        nuspec.Write($"""
            <package><metadata><id>MesosMock.Testing</id><version>{version}</version>
            <authors>a</authors><description>d</description></metadata></package>
            """);
    }

    private Task<string> RunAsync(string commands)
    {
        var start = _folder.StartOf("sh", "-ec", $"{WithoutNetwork}\n{commands}");
        start.WorkingDirectory = Path.GetDirectoryName(Project);
        start.Environment["NUGET_PACKAGES"] = Path.Combine(_folder.Path, "cache");
        return PackageFolder.RunAsync(start);
    }

    private void AssertUsesOwnPackage()
    {
        var installed = Path.Combine(_folder.Path, "cache", "mesosmock.testing");
        Assert.Contains($"Version=\"{Own}\"", File.ReadAllText(Project));
        Assert.False(Directory.Exists(Path.Combine(installed, "9.0.0")));

        // A restore on another computer must not ask the public feed for that version either.
        var settings = Path.Combine(_folder.Path, "MyTests", "nuget.config");
        Assert.Contains("<package pattern=\"MesosMock.*\"", File.ReadAllText(settings));
    }
}
