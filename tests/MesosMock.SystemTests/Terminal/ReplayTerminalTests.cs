using MesosMock.SystemTests.Recipes;

namespace MesosMock.SystemTests.Terminal;

/// <summary>From a crash of the Python sample to its test, in a terminal.</summary>
public sealed class ReplayTerminalTests
{
    internal static readonly SampleBug CrashesAtDrop = new(
        "crashed = state != \"TASK_FINISHED\" and",
        "crashed = {\"TASK_FINISHED\": False, \"TASK_FAILED\": True}[state] and",
        "KeyError: 'TASK_DROPPED'");

    [FactWith("tmux", "python3")]
    public async Task A_crash_is_red_until_the_code_is_fixed_and_its_export_agrees()
    {
        await using var screen = await TmuxScreen.OpenAsync();
        var framework = await StartAsync(screen, CrashesAtDrop.BrokenSource);

        await screen.TypeAsync(":tasks force task(web-0) DROPPED\r");
        await screen.WaitForAsync(CrashesAtDrop.Symptom);
        await screen.PressAsync(".");
        await screen.WaitForAsync("replay, fail: the process has exited with code 1");
        File.Move(framework, $"{framework}.broken");
        await File.WriteAllTextAsync(framework, Recipe.TextOf(CrashesAtDrop.Sample));
        await screen.PressAsync(".");
        await screen.WaitForAsync("replay, pass");
        await screen.PressAsync("E", "Enter");
        await screen.WaitForAsync("mesosmock scenario run scenario.toml -- python3 framework.py");

        var file = Path.Combine(screen.Folder, "scenario.toml");
        var runs = await Task.WhenAll(new[] { $"{framework}.broken", framework }.Select(script =>
            Programs.RunAsync(
                new(MockProgram.Path, ["scenario", "run", file, "--", "python3", script]))));
        Assert.Equal([1, 0], runs.Select(run => run.ExitCode));
    }

    [FactWith("tmux", "python3")]
    public async Task A_check_that_kills_the_process_fails_until_the_code_is_fixed()
    {
        var bug = new SampleBug("if STATE_FILE and os", "if False and os", "restart, fail");
        await using var screen = await TmuxScreen.OpenAsync();
        var framework = await StartAsync(screen, bug.BrokenSource);
        await screen.WaitForAsync("plays the next check");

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
        await screen.StartMockAsync("-- python3 framework.py");
        await screen.WaitForAsync("3 running");
        return framework;
    }
}
