using System.IO.Compression;
using System.Xml.Linq;

namespace MesosMock.SystemTests.Packages;

/// <summary>The test library as its users get it: packed from the build output, installed from a
/// local folder without a network, and used.</summary>
[Collection(PackedLibrary.Users)]
[Trait(Tier.Name, Tier.Packages)]
public sealed class LibraryPackageTests(PackedLibrary library) : IDisposable
{
    private const int TestsOfTheSample = 3;
    private const string OlderVersion = "0.1.0";
    private const string Sample = "samples/KeepAlive.Tests/";

    private readonly PackageFolder _folder = new();

    [Fact]
    public async Task A_project_that_names_an_older_version_upgrades_and_passes()
    {
        var project = CopySample();
        library.CopyTo(_folder.Path);
        var upgrade = Pages.Blocks.Single(block => block.OtherTest == nameof(LibraryPackageTests));

        await RunInAsync(project, upgrade.Text);
        var output = await RunInAsync(project, "dotnet test --no-restore");

        Assert.Contains(
            PackedLibrary.Version,
            File.ReadAllText(Path.Combine(project, "KeepAlive.Tests.csproj")));
        Assert.Matches($"Failed: +0, Passed: +{TestsOfTheSample},", output);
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
        var start = _folder.StartOf("sh", "-ec", command);
        start.WorkingDirectory = project;
        start.Environment["NUGET_PACKAGES"] = Path.Combine(_folder.Path, "cache");
        return PackageFolder.RunAsync(start);
    }

    /// <summary>The sample's tests, with an older package in place of the source.</summary>
    private string CopySample()
    {
        var target = Directory.CreateDirectory(Path.Combine(_folder.Path, "KeepAlive.Tests"))
            .FullName;
        foreach (var file in Directory.GetFiles(Path.Combine(Checkout.Root, Sample), "*.cs"))
        {
            File.Copy(file, Path.Combine(target, Path.GetFileName(file)));
        }

        var versions = XDocument
            .Load(Path.Combine(Checkout.Root, "Directory.Packages.props"))
            .Descendants("PackageVersion")
            .ToDictionary(
                one => (string?)one.Attribute("Include") ?? "",
                one => (string?)one.Attribute("Version"));
        versions["MesosMock.Testing"] = OlderVersion;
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
              <packageSourceMapping>
                <packageSource key="local"><package pattern="*" /></packageSource>
              </packageSourceMapping>
              <fallbackPackageFolders><add key="here" value="{PackageFolder.MachineCache}" />
              </fallbackPackageFolders>
            </configuration>
            """);
        return target;
    }
}
