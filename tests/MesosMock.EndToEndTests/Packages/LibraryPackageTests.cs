using System.IO.Compression;
using System.Xml.Linq;

namespace MesosMock.EndToEndTests.Packages;

/// <summary>
/// The test library as its users meet it: packed from what is built, installed from a local
/// folder without a network, and used.
/// </summary>
public sealed class LibraryPackageTests : IDisposable
{
    private readonly PackageFolder _folder = new();

    [Fact]
    public async Task The_library_works_in_a_project_that_knows_nothing_else_of_us()
    {
        await _folder.PackAsync("MesosMock.Testing");
        var project = CopySample();

        var start = _folder.StartOf(
            "dotnet", "test", project, "--nologo", "-p:UseSharedCompilation=false");
        start.Environment["NUGET_PACKAGES"] = Path.Combine(_folder.Path, "cache");
        await PackageFolder.RunAsync(start);
        var needs = NuspecOf("MesosMock.Testing").Descendants()
            .Where(element => element.Name.LocalName == "dependency");

        Assert.Empty(needs);
    }

    public void Dispose() => _folder.Dispose();

    /// <summary>
    /// The sample as it was released, so that tests of that time still compile and run. It gets the
    /// package in the place of the project.
    /// </summary>
    private string CopySample()
    {
        var source = Path.Combine(
            Pages.Root, "tests", "Released", "0e4b604", "KeepAlive.Tests");
        var target = Directory.CreateDirectory(Path.Combine(_folder.Path, "KeepAlive.Tests"))
            .FullName;
        foreach (var file in Directory.EnumerateFiles(source, "*.cs"))
        {
            File.Copy(file, Path.Combine(target, Path.GetFileName(file)));
        }

        var versions = XDocument
            .Load(Path.Combine(Pages.Root, "Directory.Packages.props"))
            .Descendants("PackageVersion")
            .ToDictionary(
                one => (string?)one.Attribute("Include") ?? "",
                one => (string?)one.Attribute("Version"));
        versions["MesosMock.Testing"] = PackageFolder.Version;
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

        // Everything else was restored for this test already.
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

    private XDocument NuspecOf(string package)
    {
        using var zip = ZipFile.OpenRead(
            Path.Combine(_folder.Path, $"{package}.{PackageFolder.Version}.nupkg"));
        using var nuspec = zip.GetEntry($"{package}.nuspec")!.Open(); // every package has one
        return XDocument.Load(nuspec);
    }
}
