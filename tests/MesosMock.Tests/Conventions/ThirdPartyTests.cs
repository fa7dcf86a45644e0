using System.Text;
using System.Text.Json;
using System.Xml.Linq;

namespace MesosMock.Tests.Conventions;

/// <summary>THIRD_PARTY.md lists the packages that ship with the product, based on the restored
/// packages. <c>MESOSMOCK_REWRITE=1</c> regenerates its table.</summary>
public sealed class ThirdPartyTests
{
    private const string TextsHeading = "\n## Licence texts\n";

    /// <summary>The allowed licences of dependencies: those that require only their text and
    /// copyright notices.</summary>
    private static readonly string[] Allowed =
        ["MIT", "Apache-2.0", "BSD-2-Clause", "BSD-3-Clause"];

    /// <summary>Copyright notices from the dependencies' licence files, where these say more than
    /// their NuGet metadata.</summary>
    private static readonly Dictionary<string, string> Copyrights = new()
    {
        ["colorhelper"] = "Copyright (c) 2020 Artyom Gritsuk",
        ["markdig"] = "Copyright (c) 2016-2026, Alexandre Mutel. All rights reserved.",
        ["terminal.gui"] = "Copyright 2007-2011 Novell Inc; Copyright 2017 Microsoft Corp",
        ["tomlyn"] = "Copyright (c) 2019-2022, Alexandre Mutel. All rights reserved.",
        ["wcwidth"] = "Copyright Patrik Svensson. Phil Scott",
    };

    [Fact]
    public void Every_bundled_package_is_listed_with_its_licence()
    {
        var path = Path.Combine(Checkout.Root, "THIRD_PARTY.md");
        var packages = Packages("MesosMock").Concat(Packages("MesosMock.Testing"))
            .DistinctBy(package => package.Name)
            .OrderBy(package => package.Name, StringComparer.Ordinal)
            .ToArray();

        var licenceTexts = File.ReadAllText(path).ReplaceLineEndings("\n").Split(TextsHeading)[1];
        var text = TextOf(packages) + TextsHeading + licenceTexts;
        Golden.Rewrite(path, text);

        Assert.NotEmpty(packages);
        Assert.Equal(text, File.ReadAllText(path).ReplaceLineEndings("\n"));
        Assert.All(packages, package => Assert.Contains(package.License, Allowed));
        Assert.All(packages, package => Assert.Contains($"### {package.License}\n", licenceTexts));
    }

    private static string TextOf(IEnumerable<Package> packages)
    {
        var text = new StringBuilder(
            """
            # Third parties

            MesosMock is under the [MIT licence](LICENSE). Its program contains the libraries below.
            The package `MesosMock.Testing` and the Go module contain none of them.

            A build for one platform also contains the runtimes of .NET and ASP.NET Core (MIT,
            Copyright (c) .NET Foundation and Contributors). Each archive and package of the program
            has a folder `notices`, with the notices that the libraries and runtimes come with.

            | package | licence | copyright |
            |---|---|---|

            """.ReplaceLineEndings("\n"));
        foreach (var (name, license, copyright) in packages)
        {
            text.Append($"| {name} | {license} | {copyright} |\n");
        }

        return text.ToString();
    }

    /// <summary>Packages that bring assemblies to a project, directly or transitively.</summary>
    private static IEnumerable<Package> Packages(string project)
    {
        var path = Path.Combine(Checkout.Root, "src", project, "obj", "project.assets.json");
        using var assets = JsonDocument.Parse(File.ReadAllText(path));
        var folders = assets.RootElement.GetProperty("packageFolders").EnumerateObject()
            .Select(folder => folder.Name)
            .ToArray();
        var target = assets.RootElement.GetProperty("targets").EnumerateObject()
            .First(one => one.Name == "net10.0");
        return
        [
            .. target.Value.EnumerateObject()
                .Where(one => one.Value.GetProperty("type").GetString() == "package"
                    && one.Value.TryGetProperty("runtime", out _))
                .Select(one => Read(one.Name, folders)),
        ];
    }

    private static Package Read(string package, string[] folders)
    {
        var parts = package.ToLowerInvariant().Split('/');
        var file = folders
            .Select(folder => Path.Combine(folder, parts[0], parts[1], $"{parts[0]}.nuspec"))
            .First(File.Exists);
        var elements = XDocument.Load(file).Descendants().ToArray();
        var license = elements
            .FirstOrDefault(element => element.Name.LocalName == "license"
                && (string?)element.Attribute("type") == "expression")?.Value ?? "unknown";
        var copyright = Copyrights.GetValueOrDefault(parts[0])
            ?? ValueOf("copyright")
            ?? $"Copyright {ValueOf("authors")}";
        return new(package.Replace('/', ' '), license, copyright);

        string? ValueOf(string name) =>
            elements.FirstOrDefault(element => element.Name.LocalName == name)?.Value;
    }

    private sealed record Package(string Name, string License, string Copyright);
}
