namespace MesosMock.SystemTests.Terminal;

/// <summary>Tests the console workflow from a crash of the Python sample to a test for that bug.
/// </summary>
[Trait(Tier.Name, Tier.System)]
[LongTests]
public sealed class ReplayTerminalTests
{
    private static readonly SampleBug CrashesAtDrop = new(
        "crashed = state != \"TASK_FINISHED\" and",
        "crashed = {\"TASK_FINISHED\": False, \"TASK_FAILED\": True}[state] and",
        "KeyError: 'TASK_DROPPED'");

    private static readonly string CommandOfManual =
        Pages.Blocks.Single(block => block.OtherTest == nameof(ReplayTerminalTests)).Text;

    [FactWith("tmux", "python3")]
    public async Task A_crash_is_red_in_the_console_and_fails_the_scenario_export_until_fixed()
    {
        await using var screen = await TmuxScreen.OpenAsync(width: 116, height: 32);
        var framework = await StartAsync(screen, CrashesAtDrop.BrokenSource);

        await screen.WaitForAsync("▸● web");
        await screen.PressAsync("f", "d");
        await screen.WaitForAsync(CrashesAtDrop.Symptom);
        await screen.PressAsync("8");
        await screen.WaitForAsync("✖··········");
        await screen.PressAsync(".");
        await screen.WaitForAsync("replay, fail: the process has exited with code 1");
        File.Move(framework, $"{framework}.broken");
        await File.WriteAllTextAsync(framework, Recipe.TextOf(CrashesAtDrop.Sample));
        await screen.PressAsync(".");
        await screen.WaitForAsync("replay, playing");
        await screen.WaitForAsync("replay, pass");
        await screen.PressAsync("8");
        await screen.WaitForAsync("back after");
        await screen.PressAsync("E", "Enter");
        await screen.WaitForAsync("scenario.toml -- python3 framework.py");

        var file = Path.Combine(screen.Folder, "scenario.toml");
        var runs = await Task.WhenAll(new[] { $"{framework}.broken", framework }.Select(script =>
            Programs.RunAsync(
                new(MockProgram.Path, ["scenario", "run", file, "--", "python3", script]))));
        Assert.Equal([1, 0], runs.Select(run => run.ExitCode));
    }

    [FactWith("tmux", "python3")]
    public async Task The_scheduler_restart_grading_check_fails_until_the_framework_is_fixed()
    {
        var bug = new SampleBug("if STATE_FILE and os", "if False and os", "restart, fail");
        await using var screen = await TmuxScreen.OpenAsync();
        var framework = await StartAsync(screen, bug.BrokenSource);
        await screen.WaitForAsync("Select a task");

        await screen.TypeAsync("Xscheduler-restart");
        await screen.WaitForAsync("process is killed");
        await screen.PressAsync("Enter");
        await screen.WaitForAsync(bug.Symptom);
        await File.WriteAllTextAsync(framework, Recipe.TextOf(bug.Sample));
        await screen.PressAsync(".");

        await screen.WaitForAsync("replay, pass");
    }

    private static async Task<string> StartAsync(TmuxScreen screen, string source)
    {
        var framework = Path.Combine(screen.Folder, "framework.py");
        await File.WriteAllTextAsync(framework, source);
        await screen.EnterAsync($"cd {screen.Folder}");
        await screen.StartMockAsync(
            CommandOfManual.ReplaceOnce("mesosmock", "--seed 7 --color true"));
        await screen.WaitForAsync("3 tasks running");
        return framework;
    }
}
