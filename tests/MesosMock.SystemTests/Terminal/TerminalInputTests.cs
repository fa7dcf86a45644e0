namespace MesosMock.SystemTests.Terminal;

/// <summary>What real terminals send: keys of all kinds, pasted texts, noise and new sizes.
/// </summary>
[Trait(Tier.Name, Tier.System)]
public sealed class TerminalInputTests
{
    [TheoryWith("tmux")]
    [InlineData("xterm", "\e[Z", "\e[24~", "\e[6~", "\u007f", "\eOF")]
    [InlineData("xterm-256color", "\e[Z", "\e[24~", "\e[6~", "\u007f", "\e[F")]
    [InlineData("tmux-256color", "\e[Z", "\e[24~", "\e[6~", "\u007f", "\e[4~")]
    [InlineData("screen", "\e[Z", "\e[24~", "\e[6~", "\u007f", "\e[4~")]
    [InlineData("linux", "\e[Z", "\e[24~", "\e[6~", "\u007f", "\e[4~")]
    [InlineData("rxvt", "\e[Z", "\e[24~", "\e[6~", "\b", "\e[8~")]
    public async Task Key_sequences_of_every_terminal_are_recognised(
        string term, string backTab, string f12, string pageDown, string backspace, string end)
    {
        await using var screen = await TmuxScreen.OpenMockAsync("", $"TERM={term}");
        var cursor = term == "linux" ? ">" : "▸";

        await screen.TypeAsync("4" + backTab);
        await screen.WaitForAsync("[3 Agents]");
        await screen.TypeAsync(end);
        _ = await screen.WaitForMatchAsync($"{cursor} S1 ");
        await screen.TypeAsync("g");
        _ = await screen.WaitForMatchAsync($"{cursor} S0 ");
        await screen.TypeAsync(pageDown);
        _ = await screen.WaitForMatchAsync($"{cursor} S1 ");
        await screen.TypeAsync(f12);
        await screen.WaitForAsync(" frames; heap ");

        // Types all keys at once, faster than the console draws frames.
        await screen.TypeAsync($"/agent-0x{backspace}\r");
        await screen.WaitForAsync("1 of 2");
    }

    [TheoryWith("tmux")]
    [InlineData("grün")]
    [InlineData("日本語")]
    [InlineData("😀")]
    public async Task Console_text_fields_accept_letters_of_all_kinds(string letters)
    {
        await using var screen = await TmuxScreen.OpenMockAsync();

        await screen.TypeAsync($"3/{letters}");

        await screen.WaitForAsync("/" + letters);
        await screen.TypeAsync("\e");
        await screen.WaitForAsync("3 Agents ─ 2");
    }

    [TheoryWith("tmux")]
    [InlineData("3")] // a list
    [InlineData("3/")] // a filter
    [InlineData("3:")] // the palette
    public async Task A_huge_paste_is_not_treated_as_key_presses(string keys)
    {
        await using var screen = await TmuxScreen.OpenMockAsync();
        await screen.TypeAsync(keys);
        await screen.WaitForAsync("[3 Agents]");

        await screen.PasteAsync(
            string.Concat(Enumerable.Repeat("xk y q grün 日本 ", 6_000)) + "\nq\ny\n");

        await screen.TypeAsync("\e");
        await screen.PressAsync("Escape");
        await screen.PressAsync("F12");
        await screen.WaitForAsync(" frames; heap ");
        _ = await screen.WaitForMatchAsync("S0 .*● registered");
    }

    [TheoryWith("tmux")]
    [InlineData("\e[?62;c\e[999;999z\e[12;40R")]
    [InlineData("\e[25~\e[34;2~\e[201~\e[27;5;9~")]
    [InlineData("\e]52;c;cXF5\a\eP1$rq\e\\")]
    [InlineData("\e[<0;1")]
    [InlineData("\e[<35;500;500M\e[<0;500;500M\e[<0;500;500m\e[M !!")]
    public async Task Garbage_input_is_not_treated_as_key_presses(string noise)
    {
        await using var screen = await TmuxScreen.OpenMockAsync();

        await screen.TypeAsync(noise);
        await screen.PressAsync("F12");

        // The end of a truncated escape sequence may swallow the first key.
        await screen.PressAsync("3");
        await screen.WaitForAsync("[3 Agents]");
        _ = await screen.WaitForMatchAsync("S0 .*● registered");
    }

    [TheoryWith("tmux")]
    [InlineData("")]
    [InlineData("--ascii")]
    public async Task The_console_survives_many_resizes(string option)
    {
        await using var screen = await TmuxScreen.OpenMockAsync(option);
        for (var i = 0; i < 200; i++)
        {
            await screen.ResizeAsync(10 + (i * 37 % 241), 3 + (i * 13 % 78));
        }

        await screen.ResizeAsync(20, 5);
        await screen.WaitForAsync("terminal 20x5");
        await screen.ResizeAsync(120, 35);
        await screen.PressAsync("3");
        await screen.WaitForAsync("mesos-agent-1");

        await screen.PressAsync("q");
        await screen.WaitUntilLeftAsync();
    }

    [TheoryWith("tmux")]
    [InlineData("")]
    [InlineData("--ascii")]
    public async Task Control_characters_in_a_framework_name_cannot_corrupt_the_console_screen(
        string option)
    {
        await using var screen = await TmuxScreen.OpenMockAsync(option);
        using var framework = await Subscriber.SubscribeAsync(
            screen.Url.Port,
            """
            {"user":"root",
             "name":"odd\u001b[2J\u001b]0;x\u0007\r\n\u202e\u05d0\u05d1 \u65e5\u672c end"}
            """);

        await screen.PressAsync("2");

        _ = await screen.WaitForMatchAsync("odd.*end.*connected");
        await screen.WaitForAsync("[2 Frameworks]");
        await screen.WaitForAsync("? help");
    }
}
