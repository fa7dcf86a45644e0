namespace MesosMock.SystemTests.Terminal;

/// <summary>Tests exporting a scenario file from the console.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class ExportTerminalTests
{
    [FactWith("tmux")]
    public async Task A_scenario_exported_from_the_demo_includes_the_command_to_start_the_demo()
    {
        await using var screen = await TmuxScreen.OpenAsync();
        await screen.EnterAsync($"cd {screen.Folder}");
        await screen.StartMockAsync("--like-mesos");
        await screen.PressAsync("D");
        await screen.WaitForAsync("web-1");
        await screen.PressAsync("3", "x", "p");
        await screen.WaitForAsync("press u to undo");

        await screen.PressAsync("8", "E", "Enter");

        await screen.WaitForAsync("scenario.toml -- mesosmock demo-framework '{url}'");
    }

    [FactWith("tmux")]
    public async Task Console_actions_are_exported_once_as_a_valid_scenario()
    {
        await using var screen = await TmuxScreen.OpenAsync(width: 100, height: 24);
        await screen.EnterAsync($"cd {screen.Folder}");
        await screen.StartMockAsync("--seed 7");
        var file = Path.Combine(screen.Folder, "scenario.toml");
        await screen.PressAsync("3");
        await screen.WaitForAsync("mesos-agent-0");
        await screen.PressAsync("x", "p");
        await screen.WaitForAsync("press u to undo");

        await screen.PressAsync("8", "E", "Enter");
        await screen.WaitForAsync("mesosmock scenario run scenario.toml -- YOUR-FRAMEWORK '{url}'");
        var text = await File.ReadAllTextAsync(file);
        await screen.PressAsync("q", "u");
        await screen.WaitForAsync("S0 is back");
        await screen.PressAsync("E");
        await screen.WaitForAsync("scenario-2.toml");
        await screen.TypeAsync("scenario.toml\r");
        await screen.WaitForAsync("scenario.toml exists");

        Assert.Contains("seed = 7\n", text);
        Assert.Contains("do = \"agents partition agent(S0)", text);
        Assert.Equal(text, await File.ReadAllTextAsync(file));
        var check = await Programs.RunAsync(new(MockProgram.Path, ["scenario", "check", file]));
        Assert.Contains("scenario.toml: ok", check.Output);
    }
}
