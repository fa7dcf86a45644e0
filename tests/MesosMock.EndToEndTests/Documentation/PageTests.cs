using System.Text;
using System.Text.RegularExpressions;
using MesosMock.Scenarios.Files;

namespace MesosMock.EndToEndTests.Documentation;

/// <summary>Checks that the documentation is correct, as far as that can be automated.</summary>
public sealed partial class PageTests
{
    private const string Script = ".ci/run";

    // The test classes that compile the documentation's C# blocks marked as run by them.
    private static readonly string[] Compilers = ["TestingManualTests", "GeneratedClientTests"];

    [Fact]
    public void Each_documented_command_names_an_existing_test_or_why_it_is_not_run()
    {
        var tests = Directory
            .EnumerateFiles(
                Path.Combine(Checkout.Root, "tests"), "*Tests.cs", SearchOption.AllDirectories)
            .Select(Path.GetFileNameWithoutExtension)
            .ToHashSet();
        var script = File.ReadAllText(Path.Combine(Checkout.Root, Script));
        var wrong = Pages.Blocks
            .Where(block => block.Excuse is "" || block.OtherTest switch
            {
                null => false,
                Script => !block.Lines.All(script.Contains),
                var test => !tests.Contains(test),
            })
            .Select(block => $"{block.Place}: {block.Mark}");

        Assert.Empty(wrong);
    }

    /// <summary>A shell stops a background program that opens a console. Tests have no terminal,
    /// and so would not notice.</summary>
    [Fact]
    public void A_documented_mock_in_the_background_is_headless()
    {
        var lines = Pages.Blocks.SelectMany(block => block.Lines)
            .Where(line => BackgroundMock().IsMatch(line))
            .ToArray();

        Assert.NotEmpty(lines);
        Assert.All(lines, line => Assert.Contains("--headless", line));
    }

    [Fact]
    public void The_table_of_contents_links_to_every_page()
    {
        var folder = Path.Combine(Checkout.Root, "docs");
        var linked = Link().Matches(File.ReadAllText(Path.Combine(folder, "README.md")))
            .Select(link => Path.GetFileName(link.Groups["target"].Value));
        var pages = Directory.GetFiles(folder, "*.md", SearchOption.AllDirectories);

        Assert.Empty(pages.Select(Path.GetFileName).Except(linked));
    }

    /// <summary>A page's file name is its topic in <c>mesosmock help</c>.</summary>
    [Fact]
    public void No_two_pages_of_the_manual_have_the_same_file_name() => Assert.Distinct(
        Pages.All.Except([.. Checkout.SourcePages, "docs/README.md"]).Select(Path.GetFileName));

    /// <summary>Tests run only the manual's code blocks, so the README's copies must be identical
    /// to them.</summary>
    [Fact]
    public void Code_blocks_that_the_readme_copies_from_the_manual_match_the_originals()
    {
        var blocks = Pages.Blocks.Where(block => block.OtherTest
                is not (null or "FirstCommandTests" or "JobsTerminalTests" or "ReadmeScriptTests"))
            .ToLookup(block => block.Page == "README.md");

        var different = blocks[true].Where(block => !blocks[false].Any(original =>
            original.OtherTest == block.OtherTest
            && original.Text.Contains(block.Text, StringComparison.Ordinal)));

        Assert.NotEmpty(blocks[true]);
        Assert.Empty(different.Select(block => block.Place));
    }

    /// <summary>FirstCommandTests runs the README's first command.</summary>
    [Fact]
    public void CI_runs_the_test_command_of_the_readme()
    {
        var first = Pages.Blocks.First(block => block.Page == "README.md");

        Assert.Equal(["dotnet test"], first.Lines.Skip(1));
        Assert.Contains(" dotnet test\n", File.ReadAllText(Path.Combine(Checkout.Root, Script)));
    }

    [Fact]
    public void Documented_C_sharp_code_is_from_a_sample_or_is_run_by_a_test()
    {
        var sources = Directory
            .EnumerateFiles(
                Path.Combine(Checkout.Root, "samples"), "*.cs", SearchOption.AllDirectories)
            .Select(File.ReadAllLines)
            .Concat(Pages.Blocks.Where(one => Compilers.Contains(one.OtherTest))
                .Select(one => one.Lines))
            .Select(lines => string.Join('\n', lines.Select(Plain)))
            .ToArray();
        var blocks = Pages.Blocks.Where(one => one is { Language: "csharp", Excuse: null })
            .ToArray();

        var strange = blocks
            .Where(block => !sources.Any(source => source.Contains(
                string.Join('\n', block.Lines.Select(Plain)), StringComparison.Ordinal)))
            .Select(block => block.Place);

        Assert.NotEmpty(blocks);
        Assert.Empty(strange);
    }

