using System.Text.RegularExpressions;

namespace MesosMock.EndToEndTests.Executable;

/// <summary>Tests a headless mock that starts the framework itself: <c>mesosmock --headless --
/// COMMAND</c>.</summary>
[Trait(Tier.Name, Tier.Native)]
public sealed class HostedFrameworkTests
{
    [LinuxFact(Linux.Processes)]
    public async Task A_framework_command_that_cannot_start_gets_a_one_line_error()
    {
        using var folder = new TemporaryFolder();
        var script = Path.Combine(folder.Path, "framework");

        await AssertRefusedAsync(script, "there is no such program");
        await AssertRefusedAsync(folder.Path, "it is a directory");
        await File.WriteAllTextAsync(script, "#!/bin/sh\r\n");
        await AssertRefusedAsync(script, "it is not executable");
        await Programs.RunAsync(new("chmod", ["+x", script]));
        await AssertRefusedAsync(script, "its first line ends with CR LF");
        await File.WriteAllTextAsync(script, "#!/no/python\n");
        await AssertRefusedAsync(script, "its interpreter /no/python does not exist");
    }

    [LinuxFact(Linux.Processes)]
    public async Task The_output_and_exit_of_the_framework_are_logged_as_text()
    {
        await using var mock = await MockProcess.StartAsync(
            "--", "sh", "-c", @"printf '\033[2Jat %s\n' $0; exit 7", "{url}");

        await UntilLoggedAsync(mock, "scheduler exited with code 7");

        Assert.Contains($"scheduler: at http://127.0.0.1:{mock.Port}", mock.Errors);
        Assert.DoesNotContain('\e', mock.Errors);
    }

    [LinuxTheory(Linux.Processes)]
    [InlineData(0, 200)]
    [InlineData(7, 408)]
    public async Task A_framework_exit_fails_a_control_API_wait_only_if_fail_on_exit_is_set(
        int code, int statusIfMet)
    {
        await using var mock = await MockProcess.StartAsync("--", "sh", "-c", $"exit {code}");

        var (_, unmet) = await mock.Control.PostAsync(
            "wait", """{"expr":"call(KILL)","timeout":"1d","fail_on_exit":true}""");
        var (met, _) = await mock.Control.PostAsync(
            "wait", """{"expr":"not call(KILL)","fail_on_exit":true}""");
        var (never, _) = await mock.Control.PostAsync(
            "wait", """{"expr":"call(KILL)","never":true,"timeout":0,"fail_on_exit":true}""");
        var (held, _) = await mock.Control.PostAsync(
            "wait", """{"expr":"not call(KILL)","never":true,"fail_on_exit":true}""");
        var (plain, _) = await mock.Control.PostAsync("wait", """{"expr":"not call(KILL)"}""");

        Assert.Equal($"the framework exited with code {code}", unmet.Text("error"));
        Assert.Equal((statusIfMet, statusIfMet, 408, 200), (met, never, held, plain));
    }

    [LinuxFact(Linux.Processes)]
    public async Task A_test_can_require_that_its_injected_failure_affected_the_framework()
    {
        await using var mock = await MockProcess.StartAsync(
            "--like-mesos", "--agents", "1", "--", MockProgram.Path, "demo-framework", "{url}");
        const string Wait = """{"expr":"count(agent(*)) >= 0","fail_on_miss":true}""";
        await mock.Control.WaitAsync("count(task(state=RUNNING)) > 0");

        await mock.Control.DoAsync("fault add kill.lost");
        var (_, missed) = await mock.Control.PostAsync("wait", Wait);
        await mock.Control.DoAsync("agents kill agent(framework=*) --mode one");

        Assert.Contains("because the action has hit nothing", missed.Text("report"));
        Assert.Equal(200, (await mock.Control.PostAsync("wait", Wait)).Status);
    }

