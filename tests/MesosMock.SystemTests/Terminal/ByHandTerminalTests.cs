using System.Net;
using System.Net.Sockets;

namespace MesosMock.SystemTests.Terminal;

/// <summary>Tests the loop with a framework that the user starts in a second terminal, and the key
/// for a fresh cluster.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class ByHandTerminalTests
{
    private const string Start = "MESOSMOCK_STATE_DIR=state python3 framework.py";

    private static readonly SampleBug CrashesAtDrop = new(
        "crashed = state != \"TASK_FINISHED\" and",
        "crashed = {\"TASK_FINISHED\": False, \"TASK_FAILED\": True}[state] and",
        "KeyError: 'TASK_DROPPED'");

    private static readonly string CommandOfManual =
        Pages.Blocks.First(block => block.OtherTest == nameof(ByHandTerminalTests)).Text;

    [FactWith("tmux", "python3")]
    public async Task A_bug_is_found_mended_replayed_and_exported_without_a_restart_of_the_mock()
    {
        await using var screen = await TmuxScreen.OpenAsync(width: 80, height: 24);
        await using var second = await TmuxScreen.OpenAsync();
        var framework = Path.Combine(second.Folder, "framework.py");
        await File.WriteAllTextAsync(framework, CrashesAtDrop.BrokenSource);
        await screen.EnterAsync($"cd {screen.Folder}");
        await screen.StartMockAsync(CommandOfManual.Trim().ReplaceOnce("mesosmock", "--seed 7"));
        var start = $"{Start} {screen.Url.GetLeftPart(UriPartial.Authority)}";
        await screen.WaitForAsync("Point your framework at");
        await second.EnterAsync($"cd {second.Folder}; {start}");
        await screen.WaitForMatchAsync("(?s)3 tasks running.*▸● web");

        await screen.PressAsync("f", "d");
        await second.WaitForAsync(CrashesAtDrop.Symptom);
        await screen.WaitForAsync(". to replay the failure");
        await File.WriteAllTextAsync(framework, Recipe.TextOf(CrashesAtDrop.Sample));
        await screen.PressAsync(".");
        await screen.WaitForAsync("start your framework now");
        await second.EnterAsync(start);
        await screen.WaitForAsync("has come back");
        await second.WaitForAsync("this id is of an earlier cluster");
        await second.PressAsync("C-c");
        await second.WaitForMatchAsync(@"(?s)fresh framework.*\$\s*$");
        await second.EnterAsync($"rm -r state; {start}");
        await screen.WaitForAsync("replay, pass");
        await screen.PressAsync("E", "Enter");
        await screen.WaitForAsync("Replace YOUR-FRAMEWORK with your command");

        var file = Path.Combine(screen.Folder, "scenario.toml");
        await File.WriteAllTextAsync($"{framework}.broken", CrashesAtDrop.BrokenSource);
        var runs = await Task.WhenAll(new[] { $"{framework}.broken", framework }.Select(script =>
            Programs.RunAsync(
                new(MockProgram.Path, ["scenario", "run", file, "--", "python3", script]))));
        Assert.Equal([1, 0], runs.Select(run => run.ExitCode));
    }

    [FactWith("tmux", "python3")]
    public async Task A_restart_without_a_leader_is_found_by_the_process_and_is_exported()
    {
        await using var screen = await TmuxScreen.OpenAsync();
        await using var second = await TmuxScreen.OpenAsync();
        var framework = Path.Combine(second.Folder, "framework.py");
        await File.WriteAllTextAsync(framework, Recipe.TextOf(CrashesAtDrop.Sample));
        await screen.EnterAsync($"cd {screen.Folder}");
        await screen.StartMockAsync("--like-mesos --seed 7");
        var start = $"{Start} {screen.Url.GetLeftPart(UriPartial.Authority)}";
        await second.EnterAsync($"cd {second.Folder}; {start}");
        await screen.WaitForAsync("3 tasks running");

        // The framework has no stream that could end with it.
        await screen.TypeAsync(":master failover --gap 1h\r");
        await screen.WaitForAsync("no master leads");
        await second.PressAsync("C-c");
        await screen.WaitForAsync("the process of sample-python ended");
        await screen.PressAsync("u");
        await second.EnterAsync(start);
        await screen.WaitForAsync("✓ pass");
        await screen.PressAsync("E", "Enter");

        await screen.WaitForAsync("do = \"restart\"");
    }

    [FactWith("tmux")]
    public async Task A_remote_console_at_a_control_port_names_the_masters_URL_for_frameworks()
    {
        // A console needs a mock of its own commit, so both are the program under test.
        await using var mock = await DrivenMock.StartAsync("");
        Assert.NotEqual((int?)mock.Started["port"], mock.ControlUrl.Port);
        await using var remote = await TmuxScreen.OpenAsync();

        await remote.EnterAsync($"{MockProgram.Path} console {mock.ControlUrl.Authority}");

        await remote.WaitForAsync($"{mock.Started["url"]}/api/v1/scheduler");
    }

    [FactWith("tmux")]
    public async Task A_remote_console_says_that_it_waits_for_a_silent_address()
    {
        using var silent = new TcpListener(IPAddress.Loopback, 0);
        silent.Start();
        await using var remote = await TmuxScreen.OpenAsync();

        await remote.EnterAsync($"{MockProgram.Path} console {silent.LocalEndpoint}");

        await remote.WaitForAsync($"waiting for an answer of http://{silent.LocalEndpoint}");
    }

    [FactWith("tmux")]
    public async Task One_key_of_a_remote_console_gives_the_demo_a_clean_board_without_its_bug()
    {
        const string Clean = @"(?s)\A(?!.*(verdicts:|✖ fail)).*5/5 services.*";
        await using var screen = await TmuxScreen.OpenMockAsync("demo");
        await using var remote = await TmuxScreen.OpenAsync();
        await remote.EnterAsync($"{MockProgram.Path} console {screen.Url}");
        await screen.WaitForMatchAsync("(?s)5/5 services.*▸● (web|api|db)");
        await screen.PressAsync("P", "1");
        await screen.WaitForAsync("to trigger the bug");
        await screen.PressAsync("f", "d");
        await screen.WaitForAsync("verdicts: 1 failed");
        await remote.WaitForAsync("verdicts: 1 failed");

        await remote.PressAsync("C-r");
        await remote.WaitForAsync("not exported");
        await remote.PressAsync("y");

        await screen.WaitForMatchAsync($"{Clean}to plant a bug");
        await remote.WaitForMatchAsync($"{Clean}Select a task");
        await screen.PressAsync("q", "Enter");
        await screen.WaitForMatchAsync(@"fail #\d+ .*exited with code 1");
    }

    [TheoryWith("tmux")]
    [InlineData("C-r ?", "1 framework  5 agents")]
    [InlineData("C-r m", "1 framework  5 agents")]
    [InlineData(". y ?", "replay: .* 1 framework")]
    public async Task Keys_may_arrive_while_the_cluster_is_replaced(string keys, string status)
    {
        await using var screen = await TmuxScreen.OpenMockAsync("demo");
        await screen.WaitForAsync("5/5 services");
        await screen.TypeAsync(":agents add\r");
        await screen.WaitForAsync("6 agents ·");

        // The keys arrive together, so the last one opens its dialog before the new cluster comes.
        await screen.PressAsync(keys.Split(' '));

        await screen.WaitForMatchAsync(status);
    }

    [FactWith("tmux")]
    public async Task The_console_keeps_no_open_file_of_a_replaced_cluster()
    {
        const int Resets = 30;
        await using var screen = await TmuxScreen.OpenMockAsync("--agents 2");
        await ResetAsync();
        var before = CountOpenFiles();

        for (var i = 0; i < Resets; i++)
        {
            await ResetAsync();
        }

        Assert.InRange(CountOpenFiles(), 0, before + (Resets / 2));

        int CountOpenFiles() => Directory.GetFiles($"/proc/{screen.MockId}/fd").Length;

        async Task ResetAsync()
        {
            await screen.TypeAsync(":agents add\r");
            await screen.WaitForAsync("Board ─ 3 agents");
            await screen.PressAsync("C-r");
            await screen.WaitForAsync("Board ─ 2 agents");
        }
    }
}
