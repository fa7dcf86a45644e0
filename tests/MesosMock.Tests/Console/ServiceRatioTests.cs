using MesosMock.Tests.Grading;

namespace MesosMock.Tests.Console;

/// <summary>A ratio from the Ratios pane hits services as the board's key does.</summary>
[Trait(Tier.Name, Tier.Verdicts)]
public sealed class ServiceRatioTests
{
    [SampledTheory(2)]
    [InlineData("R 1 0 0 Enter")]
    [InlineData("6 Enter 1 0 0 Enter")]
    [InlineData("6 Shift-Right Shift-Right Shift-Right Right")]
    [InlineData("6 x o")]
    [InlineData("6 x p s")]
    [InlineData("6 Down Enter 1 0 0 Enter")]
    [Trait(Tier.Name, Tier.Fast)]
    public void Each_way_to_set_a_ratio_hits_services(string keys)
    {
        var console = new PlayedConsole().Press(keys).Wait(60);

        Assert.DoesNotContain("--every", console.Lines[^1]);
        Assert.Contains(console.Run.Stories, story => story.TasksHit > 0);
    }

    [Fact]
    public void A_ratio_whose_interval_the_user_has_deleted_keeps_sparing_services()
    {
        var console = new PlayedConsole().Press("6 Enter 5 Tab Tab Backspace Enter Right");

        Assert.Equal(
            [
                "ratio set task_failed=0.05 --every never",
                "ratio set task_failed=0.06 --every never",
            ],
            console.Lines);
        Assert.Matches("FAILED +6% .* jobs ", console.Screen);
    }

    [Fact]
    public void The_file_s_ratio_of_TASK_DROPPED_typed_again_hits_the_running_services()
    {
        var cluster = TestCluster.Options(3).KeepingTasksRunning();
        var configured = cluster with
        {
            TaskState = cluster.TaskState with { RatioTaskDropped = 0.5 },
        };
        var console = new PlayedConsole(
            run: new(new(Bug.None), new MasterServerOptions { Cluster = configured }));

        console.Press("6 Down Enter 5 0 Enter").Wait(5);

        Assert.Equal("ratio set task_dropped=0.5 --every 10s", console.Lines[^1]);
        Assert.NotEqual(0, console.Run.Stories[^1].TasksHit);
    }

    [Theory]
    [InlineData(
        "5 s", "fail: running services once, jobs for the next 5s", "for 5s (services", 3)]
    [InlineData(
        "1 0 s", "fail: running services once, jobs for the next 10s", "for 10s (services", 3)]
    [InlineData("1 5 s", "fail, every 10s for 15s", "for 15s", 6)]
    public void A_ratio_says_how_often_it_hits(string time, string answer, string title, int hits)
    {
        var console = new PlayedConsole().Press($"R 1 0 0 Tab {time} Enter");

        Assert.Contains($"100% of tasks {answer} (was 0%)", console.Screen);
        Assert.Contains($"fail 100% of tasks {title}", console.Screen);
        Assert.Equal(hits, console.Wait(40).Run.Stories[^1].TasksHit);
    }

    [Fact]
    public void An_arrow_keeps_a_typed_interval()
    {
        var console = new PlayedConsole().Press("6 Enter 5 Tab Tab 3 s Enter Right");

        Assert.Equal("ratio set task_failed=0.06 --every 3s", console.Lines[^1]);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public void The_pane_says_that_the_ratio_of_a_line_hits_services()
    {
        var console = new PlayedConsole();

        console.Run.Act("ratio set task_failed=0.2", 30);

        Assert.NotEqual(0, console.Run.Stories[0].TasksHit);
        Assert.Matches("FAILED +20% .* all tasks, every 10s", console.Wait(0).Press("6").Screen);
    }

    [Theory]
    [InlineData("6")]
    [InlineData("c 6 Enter 3 0 Enter")]
    public void At_80x24_the_ratios_of_tasks_and_of_agents_show_together(string keys)
    {
        var screen = new PlayedConsole().Press(keys).Screen;

        Assert.All(RatioRow.First, row => Assert.Matches($@"{row.Name} +\d+% ", screen));
    }
}
