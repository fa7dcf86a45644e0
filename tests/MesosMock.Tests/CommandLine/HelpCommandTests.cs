using System.Text.RegularExpressions;
using MesosMock.Manual;

namespace MesosMock.Tests.CommandLine;

/// <summary>Tests <c>mesosmock help</c> and <c>completion</c>.</summary>
public sealed partial class HelpCommandTests
{
    [Fact]
    public async Task Help_for_the_word_maintenance_points_to_the_agents_maintenance_action()
    {
        var help = await InvokeAsync("help maintenance");

        Assert.Contains("help agents maintenance", help.Output);
    }

    [Fact]
    public async Task Every_page_for_users_is_listed_and_printed_as_plain_text()
    {
        var pages = PagesIn("docs").Except(PagesIn("docs/contributing")).ToArray();
        var list = await InvokeAsync("help");

        Assert.NotEmpty(pages);
        foreach (var topic in pages.Append("changelog"))
        {
            var page = await InvokeAsync($"help {topic}");

            Assert.Contains($"\n  {topic} ", list.Output);
            Assert.StartsWith(Topics.TitleOf(topic) + "\n===", page.Output);
            Assert.DoesNotMatch(@"<!--|```|\|---|\]\([\w./]+\.md", page.Output);
        }
    }

    [Fact]
    public async Task The_pages_for_contributors_are_no_help_topics()
    {
        string[] pages = [.. PagesIn("docs/contributing"), "contributing"];

        var list = await InvokeAsync("help");

        Assert.Contains("architecture", pages);
        Assert.All(pages, topic => Assert.Null(Topics.Read(topic)));
        Assert.DoesNotContain("contributors", list.Output);
        Assert.Equal(
            File.ReadAllText(Path.Combine(Checkout.Root, "README.md")), Topics.Read("readme"));
    }

    [Fact]
    public void Each_file_that_a_help_page_names_in_the_source_is_there()
    {
        string[] files =
        [
            .. from topic in Topics.Names
               from place in PlaceInSource().Matches(PageWriter.Write(Topics.Read(topic) ?? ""))
               select place.Groups["file"].Value,
        ];

        Assert.Contains("docs/contributing/EXPORTS.md", files);
        Assert.All(files, file => Assert.True(Path.Exists(Path.Combine(Checkout.Root, file))));
    }

    /// <summary>The pages of faults and lint rules have all that the program prints of them.
    /// </summary>
    [Fact]
    public void No_help_page_cites_an_issue_tracker() => Assert.Empty(
        Topics.Names.SelectMany(topic => TrackerNumber().Matches(Topics.Read(topic) ?? "")));

    [Fact]
    public async Task The_help_command_groups_its_topics_like_the_contents_page_of_the_manual()
    {
        var list = await InvokeAsync("help");

        Assert.Matches(
            "^.*\n\nFive pages for the console:\n"
                + "  readme .*\n  tutorial .*\n  concepts .*\n  console .*\n  healthy .*\n"
                + "\nTesting in CI:(?s).*\nAdvanced:.*\nReference:.*\n  changelog ",
            list.Output);
    }

    [Fact]
    public void Every_documented_help_topic_has_a_manual_page()
    {
        const string Documented = "changelog command-line concepts configuration "
            + "console containers control faults fidelity grade install limits lint performance "
            + "production readme samples scenarios testing "
            + "actions checks client-results clients control-api "
            + "dotnet explore failures keys real-tasks "
            + "scenario-files selectors stand-ins troubleshooting tutorial verdicts "
            + "healthy";

        Assert.All(Documented.Split(' '), topic => Assert.NotNull(Topics.Read(topic)));
    }

    [SampledTheory(2)]
    [InlineData("help docs/COMMAND_LINE.md", "The command line\n")]
    [InlineData("help docs/reference/COMMAND_LINE.md", "The command line\n")]
    [InlineData("help command line", "The command line\n")]
    [InlineData("help config init", "mesosmock config init")]
    [InlineData("help agents partition", "--return-after")]
    [InlineData("help update.duplicate", "copies=")]
    [InlineData("help task_rule", "configuration")]
    public async Task A_help_topic_can_be_a_manual_page_a_command_an_action_or_a_fault(
        string line, string expected)
    {
        var answer = await InvokeAsync(line);

        Assert.Equal((0, ""), (answer.Code, answer.Error));
        Assert.Contains(expected, answer.Output);
    }

    [Theory]
    [InlineData("help fualts", "did you mean \"faults\"?")]
    [InlineData("completion bsh", "did you mean \"bash\"?")]
    [InlineData("completion", "needs SHELL")]
    public async Task A_misspelt_help_topic_or_shell_name_gets_a_one_line_error_with_a_hint(
        string line, string expected)
    {
        var answer = await InvokeAsync(line);

        Assert.Equal(2, answer.Code);
        Assert.Contains(expected, Assert.Single(answer.Error.TrimEnd().Split('\n')));
    }

    [Fact]
    public void A_Markdown_manual_page_is_rendered_as_plain_text_for_a_terminal()
    {
        var text = PageWriter.Write(
            $"""
            ## Faults

            See [the *faults*](FAULTS.md#x), [all](docs/README.md) and `a|b`.

            ![The board, after `c`.](../pictures/board.svg)

            <!-- run by: Nobody -->

                mesosmock demo

            | key | meaning |
            |---|---|
            | `q` | quits |

            | key | meaning | undo |
            |---|---|---|
            | `k` | kills {new string('x', 70)} | no |
            """);

        Assert.Equal(
            $"""
            Faults
            ------
                See the faults (mesosmock help faults), all (mesosmock help) and `a|b`.

                Picture: The board, after `c`.

                    mesosmock demo

                key  meaning
                `q`  quits

                `k`
                    meaning: kills
                    {new string('x', 70)}
                    undo: no

            """,
            text);
    }

    [Theory]
    [InlineData("mesosmock con", "config console")]
    [InlineData("./mesosmock  config ex", "explain")]
    [InlineData("mesosmock demo --por", "--port --port-file")]
    [InlineData("mesosmock --theme d", "dark deuteranopia")]
    [InlineData("mesosmock --config ", "")]
    [InlineData("mesosmock help fau", "faults")]
    [InlineData("mesosmock completion ", "bash fish pwsh zsh")]
    [InlineData("mesosmock ctl --port 1 ti", "time")]
    [InlineData("mesosmock ctl fault add update.d", "update.duplicate")]
    [InlineData("mesosmock ctl fault add update.duplicate c", "copies=")]
    [InlineData("mesosmock ctl tasks force all FA", "FAILED")]
    [InlineData("mesosmock ctl wait x --t", "--timeout --token")]
    public async Task Shell_completion_suggests_words_for_a_partial_command_line(
        string line, string expected)
    {
        var answer = await CommandLineHarness.InvokeAsync(["completion", "bash", "--line", line]);

        Assert.Equal(expected, answer.Output.Replace('\n', ' ').Trim());
    }

    private static Task<CommandLineAnswer> InvokeAsync(string line) =>
        CommandLineHarness.InvokeAsync(line.Split(' '));

    private static IEnumerable<string> PagesIn(string folder) => Directory
        .GetFiles(Path.Combine(Checkout.Root, folder), "*.md", SearchOption.AllDirectories)
        .Select(Topics.NameOf);

    [GeneratedRegex(@"\((?<file>[^\s(]+)\s+in\s+the\s+source\)")]
    private static partial Regex PlaceInSource();

    [GeneratedRegex(@"\w/[\w.-]+#\d+\b(?!-)|\bMESOS-\d+")]
    private static partial Regex TrackerNumber();
}
