using System.Diagnostics;

namespace MesosMock.SystemTests.Terminal;

/// <summary>Tests A one-minute user session, with a stock framework connected.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class ConsoleSessionTests
{
    private const string LongLives =
        """
        [master]
        allocation_interval = "100ms"
        [emulation.task_state]
        delay_task_starting = 0.1
        delay_task_next_state = "0.1s"
        [[task_rule]]
        match = "task(*)"
        run_for = "1h"

        """;

    [FactWith("tmux", "node")]
    public async Task Console_keys_inspect_a_framework_and_inject_failures()
    {
        using var file = new TemporaryFile(LongLives);
        await using var screen = await TmuxScreen.OpenMockAsync($"-config={file.Path}");
        using var node = NodeClient.Start(screen.Url.Port, tasks: 20);
        try
        {
            await FailTaskAsync(screen);
            await ChangeRatioAsync(screen);
            await RescindAndKillAsync(screen, node);
            await screen.PressAsync("q");
            await screen.WaitForAsync("loses its master");
            await screen.PressAsync("y");
            await screen.WaitUntilLeftAsync();
        }
        finally
        {
            node.Kill();
        }
    }

    private static async Task FailTaskAsync(TmuxScreen screen)
    {
        await screen.PressAsync("4", "/");
        await screen.TypeAsync("state:RUNNING");
        await screen.PressAsync("Enter");
        _ = await screen.WaitForMatchAsync("▸.*RUNNING");
        await screen.PressAsync("f", "f");
        await screen.WaitForAsync("forced to TASK_FAILED");

        // Find the TASK_FAILED update in the traffic pane.
        await screen.PressAsync("7", "/");
        await screen.TypeAsync("type:UPDATE state:FAILED");
        await screen.PressAsync("Enter");
        _ = await screen.WaitForMatchAsync("▸.*UPDATE.*FAILED");
        await screen.PressAsync("Enter");
        await screen.WaitForAsync("\"state\": \"TASK_FAILED\"");
        await screen.PressAsync("Escape");
    }

    private static async Task ChangeRatioAsync(TmuxScreen screen)
    {
        await screen.PressAsync("6", "t", "Home");
        await screen.TypeAsync("50 for ");
        await screen.PressAsync("Enter");

        // Beside Offers, the pane has no room for this column.
        await screen.PressAsync("z");
        await screen.WaitForAsync("left, then 0%");
        await screen.PressAsync("z", "u");
        await screen.WaitForAsync("tasks no longer fail");
    }

    private static async Task RescindAndKillAsync(TmuxScreen screen, Process node)
    {
        // A framework whose process is suspended keeps its offers.
        using var stop = Process.Start("kill", ["-STOP", $"{node.Id}"]);
        await screen.PressAsync("5");
        _ = await screen.WaitForMatchAsync(@"▸ O\d.* outstanding");
        await screen.PressAsync("x", "r");
        await screen.WaitForAsync("rescinded");
        using var go = Process.Start("kill", ["-CONT", $"{node.Id}"]);
        await screen.PressAsync("3", "Home", "K");
        await screen.WaitForAsync("y confirm");
        await screen.PressAsync("y");
        _ = await screen.WaitForMatchAsync(@"▸ S0.*killed");
    }
}
