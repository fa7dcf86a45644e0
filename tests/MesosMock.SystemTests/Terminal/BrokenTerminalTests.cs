using System.Diagnostics;

namespace MesosMock.SystemTests.Terminal;

/// <summary>Tests terminals and runs that break while the console is open.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class BrokenTerminalTests
{
    [TheoryWith("tmux")]
    [InlineData("")]
    [InlineData("--no-guard")]
    public async Task Closing_the_terminal_of_the_console_ends_the_mock_process(string option)
    {
        await using var screen = await TmuxScreen.OpenMockAsync(option);
        using var mock = Process.GetProcessById(screen.MockId);

        await screen.CloseAsync();

        await mock.WaitForExitAsync().WaitAsync(Patience.Max);
    }

    [TheoryWith("tmux")]
    [InlineData("")]
    [InlineData("--no-guard")]
    public async Task A_terminal_that_stops_reading_does_not_block_process_exit(string option)
    {
        await using var screen = await TmuxScreen.OpenMockAsync(option);
        using var mock = Process.GetProcessById(screen.MockId);

        await screen.FreezeAsync(isFrozen: true);

        // Every resize causes a redraw, until the terminal's buffer is full.
        for (var i = 0; i < 40; i++)
        {
            await screen.ResizeFrozenAsync(200, 50 + (i % 2));
        }

        // The master still answers although the console's terminal is stalled.
        var answer = await RawConnection.AskAsync(screen.Url.Port, "GET", "/health");
        Assert.Equal((200, ""), (answer.Status, answer.Body));

        using var kill = Process.Start("kill", ["-TERM", $"{screen.MockId}"]);
        await mock.WaitForExitAsync().WaitAsync(Patience.Max);

        await screen.FreezeAsync(isFrozen: false);
        await screen.WaitUntilLeftAsync();
    }

    [TheoryWith("tmux")]
    [InlineData("")]
    [InlineData("--no-guard")]
    public async Task A_mock_that_fails_to_start_restores_the_terminal_and_prints_the_reason(
        string option)
    {
        await using var screen = await TmuxScreen.OpenAsync();

        await screen.EnterMockAsync($"--ip 192.0.2.1 {option}");

        await screen.WaitForAsync("cannot listen on 192.0.2.1");
        await screen.WaitUntilLeftAsync();
    }
}
