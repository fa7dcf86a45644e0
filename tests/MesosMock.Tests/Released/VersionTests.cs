using System.Text.RegularExpressions;

namespace MesosMock.Tests.Released;

/// <summary>Each release has its own version, and its own section of the changelog.</summary>
public sealed class VersionTests
{
    private static readonly string[][] Sections =
    [
        .. File.ReadAllText(Path.Combine(Checkout.Root, "CHANGELOG.md")).Split("\n## ")[1..]
            .Select(section => section.TrimEnd().Split('\n')),
    ];

    [Fact]
    public void The_changelog_lists_versions_in_descending_order_from_the_current_one()
    {
        Version[] versions = [.. Sections.Select(lines => Version.Parse(lines[0].Split(' ')[0]))];

        Assert.Equal(ProgramVersion.Text, versions[0].ToString());
        Assert.Equal(versions.Distinct().OrderDescending(), versions);
    }

    [Fact]
    public void Each_earlier_changelog_section_names_the_commit_of_a_release_with_fixtures()
    {
        var folders = Directory.GetDirectories(ReleasedFiles.Root).Select(Path.GetFileName);

        var commits = Sections.Skip(1).Select(lines =>
            Regex.Match(lines[0], @" \(\d{4}-\d\d-\d\d, (\w{7})\)$").Groups[1].Value);

        Assert.Equal(ReleasedFiles.All, commits.Reverse());
        Assert.Equal(ReleasedFiles.Folders.Select(one => one.Name).Order(), folders.Order());
    }

    /// <summary>A figure names the version that was measured, and contributors handle
    /// releases.</summary>
    [Fact]
    public void The_user_manual_names_no_earlier_version()
    {
        var earlier = Sections.Skip(1).Select(lines => Regex.Escape(lines[0].Split(' ')[0]));
        var version = new Regex($@"(?<![\d.])({string.Join('|', earlier)})(?!\.?\d)");
        var docs = Path.Combine(Checkout.Root, "docs");
        var pages = Directory.GetFiles(docs, "*.md", SearchOption.AllDirectories)
            .Where(page => new FileInfo(page).Directory?.Name is not ("results" or "contributing"))
            .Append(Path.Combine(Checkout.Root, "README.md"))
            .Append(Path.Combine(Checkout.Root, "config.example.toml"));

        var mentions =
            from page in pages
            from line in File.ReadLines(page)
            where version.IsMatch(line)
            select $"{Path.GetFileName(page)}: {line}";

        Assert.Empty(mentions);
    }

    [Theory]
    [InlineData(null, "")]
    [InlineData("0123456", " (0123456)")]
    public void The_version_text_includes_the_commit_of_the_build_if_it_is_known(
        string? commit, string end) =>
        Assert.Equal($"mesosmock {ProgramVersion.Text}{end}", ProgramBuild.Describe(commit));
}
