using MesosMock.Tests.Judging;
using MesosMock.Tests.Stories;

namespace MesosMock.Tests.Combinations;

/// <summary>A replacement that differs in any field of the wire schema never passes, whoever asks.
/// The oracle is the change that the test has made.</summary>
[LongTests]
public sealed class FieldLawTests
{
    private const string Cluster = """
        realistic = true
        master.heartbeat_interval = '3s'
        agents = [{ count = 4, resources = 'cpus:64;mem:65536;disk:65536;ports:[31000-40000]' }]
        lint.ignore = ['OFFER-DECLINE-LOOP']
        [framework]
        timeout = '40s'
        """;

    public static TheoryData<Template, string> Harms
    {
        get
        {
            TheoryData<Template, string> harms = [];
            foreach (var template in Enum.GetValues<Template>())
            {
                // The master fills in the type of a health check.
                FieldChange.ListAll(new ShardedDesign(template).InfoOf(shard: 0, launch: 0))
                    .FindAll(change => change.Title != "drop health_check.type")
                    .ForEach(change => harms.Add(template, change.Title));
            }

            return harms;
        }
    }

    [SampledTheory(2, VerdictCases = 60, WithBug = "drop container")]
    [MemberData(nameof(Harms))]
    public void No_changed_field_passes(Template template, string harm)
    {
        var story = Play(new(template, Harm: harm), victim: 0);

        Assert.True(story.Verdict is Verdict.Unclear or Verdict.Fail, story.End);
        Assert.Null(story.Judgement?.Doubt);
    }

    /// <summary>The judge first reads 64 tasks of an app, and knows the ids of 5,000.</summary>
    [SampledTheory(2)]
    [InlineData(Template.Docker, 3, null)]
    [InlineData(Template.Docker, 3, "swap command")]
    [InlineData(Template.Docker, 2, "swap labels")]
    [InlineData(Template.Docker, 1, null)]
    [InlineData(Template.Docker, 1, "change resources[1].scalar.value")]
    [InlineData(Template.Docker, 64, null)]
    [InlineData(Template.Docker, 64, "swap command")]
    [InlineData(Template.Docker, 70, null)]
    [InlineData(Template.Docker, 70, "swap command")]
    [InlineData(Template.Docker, 5_100, null)]
    [InlineData(Template.Docker, 5_100, "swap command")]
    [InlineData(Template.Executor, 1, null)]
    [InlineData(Template.Executor, 3, "swap data")]
    [InlineData(Template.Volume, 3, "swap command")]
    public void An_app_of_any_size_passes_only_with_its_own_values(
        Template template, int replicas, string? harm)
    {
        var story = Play(new(template, replicas, harm), victim: replicas / 2);

        Assert.True(story.Verdict == (harm is null ? Verdict.Pass : Verdict.Unclear), story.End);
    }

    [SampledTheory(1, VerdictCases = 2, WithBug = "Unclear")]
    [InlineData(Template.Docker, "change resources[1].scalar.value", "Unclear")]
    [InlineData(Template.Docker, "swap labels", "Unclear")]
    [InlineData(Template.Docker, null, "Pass")]
    [InlineData(Template.Executor, "change executor.command.value", "Unclear")]
    [InlineData(Template.Executor, null, "Pass")]
    [InlineData(Template.Volume,
        "change resources[1].reservation.labels.labels[0].value", "Unclear")]
    [InlineData(Template.Volume, "change resources[2].disk.persistence.id", "Unclear")]
    [InlineData(Template.Volume, null, "Pass")]
    public async Task A_story_its_export_a_scenario_a_check_and_both_waits_agree(
        Template template, string? harm, string expected)
    {
        var row = RowOf(new(template, Harm: harm), expected);

        var (judgements, export) = await AgreementTests.JudgeInAllWaysAsync(row);

        var verdicts = string.Join(' ', judgements.Select(judgement => judgement.Verdict));
        Assert.True(judgements.All(one => $"{one.Verdict}" == expected), $"{verdicts}\n{export}");
    }

    [Theory]
    [InlineData("change resources[1].scalar.value", "has resources[mem] = 8, not 4")]
    [InlineData("drop resources[0]", "has no resources[cpus] any more")]
    [InlineData("swap command", "has the command.environment[SHARD] of shop")]
    [InlineData("drop health_check", "has no health_check any more")]
    public void A_verdict_names_the_field(string harm, string expected) =>
        Assert.Contains(expected, Play(new(Template.Docker, Harm: harm), victim: 0).End);

    private static AgreementTests.Row RowOf(ShardedDesign design, string expected = "") =>
        new(default, AgreementTests.Fail, expected, Cluster) { Design = design.Traits };

    private static ActionStory Play(ShardedDesign design, int victim)
    {
        var run = new HandRun(design.Traits, RowOf(design).Options, seconds: 15);
        var story = run.Act($"tasks force task:{JobDesign.UuidOf(victim)} FAILED", 1);
        for (var i = 0; i < 20 && story.ShownVerdict == Verdict.Open; i++)
        {
            story = run.Wait(3);
        }

        return story;
    }
}
