using MesosMock.Tests.Grading;
using MesosMock.Tests.Judging;

namespace MesosMock.Tests.Console;

/// <summary>The picture at the top of the Timeline, without colour.</summary>
[Trait(Tier.Name, Tier.Verdicts)]
public sealed class LanePictureTests
{
    private const string Fail = "tasks force task({task}) FAILED";
    private const string Partition = "agents partition agent({agent}) --return-after 20s";

    [SampledTheory(2)]
    [InlineData(Bug.None, Fail, @"━✖[·◐]*━{20,} +back after")]
    [InlineData(Bug.IgnoresFailed, Fail, @"━✖·{20,} +missing for 40 s")]
    [InlineData(Bug.None, "agents kill agent({agent})", @"agent S\d +━+\?{20,} +killed for 40 s")]
    [InlineData(Bug.WaitsForUnreachable, "agents kill agent({agent})", @"\? +UNREACHABLE for")]
    [InlineData(Bug.KeepsReplacedTasks, Partition, @"━2{10,} +2 copies for")]
    [InlineData(Bug.RelaunchesWhenSubscribed, "frameworks disconnect all", @"2{20,} +2 copies")]
    [InlineData(
        Bug.NeverResubscribes, "master failover", @"stream +━+\?{20,} +disconnected for 40 s")]
    [InlineData(Bug.None, "agents deactivate agent({agent})", "━◌{20,} +deactivated for")]
    [InlineData(Bug.None, "fault add task.crash-loop", @"(✖[·◐━]*){3,} +FAILED \d+ times")]
    [Trait(Tier.Name, Tier.Fast)]
    public void The_picture_shows_what_has_followed_a_failure(Bug bug, string line, string pattern)
    {
        var console = new PlayedConsole(bug: bug);
        console.Run.Act(line, 0);
        if (line.StartsWith("fault", StringComparison.Ordinal))
        {
            console.Run.Act(Fail, 0);
        }

        var screen = console.Wait(40).Press("8").Screen;

        Assert.Matches(pattern, screen);
        Assert.Contains('▼', screen.Split('\n')[3]);

        // On the board, these mean a shortage and the expected services.
        Assert.DoesNotMatch("[▒╌]", screen);
    }

    [Fact]
    public void A_job_has_finished_although_its_old_copy_is_lost_after_that()
    {
        var run = new ScriptedRun("kind = 'queue'", runFor: "60s").Play(
            "launch a.1=a; wait 15; agents partition task:a.1 --detect 1s; wait 3; launch a.2=a",
            "wait 3; finish a.2; wait 3; agents gone agent(state=unreachable); wait 3");

        var screen = new PlayedConsole(120, 35, run: run.Hand).Wait(0).Press("8").Screen;

        Assert.Matches(@"\n║ a .* finished ", screen);
    }

    [Theory]
    [InlineData("uniform(0s,3s)")]
    [InlineData("uniform(0s,6s)")]
    [InlineData("uniform(0s,12s)")]
    public void A_copy_shows_although_the_new_master_has_not_known_its_original(string back)
    {
        var console = new PlayedConsole(bug: Bug.RelaunchesWhenSubscribed);

        console.Run.Act($"master failover --agents-back {back}", 0);

        Assert.Matches("2{9,} +2 copies for", console.Wait(40).Press("8").Screen);
    }

    [Theory]
    [InlineData("executor-train.3f2a9c6c-retry3", 24, "executor-train.…c-retry3")]
    [InlineData("executor-train.3f2a9c6c-retry3", 19, "executor-train…try3")]
    [InlineData("3f2a9c6c-nightly-report", 19, "3f2a…nightly-report")]
    [InlineData("nightly-report-of-sales", 11, "night…sales")]
    [InlineData("shop-checkou…43781398-1…EFAULT", 18, "shop-chec…1…EFAULT")]
    [InlineData("executor-train.3f2a9c6c", 5, "ex…6c")]
    public void A_long_name_loses_its_random_part_before_its_words(
        string name, int width, string expected) => Assert.Equal(expected, IdText.Fit(name, width));

    [Fact]
    public void A_correct_framework_leaves_neither_a_gap_nor_two_copies_at_the_end()
    {
        var console = new PlayedConsole();
        console.Run.Act(Partition, 40);

        var screen = console.Wait(0).Press("8").Screen;

        Assert.Matches(@"agent S\d +━+\?+━+ +back after 20 s", screen);
        Assert.DoesNotMatch(@"━22|··|copies for|missing for", screen);
    }

