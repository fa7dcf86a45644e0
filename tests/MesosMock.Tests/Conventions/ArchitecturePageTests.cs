using System.Text.RegularExpressions;

namespace MesosMock.Tests.Conventions;

/// <summary>Tests that the files exist which the pages for contributors name.</summary>
public sealed partial class ArchitecturePageTests
{
    [Theory]
    [InlineData("ARCHITECTURE.md")]
    [InlineData("WRITING_A_FAULT.md")]
    public void Every_file_that_a_page_for_contributors_names_exists(string name)
    {
        var page = File.ReadAllText(Path.Combine(Checkout.Root, "docs/contributing", name));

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
