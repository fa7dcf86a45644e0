using MesosMock.Tests.Grading;
using MesosMock.Tests.Lint;

namespace MesosMock.Tests.Console;

/// <summary>Each wait says what it waits for, for how long, and which key ends it.</summary>
[Trait(Tier.Name, Tier.Verdicts)]
public sealed class StoryWaitTests
{
    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public void The_key_of_a_partitions_wait_ends_it()
    {
        var console = new PlayedConsole().Press("c").Wait(19);
        Assert.Matches(
            @"recovered so far; S\d returns in 0:41, or now if you press u", console.Screen);

        Assert.Contains("✓ pass", console.Press("u").Wait(12).Screen);
    }

    [Theory]
    [InlineData("agents partition agent({agent})", "S0 returns in 0:45, or now if you press F")]
    [InlineData(
        "agents partition agent({agent}) --detect 40s",
        "pending: S0 will be marked unreachable in 0:25; press F")]
    [InlineData("fault add update.duplicate --for 1m", "has not fired yet; press F to end it")]
    [InlineData("master failover --gap 30s", "a master leads in 0:15; press F to end it")]
    [InlineData("agents maintenance agent({agent}) --in 1m", "window begins in 0:45")]
    [InlineData("agents kill all", "and active; type :agents heal agent(S0) to end that")]
    public void A_wait_offers_no_undo_if_that_would_take_back_a_newer_action(
        string line, string wait)
    {
        var console = new PlayedConsole(120, 35);

        console.Run.Act(line, 15);
        console.Run.Act("break call(TEARDOWN)", 0);

        Assert.Contains(wait, console.Wait(0).Screen);
        Assert.DoesNotContain("press u", console.Screen);
    }

    [Theory]
    [InlineData("ratio set agent_killed=1")]
    [InlineData("ratio set agent_partitioned=1")]
    public void A_ratio_that_has_hit_nothing_says_when_it_draws(string line)
    {
        var console = new PlayedConsole();

        var story = console.Run.Act(line, 15);

        Assert.Contains("no task was hit yet; next draw in 0:45", console.Wait(0).Screen);
        Assert.Contains("no task was hit yet; next draw in 0:05", console.Wait(40).Screen);
        Assert.Equal("no task was hit yet", story.End);
    }

    [Fact]
    public void The_problem_of_another_story_does_not_hide_the_next_draw()
    {
        var run = new Stories.HandRun();
        run.Act("agents kill agent(S1) --detect 5m", 1);

        var story = run.Act("ratio set agent_killed=1", 15);

        Assert.Equal("no task was hit yet; next draw in 0:45", story.Summary);
    }

    [Fact]
    public void A_ratio_of_services_says_so_while_there_is_no_task()
    {
        var console = new BoardConsole(new(agents: 2, tasksEach: 0));

        console.Act("ratio set task_failed=0.5 --every 30s", 4);

        Assert.Contains("next draw in 0:26", console.Screen);
    }

    [Fact]
    public void An_update_on_its_way_does_not_shorten_the_countdown()
    {
        var linted = new LintedCluster(TestCluster.Options(), new());
        var mesos = linted.Test;
        var framework = mesos.Subscribe("shop");
        framework.Acknowledges = true;
        mesos.Advance(1);
        framework.Launch(framework.Offers.Last(), "web");
        mesos.Advance(20);
        framework.Acknowledges = false;

        mesos.Act("tasks force task(web) FAILED");
        var atOnce = mesos.Cluster.View.Stories[0].TimeLeft;
        linted.Pass(TimeSpan.FromSeconds(5), () => { });

        Assert.InRange(atOnce!.Value.TotalSeconds, 100, 130);
        Assert.InRange(mesos.Cluster.View.Stories[0].TimeLeft!.Value.TotalSeconds, 20, 30);
    }

    [Fact]
    public void The_wait_for_a_paused_process_names_its_key()
    {
        var console = new PlayedConsole(120, 35);
        var watch = console.Run.Cluster.Observers.Scheduler;
        watch.Update(SchedulerConsoleTests.Running with { State = SchedulerState.Paused });

        console.Run.Act("tasks force task({task}) FAILED", 0.1);

        Assert.Contains("process runs again; press F to end that", console.Wait(0).Screen);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public void The_calm_time_counts_down()
    {
        var console = new PlayedConsole().Press("f f").Wait(9);

        Assert.Matches(@"recovered in \d\.\d s; the verdict comes in 0:0[1-5]", console.Screen);
    }

    [Fact]
    public void A_read_only_console_offers_no_key_that_acts()
    {
        var console = new PlayedConsole();
        console.Terminal.App.Context.IsReadOnly = true;
        Assert.DoesNotContain("Break something", console.Wait(0).Screen);

        console.Run.Act("agents partition agent({agent})", 15);

        Assert.Matches(@"S0 returns in 0:45 +│", console.Wait(0).Screen);
    }

    [Fact]
    public void The_undo_is_offered_only_while_it_would_work()
    {
        var console = new PlayedConsole(120, 35).Press("c");
        Assert.Contains("u bring S0 back", Pass(console, 20));

        Assert.DoesNotContain("bring S0 back", Pass(console, 60));
    }

    [Theory]
    [InlineData(0, false)]
    [InlineData(20, true)]
    public void A_replay_is_offered_after_an_edit_only_for_a_failure_that_came_before_it(
        double secondsBefore, bool isOffered)
    {
        var console = new PlayedConsole(bug: Bug.IgnoresFailed);
        var run = console.Run;
        run.Cluster.Observers.Scheduler.Update(SchedulerConsoleTests.Running);
        run.Act("tasks force task({task}) FAILED", secondsBefore);
        run.Act("break event(OFFERS)", 0);
        run.Act("agents add", 2);
        run.Act($"messages drop {run.Cluster.View.HeldMessages[0].Number}", 0);
        run.Act("heal", 200);

        var refusal = new FreshClusterRequest().Replay(run.Cluster.View, story: null);

        Assert.Equal(isOffered, refusal is null);
        Assert.Equal(isOffered, console.Wait(0).Screen.Contains("to replay"));
    }

    [Fact]
    public async Task A_replay_names_each_of_its_waits()
    {
        var loaded = ScenarioReader.Read(
            "a.toml",
            """
            framework.replicas = 3
            cluster.like_mesos = true
            step = [
              { wait = 'count(task(state=RUNNING)) >= 3' },
              { after = '9s', do = 'agents partition agent(S0) --detect 1s --return-after 40s' },
              { expect = 'steady' },
            ]
            """,
            ScenarioOverrides.None);
        List<string?> waits = [];
        var runner = new SimulatedRunner(loaded.Scenario!.Server, new())
        {
            Watcher = progress => waits.Add(progress.Wait),
        };

        await runner.PlayAsync(loaded.Scenario, default);

        Assert.Matches(
            @"(?s)it waits until 3 tasks are RUNNING \(now 0\), at most \d:\d\d"
                + @".*the next step comes in 0:0\d"
                + @".*steady, at most \d:\d\d: work-.*must stay steady for 0:0\d"
                + @".*S0 returns in 0:1\d",
            string.Join('\n', waits));
    }

    private static string Pass(PlayedConsole console, double seconds)
    {
        console.Terminal.Time.Advance(TimeSpan.FromSeconds(seconds));
        return console.Wait(seconds).Wait(0).Screen;
    }
}