    [LinuxTheory(Linux.Processes)]
    [InlineData("10m", true, 200)]
    [InlineData("2h", true, 408)]
    [InlineData("2h", false, 408)]
    public async Task A_framework_exit_with_code_0_fails_a_wait_unless_it_is_a_batch_job(
        string runTime, bool isRemoved, int expected)
    {
        const string Script = """
            "$0" demo-framework "$1" &
            while [ -s "$2" ]; do sleep 0.1; done
            kill -KILL $!
            wait
            """;
        using var config =
            new TemporaryFile($"[[task_rule]]\nmatch = 'task(*)'\nrun_for = '{runTime}'");
        using var keepAlive = new TemporaryFile("yes");
        await using var mock = await MockProcess.StartAsync(
            "--like-mesos", "--config", config.Path,
            "--", "sh", "-c", Script, MockProgram.Path, "{url}", keepAlive.Path);
        var (running, _) = await mock.Control.PostAsync(
            "wait", """{"expr":"count(task(state=RUNNING)) > 0","timeout":"2m"}""");

        if (isRemoved)
        {
            await mock.Control.DoAsync("frameworks remove all");
        }

        await File.WriteAllTextAsync(keepAlive.Path, "");

        // Detects the framework's exit with a control API wait, since the log reports it a moment
        // before waits can see it.
        await mock.Control.PostAsync(
            "wait", """{"expr":"count(agent(*)) == 0","timeout":"2m","fail_on_exit":true}""");
        var (status, _) = await mock.Control.PostAsync(
            "wait", """{"expr":"count(agent(*)) > 0","fail_on_exit":true}""");

        Assert.Equal((200, expected), (running, status));
    }

    [LinuxFact(Linux.Processes)]
    public async Task Framework_child_processes_end_on_scheduler_restart_or_replay_and_mock_exit()
    {
        await using var mock = await MockProcess.StartAsync(
            "--", "sh", "-c", "sleep 600 & echo child $! {port} {state_dir}; wait");
        var pattern = $@"child (\d+) {mock.Port} (\S+)\n";

        await UntilLoggedAsync(mock, pattern);
        await mock.Control.DoAsync("scheduler restart");
        await UntilLoggedAsync(mock, pattern, count: 2);
        await mock.Control.DoAsync("scheduler replay");
        await UntilLoggedAsync(mock, pattern, count: 3);
        await mock.Control.DoAsync("scheduler pause");
        var (code, _, log) = await mock.StopAsync("TERM");

        // The command never subscribes.
        Assert.Equal(3, code);
        var starts = Regex.Matches(log, pattern);
        Assert.Equal(starts[0].Groups[2].Value, starts[1].Groups[2].Value);
        Assert.NotEqual(starts[0].Groups[2].Value, starts[2].Groups[2].Value);
        var children = string.Join(',', starts.Select(start => start.Groups[1].Value));
        await Patience.UntilAsync(async () =>
        {
            var left = await Programs.RunAsync(new("ps", ["-o", "args=", "-p", children]));
            return left.Output.Contains("sleep 600") ? left.Output : null;
        });
    }

    [LinuxFact(Linux.Processes)]
    public async Task The_request_after_a_scheduler_replay_action_reaches_the_fresh_cluster()
    {
        await using var mock = await MockProcess.StartAsync("--", "sleep", "600");

        for (var round = 0; round < 3; round++)
        {
            await mock.Control.DoAsync("agents kill agent(S0)", "scheduler replay");
            var (status, _) = await mock.Control.PostAsync(
                "wait", """{"expr":"count(agent(S0, state=registered)) == 1"}""");

            Assert.Equal(200, status);
        }
    }

    [LinuxFact(Linux.Processes)]
    public async Task A_scheduler_replay_action_is_refused_if_the_fresh_cluster_cannot_start()
    {
        using var folder = new TemporaryFolder();
        await using var mock = await MockProcess.StartAsync(
            "--reset", $"mkdir '{folder.Path}/once'", "--", "sleep", "600");
        await UntilLoggedAsync(mock, "scheduler started");

        var (status, body) = await mock.Control.ActAsync("scheduler replay");

        Assert.Equal(409, status);
        Assert.Contains("has not started", body.GetProperty("error").GetString());
    }

    [LinuxFact(Linux.Processes)]
    public async Task Each_action_on_the_scheduler_process_completes_before_its_response_is_sent()
    {
        await using var mock = await MockProcess.StartAsync("--", "sleep", "600");
        string[] verbs =
            ["restart", "pause", "resume", "kill", "replay", "pause", "replay", "kill"];

        // A pause or a kill of the framework's process is refused unless the restart or the replay
        // before it is done.
        foreach (var verb in verbs)
        {
            var (status, body) = await mock.Control.ActAsync($"scheduler {verb}");

            Assert.True(status == 200, $"{verb}: {body}");
        }
    }

