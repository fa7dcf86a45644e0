using System.Diagnostics;
using MesosMock.EndToEndTests.Faults;
using MesosMock.EndToEndTests.RealTasks;
using MesosMock.EndToEndTests.Testing;
using MesosMock.SystemTests.Terminal;

namespace MesosMock.SystemTests.MacOS;

/// <summary>Takes the branches of macOS. docs/contributing/PLATFORMS.md lists them.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class MacTests(ImitatedMac mac) : IClassFixture<ImitatedMac>, IDisposable
{
    private const int NeverSubscribed = 3;

    private readonly TemporaryFolder _folder = new();

    [FactWith("gcc", "ps", "tmux")]
    public async Task The_whole_tour_plays_in_a_terminal()
    {
        await using var screen = await TmuxScreen.OpenAsync(width: 80, height: 24);
        var program = string.Join(' ', await MockAsync());

        await FirstCommandTests.PlayTourAsync(screen, $"{program} demo");
    }

    [FactWith("gcc", "ps", "setsid")]
    public async Task Pause_resume_restart_and_kill_reach_the_child_of_a_script()
    {
        const string Script = "echo >> starts; sleep 600 & echo child$(wc -l < starts) $!; wait";
        await using var mock = new BackgroundProgram(
            await MockAsync("--headless", "--port", "0", "--", "sh", "-c", Script), _folder.Path);
        using var control = new RawControl(await NumberAfterAsync(mock, "listening on"));
        var first = await NumberAfterAsync(mock, "child1");

        await control.DoAsync("scheduler pause");
        await RealScheduler.WaitForStateAsync('T', first);
        await control.DoAsync("scheduler resume");
        await RealScheduler.WaitForStateAsync('S', first);
        await control.DoAsync("scheduler restart");
        var second = await NumberAfterAsync(mock, "child2");
        await control.DoAsync("scheduler kill");

        await RealScheduler.WaitForStateAsync('Z', first);
        await RealScheduler.WaitForStateAsync('Z', second);
        await mock.SignalAsync("INT");
        await mock.ExitsWithAsync(NeverSubscribed);
    }

    [FactWith("gcc", "ps", "setsid")]
    public async Task The_mock_ends_although_another_process_has_stopped_its_framework()
    {
        using var configuration = new TemporaryFile("journal.file = 'journal.jsonl'");
        await using var owner =
            new BackgroundProgram(["sh", "-c", "echo owner $$; exec sleep 600"], _folder.Path);
        var command = await MockAsync(
            "--headless", "--port", "0", "--exit-with", $"{await NumberAfterAsync(owner, "owner")}",
            "--record", "record.jsonl", "-c", configuration.Path,
            "--", "sh", "-c", "echo child$((1)) $$; kill -STOP $$");
        await using var mock = new BackgroundProgram(command, _folder.Path);
        var framework = await NumberAfterAsync(mock, "child1");
        await RealScheduler.WaitForStateAsync('T', framework);

        await owner.SignalAsync("KILL");

        await mock.ExitsWithAsync(NeverSubscribed);
        await RealScheduler.WaitForStateAsync('Z', framework);
    }

    [FactWith("gcc", "ps", "setsid")]
    public async Task A_paused_child_is_killed_although_ps_fails()
    {
        var command = await MockAsync(
            "--headless", "--port", "0", "--", "sh", "-c", "sleep 600 & echo child$((1)) $!; wait");
        var variables = new Dictionary<string, string>
        {
            ["PATH"] = $"{_folder.Path}:{MockProgram.SearchPath}",
        };
        await using var mock = new BackgroundProgram(command, _folder.Path, variables);
        using var control = new RawControl(await NumberAfterAsync(mock, "listening on"));
        var child = await NumberAfterAsync(mock, "child1");
        await control.DoAsync("scheduler pause");
        File.CreateSymbolicLink(_folder.PathOf("ps"), "/bin/false");

        await control.DoAsync("scheduler kill");

        await RealScheduler.WaitForStateAsync('Z', child);
    }

    [FactWith("gcc", "ps", "python3")]
    public async Task Grade_restarts_a_framework()
    {
        var sample = Path.Combine(Checkout.Root, "samples", "python", "framework.py");

        var output = await RunAsync(await MockAsync(
            "grade", "--kind", "service", "--only", "scheduler-restart",
            "--", "python3", sample, "{url}"));

        Assert.True(output.Contains("1 passed"), output);
    }

    [TheoryWith("gcc", "ps")]
    [InlineData(nameof(RunningFrameworkTests.A_test_restarts_and_ends_a_framework_process))]
    [InlineData(nameof(RefusedConnectionTests))]
    public async Task A_test_of_the_library_or_the_server_passes(string test)
    {
        var dotnet = await mac.CommandOfAsync("dotnet");
        var tests = mac.PathOf("MesosMock.EndToEndTests.dll");

        var output = await RunAsync([.. dotnet, "vstest", tests, $"--TestCaseFilter:{test}"]);

        Assert.Matches("Failed: +0, Passed: +[1-9]", output);
    }

    [FactWith("gcc")]
    public async Task A_configuration_with_only_TLS_1_3_gets_a_warning()
    {
        using var file = new TemporaryFile(
            "tls = { enabled = true, enable_tls_v1_2 = false, enable_tls_v1_3 = true }");

        var output = await RunAsync(await MockAsync("config", "validate", file.Path));

        Assert.Contains("on macOS a server of .NET may lack TLS 1.3", output);
    }

    [FactWith("gcc", "setsid")]
    public async Task Real_tasks_are_refused()
    {
        await using var mock = new BackgroundProgram(
            await MockAsync("--headless", "--port", "0", "--run-tasks"), _folder.Path);

        await mock.LineWithAsync("Linux");

        await mock.ExitsWithAsync(2);
    }

    [FactWith("gcc", "setsid")]
    public async Task A_stand_in_agent_shuts_down_at_signal_30()
    {
        await using var master = new BackgroundProgram(
            await MockAsync("mesos-master", "--", "--ip=127.0.0.1", "--port=0"), _folder.Path);
        var port = await NumberAfterAsync(master, "listening on");
        await using var agent = new BackgroundProgram(
            await MockAsync("mesos-agent", "--", $"--master=127.0.0.1:{port}", "--port=0"),
            _folder.Path);
        await agent.LineWithAsync("given agent ID");

        await agent.SignalAsync("30");

        await agent.SucceedsAsync();
    }

    [FactWith("gcc", "tmux")]
    public async Task A_remote_console_copies_with_pbcopy()
    {
        await using var screen = await TmuxScreen.OpenAsync();
        var copy = _folder.PathOf("copy");
        await File.WriteAllTextAsync(_folder.PathOf("pbcopy"), $"#!/bin/sh\ncat > {copy}\n");
        await RunAsync(["chmod", "+x", "pbcopy"]);
        await using var mock = new BackgroundProgram(
            await MockAsync("--headless", "--port", "0", "--agents", "1"), _folder.Path);
        var url = $"http://127.0.0.1:{await NumberAfterAsync(mock, "listening on")}";
        var command = string.Join(' ', await MockAsync("console", url));
        await screen.EnterAsync(
            $"TMUX= DISPLAY= WAYLAND_DISPLAY= PATH={_folder.Path}:$PATH {command}");
        await screen.WaitForAsync("MesosMock  http");
        await screen.PressAsync("3");
        await screen.WaitForAsync("S0");

        await screen.PressAsync("y", "Enter");

        await screen.WaitForAsync("copied to the clipboard");
        await Patience.UntilAsync(async () =>
            File.Exists(copy) && (await File.ReadAllTextAsync(copy)).Contains("S0")
                ? null
                : "pbcopy has not got the row");
    }

    [FactWith("gcc", "setsid")]
    public async Task The_metrics_lack_the_load_average()
    {
        await using var mock =
            new BackgroundProgram(await MockAsync("--headless", "--port", "0"), _folder.Path);
        using var control = new RawControl(await NumberAfterAsync(mock, "listening on"));

        var (_, metrics) = await control.ReadAsync("/metrics/snapshot");

        Assert.Contains("master/elected", metrics);
        Assert.DoesNotContain("system/load_1min", metrics);
    }

    public void Dispose() => _folder.Dispose();

    /// <summary>The number at the end of the first line that has a text.</summary>
    private static async Task<int> NumberAfterAsync(BackgroundProgram program, string text) =>
        int.Parse((await program.LineWithAsync(text)).Split(' ', ':')[^1]);

    private async Task<string[]> MockAsync(params string[] arguments) =>
        [.. await mac.CommandOfAsync(mac.PathOf("mesosmock")), .. arguments];

    private async Task<string> RunAsync(string[] command)
    {
        var start = new ProcessStartInfo(command[0], command[1..])
        {
            WorkingDirectory = _folder.Path,
        };
        var (exitCode, output, errors) = await Programs.RunAsync(start, timeMax: Patience.Max * 2);
        Assert.True(exitCode == 0, output + errors);
        return output + errors;
    }
}
