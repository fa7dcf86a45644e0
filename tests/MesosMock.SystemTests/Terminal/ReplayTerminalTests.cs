using System.Xml.Linq;

namespace MesosMock.SystemTests.Terminal;

/// <summary>
/// Tests the console workflow from a crash of the Python sample to a test for that bug. The
/// README's picture is made of these screens, and written to the file that MESOSMOCK_PICTURE names.
/// </summary>
[Trait(Tier.Name, Tier.System)]
public sealed class ReplayTerminalTests
{
    private static readonly SampleBug CrashesAtDrop = new(
        "crashed = state != \"TASK_FINISHED\" and",
        "crashed = {\"TASK_FINISHED\": False, \"TASK_FAILED\": True}[state] and",
        "KeyError: 'TASK_DROPPED'");

    private static readonly string CommandOfManual =
        Pages.Blocks.Single(block => block.OtherTest == nameof(ReplayTerminalTests)).Text;

    private readonly List<(string Screen, string Caption)> _scenes = [];

    [FactWith("tmux", "python3")]
    public async Task A_crash_is_red_in_the_console_and_fails_the_scenario_export_until_fixed()
    {
        await using var screen = await TmuxScreen.OpenAsync(width: 116, height: 32);
        var framework = await StartAsync(screen, CrashesAtDrop.BrokenSource);

        await ShootAsync(screen, "▸● web", CommandOfManual);
        await screen.PressAsync("f", "d");
        await ShootAsync(screen, CrashesAtDrop.Symptom, "f d drops a task: the framework crashes");
        await screen.PressAsync("8");
        await ShootAsync(screen, "✖··········", "8 shows the gap in the Timeline");
        await screen.PressAsync(".");
        await screen.WaitForAsync("replay, fail: the process has exited with code 1");
        File.Move(framework, $"{framework}.broken");
        await File.WriteAllTextAsync(framework, Recipe.TextOf(CrashesAtDrop.Sample));
        await screen.PressAsync(".");
        await ShootAsync(screen, "replay, playing", "Fix the code; . plays the story again");
        await screen.WaitForAsync("replay, pass");
        await screen.PressAsync("8");
        await ShootAsync(screen, "back after", "The fixed framework recovers");
        await screen.PressAsync("E", "Enter");
        await ShootAsync(screen, "scenario.toml -- python3 framework.py", "E keeps it as a test");

        var file = Path.Combine(screen.Folder, "scenario.toml");
        var runs = await Task.WhenAll(new[] { $"{framework}.broken", framework }.Select(script =>
            Programs.RunAsync(
                new(MockProgram.Path, ["scenario", "run", file, "--", "python3", script]))));
        Assert.Equal([1, 0], runs.Select(run => run.ExitCode));
        var picture = ScreenPicture.Draw(_scenes);
        Assert.Equal(CaptionsOf(picture), CaptionsOf(await File.ReadAllTextAsync(PathOf(picture))));
    }

    [FactWith("tmux", "python3")]
    public async Task The_scheduler_restart_grading_check_fails_until_the_framework_is_fixed()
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

    /// <summary>The README's picture, regenerated first if that was requested.</summary>
    private static string PathOf(string picture)
    {
        if (Environment.GetEnvironmentVariable("MESOSMOCK_PICTURE") is not { Length: > 0 } path)
        {
            return Path.Combine(Checkout.Root, "docs", "console.svg");
        }

        File.WriteAllText(path, picture);
        return path;
    }

    private static IEnumerable<string> CaptionsOf(string picture) =>
        XDocument.Parse(picture).Descendants().Where(one => one.Name.LocalName == "g")
            .Select(scene => scene.Elements().Last().Value);

    private async Task ShootAsync(TmuxScreen screen, string text, string caption)
    {
        await screen.WaitForAsync(text);
        _scenes.Add((await screen.CaptureAsync(), caption));
    }

    private static async Task<string> StartAsync(TmuxScreen screen, string source)
    {
        var framework = Path.Combine(screen.Folder, "framework.py");
        await File.WriteAllTextAsync(framework, source);
        await screen.EnterAsync($"cd {screen.Folder}");
        await screen.StartMockAsync(
            CommandOfManual.ReplaceOnce("mesosmock", "--seed 7 --color true"));
        await screen.WaitForAsync("3 running");
        return framework;
    }
}
