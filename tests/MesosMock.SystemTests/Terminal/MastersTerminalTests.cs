namespace MesosMock.SystemTests.Terminal;

/// <summary>Tests several masters, as the console shows them.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class MastersTerminalTests
{
    [FactWith("tmux")]
    public async Task The_console_board_shows_the_leader_before_and_after_a_keyboard_failover()
    {
        using var configuration = new TemporaryFile("speed = 10\n[master]\ncount = 3");
        await using var screen = await TmuxScreen.OpenAsync(width: 100, height: 24);
        await screen.StartMockAsync($"-c {configuration.Path}");
        _ = await screen.WaitForMatchAsync(
            $"(?s)leader :{screen.Url.Port}.*master 1 leads :{screen.Url.Port}.*follows 1");

        await screen.PressAsync("m");
        _ = await screen.WaitForMatchAsync("f +master failover");
        await screen.PressAsync("f");

        _ = await screen.WaitForMatchAsync(
            @"(?s)leader :(\d+).*master 1 follows 2.*master 2 leads :\1");
    }
}
