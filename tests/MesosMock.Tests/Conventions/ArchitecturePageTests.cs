using System.Text.RegularExpressions;

namespace MesosMock.Tests.Conventions;

/// <summary>Tests that the files that docs/contributing/ARCHITECTURE.md refers to exist.</summary>
public sealed partial class ArchitecturePageTests
{
    [Fact]
    public void Every_file_that_the_architecture_document_names_exists()
    {
        var page = File.ReadAllText(
            Path.Combine(Checkout.Root, "docs/contributing/ARCHITECTURE.md"));

        var paths = FilePath().Matches(page).Select(match => match.Groups[1].Value).ToArray();

        Assert.NotEmpty(paths);
        Assert.All(paths, path =>
        {
            var folder = path.StartsWith("Tests/", StringComparison.Ordinal) ? "tests" : "src";
            Assert.True(File.Exists($"{Checkout.Root}/{folder}/MesosMock.{path}"), path);
        });
    }

    [GeneratedRegex(@"`([A-Z]\w+/[\w/-]+\.(cs|txt|toml))`")]
    private static partial Regex FilePath();
}
