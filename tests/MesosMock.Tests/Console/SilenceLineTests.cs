using MesosMock.Tests.Grading;

namespace MesosMock.Tests.Console;

/// <summary>The line of a silent framework asks whether it is in a debugger.</summary>
[Trait(Tier.Name, Tier.Verdicts)]
public sealed class SilenceLineTests
{
    private const string Fail = "tasks force task({task}) FAILED";
    private const string CutOff = "agents partition agent({agent}) --detect 1s";
    private const string Offer =
        "silent for 7 s; in a debugger? press A to turn the time limits off";

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public void After_5_s_the_line_offers_a_key_that_turns_the_limits_off()
    {
        var console = new PlayedConsole();

        Assert.DoesNotContain("silent", Stop(console, 4.5));
        Assert.Contains(Offer, console.Wait(3).Screen);
        var screen = console.Press("A").Wait(1).Screen;

        Assert.Equal(["expect set timeout=never"], console.Lines);
        Assert.Contains("2/3 services  work-0 missing for 8 s  silent for 8 s", screen);
        Assert.DoesNotContain("debugger", screen);
        Assert.DoesNotContain("fails in", screen);
        console.Run.Runner.IsInDebugger = false;
        Assert.DoesNotContain("silent", console.Wait(1).Screen);
    }

    [Fact]
    public void A_wide_line_keeps_the_problem_and_has_no_countdown_after_a_failure()
    {
        var console = new PlayedConsole(width: 160);

        Assert.Contains($"work-0 missing for 7 s, fails in 0:23  {Offer}", Stop(console, 7.5));
        Assert.Contains("missing for 40 s  silent for 40 s; in a debugger? press A", Wait(33));
        Assert.Equal(Verdict.Fail, console.Run.Stories[0].Verdict);
        Assert.Contains("missing for 4 min  silent for 4 min; in a debugger? press A", Wait(200));

        string Wait(double seconds) => console.Wait(seconds).Screen;
    }

    [Fact]
    public void The_offer_is_whole_beside_a_long_name()
    {
        var console = new PlayedConsole(traits: new() { Name = new('x', 40) });

        Assert.Contains("silent for 45 s; in a debugger? press A if so", Stop(console, 45.5));
    }

    [Fact]
    public void The_offer_names_the_key_of_the_user()
    {
        var console = new PlayedConsole();
        var keys = new Dictionary<string, string>
        {
            ["A"] = "key none",
            ["F5"] = $"key {GlobalKeys.Suggested}",
        };
        console.Terminal.App.Context.Facts = new() { Keys = keys };

        Assert.Contains("in a debugger? press F5 if so", Stop(console, 7.5));
    }

    [Fact]
    public void A_read_only_console_shows_the_silence_and_offers_nothing()
    {
        var console = new PlayedConsole();
        console.Terminal.App.Context.IsReadOnly = true;

        var screen = Stop(console, 7.5);

        Assert.Contains("silent for 7 s", screen);
        Assert.DoesNotContain("debugger", screen);
    }

    [Fact]
    public void The_text_for_programs_names_the_action()
    {
        var console = new PlayedConsole();
        Stop(console, 7.5);

        var health = Assert.Single(console.Run.Cluster.Observers.ObserveHealth());

        Assert.Equal(
            "silent for 7 s; in a debugger? \"expect set timeout=never\" turns the time limits off",
            HealthText.SilenceWithActionOf(health));
    }

    [Theory]
    [InlineData(Bug.None, "agents add", true)]
    [InlineData(Bug.None, "expect set calm_time=1s", false)]
    [InlineData(Bug.HoldsOffers, "agents add", false)]
    public void Only_a_framework_that_usually_declines_owes_an_answer_to_an_offer(
        Bug bug, string action, bool isSilent)
    {
        var console = new PlayedConsole(bug: bug);

        Assert.Equal(isSilent, Stop(console, 10, action).Contains("silent for"));
    }

    [Fact]
    public void A_suppressed_framework_owes_a_call_while_a_story_waits_for_its_lost_task()
    {
        var console = new PlayedConsole(agents: 4, traits: new() { Suppresses = true });

        Assert.Contains("in a debugger? press A", Stop(console, 10, CutOff));
        Assert.DoesNotContain("silent", console.Wait(200).Screen);
        Assert.NotEqual(Verdict.Open, console.Run.Stories[0].Verdict);
    }

