using System.Text.RegularExpressions;

namespace MesosMock.EndToEndTests.Executable;

/// <summary><c>mesosmock --headless -- COMMAND</c>.</summary>
[Trait(Tier.Name, Tier.Native)]
public sealed class HostedFrameworkTests
{
    [LinuxFact(Linux.Processes)]
    public async Task A_command_that_cannot_start_gets_one_line()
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
    public async Task Its_output_and_its_exit_are_logged_as_text()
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
    public async Task Its_exit_ends_only_the_waits_that_ask_for_it(int code, int statusIfMet)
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
    public async Task A_test_can_demand_that_its_action_has_hit_something()
    {
        await using var mock = await MockProcess.StartAsync(
            "--like-mesos", "--agents", "1", "--", MockProgram.Path, "demo-framework", "{url}");
        var url = new Uri($"http://127.0.0.1:{mock.Port}");
        using var control = new MesosMock.Testing.ControlClient(url);
        await mock.Control.WaitAsync("count(task(state=RUNNING)) > 0");

        await mock.Control.DoAsync("fault add kill.lost");
        var missed = await control.FindMissAsync(CancellationToken.None);
        await mock.Control.DoAsync("agents kill agent(framework=*) --mode one");

        Assert.Contains("because the action has hit nothing", missed);
        Assert.Null(await control.FindMissAsync(CancellationToken.None));
    }

    [LinuxTheory(Linux.Processes)]
    [InlineData("10m", true, 200)]
    [InlineData("2h", true, 408)]
    [InlineData("2h", false, 408)]
    public async Task Only_a_batch_job_may_exit_with_0(string runTime, bool isRemoved, int expected)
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

        // The log reports the exit a moment before a wait sees it, so this uses a wait.
        await mock.Control.PostAsync(
            "wait", """{"expr":"count(agent(*)) == 0","timeout":"2m","fail_on_exit":true}""");
        var (status, _) = await mock.Control.PostAsync(
            "wait", """{"expr":"count(agent(*)) > 0","fail_on_exit":true}""");

        Assert.Equal((200, expected), (running, status));
    }

    [LinuxFact(Linux.Processes)]
    public async Task Its_children_end_with_a_restart_a_replay_and_the_mock()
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

        Assert.Equal(0, code);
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
    public async Task The_line_after_a_replay_reaches_the_fresh_cluster()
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
    public async Task A_replay_whose_cluster_cannot_start_is_refused()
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
    public async Task Each_action_on_the_process_is_done_when_it_is_answered()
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
    public async Task A_record_has_the_answers_of_the_process()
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
    public async Task Without_a_command_the_actions_say_how_to_give_one()
    {
        await using var mock = await MockProcess.StartAsync();

        var (status, body) = await mock.Control.ActAsync("scheduler replay");

        Assert.Equal(409, status);
        Assert.Contains("mesosmock -- ", body.GetProperty("error").GetString());
    }

    [LinuxFact(Linux.Processes)]
    public async Task Each_cluster_gets_a_reset_a_start_and_work_in_this_order()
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
    public async Task A_flag_that_cannot_work_ends_the_start(string flag, string expected)
    {
        var (code, _, errors) = await MockProcess.RunAsync("--headless", "--port", "0", flag);

        Assert.Equal(2, code);
        Assert.EndsWith($"{expected}\n", errors);
    }

    [LinuxFact(Linux.Processes)]
    public async Task A_scenario_waits_for_the_process_that_its_actions_have_stopped()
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
    public async Task A_test_in_the_console_needs_a_terminal_and_one_check()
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
