using MesosMock.Tests.Stories;

namespace MesosMock.Tests.Console;

/// <summary>The demo's console screen can be understood without an explanation.</summary>
[Trait(Tier.Name, Tier.Verdicts)]
public sealed class LiveDemoTests
{
    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public void Tasks_stay_on_the_console_board_while_a_new_master_does_not_know_them()
    {
        var console = new PlayedConsole(120, 35);

        var during = console.Press("m f").Wait(1).Screen;
        var after = console.Wait(30).Screen;

        Assert.Contains("3 tasks run, unknown to the master (flawed)", during);
        Assert.Matches("● work-0.1 .*● work-1.2 .*● work-2.3", during);
        Assert.Contains("3 agents · 3 tasks running", during);
        Assert.DoesNotContain("unknown", after);
    }

    [Fact]
    public void A_task_that_ends_during_a_master_failover_no_longer_counts_as_running()
    {
        var cluster = new TestCluster(TestCluster.Options());
        var framework = cluster.Subscribe();
        cluster.Advance(1);
        framework.Launch(framework.Offers.First(), "job");
        cluster.Advance(1);
        cluster.Act("master failover --gap 5m");
        cluster.Advance(1);
        Assert.Equal(1, cluster.Cluster.View.UnknownTaskCount);

        cluster.Advance(60);

        Assert.Equal(0, cluster.Cluster.View.UnknownTaskCount);
    }

    [Theory]
    [InlineData("master failover", "fail the master over")]
    [InlineData("agents kill agent(S1)", "kill agent S1")]
    [InlineData("agents restart all --down 9s", "restart 3 agents, downtime 9s")]
    [InlineData("tasks force task({task}) failed", "fail task work-0.1")]
    [InlineData("tasks crash-loop task({task})", "crash-loop task work-0.1")]
    [InlineData("frameworks silence all", "silence the connection of framework flawed")]
    [InlineData("fault add kill.lost", "add fault kill.lost")]
    public void The_headline_of_a_console_story_says_which_action_the_user_took(
        string line, string title)
    {
        var console = new PlayedConsole(120, 35);

        var story = console.Run.Act(line, 1);

        Assert.Equal(title, StoryChoice.Of(story).Title);
        Assert.Contains($" {title} ", console.Wait(0).Screen);
        Assert.Contains($" {title} ", console.Press("W Enter").Screen);
    }

    [Fact]
    public void A_console_story_gives_the_task_count_and_state_before_the_task_ids()
    {
        var run = new HandRun();

        var story = run.Act("tasks force all FAILED", 4);

        Assert.StartsWith("told flawed: 3 tasks FAILED: work-", story.Steps[0].Text);
        Assert.StartsWith("flawed launched 3 tasks", story.Steps[1].Text);
        Assert.Matches(
            @"^0 of 3 running after 4 s; the others have yet to start, such as work-.* \(STARTING",
            story.End);
    }

    [Fact]
    public void Agents_that_are_away_are_counted() => Assert.EndsWith(
        "2 agents have yet to return", new HandRun().Act("agents partition agent(S0,S1)", 30).End);

    [Fact]
    public void A_failure_ratio_set_with_the_R_key_stays_periodic_after_it_is_edited()
    {
        var console = new PlayedConsole(120, 35).Press("R 3 0 Enter").Wait(25);
        Assert.Contains("failing 30% of tasks every 10s", console.Screen);
        Assert.Matches("so far 3 tasks hit, [1-3] recovered", console.Screen);

        console.Press("6 Right");

        Assert.Equal("ratio set task_failed=0.31", console.Lines[^1]);
    }

    [Theory]
    [InlineData("conn.silent", 3, 1)]
    [InlineData("conn.silent", 10, 0)] // the framework has subscribed again
    [InlineData("conn.reset", 10, 0)]
    [InlineData("conn.reset --every 1m", 70, 1)]
    [Trait(Tier.Name, Tier.Fast)]
    public void A_fault_is_shown_as_active_until_it_expires(string fault, int seconds, int count)
    {
        var run = new HandRun();

        run.Act($"fault add {fault}", seconds);

        Assert.Equal(count, run.Cluster.View.ActiveChanges.Count);
    }

    [Fact]
    public void Console_undo_explains_why_a_forced_task_state_cannot_be_undone()
    {
        var console = new PlayedConsole(160, 35);
        console.Run.Act("tasks force task({task}) FAILED", 1);

        Assert.Contains("cannot be undone: the update was sent", console.Press("u").Screen);
    }

    [Fact]
    public void The_exit_summary_of_the_mock_counts_the_control_actions()
    {
        var run = new HandRun();

        run.Act("agents kill all", 1);

        Assert.Contains("; 1 action; ", RunSummary.Describe(TimeSpan.Zero, run.Cluster.Summary));
    }

    [Theory]
    [InlineData(10080, "7 days")]
    [InlineData(1440, "24 h")]
    [InlineData(150, "150 min")]
    public void A_long_duration_is_shown_in_a_larger_unit(int minutes, string text) =>
        Assert.Equal(text, SpanText.Exact(TimeSpan.FromMinutes(minutes)));
}
