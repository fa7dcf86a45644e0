namespace MesosMock.SystemTests.Terminal;

/// <summary>Tests how the console handles failing tests and debuggers, with the Python sample at
/// 80x24.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class DebugTerminalTests
{
    private const string Sample = "-- python3 framework.py {url}";
    private const string AtEnd = "crashed = state !=";

    private const string Recovery = """
        framework = { replicas = 3, calm_time = "1s" }
        cluster.like_mesos = true
        step = [
          { wait = "steady", within = "3m" },
          { do = "tasks force task({task}) FAILED" },
          { expect = "steady", within = "3m" },
        ]
        """;

    private static readonly SampleBug Crashes = new(AtEnd, "crashed = {}[state] !=", "KeyError");

    private static string Mended => Recipe.TextOf(Crashes.Sample);

    [FactWith("tmux", "python3")]
    public async Task A_failed_scenario_halts_for_a_fix_and_then_passes_in_a_remote_console_too()
    {
        await using var screen = await OpenAsync(Crashes.BrokenSource);
        var command = Pages.Blocks.Single(block => block.OtherTest == nameof(DebugTerminalTests));
        await WriteAsync(screen, "recovery.toml", Recovery);
        await screen.EnterAsync(
            $"{command.Text.Trim().ReplaceOnce("mesosmock", MockProgram.Path)}; echo code $?");
        await screen.WaitForAsync("scenario, fail");
        await screen.WaitForAsync(Crashes.Symptom);

        var address = await screen.WaitForMatchAsync(@"127\.0\.0\.1:\d+");
        await using var remote = await TmuxScreen.OpenAsync();
        await remote.EnterAsync($"{MockProgram.Path} console http://{address.Value}");
        await remote.WaitForAsync("✖ 3. expect steady");

        await WriteAsync(screen, "recovery.toml", $"sed = 1\n{Recovery}");
        await remote.PressAsync(".");
        await remote.WaitForAsync("recovery.toml:1");

        await WriteAsync(screen, "recovery.toml", $"name = 'edited'\n{Recovery}");
        await WriteAsync(screen, "framework.py", Mended);
        await screen.EnterAsync(":break event(UPDATE, state=FAILED)");
        await screen.WaitForAsync("breakpoint set at UPDATE");
        await screen.PressAsync(".");
        await screen.WaitForAsync("\"update\"");
        await screen.PressAsync(",");
        await screen.WaitForAsync("scenario, pass: edited");
        await remote.WaitForAsync("scenario, pass: edited");
        await screen.PressAsync("q", "y");
        await screen.WaitForAsync("code 0");
    }

    [FactWith("tmux", "python3")]
    public async Task A_grading_check_in_the_console_fails_until_the_framework_code_is_fixed()
    {
        await using var screen = await OpenAsync(Crashes.BrokenSource);

        await screen.EnterAsync(
            $"{MockProgram.Path} grade --only task-failed --replicas 3 --console {Sample}");
        await screen.WaitForAsync("observing the framework");
        await screen.WaitForAsync("check task-failed, fail");
        await WriteAsync(screen, "framework.py", Mended);
        await screen.PressAsync(".");

        await screen.WaitForAsync("check task-failed, pass");
    }

    [FactWith("tmux", "python3")]
    public async Task The_cluster_is_paused_while_the_framework_is_stopped_in_the_pdb_debugger()
    {
        var source = Mended.ReplaceOnce(AtEnd, $"breakpoint(); {AtEnd}");
        await using var screen = await OpenAsync(source);
        await screen.EnterMockAsync($"--like-mesos {Sample}");
        await screen.WaitForMatchAsync("(?s)(● web-.*){3}");

        await screen.PressAsync("f", "d");
        await screen.WaitForAsync("time stands still");
        await screen.EnterAsync("op state.lower()");
        await screen.WaitForAsync("'task_dropped'");
        await screen.WaitForAsync("to type a command");
        await screen.EnterAsync("oc");

        await screen.WaitForAsync("pass: recovered");
    }

    [FactWith("tmux", "python3")]
    public async Task A_scheduler_replay_says_that_it_is_waiting_if_the_framework_runs_no_task()
    {
        await using var screen =
            await OpenAsync(Mended.ReplaceOnce("if not slot.task and now()", "if False and now()"));
        await screen.EnterMockAsync($"--like-mesos {Sample}");
        await screen.WaitForAsync("sample-python");

        await screen.PressAsync(".");

        await screen.WaitForAsync("it waits for work");
    }

    private static async Task<TmuxScreen> OpenAsync(string source)
    {
        var screen = await TmuxScreen.OpenAsync(width: 80, height: 24);
        await WriteAsync(screen, "framework.py", source);
        await screen.EnterAsync($"cd {screen.Folder}");
        return screen;
    }

    private static Task WriteAsync(TmuxScreen screen, string name, string text) =>
        File.WriteAllTextAsync(Path.Combine(screen.Folder, name), text);
}