    [Fact]
    public void A_framework_that_may_wait_for_an_unreachable_task_owes_no_call()
    {
        var console = new PlayedConsole(agents: 4, traits: new() { Suppresses = true });
        console.Run.Act("expect set unreachable_wait=1m", 0);

        Assert.DoesNotContain("silent", Stop(console, 20, CutOff));
    }

    [SampledTheory(1)]
    [InlineData("frameworks silence all")]
    [InlineData("frameworks silence all --max 1")]
    [InlineData("time stop")]
    [Trait(Tier.Name, Tier.Fast)]
    public void A_framework_that_the_mock_holds_up_is_not_called_silent(string action)
    {
        var console = new PlayedConsole();
        Stop(console, 1);

        console.Run.Act(action, 0);

        Assert.DoesNotContain("silent for 1", console.Wait(10).Screen.Replace("is silent", ""));
    }

    [Fact]
    public void A_framework_whose_call_a_fault_holds_is_not_called_silent()
    {
        var console = new PlayedConsole();
        console.Run.Act("fault add call.hang", 0);
        console.Run.Act(Fail, 1);

        Assert.DoesNotContain("silent", Stop(console, 20, "agents add"));
    }

    [Fact]
    public void A_framework_that_has_kept_an_offer_owes_no_answer_to_the_next()
    {
        var console = new PlayedConsole(traits: new() { ForgottenOffers = 1 });

        Assert.DoesNotContain("silent", Stop(console, 10, "agents add"));
        Assert.NotEqual(0, console.Run.Cluster.Simulator.FrameworkTable.Known.Single()
            .Metrics.OffersDeclined);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public void The_line_says_when_the_process_is_stopped_unless_the_mock_has_paused_it()
    {
        var console = new PlayedConsole();
        var process = console.Run.Cluster.Observers.Scheduler;

        process.Update(new("flawed") { State = SchedulerState.Running, IsSuspended = true });
        Assert.Contains(
            "process stopped; press A to turn the time limits off", console.Wait(1).Screen);

        process.Update(new("flawed") { State = SchedulerState.Paused });
        Assert.DoesNotContain("limits off", Stop(console, 10));
    }

    [Fact]
    public void The_form_turns_the_limits_off_and_the_top_line_says_so_also_after_heal_all()
    {
        var console = new PlayedConsole().Press("V n e v e r Enter !");
        console.Run.Act("ratio set task_failed=0.1 task_lost=0.1 --every never", 0);

        var lines = console.Wait(1).Screen.Split('\n');

        Assert.Contains("no time limit", lines[0]);
        Assert.Contains(lines, line => line.Contains("3/3 services  no time limit"));
        Assert.Matches("time limit to recover +never +║", console.Press("V").Screen);
    }

    [Theory]
    [InlineData("auto")]
    [InlineData("45s")]
    public void The_key_needs_no_offer_and_brings_the_earlier_limit_back(string timeout)
    {
        var console = new PlayedConsole();
        console.Run.Act($"expect set timeout={timeout}", 0);

        Assert.Contains("are off; A turns them on again", console.Wait(1).Press("A").Screen);
        console.Run.Act("expect set calm_time=2s", 0);
        Assert.Contains("the time limits are on again", console.Wait(1).Press("A").Screen);

        Assert.Equal(["expect set timeout=never", $"expect set timeout={timeout}"], console.Lines);
    }

    [Theory]
    [InlineData(true, "Pass")]
    [InlineData(false, "Fail")]
    public void The_line_offers_the_key_in_the_reconnect_path(bool isPressed, string verdict)
    {
        var console = new PlayedConsole();

        Assert.DoesNotContain("debugger", Stop(console, 4, "frameworks disconnect all"));
        Assert.Contains("not subscribed for 7 s; in a debugger? press A", console.Wait(3.5).Screen);
        Assert.DoesNotContain("Fix your code", console.Screen);
        if (isPressed)
        {
            console.Press("A");
        }

        Assert.DoesNotContain("debugger", console.Wait(200).Screen);
        console.Run.Runner.IsInDebugger = false;
        Assert.Equal(verdict, $"{console.Run.Wait(30).Verdict}");
    }

    private static string Stop(PlayedConsole console, double seconds, string action = Fail)
    {
        console.Run.Runner.IsInDebugger = true;
        console.Run.Act(action, 0);
        return console.Wait(seconds).Screen;
    }
}
