using System.Diagnostics;

namespace MesosMock.SystemTests.Terminal;

/// <summary>The console in a real terminal: it opens, acts, and leaves nothing behind.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class ConsoleTerminalTests
{
    [TheoryWith("tmux")]
    [InlineData("")]
    [InlineData("--no-guard")]
    public async Task Console_keys_act_on_agents_and_quitting_with_q_restores_the_terminal(
        string option)
    {
        await using var screen = await TmuxScreen.OpenMockAsync(option);

        await screen.PressAsync("3");
        await screen.WaitForAsync("mesos-agent-1");
        await screen.PressAsync("x", "p");
        await screen.WaitForAsync("press u to undo");
        await screen.WaitForAsync("unreachable");
        await screen.PressAsync("q");

        await screen.WaitForAsync("0 frameworks; tasks: 0 launched");
        await screen.WaitUntilLeftAsync();
    }

    [TheoryWith("tmux")]
    [InlineData("")]
    [InlineData("--no-guard")]
    public async Task Ctrl_Z_releases_the_terminal_and_the_console_can_be_resumed(string option)
    {
        await using var screen = await TmuxScreen.OpenMockAsync(option);

        // Sends Ctrl-Z twice at once: the second press confirms the first only within a short time.
        await screen.PressAsync("C-z", "C-z");
        await screen.WaitForAsync("Stopped");
        await screen.WaitUntilLeftAsync();

        await ComeBackAsync(screen);
    }

    [FactWith("tmux")]
    public async Task Ctrl_Z_does_not_suspend_the_console_without_a_parent_shell()
    {
        await using var screen = await TmuxScreen.OpenAsync();
        await screen.EnterAsync($"exec {MockProgram.Path} --port 0");
        await screen.WaitForAsync("MesosMock  http");

        await screen.PressAsync("C-z", "C-z");
        await screen.WaitForAsync("no shell");
        await screen.PressAsync("3");

        await screen.WaitForAsync("[3 Agents]");
    }

    [TheoryWith("tmux")]
    [InlineData("")]
    [InlineData("--no-guard")]
    public async Task The_console_takes_the_terminal_back_when_resumed_after_SIGSTOP(string option)
    {
        await using var screen = await TmuxScreen.OpenMockAsync(option);

        using var stop = Process.Start("kill", ["-STOP", $"{screen.MockId}"]);
        await screen.WaitForAsync("Stopped");
        await screen.EnterAsync("clear; echo wi''ped");
        await screen.WaitForAsync("wiped");

        await ComeBackAsync(screen);
    }

    [TheoryWith("tmux")]
    [InlineData("TERM=dumb", "running headless: TERM is dumb")]
    [InlineData("TERM=", "running headless: TERM is not set")]
    public async Task Without_a_usable_terminal_the_mock_runs_headless_and_says_so(
        string variable, string expected)
    {
        await using var screen = await TmuxScreen.OpenAsync();

        await screen.EnterMockAsync("", variable);

        await screen.WaitForAsync(expected);
        await screen.WaitForAsync("listening on http://127.0.0.1:");
        await screen.PressAsync("C-c");
        await screen.WaitForAsync("0 faults fired");
    }

    private static async Task ComeBackAsync(TmuxScreen screen)
    {
        await screen.EnterAsync("fg");
        await screen.WaitForAsync($"MesosMock  {screen.Url.OriginalString}");
        await screen.PressAsync("3");
        await screen.WaitForAsync("mesos-agent-1");
        await screen.PressAsync("q");
        await screen.WaitUntilLeftAsync();
    }
}
