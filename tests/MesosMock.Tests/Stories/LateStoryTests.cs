using MesosMock.Tests.Grading;

namespace MesosMock.Tests.Stories;

/// <summary>A replay plays its story, and not the time before it.</summary>
public sealed class LateStoryTests
{
    private const string Ratio = "ratio set task_failed=0.2 --every 30s";
    private const string Failure = "tasks force task:work-1 FAILED";

    [SampledTheory(0, VerdictCases = 3)]
    [InlineData(Ratio)]
    [InlineData("ratio set task_failed=0.0001 --every 30s")]
    [InlineData("ratio set task_dropped=0.01")]
    [InlineData("ratio set agent_restarted=0.3")]
    [InlineData("ratio set agent_partitioned=0.2")]
    [InlineData("fault add agent.partition-return --every 2m")]
    [InlineData("fault add update.duplicate")]
    [InlineData("agents partition task:work-0")]
    [InlineData("agents partition task:work-0 --return-after 19m")]
    [InlineData("agents drain task:work-0")]
    public async Task A_late_story_is_replayed_without_the_time_before_it(string earlier)
    {
        var run = new HandRun(new FrameworkTraits(), agents: 6);
        run.Act(earlier, 1200);
        AwaitCalm(run);
        var story = run.Act(Failure, 20);

        var scenario = Write(run, story.Sequence);
        var result = await HandRun.PlayAsync(scenario.Text, Bug.None);

        var needed = earlier.Contains("--return-after 19m") ? 22 : 1.5;
        Assert.True(result.Verdict == Verdict.Pass, $"{result.Verdict}\n{scenario.Text}");
        Assert.True(result.Duration.TotalMinutes < needed, $"{result.Duration}\n{scenario.Text}");
        Assert.InRange((result.Duration - scenario.Duration).TotalSeconds, -60, 60);
    }

    [Fact]
    public void A_passed_story_is_exported_without_the_random_failures_before_and_after_it()
    {
        var run = new HandRun();
        run.Act(Ratio, 200);
        AwaitCalm(run);
        var story = run.Act(Failure, 200);

        var text = run.Export(story.Sequence);

        Assert.Contains(run.Stories[0].Hits, hit => hit.Time > story.Time);
        Assert.Single(text.Split('\n'), line => line.Contains("do = "));
    }

    [Fact]
    [Trait(Tier.Name, Tier.Verdicts)]
    public async Task A_late_story_under_a_ratio_shows_its_bug_without_the_failures_of_other_work()
    {
        var isBroken = false;
        var run = new HandRun(new FrameworkTraits { Forgets = _ => isBroken });
        run.Act(Ratio, 300);
        AwaitCalm(run);
        isBroken = true;
        run.Act(Failure, 1);
        isBroken = false;
        var story = run.Wait(18);

        var scenario = Write(run, story.Sequence);

        Assert.EndsWith(" (without other random failures)", scenario.What);
        Assert.DoesNotContain("do = \"ratio", scenario.Text);
        Assert.DoesNotMatch(@"do = ""tasks force task\(work-[02]", scenario.Text);
        var failures = run.Stories.SelectMany(one => one.Told)
            .Count(told => told.Replica == story.Told[0].Replica);
        var forgetful = new FrameworkTraits { FailuresMax = failures };
        Assert.Equal(Verdict.Fail, (await HandRun.PlayAsync(scenario.Text, forgetful)).Verdict);
        Assert.Equal(Verdict.Pass, (await HandRun.PlayAsync(scenario.Text, Bug.None)).Verdict);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Verdicts)]
    public async Task A_failed_story_keeps_the_random_failures_of_its_own_work()
    {
        var traits = new FrameworkTraits { FailuresMax = 2 };
        var run = new HandRun(traits);
        var ratio = run.Act("ratio set task_failed=0.1 --every 30s", 0);
        while (ratio.Told is [])
        {
            ratio = run.Wait(1);
        }

        run.Wait(15);
        var name = ratio.Hits[0].Facts.Tasks[0].Name;
        var story = run.Act($"tasks force task:{name} FAILED", 18);

        var text = run.Export(story.Sequence);

        Assert.Equal(Verdict.Fail, (await HandRun.PlayAsync(text, traits)).Verdict);
        Assert.Equal(Verdict.Pass, (await HandRun.PlayAsync(text, Bug.None)).Verdict);
    }

    [Fact]
    public void A_replay_of_all_actions_says_beforehand_how_long_its_pauses_take()
    {
        var console = new PlayedConsole();
        console.Run.Act(Failure, 290);
        console.Run.Act(Failure, 20);

        console.Wait(0).Press(".");

        Assert.Contains("The replay takes about 5 min.", console.Screen);
        Assert.Contains("# It takes about 5 min.", console.Run.Export());
    }

    [Fact]
    public void The_console_asks_before_a_long_replay_of_a_story()
    {
        var console = new PlayedConsole();
        console.Run.Act("agents partition task:work-0 --return-after 4m", 180);
        console.Run.Act(Failure, 90);

        console.Wait(0).Press("W .");

        Assert.Empty(console.Lines);
        Assert.Matches(@"The replay takes about [34] min\.", console.Screen);
        Assert.StartsWith("scheduler replay ", Assert.Single(console.Press("Enter").Lines));
    }

    private static ScenarioText Write(HandRun run, long story)
    {
        ScenarioSource source = new("a.toml", run.Cluster.View, new HashSet<long>());
        return Assert.IsType<ScenarioText>(
            ScenarioWriter.Write(source with { Story = story }).Scenario);
    }

    /// <summary>Waits until the framework has run all its tasks for some seconds.</summary>
    private static void AwaitCalm(HandRun run)
    {
        for (var calm = 0; calm < 3;)
        {
            run.Wait(1);
            calm = run.Cluster.View.Frameworks[0].RunningTasks == 3 ? calm + 1 : 0;
            Assert.True(run.Runner.Now < TimeSpan.FromHours(1), "the framework is never calm");
        }
    }
}
