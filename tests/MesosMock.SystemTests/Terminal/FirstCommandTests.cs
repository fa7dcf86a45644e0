using MesosMock.SystemTests.Packages;

namespace MesosMock.SystemTests.Terminal;

/// <summary>Tests the README's first command, with the key presses that the README
/// suggests.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class FirstCommandTests
{
    [FactWith("tmux")]
    public async Task The_first_readme_command_opens_a_console_that_shows_a_framework_recover()
    {
        await using var screen = await TmuxScreen.OpenAsync(width: 116, height: 26);
        var command = Pages.Blocks.Single(block => block.OtherTest == nameof(FirstCommandTests))
            .Lines[0].Replace(" -- ", $" --no-build -c {PackageFolder.Configuration} -- ");
        await screen.EnterAsync($"cd {Checkout.Root}; {command} --port 0 --seed 7 --color true");
        var port = await screen.WaitForMatchAsync(@"MesosMock  http://127\.0\.0\.1:(\d+)\s");
        using var control = new RawControl(int.Parse(port.Groups[1].Value));

        await WaitAsync(control, "count(task(web-*,api,db,state=RUNNING)) == 5");
        await CutOffAgentAsync(screen);
        await screen.PressAsync("q");
        await screen.WaitForAsync("loses its master");
        await screen.PressAsync("y");
        await screen.WaitForPromptAsync();
    }

    private static async Task WaitAsync(RawControl control, string expression)
    {
        var (status, body) = await control.PostAsync(
            "wait", $$"""{"expr":"{{expression}}","after":0,"timeout":"2m"}""");
        Assert.True(status == 200, $"{expression}: {body}");
    }

    /// <summary>Partitions the agent of the oldest task, on which the console's cursor starts,
    /// whichever agent that is.</summary>
    private static async Task CutOffAgentAsync(TmuxScreen screen)
    {
        await screen.WaitForMatchAsync(@"(?s)▸● (web|api|db).*offer \d");
        await screen.PressAsync("c");
        await screen.WaitForAsync("CUT OFF");
        await screen.WaitForAsync("✓ recovered after");

        // The panel has room for only the newest steps, and for fewer if the verdict has a remark,
        // as on a busy machine. The page of all stories keeps them.
        await screen.PressAsync("u", "W");
        await screen.WaitForMatchAsync("(?s)told demo: .*UNREACHABLE.*demo launched");
        await screen.WaitForMatchAsync("(?s)demo killed.*✓ recovered after");
        await screen.PressAsync("Enter");
    }
}
