namespace MesosMock.Tests.Console;

public sealed class KeyMapTests
{
    [Fact]
    public void A_rebound_key_works_and_is_shown_in_the_key_bar_and_the_help()
    {
        var console = With(("Ctrl-F", "key fail"), ("f", "key none"), ("d", "key cut-off"));

        Assert.Contains(" Ctrl-F fail task  K kill agent  d partition", console.Screen);
        Assert.Matches("d c +partitions the agent", console.Press("? Enter").Screen);
        Assert.Equal(
            ["tasks force task(work-0.1) FAILED", "agents partition agent(S0)"],
            console.Press("Esc f Ctrl-F d").Lines);
    }

    [Fact]
    public void A_rebound_key_does_its_default_action_in_panes_without_the_new_command()
    {
        var console = With(("f", "key rescind"));

        Assert.Contains("fail or drop task", console.Press("4 f").Screen);
    }

    [Fact]
    public void Keyboard_shortcuts_of_console_dialogs_can_be_rebound_too()
    {
        var console = With(("X", "key close")).Press("W");

        Assert.Contains("X close", console.Screen);
        Assert.Null(console.Press("X").Terminal.App.Context.Dialog);
    }

    [Fact]
    public void An_unknown_name_in_the_key_map_gets_the_nearest_suggestion()
    {
        Assert.Null(KeyLines.FindProblem("key discard-all"));
        Assert.Equal("unknown name fial; did you mean \"fail\"?", KeyLines.FindProblem("key fial"));
    }

    [Fact]
    public void Every_default_console_shortcut_is_a_key_that_a_terminal_can_send() => Assert.All(
        KeyTable.Rows().SelectMany(row => row.Binding.Keys.Split(' ')).Except([""]),
        key => Assert.Equal(key, KeyNames.Find(key)));

    [Fact]
    public void Without_a_shell_the_suspend_key_only_says_why_it_cannot_suspend()
    {
        var console = new HeadlessConsole();
        console.App.Context.Facts = new() { CanSuspend = false };

        Assert.Contains("no shell could resume", console.Press("Ctrl-Z", "Ctrl-Z").Screen());
        Assert.Empty(console.Wishes());
    }

    [Fact]
    public void A_console_that_was_started_read_only_cannot_be_made_writable()
    {
        var console = new HeadlessConsole();
        console.App.Context.Facts = new() { IsReadOnly = true };
        console.App.Context.IsReadOnly = true;

        console.Press(":").Type("readonly off").Press("Enter", "!");

        Assert.Empty(console.Wishes());
    }

    [Fact]
    public void Ctrl_U_clears_the_input_of_the_command_palette()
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