    [Fact]
    public void Documented_configuration_snippets_are_valid()
    {
        var blocks = Pages.Blocks
            .Where(one => one is { IsToml: true, Excuse: null })
            .Where(one => one.OtherTest
                is not ("ScenarioTests" or "GradeTests" or "TestingManualTests" or "PageTests"))
            .ToArray();

        var problems = blocks.SelectMany(block => ConfigurationLoader
            .Read(block.Place, Encoding.UTF8.GetBytes(block.Text), []).Problems);

        Assert.NotEmpty(blocks);
        Assert.Empty(problems);
    }

    [Fact]
    public void The_documented_talk_is_valid()
    {
        var block = Pages.Blocks.Single(one => one.OtherTest == nameof(PageTests));

        var talk = TalkReader.Read(block.Place, block.Text, new(["board", "timeline"], []));

        Assert.Empty(talk.Problems);
        Assert.Equal(3, talk.Script?.Steps.Count);
    }

    [Fact]
    public void No_link_within_the_repository_is_broken()
    {
        var broken =
            from page in Pages.All
            let path = Path.Combine(Checkout.Root, page)
            from link in Link().Matches(File.ReadAllText(path))
            let target = link.Groups["target"].Value
            where !target.Contains(':', StringComparison.Ordinal)
            let parts = target.Split('#')
            let file = parts[0].Length == 0
                ? path
                : Path.Combine(Path.GetDirectoryName(path) ?? "", parts[0])
            where !Path.Exists(file) || (parts.Length > 1 && !Anchors(file).Contains(parts[1]))
            select $"{page}: {target}";

        Assert.Empty(broken);
    }

    [Fact]
    public void Each_picture_is_on_a_page_with_a_text_and_all_are_small()
    {
        var folder = new DirectoryInfo(Path.Combine(Checkout.Root, "docs", "pictures"));
        var shown =
            from page in Pages.All
            let path = Path.Combine(Checkout.Root, page)
            from picture in Picture().Matches(File.ReadAllText(path))
            select Path.GetFullPath(Path.Combine(path, "..", picture.Groups["target"].Value));

        var files = folder.GetFiles();

        Assert.Equal(files.Select(file => file.FullName).Order(), shown.Distinct().Order());
        Assert.InRange(files.Sum(file => file.Length), 1, 1_500_000);
    }

    [Fact]
    public void The_page_of_concepts_defines_the_terms_of_the_screen_in_their_order()
    {
        string[] terms =
        [
            "board", "service", "job", "action", "ratio", "fault", "story", "steady", "time limit",
            "pass", "weak", "fail", "unclear", "replay", "attempt", "scenario", "check",
        ];
        var page = File.ReadAllText(Path.Combine(Checkout.Root, "docs", "CONCEPTS.md"));

        var defined = Emphasis().Matches(page).Select(term => term.Value.Trim('*', ':'));

        Assert.Equal(terms, defined.Where(terms.Contains));
    }

    private static string Plain(string line) => line.Trim();

    /// <summary>The anchors that Git hosts generate from a page's headings.</summary>
    private static IEnumerable<string> Anchors(string page) => File.ReadLines(page)
        .Where(line => line.StartsWith('#'))
        .Select(line => NotInAnchors()
            .Replace(line.TrimStart('#').Trim().ToLowerInvariant(), "").Replace(' ', '-'));

    [GeneratedRegex("""(?<!!)\[[^\]]*\]\((?<target>[^)\s]+)\)""")]
    private static partial Regex Link();

    [GeneratedRegex("""!\[[^\]]+\]\((?<target>[^)\s]+)\)""")]
    private static partial Regex Picture();

    [GeneratedRegex("^mesosmock .*&( |$)")]
    private static partial Regex BackgroundMock();

    [GeneratedRegex("""[^\w\- ]""")]
    private static partial Regex NotInAnchors();

    [GeneratedRegex("""\*+[^*]+\*+""")]
    private static partial Regex Emphasis();
}
