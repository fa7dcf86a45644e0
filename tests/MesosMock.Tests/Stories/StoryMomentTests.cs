using MesosMock.Tests.Grading;
using static MesosMock.Tests.Stories.PlacingDesign;

namespace MesosMock.Tests.Stories;

/// <summary>An export strikes at the moment of its story, whatever the action is.</summary>
[Trait(Tier.Name, Tier.Verdicts)]
public sealed class StoryMomentTests
{
    private const string SlowStart = "[cluster.emulation.task_state]\ndelay_task_starting = '8s'";

    private static StoryMoment MomentOf(int staging, int running) =>
        new(staging, Starting: 0, running, IsAcknowledged: true) { Framework = "flawed" };

    private static readonly string[] Lines =
    [
        "master failover", "frameworks disconnect all",
        "agents partition agent:{agent}", "tasks force task({task}) FAILED",
        "fault add conn.reset",
    ];

    public static TheoryData<string, int, string> Stories
    {
        get
        {
            var stories = new TheoryData<string, int, string>();
            foreach (var line in Lines)
            {
                stories.Add(line, 0, "");
                stories.Add(line, 3, "");
                stories.Add(line, 3, "expect set replicas=3");
            }

            return stories;
        }
    }

    [SampledTheory(3)]
    [MemberData(nameof(Stories))]
    [Trait(Tier.Name, Tier.Fast)]
    public async Task An_export_strikes_while_the_tasks_start_if_its_story_did(
        string line, int services, string stated)
    {
        var design = DesignOf(services);
        var run = Start(design, SlowStart, stated, seconds: 4);

        var story = run.Act(line, 5);

        Assert.Equal(MomentOf(staging: 3, running: 0), story.Moment);
        var again = await ReplayAsync(run.Export(story.Sequence), design);
        Assert.Equal(0, again.Running);
        Assert.InRange(again.Staging, services == 0 && line.Contains('{') ? 1 : 3, 3);
    }

    [Theory]
    [MemberData(nameof(Stories))]
    public async Task An_export_waits_for_the_acknowledgements_that_its_story_had_behind_it(
        string line, int services, string stated)
    {
        var design = DesignOf(services) with { AcknowledgesAfter = 1 };
        var run = Start(design, tables: "", stated, seconds: 6);

        var story = run.Act(line, 5);

        Assert.Equal(MomentOf(staging: 0, running: 3), story.Moment);
        Assert.Equal(story.Moment, await ReplayAsync(run.Export(story.Sequence), design));
    }

    [Fact]
    public async Task An_export_strikes_amid_acknowledgements_if_its_story_did()
    {
        var design = DesignOf(services: 0) with { AcknowledgesAfter = 3 };
        var run = Start(design, tables: "", stated: "", seconds: 0);
        run.AwaitRunningTask();

        var story = run.Act("master failover", 5);

        Assert.False((await ReplayAsync(run.Export(story.Sequence), design)).IsAcknowledged);
    }

    [Fact]
    public void An_export_waits_for_at_most_two_jobs_that_start_beside_steady_services()
    {
        var design = new PlacingDesign(Placing.AllAtOnce, Services: 3, Stages: [Endless]);
        var run = Start(design, SlowStart, stated: "", seconds: 33);

        var story = run.Act("master failover", 5);

        Assert.Equal(MomentOf(staging: 3, running: 3), story.Moment);
        Assert.Contains("count(task(state=STAGING)) >= 2 ", run.Export(story.Sequence));
    }

    [Fact]
    public async Task An_export_cannot_pass_if_its_moment_never_comes()
    {
        var run = Start(DesignOf(services: 3), SlowStart, stated: "", seconds: 4);
        var story = run.Act("master failover", 5);

        var fewer = DesignOf(services: 2).ToTraits(PlacingFlaw.None, 1);
        var result = await HandRun.PlayAsync(run.Export(story.Sequence), fewer);

        Assert.Equal(Verdict.Unclear, result.Verdict);
        Assert.Contains("state=STAGING", LiveReplay.Conclude(result).Sentence);
    }

    [Theory]
    [InlineData("tasks force task(work-1) FAILED", "")]
    [InlineData("agents kill task(work-1) --detect 1s", ", together = 1")]
    [Trait(Tier.Name, Tier.Fast)]
    public void The_export_of_one_failure_has_only_the_action_between_two_waits(
        string line, string keys)
    {
        var run = new HandRun(new FrameworkTraits { ForgottenWork = "work-1" }, agents: 4);
        run.Act(line, 130);

        var steps = run.ExportFailed().Split('\n').Where(text => text.StartsWith("  {"));

        Assert.Collection(
            steps,
            step => Assert.Contains("lint(error)", step),
            step => Assert.StartsWith("  { wait = \"steady\"", step),
            step => Assert.Equal($"  {{ when = \"acknowledged\", do = \"{line}\"{keys} }},", step),
            step => Assert.EndsWith(" expect = \"steady\" },", step));
    }

    [Theory]
    [InlineData("", "fail 30% of tasks")]
    [InlineData("master failover", "fail 30% of tasks and 1 more action")]
    public async Task A_replay_of_all_actions_has_the_heading_of_its_stories(
        string further, string heading)
    {
        var run = new HandRun();
        run.Act("ratio set task_failed=0.3 --every 10s", 25);
        if (further is not "")
        {
            run.Act(further, 40);
        }

        var request = new FreshClusterRequest();
        Assert.Null(request.Replay(run.Cluster.View, story: null));
        var played = (await request.Asked)!;
        var scenario = LiveReplay.Prepare(played, isSupervised: false);
        var fresh = new SimulatedRunner(scenario.Server, new());
        await fresh.PlayAsync(scenario, default);

        var replay = new CheckRun(new(CheckEntry.ReplayId, played.Title), "flawed");
        var story = CheckStory.Of(replay, fresh.Cluster.View.Stories);
        Assert.Equal($"replay of {heading}", story?.Title);
    }

    private static PlacingDesign DesignOf(int services) =>
        new(Placing.AllAtOnce, services, Stages: services == 0 ? [6] : []);

    private static HandRun Start(PlacingDesign design, string tables, string stated, double seconds)
    {
        var run = new HandRun(design.ToTraits(PlacingFlaw.None, 1), OptionsOf("20s", tables), 0);
        if (stated is not "")
        {
            run.Act(stated, 0);
        }

        run.Wait(seconds);
        return run;
    }

    /// <returns>Where the framework stood at the export's first action.</returns>
    private static async Task<StoryMoment> ReplayAsync(string text, PlacingDesign design)
    {
        var scenario = ScenarioReader.Read("a.toml", text, ScenarioOverrides.None).Scenario!;
        var runner = new SimulatedRunner(scenario.Server, design.ToTraits(PlacingFlaw.None, 2));
        await runner.PlayAsync(scenario, default);
        return Assert.IsType<StoryMoment>(runner.Cluster.View.Stories[0].Moment);
    }
}
