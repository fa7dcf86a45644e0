namespace MesosMock.Tests.Console;

public sealed class KeyMapTests
{
    [Fact]
    public void A_key_that_is_bound_anew_acts_and_is_named_in_the_bar_and_the_help()
    {
        var console = With(("Ctrl-F", "key fail"), ("f", "key none"), ("d", "key cut-off"));

        Assert.Contains(" Ctrl-F fail task  d cut off agent  K kill agent", console.Screen);
        Assert.Matches("d c +partitions the agent", console.Press("? Enter").Screen);
        Assert.Equal(
            ["tasks force task(work-0.1) FAILED", "agents partition agent(S0)"],
            console.Press("Esc f Ctrl-F d").Lines);
    }

    [Fact]
    public void A_key_keeps_its_usual_meaning_where_its_new_name_has_none()
    {
        var console = With(("f", "key rescind"));

        Assert.Contains("force state", console.Press("4 f").Screen);
    }

    [Fact]
    public void Keys_of_pages_are_bound_anew_too()
    {
        var console = With(("X", "key close")).Press("W");

        Assert.Contains("X closes", console.Screen);
        Assert.Null(console.Press("X").Terminal.App.Context.Dialog);
    }

    [Fact]
    public void An_unknown_name_is_answered_with_the_nearest()
    {
        Assert.Null(KeyLines.FindProblem("key discard-all"));
        Assert.Equal("unknown name fial; did you mean \"fail\"?", KeyLines.FindProblem("key fial"));
    }

    [Fact]
    public void Every_usual_key_has_a_name_that_a_terminal_can_send() => Assert.All(
        KeyTable.Rows().SelectMany(row => row.Binding.Keys.Split(' ')).Except([""]),
        key => Assert.Equal(key, KeyNames.Find(key)));

    [Fact]
    public void Without_a_shell_the_key_that_suspends_only_says_why_not()
    {
        var console = new HeadlessConsole();
        console.App.Context.Facts = new() { CanSuspend = false };

        Assert.Contains("no shell could resume", console.Press("Ctrl-Z", "Ctrl-Z").Screen());
        Assert.Empty(console.Wishes());
    }

    [Fact]
    public void A_console_that_was_started_read_only_stays_so()
    {
        var console = new HeadlessConsole();
        console.App.Context.Facts = new() { IsReadOnly = true };
        console.App.Context.IsReadOnly = true;

        console.Press(":").Type("readonly off").Press("Enter", "!");

        Assert.Empty(console.Wishes());
    }

    [Fact]
    public void The_palette_is_cleared_by_the_usual_key()
    {
        var console = new HeadlessConsole().Press(":").Type("agents kill");

        console.Press("Ctrl-U").Type("log").Press("Enter");

        Assert.IsType<LogPage>(console.App.Context.Dialog);
    }

    private static PlayedConsole With(params (string Key, string Line)[] keys)
    {
        var console = new PlayedConsole();
        console.Terminal.App.Context.Facts = new() { Keys = keys.ToDictionary() };
        return console;
    }
}
