using MesosMock.Tests.Grading;
using MesosMock.Tests.Stories;

namespace MesosMock.Tests.Console;

/// <summary>How verdicts stay in sight: in the header, in the panel, and in the table.</summary>
[Trait(Tier.Name, Tier.Verdicts)]
public sealed class VerdictListTests
{
    private const string Fail = "tasks force task({task}) FAILED";
    private const string Lose = "tasks force task({task}) LOST";
    private const string Pinned = "(?s)press W for all.*earlier: +✖ fail: 1 task still missing";

    [Fact]
    public void A_failure_stays_in_the_panel_behind_later_passes_until_it_is_opened()
    {
        var console = FailAndPass(passes: 6);

        Assert.Matches(Pinned, console.Screen);
        Assert.Matches(Pinned, console.Press("4").Screen);
        Assert.Contains("6 passed, 1 failed", console.Screen.Split('\n')[0]);
        Assert.Matches(Pinned, console.Press("1 W Esc").Screen);

        Assert.DoesNotContain("✖ fail", console.Press("W End Enter Esc Esc").Screen);
        Assert.Contains("6 passed, 1 failed", console.Screen.Split('\n')[0]);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public void A_pass_folds_to_one_row_once_there_was_time_to_read_it()
    {
        var console = new PlayedConsole();
        console.Run.Act(Fail, 15);

        Assert.Contains("told flawed", console.Wait(0).Screen);
        Assert.DoesNotContain("told flawed", console.Wait(20).Screen);
        Assert.Matches(@"✓ pass: recovered, 3 of 3 running · fail task", console.Screen);
    }

    [Fact]
    public void Healing_all_gets_no_verdict_and_hides_none()
    {
        var console = FailAndPass(passes: 0).Press("!").Wait(30);

        Assert.Contains(console.Run.Stories, story => story.IsHeal);
        Assert.Contains("✖ fail: 1 task still missing", console.Screen);
        Assert.DoesNotMatch("1 passed|· undo all", console.Screen);
        Assert.DoesNotContain("undo all failures", console.Press("W").Screen);
    }

    [Theory]
    [InlineData(CheckState.Playing, true)]
    [InlineData(CheckState.Unclear, true)]
    [InlineData(CheckState.Pass, false)]
    public async Task A_failure_outlives_its_cluster_until_its_replay_has_passed(
        object state, bool staysInSight)
    {
        var failed = FailAndPass(passes: 0);
        failed.Run.Act(Fail, 140);
        var verdicts = failed.Wait(0).Terminal.App.Context.Verdicts;
        var (first, second) = (failed.Run.Stories[0], failed.Run.Stories[1]);
        var request = new FreshClusterRequest();
        Assert.Null(request.Replay(failed.Run.Cluster.View, first.Sequence));
        var fresh = new HandRun().Cluster;
        fresh.Observers.Scheduler.Update(SchedulerConsoleTests.Running);
        fresh.Observers.Scheduler.Played = await request.Asked;
        var replay = new CheckRun(new(CheckEntry.ReplayId, first.Title), "flawed");

        verdicts.Update(fresh.View, [replay with { State = (CheckState)state }]);

        var unopened = verdicts.Unopened.Select(entry => entry.Story?.Id).ToList();
        Assert.Equal(staysInSight, unopened.Contains(first.Id));
        Assert.Contains(second.Id, unopened);
    }

    [Fact]
    public void The_table_compares_two_outages_and_opens_the_steps_of_one()
    {
        var console = new PlayedConsole(agents: 5);
        console.Run.Act("agents kill agent({agent})", 30);
        console.Run.Act("tasks force all FAILED", 30);

        var table = console.Wait(0).Press("W").Screen;

        Assert.Matches("ACTION +VERDICT +TASKS HIT +RECOVERED IN", table);
        Assert.Matches(@"fail 3 tasks +✓ pass +3 +\d+\.\d s", table);
        Assert.Matches(@"kill agent S0 +✓ pass +1 +\d+\.\d s", table);
        Assert.Contains("S0 is marked unreachable", console.Press("Down Enter").Screen);
        Assert.Contains("TASKS HIT", console.Press("Esc").Screen);
    }

    [Fact]
    public void A_story_names_those_that_it_overlaps_with_by_their_titles()
    {
        var console = new PlayedConsole(120, 35);
        console.Run.Act("agents kill agent(S1)", 0);
        console.Run.Act(Fail, 30);

        Assert.DoesNotContain("#", console.Wait(0).Press("W").Screen);
        Assert.Contains("overlaps with \"kill agent S1\"", console.Press("Enter").Screen);
    }

    [Fact]
    public void The_time_to_recover_is_that_of_a_storys_own_tasks()
    {
        var run = new HandRun(new FrameworkTraits { ForgottenWork = "work-1" });

        run.Act("tasks force task(work-0) FAILED", 0);
        run.Act("tasks force task(work-1) FAILED", 60);

        Assert.InRange(run.Stories[0].TimeToRecover.GetValueOrDefault().TotalSeconds, 1, 10);
        Assert.Null(run.Stories[1].TimeToRecover);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public void A_new_story_does_not_take_the_cursor_of_the_table()
    {
        var console = new PlayedConsole();
        console.Run.Act(Fail, 30);
        console.Wait(0).Press("W");

        console.Run.Act(Lose, 1);

        Assert.Matches("▸ fail task", console.Wait(0).Screen);
    }

    private static PlayedConsole FailAndPass(int passes)
    {
        var console = new PlayedConsole(bug: Bug.IgnoresFailed);
        console.Run.Act(Fail, 140);
        for (var i = 0; i < passes; i++)
        {
            console.Run.Act(Lose, 20);
        }

        return console.Wait(0);
    }
}