    [LinuxFact(Linux.Processes)]
    public async Task A_recording_with_actions_on_the_scheduler_process_replays_identically()
    {
        using var folder = new TemporaryFolder();
        var record = Path.Combine(folder.Path, "run.log");
        await using var mock =
            await MockProcess.StartAsync("--record", record, "--", "sleep", "600");

        await UntilLoggedAsync(mock, "scheduler started");
        var (status, _) = await mock.Control.ActAsync("scheduler resume");
        await mock.Control.DoAsync("scheduler kill", "scheduler replay");
        await UntilLoggedAsync(mock, "scheduler started", count: 2);
        await mock.StopAsync("TERM");

        Assert.Equal(409, status);
        Assert.Contains("scheduler kill", await File.ReadAllTextAsync(record));
        Assert.Contains(": the same: ", (await MockCommand.RunAsync("replay", record)).Output);
    }

    [LinuxFact(Linux.Processes)]
    public async Task Without_a_framework_command_scheduler_actions_say_how_to_give_one()
    {
        await using var mock = await MockProcess.StartAsync();

        var (status, body) = await mock.Control.ActAsync("scheduler restart");

        Assert.Equal(409, status);
        Assert.Contains("mesosmock -- ", body.GetProperty("error").GetString());
    }

    [LinuxFact(Linux.Processes)]
    public async Task The_reset_framework_and_work_commands_run_in_that_order_for_each_cluster()
    {
        using var notes = new TemporaryFile("");
        await using var mock = await MockProcess.StartAsync(
            "--reset", $"echo reset >> '{notes.Path}'",
            "--work", $"echo work >> '{notes.Path}'; echo no queue at {{port}}; exit 3",
            "--", "sh", "-c", """echo start >> "$0"; exec "$1" demo-framework {url}""",
            notes.Path, MockProgram.Path);
        var failure = $"--work exited with code 3: no queue at {mock.Port}";

        await UntilLoggedAsync(mock, failure);
        await mock.Control.DoAsync("scheduler replay");
        await UntilLoggedAsync(mock, $"replay, .*{failure}");
        await mock.StopAsync("TERM");

        Assert.Equal(
            ["reset", "start", "work", "reset", "start", "work"],
            await File.ReadAllLinesAsync(notes.Path));
    }

    [LinuxTheory(Linux.Processes)]
    [InlineData("--reset=echo locked; exit 3", "the command of --reset exited with code 3: locked")]
    [InlineData("--supervise", "--supervise: needs the framework's command after --")]
    public async Task A_flag_that_cannot_be_applied_aborts_startup_with_exit_code_2(
        string flag, string expected)
    {
        var (code, _, errors) = await MockProcess.RunAsync("--headless", "--port", "0", flag);

        Assert.Equal(2, code);
        Assert.EndsWith($"{expected}\n", errors);
    }

    [LinuxFact(Linux.Processes)]
    public async Task A_scenario_that_pauses_kills_or_restarts_its_framework_reports_no_crash()
    {
        using var file = new TemporaryFile("""
            step = [
              { wait = "steady", within = "3m" },
              { do = ["scheduler pause", "scheduler resume", "scheduler kill"] },
              { expect = "count(framework(state=connected)) == 0 and not process(EXITED)" },
              { do = "scheduler restart" },
              { expect = "steady and call(SUBSCRIBE)", within = "3m" },
            ]
            """);

        var (code, output, errors) = await MockProcess.RunAsync(
            "scenario", "run", file.Path, "--", "mesosmock", "demo-framework", "{url}");

        Assert.True(code == 0, output + errors);
    }

    [LinuxFact(Linux.Processes)]
    public async Task The_console_flag_needs_a_terminal_and_when_grading_exactly_one_check()
    {
        using var file = new TemporaryFile("step = [{ wait = 'steady' }]");

        var (code, _, errors) =
            await MockProcess.RunAsync("scenario", "run", file.Path, "--console");
        var (gradeCode, _, gradeErrors) =
            await MockProcess.RunAsync("grade", "--console", "--wait");

        Assert.Equal((2, 2), (code, gradeCode));
        Assert.StartsWith("--console: there is no terminal; run the command in a terminal", errors);
        Assert.Matches(@"--console: plays one check, not \d+; give --only ID", gradeErrors);
    }

    private static async Task AssertRefusedAsync(string program, string reason)
    {
        var (code, _, errors) = await MockProcess.RunAsync("--port", "0", "--", program);

        Assert.Equal(2, code);
        var line = Assert.Single(errors.TrimEnd().Split('\n'));
        Assert.StartsWith($"cannot start {program}: {reason}", line);
    }

    private static Task UntilLoggedAsync(MockProcess mock, string pattern, int count = 1) =>
        Patience.UntilAsync(() => Task.FromResult(
            Regex.Count(mock.Errors, pattern) >= count ? null : $"no {pattern} in {mock.Errors}"));
}
