using System.Text.RegularExpressions;

namespace MesosMock.Tests.Conventions;

/// <summary>Tests that the pages for contributors exist, and the files that they name.</summary>
public sealed partial class ArchitecturePageTests
{
    /// <summary>A smaller folder needs only its row in the page of its project.</summary>
    private const int MainFolderFilesMin = 5;

    [Fact]
    public void Each_project_and_each_of_its_main_folders_has_a_page_that_says_where_to_begin()
    {
        var paths = SourceTree.Files.Where(file => !file.IsTest)
            .Select(file => file.Path.Split('/'))
            .ToArray();
        var projects = paths.Select(path => $"src/{path[1]}").Distinct();
        var mainFolders = paths.Where(path => path.Length > 3)
            .CountBy(path => string.Join('/', path[..3]))
            .Where(folder => folder.Value >= MainFolderFilesMin)
            .Select(folder => folder.Key);
        var pages = projects.Concat(mainFolders).Select(folder => $"{folder}/README.md");

        Assert.Empty(pages.Except(Checkout.SourcePages));
        Assert.All(Checkout.SourcePages, page => Assert.Matches(FirstFile(), TextOf(page)));
    }

    [Fact]
    public void Every_file_that_a_page_for_contributors_names_exists()
    {
        string[] pages =
        [
            "docs/contributing/ARCHITECTURE.md", "docs/contributing/WRITING_A_FAULT.md",
            .. Checkout.SourcePages,
        ];

        var paths = pages.SelectMany(page => FilePath().Matches(TextOf(page)))
            .Select(match => match.Groups[1].Value)
            .ToArray();

        Assert.NotEmpty(paths);
        Assert.All(paths, path =>
        {
            var folder = path.StartsWith("Tests/", StringComparison.Ordinal) ? "tests" : "src";
            Assert.True(File.Exists($"{Checkout.Root}/{folder}/MesosMock.{path}"), path);
        });
    }

    private static string TextOf(string page) =>
        File.ReadAllText(Path.Combine(Checkout.Root, page));

    [GeneratedRegex(@"Read\s\[[^\]]+\]\([^)]+\)\sfirst")]
    private static partial Regex FirstFile();

    [GeneratedRegex(@"`([A-Z]\w+/[\w/-]+\.(cs|txt|toml))`")]
    private static partial Regex FilePath();
}
