using MesosMock.Tests.Grading;
using MesosMock.Tests.Judging;

namespace MesosMock.Tests.Console;

/// <summary>The board counts the jobs, and leads to the lost and the repeated ones.</summary>
[Trait(Tier.Name, Tier.Verdicts)]
public sealed class JobsConsoleTests
{
    private const string OneLost = @"jobs: \d+ finished, 1 lost";

    private static readonly FrameworkTraits Dropping = new(Bug.DropsFailedWork, Purpose.Queue);

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public void A_service_has_no_line_of_jobs() =>
        Assert.DoesNotContain("jobs", new PlayedConsole().Press("f f").Wait(20).Screen);

    [Fact]
    public void The_line_leads_to_the_lost_job_and_its_launches()
    {
        var console = LoseJob(Start(Dropping));

        var board = console.Press("Home Down").Screen;
        var page = console.Press("Enter").Screen;

        Assert.Matches($"▸{OneLost}", board);
        Assert.Contains("Enter open", board);
        Assert.Matches(@"work-\d+ is lost: no retry so far", page);
        Assert.Matches(@"work-\S+ on S\d: TASK_FAILED after \d\.\d s", page);
    }

    [Fact]
    public void Only_a_number_above_zero_has_the_tone_of_a_warning()
    {
        var console = LoseJob(Start(Dropping));
        var board = console.Terminal.App.Deck.Panes.OfType<BoardPane>().Single();

        var line = board.Draw(new(78, 11)).Texts.Single(text => text.Y == 1).Text;

        var warning = Assert.Single(line.Runs, run => run.Tone == Tone.Lost);
        Assert.StartsWith("1 lost", line.Text[warning.Start..]);
    }

    [Fact]
    public void The_keys_for_failures_do_nothing_on_the_line()
    {
        var console = Start(Dropping).Press("Home Down c r K");

        Assert.Contains("▸jobs: ", console.Screen);
        Assert.Empty(console.Lines);
    }

    [Fact]
    public void The_line_does_not_cost_the_agents_their_cards()
    {
        var screen = LoseJob(Start(Dropping, agents: 5)).Screen;

        Assert.Matches(OneLost, screen);
        Assert.Contains("╭ S4", screen);
    }

    [Fact]
    public void The_line_stays_after_a_batch_job_has_left()
    {
        var console = Start(new(Purpose: Purpose.Batch)).Wait(30);

        Assert.Empty(console.Run.Cluster.View.Frameworks);
        Assert.Contains("jobs: 6 finished", console.Screen);
    }

    [Fact]
    public void Jobs_that_are_alike_get_numbers_of_tasks_and_advice()
    {
        var alike = Dropping with { TaskName = "job", IdOf = (_, launch) => $"{launch}" };
        var console = Start(alike).Wait(20);

        Assert.Matches(@"jobs cannot be told apart; tasks: \d+ finished, 0 failed", console.Screen);
        Assert.Contains("name or command", console.Press("Home Down Enter").Screen);
    }

    [Fact]
    public void A_name_cannot_write_a_line_or_an_escape_sequence_into_the_page()
    {
        var console = LoseJob(Start(Dropping with { NameOf = work => $"one\n\e[2J{work}" }));

        var page = console.Press("Home Down Enter").Screen;

        Assert.Matches(@"one.*work-\d+ is lost", page);
        Assert.DoesNotContain('\e', page);
    }

    [Fact]
    public void A_folded_pass_says_that_the_framework_has_ended_before_the_return()
    {
        var console = Start(new JobDesign { Stages = [18] }.ToTraits());
        console.Run.AwaitRunningTask();
        console.Run.Act("agents partition task({task}) --return-after 5m", 0);

        var screen = console.Wait(100).Screen;

        Assert.Matches(@"pass: recovered; not verified: the\W+return", screen);
        Assert.Contains("press u to bring it back sooner", screen);
    }

    [Theory]
    [InlineData(JobHabit.GivesUpAtFailure, true)]
    [InlineData(JobHabit.CrashesAtFailure, false)]
    [Trait(Tier.Name, Tier.Fast)]
    public void An_exit_that_is_allowed_asks_for_no_fix(JobHabit habit, bool passes)
    {
        var console = Start(new JobDesign(habit).ToTraits());
        console.Run.Runner.ShowsProcess = true;
        console.Run.Act("expect set retries_jobs=no", 1);

        var screen = LoseJob(console).Screen;

        Assert.Equal(passes, screen.Contains("✓ pass"));
        Assert.Equal(!passes, screen.Contains("after your fix"));
    }

    [Fact]
    public void A_remote_console_and_an_export_get_the_statement_about_repeated_jobs()
    {
        var console = Start(Dropping);
        console.Run.Act("expect set repeats_jobs=false", 0);
        var view = LoseJob(console).Run.Cluster.ViewForConsole();

        var came = new Journey().Send(new() { View = view }).View;

        Assert.False(came.Options.Design.RepeatsJobs);
        Assert.Contains("repeats_jobs = false", console.Run.Export(view.Stories[^1].Sequence));
    }

    [Fact]
    public void A_remote_console_gets_the_whole_account()
    {
        var view = LoseJob(Start(Dropping)).Run.Cluster.ViewForConsole();

        var came = new Journey().Send(new() { View = view }).View;

        Assert.Equal(1, came.Tested?.Jobs?.Listed.Count);
        Assert.Null(Difference.Find(view.Tested, came.Tested));
    }

    internal static PlayedConsole Start(FrameworkTraits traits, int agents = 3)
    {
        var console = new PlayedConsole(agents: agents, traits: traits);
        console.Run.Act("expect set run_for=5s", 0);
        return console.Wait(20);
    }

    private static PlayedConsole LoseJob(PlayedConsole console)
    {
        console.Run.AwaitRunningTask();
        console.Run.Act("tasks force task({task}) FAILED", 0);

        // Until then the job only waits for its retry.
        return console.Wait(121);
    }
}
