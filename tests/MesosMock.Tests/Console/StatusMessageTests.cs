namespace MesosMock.Tests.Console;

/// <summary>The line above the key bar has one message at a time, and only while it is true.
/// </summary>
[Trait(Tier.Name, Tier.Verdicts)]
public sealed class StatusMessageTests
{
    private readonly PlayedConsole _console = new(120, 30);

    private string Line => _console.Screen.TrimEnd().Split('\n')[^2].Trim();

    [Fact]
    public void An_earlier_success_does_not_come_back_after_a_refusal()
    {
        Assert.StartsWith("✓ task ", LineAfter("f f"));
        Assert.Contains("nothing to undo", LineAfter("u"));

        Assert.Equal("", LineAfter("F12 F12"));
    }

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public void A_success_outlasts_a_key_and_goes_after_some_seconds()
    {
        Assert.Contains("partitioned", LineAfter("c z z"));

        _console.Terminal.Time.Advance(StatusMessages.Lifetime);

        Assert.Equal("", Line);
    }

    [Fact]
    public void An_answer_goes_as_soon_as_its_action_is_over()
    {
        Assert.StartsWith("✓ no master for 5s", LineAfter("m f"));

        _console.Wait(9);

        Assert.Equal("", Line);
    }

    [Theory]
    [InlineData(7, true)]
    [InlineData(8, false)]
    public void A_second_press_suspends_for_as_long_as_the_hint_says_so(int seconds, bool suspends)
    {
        var terminal = _console.Terminal;
        terminal.App.Context.Facts = terminal.App.Context.Facts with { CanSuspend = true };
        terminal.Press("Ctrl-Z");
        terminal.Time.Advance(TimeSpan.FromSeconds(seconds));
        Assert.Equal(suspends, Line.Contains("again to confirm"));

        var wishes = terminal.Press("Ctrl-Z").Wishes();

        Assert.Equal(suspends, wishes is [Intent.Suspend]);
    }

    [Fact]
    public void A_hint_stays_while_the_letter_for_its_menu_is_ignored()
    {
        _console.Run.Act("agents add", 1);

        _console.Wait(0).Press("3 End");

        Assert.Contains("no task was running", LineAfter("f f"));
    }

    [SampledTheory(1)]
    [Trait(Tier.Name, Tier.Fast)]
    [InlineData("3 K y K", "agent S0 is killed already; press F to end that")]
    [InlineData("4 x m Enter", "type a value for \"text\"")]
    [InlineData("6 x p s", "storm · 55% of tasks and 5% of launches are hit, every 10s (was 0%)")]
    [InlineData("R 3 0 Enter", "30% of tasks fail, every 10s (was 0%)")]
    [InlineData("2 x r", "connection of framework flawed reset")]
    [InlineData("4 b", "breakpoint set at UPDATE or KILL of task work-")]
    [InlineData("A", "time limit: never")]
    public void A_message_has_the_words_of_the_screen(string keys, string words)
    {
        Assert.Contains(words, LineAfter(keys));
        ScreenWords.AssertPlain(Line);
    }

    [Fact]
    public void An_offer_that_ends_below_its_menu_is_named()
    {
        using var console = new DrivenConsole().Press("5", "x");
        console.Cluster.Act("offers rescind all");

        console.Press("r");

        Assert.Matches(@"there is no outstanding offer O\d+", console.Screen());
    }

    [Fact]
    public void A_menu_and_its_question_call_a_framework_by_its_name()
    {
        Assert.Contains("actions on framework flawed", _console.Press("2 x").Screen);
        Assert.Contains("remove framework flawed", _console.Press("x").Screen);
    }

    private string LineAfter(string keys)
    {
        _console.Press(keys);
        return Line;
    }
}
