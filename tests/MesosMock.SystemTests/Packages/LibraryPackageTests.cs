using System.IO.Compression;
using System.Xml.Linq;

namespace MesosMock.SystemTests.Packages;

/// <summary>The test library as its users get it: packed from the build output, installed from a
/// local folder without a network, and used.</summary>
[Collection(PackedLibrary.Users)]
[Trait(Tier.Name, Tier.Packages)]
public sealed class LibraryPackageTests(PackedLibrary library) : IDisposable
{
    private const int TestsOfASample = 3;
    private const string FirstVersion = "0.1.0";
    private const string Sample = "samples/KeepAlive.Tests/";

    private static readonly string[] Releases =
        ReleasedFiles.ThatChanged($"{Sample}KeepAliveFrameworkTests.cs");

    private readonly PackageFolder _folder = new();

    /// <summary>The newest released package has the API of all earlier ones, since it has passed
    /// this test.</summary>
    [Fact]
    public async Task The_package_keeps_the_whole_public_API_of_the_newest_released_one()
    {
        // The SDK's marker file for a finished API comparison, which would make it skip the
        // comparison in the next run.
        var mark = Path.Combine(_folder.Path, "compared");

        await _folder.PackAsync(
            "MesosMock.Testing",
            $"-p:ReleasedPackage={ReleasedFiles.PackageOf(ReleasedFiles.Cumulative)}",
            $"-p:_ApiCompatValidatePackageSemaphoreFile={mark}");

        Assert.True(File.Exists(mark), "the packages were not compared");
    }

    [Fact]
    public async Task A_project_that_knows_only_a_released_package_upgrades_and_passes()
    {
        var first = ReleasedFiles.PackageOf(ReleasedFiles.First);
        File.Copy(first, Path.Combine(_folder.Path, Path.GetFileName(first)));
        var project = CopySamples();
        await RunInAsync(project, "dotnet restore");
        library.CopyTo(_folder.Path);
        var upgrade = Pages.Blocks.Single(block => block.OtherTest == nameof(LibraryPackageTests));

        await RunInAsync(project, upgrade.Text);
        var output = await RunInAsync(project, "dotnet test --no-restore");

        Assert.Contains(
            $"MesosMock.Testing/{PackedLibrary.Version}",
            File.ReadAllText(Path.Combine(project, "obj", "project.assets.json")));
        Assert.Matches($"Failed: +0, Passed: +{TestsOfASample * Releases.Length},", output);
    }

    [Fact]
    public void The_package_needs_two_libraries_and_ASP_NET_Core_and_nothing_else()
    {
        using var zip = ZipFile.OpenRead(library.File);
        using var nuspec = zip.GetEntry("MesosMock.Testing.nuspec")!.Open(); // each package has one

        var needs = XDocument.Load(nuspec).Descendants()
            .Where(element => element.Name.LocalName is "dependency" or "frameworkReference")
            .Select(element => element.FirstAttribute?.Value);

        Assert.Equal(["System.IO.Hashing", "Tomlyn", "Microsoft.AspNetCore.App"], needs);
    }

    public void Dispose() => _folder.Dispose();

    private Task<string> RunInAsync(string project, string command)
    {
        var words = command.Split(' ');
        var start = _folder.StartOf(words[0], words[1..]);
        start.WorkingDirectory = project;
        start.Environment["NUGET_PACKAGES"] = Path.Combine(_folder.Path, "cache");
        return PackageFolder.RunAsync(start);
    }

    /// <summary>
    /// The samples as they were released, so that tests written for those releases still compile
    /// and run. They share one project, each in its own namespace, with the package instead of the
    /// source. They get longer timeouts, because this machine is busy with many other tests.
    /// </summary>
    private string CopySamples()
    {
        var target = Directory.CreateDirectory(Path.Combine(_folder.Path, "KeepAlive.Tests"))
            .FullName;
        foreach (var release in Releases)
        {
            foreach (var file in ReleasedFiles.NamesIn(release, Sample))
            {
                File.WriteAllText(
                    Path.Combine(target, $"{release}.{Path.GetFileName(file)}"),
                    WithPatience(ReleasedFiles.Read(release, file))
                        .Replace("namespace KeepAlive", $"namespace Release{release}"));
            }
        }

        var versions = XDocument
            .Load(Path.Combine(Checkout.Root, "Directory.Packages.props"))
            .Descendants("PackageVersion")
            .ToDictionary(
                one => (string?)one.Attribute("Include") ?? "",
                one => (string?)one.Attribute("Version"));
        versions["MesosMock.Testing"] = FirstVersion;
        string[] packages =
            ["MesosMock.Testing", "Microsoft.NET.Test.Sdk", "xunit", "xunit.runner.visualstudio"];
        File.WriteAllText(
            Path.Combine(target, "KeepAlive.Tests.csproj"),
            $"""
            <Project Sdk="Microsoft.NET.Sdk">
              <PropertyGroup>
                <TargetFramework>net10.0</TargetFramework>
                <Nullable>enable</Nullable>
                <ImplicitUsings>enable</ImplicitUsings>
              </PropertyGroup>
              <ItemGroup>
                {string.Join('\n', packages.Select(package =>
                    $"<PackageReference Include='{package}' Version='{versions[package]}' />"))}
              </ItemGroup>
            </Project>
            """);

        // All other NuGet packages were already restored for this test project.
        File.WriteAllText(
            Path.Combine(target, "nuget.config"),
            $"""
            <configuration>
              <packageSources><clear /><add key="local" value="{_folder.Path}" /></packageSources>
              <fallbackPackageFolders><add key="here" value="{PackageFolder.MachineCache}" />
              </fallbackPackageFolders>
            </configuration>
            """);
        return target;
    }

    /// <summary>Gives a sample longer timeouts; the samples of later releases set their
    /// own.</summary>
    private static string WithPatience(string code) =>
        code.Contains("Patience =", StringComparison.Ordinal)
            ? code
            : code.Replace("Seed = 7,", "Seed = 7, Patience = TimeSpan.FromMinutes(2),");
}