    [Theory]
    [InlineData(Bug.IgnoresFailed, Fail, @"=x\.{20,} +missing")]
    [InlineData(Bug.KeepsReplacedTasks, Partition, @"=\?+[~=]*2{10,} +2 copies")]
    public void The_picture_is_as_plain_in_ASCII(Bug bug, string line, string pattern)
    {
        var console = new PlayedConsole(bug: bug, isAscii: true);
        console.Run.Act(line, 40);

        var picture = console.Wait(0).Press("8").Screen.EnumerateRunes()
            .Select(rune => rune.IsAscii ? (char)rune.Value : AsciiFallbacks.Of(rune));

        Assert.Matches(pattern, string.Concat(picture));
    }

    [Fact]
    public void Work_that_is_still_missing_comes_first_and_the_quiet_rest_is_one_row()
    {
        var console = new PlayedConsole(bug: Bug.IgnoresFailed);
        console.Run.Act(Fail, 10);
        console.Run.Act("tasks force task({task}) LOST", 20);

        var screen = console.Wait(0).Press("8").Screen;

        Assert.Matches(
            "connected.*\n.*missing.*\n.*back after.*\n.*1 more .* kept running", screen);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public void The_cursor_of_the_list_marks_its_moment_under_the_failure()
    {
        var console = new PlayedConsole();
        console.Run.Act(Fail, 30);

        var rows = console.Wait(0).Press("8 /").Terminal.Type("force").Press("Enter").Screen()
            .Split('\n');

        var axis = rows.First(row => row.Contains('▲'));
        Assert.Equal(rows[3].IndexOf('▼'), axis.IndexOf('▲'));
    }

    [Fact]
    public void A_story_opens_at_its_own_time_even_after_an_hour()
    {
        var console = new PlayedConsole();
        console.Run.Act(Fail, 3600);
        var present = console.Wait(0).Press("8").Screen;

        var opened = console.Press("1 W 8").Screen;

        Assert.DoesNotMatch("━✖", present);
        Assert.Matches("▼ fail task(.*\n){2}.*━✖.*back after", opened);
        Assert.Matches("▸.* action +✓ task work-0.1 forced", opened);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public void A_story_keeps_its_picture_and_says_that_the_list_has_lost_its_events()
    {
        var traits = new FrameworkTraits(Bug.IgnoresDropped) { Backoff = _ => 0 };
        var console = new PlayedConsole(120, 35, traits: traits);
        console.Run.Cluster.Observers.Scheduler.Update(SchedulerConsoleTests.Running);
        var story = console.Run.Act("tasks force task(work-0) DROPPED", 150);
        var window = TimeWindows.Of(story, console.Run.Cluster.View);
        console.Run.Act("ratio set task_failed=1 --every 1s", 0);
        while (console.Run.Cluster.ViewForConsole().Timeline!.IncompleteUntil is null)
        {
            console.Run.Wait(50);
        }

        console.Run.Journal.Entries.RemoveRange(0, console.Run.Journal.Entries.Count / 2);
        console.Wait(0).Terminal.App.Context.GotoStory("timeline", story);

        var screen = console.Screen;
        Assert.True(console.Run.Cluster.ViewForConsole().Timeline!.IncompleteUntil > window.From);
        Assert.Matches("work-0 .*━✖·{20,} +missing for", screen);
        Assert.DoesNotContain("not all are recorded", screen);
        Assert.DoesNotMatch(@"▲\d\d:", screen);
        Assert.Contains("older ones are not kept", screen);
        Assert.Contains("the list lacks events since this story began", screen);
        Assert.All(["o", "o", "a", "a"], key =>
            Assert.Matches("work-0 .*━✖·{20,} +missing for", console.Press(key).Screen));
    }

    [Theory]
    [InlineData(40, 10)]
    [InlineData(40, 18)]
    [InlineData(61, 15)]
    [InlineData(200, 60)]
    public void The_picture_leaves_rows_for_the_list_at_any_size(int width, int height)
    {
        var console = new PlayedConsole(width, height);
        console.Run.Act("agents partition all --return-after 20s", 10);

        var screen = console.Wait(0).Press("8").Screen;

        Assert.Matches("KIND", screen);
        Assert.Contains('▸', screen);
    }
}
