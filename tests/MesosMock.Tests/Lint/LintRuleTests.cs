using System.Runtime.CompilerServices;
using System.Text.RegularExpressions;
using MesosMock.Observing.Lint;
using MesosMock.Tests.Transcripts;

namespace MesosMock.Tests.Lint;

/// <summary>
/// Each rule has a file beside this one, in which each paragraph is a <see cref="LintStory"/> with
/// its own cluster. A paragraph's first line states the expected result: <c># Fires: …</c> the
/// rule, <c># Spares: …</c> no finding at all, <c># Leaves to RULE: …</c> only that other rule.
/// <c>MESOSMOCK_REWRITE=1</c> regenerates the lines below the steps.
/// </summary>
public partial class LintRuleTests
{
    public static TheoryData<string> Rules => [.. LintCatalogue.All.Select(rule => rule.Id)];

    [Fact]
    public void A_wait_may_name_each_rule_and_no_other() =>
        Assert.Equal(LintCatalogue.All.Select(rule => rule.Id), LintRuleIds.All);

    [Theory]
    [MemberData(nameof(Rules))]
    public void Each_lint_rule_fires_on_violations_and_not_on_similar_valid_cases(string rule)
    {
        var played = StoriesOf(rule).Select(story => Play(story, new())).ToArray();

        Golden.Verify(
            Path.Combine("..", "Lint", FileOf(rule)),
            string.Join("\n\n", played.Select(one => one.Text)) + "\n");
        Assert.All(played.Select(one => (Title: one.Text.Split('\n')[0], one.Story)), one =>
        {
            var found = one.Story.Findings.Select(finding => finding.Rule).Distinct();
            var title = Title().Match(one.Title);
            Assert.True(title.Success, $"\"{one.Title}\" does not say what must come of it");
            if (title.Groups["fires"].Success)
            {
                Assert.Contains(rule, found);
                return;
            }

            Assert.DoesNotContain(rule, found);
            Assert.Equal(title.Groups["other"].Value, string.Join(' ', found));
        });
        Assert.All(played, one => Assert.DoesNotMatch(FindingTextTests.PrintedRecord, one.Text));
        Assert.Contains(played, one => one.Text.StartsWith("# Fires: ", StringComparison.Ordinal));
        Assert.Contains(played, one => one.Text.StartsWith("# Spares: ", StringComparison.Ordinal));
    }

    [SampledTheory(4)]
    [MemberData(nameof(Rules))]
    public void Without_time_limits_a_rule_fires_only_if_it_does_not_depend_on_time(string rule)
    {
        const string TurnOff = "\n> ctl expect set timeout=never";
        var firing = StoriesOf(rule).Where(story => Title().Match(story).Groups["fires"].Success);

        var findings = firing
            .Select(text => text.Insert(text.IndexOf("\n> ", StringComparison.Ordinal), TurnOff))
            .SelectMany(story => Play(story, new()).Story.Findings);

        var dependsOnTime = LintCatalogue.All.Single(info => info.Id == rule).DependsOnTime;
        Assert.Equal(!dependsOnTime, findings.Any(finding => finding.Rule == rule));
    }

    [Theory]
    [Trait(Tier.Name, Tier.Fuzz)]
    [MemberData(nameof(Rules))]
    public void The_linter_changes_neither_the_output_nor_the_journal_of_a_cluster(string rule) =>
        Assert.All(StoriesOf(rule), story =>
        {
            var watched = Play(story, new()).Story.Cluster;
            var alone = Play(story, null).Story.Cluster;

            Assert.Equal(alone.Test.Effects.Select(TextOf), watched.Test.Effects.Select(TextOf));
            Assert.Equal(alone.Journal.Entries, watched.Journal.Entries);
        });

    [Fact]
    public void Each_golden_file_of_the_lint_tests_belongs_to_a_lint_rule() => Assert.Equal(
        LintCatalogue.All.Select(rule => FileOf(rule.Id)).Order(),
        Directory.GetFiles(Folder(), "*.txt").Select(path => Path.GetFileName(path)).Order());

    private static (LintStory Story, string Text) Play(string told, LintOptions? lint)
    {
        var lines = told.Split('\n');
        var with = lines.FirstOrDefault(
            line => line.StartsWith(TranscriptOptions.Start, StringComparison.Ordinal));
        var story = new LintStory(with ?? "", lint);
        return (story, string.Join('\n', lines.SelectMany(IEnumerable<string> (line) => line switch
        {
            ['>', ' ', .. var steps] => [line, .. story.Do(steps)],
            ['#', ..] => [line],
            _ => [],
        })));
    }

    private static string TextOf(Effect effect) => effect is Effect.Send send
        ? $"{send.StreamId} {TestCluster.Json(send.Event)}"
        : $"{effect.GetType().Name} {TranscriptLines.Of(effect, id => id)}";

    private static string[] StoriesOf(string rule) =>
        File.ReadAllText(Path.Combine(Folder(), FileOf(rule))).ReplaceLineEndings("\n")
            .TrimEnd('\n').Split("\n\n");

    private static string FileOf(string rule) => $"{rule.ToLowerInvariant()}.txt";

    private static string Folder([CallerFilePath] string path = "") => Path.GetDirectoryName(path)!;

    [GeneratedRegex("^# (?:(?<fires>Fires)|Spares|Leaves to (?<other>[A-Z-]+)): ")]
    private static partial Regex Title();
}
