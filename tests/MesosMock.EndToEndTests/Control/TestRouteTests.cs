using System.Text.Json.Nodes;

namespace MesosMock.EndToEndTests.Control;

/// <summary>Tests the routes that the program has for the test libraries of other
/// languages.</summary>
[Trait(Tier.Name, Tier.Native)]
public sealed class TestRouteTests
{
    internal const string Stated = "framework = { replicas = 8, calm_time = '1s' }\n";

    private static readonly CancellationToken Never = CancellationToken.None;

    [LinuxFact(Linux.Processes)]
    public async Task A_test_can_list_ended_tasks_after_a_failover_and_a_framework_removal()
    {
        await using var mock = await StartDemoAsync();
        await mock.WaitAsync("steady");
        await mock.Control.ActAsync("tasks force task(web-1) FAILED");
        await mock.WaitAsync("steady");
        await mock.Control.ActAsync("master failover --gap 0s --agents-back 0s");
        await mock.WaitAsync("steady");
        await mock.Control.ActAsync("scheduler kill");
        await mock.Control.ActAsync("frameworks remove all");

        var found = await mock.AskAsync("tasks?match=task(web-1)");

        var states = found["tasks"]!.AsArray().Select(task => $"{task!["state"]}");
        Assert.Equal(["TASK_FAILED", "TASK_KILLED"], states);
        await mock.WaitAsync("count(task(web-1, state=KILLED)) == 1 and count(task(*)) == 0");
    }

    [LinuxFact(Linux.Processes)]
    public async Task A_framework_exit_counts_as_a_crash_unless_the_test_waited_for_it()
    {
        await using var mock = await DrivenMock.StartAsync("", "--", "sh", "-c", "exit 3");

        var exit = await mock.AskAsync("wait/exit", []);
        var afterFirst = await WaitAsync("");
        await mock.Control.ActAsync("scheduler restart");
        await WaitAsync("call(KILL)");

        Assert.Equal((3, 200, 408), ((int)exit["exit_code"]!, afterFirst, await WaitAsync("")));

        async Task<int> WaitAsync(string expression)
        {
            var body = new JsonObject { ["expr"] = expression, ["fail_on_exit"] = true };
            return (await mock.Control.SendAsync("wait", body, Never)).Status;
        }
    }

    [LinuxFact(Linux.Processes)]
    public async Task A_scenario_that_prepares_its_cluster_starts_the_framework_itself()
    {
        using var file = new TemporaryFile("""
            step = [{ do = "agents add" }, { expect = "event(SUBSCRIBED)", within = "2m" }]
            """);
        await using var mock =
            await DrivenMock.StartAsync("", ["--scenario", file.Path, .. DrivenMock.Demo]);

        var before = await mock.AskAsync("evidence", []);
        var result = await mock.AskAsync("scenario", []);

        Assert.Contains("(killed):\njournal", $"{before["text"]}");
        Assert.Equal("pass", $"{result["verdict"]}");
    }

    [LinuxFact(Linux.Processes)]
    public async Task A_startup_grading_check_leaves_the_cluster_that_the_test_uses_untouched()
    {
        await using var mock = await StartDemoAsync();

        var result = await mock.AskAsync("checks/run", new() { ["check"] = "crash-first-accept" });

        Assert.Equal("pass", $"{result["verdict"]}");
        Assert.Single((await mock.AskAsync("calls?type=SUBSCRIBE"))["calls"]!.AsArray());
    }

    [LinuxFact(Linux.Processes)]
    public async Task A_framework_crash_fails_a_grading_check_and_the_journal_file_is_kept()
    {
        await using var mock = await DrivenMock.StartAsync("", "--", "sh", "-c", "exit 3");
        await mock.Control.ActAsync("agents add");

        var result = await mock.AskAsync("checks/run", new() { ["check"] = "task-failed" });

        var files = Directory.GetFiles(mock.Folder.Path, "*.jsonl", SearchOption.AllDirectories);
        var lines = await File.ReadAllLinesAsync(Assert.Single(files));
        Assert.Contains("exited with code 3", $"{result["error"]}");
        Assert.Contains("agents add", lines.Select(line => $"{JsonNode.Parse(line)!["text"]}"));
    }

    [LinuxTheory(Linux.Processes)]
    [InlineData("--env NOT_SET -- true", "NOT_SET is not set")]
    [InlineData("--env A=b", "--env: needs the framework's command")]
    [InlineData("--cwd missing -- true", "there is no folder \"missing\"")]
    [InlineData("--scenario missing.toml", "there is no such file")]
    [InlineData("--scenario a.toml --config b.toml", "has its own cluster")]
    public async Task A_mock_started_by_a_test_exits_with_2_on_an_invalid_command_line_option(
        string words, string reason)
    {
        var (code, _, errors) =
            await MockProcess.RunAsync([.. DrivenMock.Flags, .. words.Split(' ')]);

        Assert.Equal(2, code);
        Assert.Contains(reason, errors);
    }

    [LinuxTheory(Linux.Processes)]
    [InlineData("process(EXITED, code=3)", 3, true)]
    [InlineData("process(STARTED)", 0, true)]
    [InlineData("process(STARTED)", 3, false)]
    public async Task After_a_scenario_only_an_unexpected_nonzero_framework_exit_is_a_crash(
        string expected, int code, bool isCovered)
    {
        using var file = new TemporaryFile($$"""
            step = [
              { do = "agents add" },
              { wait = "event(SUBSCRIBED)", within = "2m" },
              { do = "frameworks disconnect all" },
              { after = "2s", expect = "{{expected}}", within = "2m" },
            ]
            """);
        const string Subscribe =
            """{"type":"SUBSCRIBE","subscribe":{"framework_info":{"user":"a","name":"a"}}}""";
        var script = $"curl -sN --noproxy '*' -H Content-Type:application/json -d '{Subscribe}' "
            + $"$0/api/v1/scheduler; exit {code}";
        await using var mock = await DrivenMock.StartAsync(
            "", "--scenario", file.Path, "--", "sh", "-c", script, "{url}");

        var result = await mock.AskAsync("scenario", []);
        await mock.AskAsync("wait", new() { ["expr"] = "call(KILL)", ["fail_on_exit"] = true });
        var closing = await mock.AskAsync("wait", new() { ["expr"] = "", ["fail_on_exit"] = true });

        Assert.Equal(("pass", isCovered), ($"{result["verdict"]}", closing["report"] is null));
    }

    [LinuxFact(Linux.Processes)]
    public async Task A_scenario_whose_framework_launches_nothing_gives_the_hint_on_work()
    {
        using var file =
            new TemporaryFile("step = [{ wait = 'count(task(*)) > 0', within = '1s' }]");
        const string Subscribe =
            """{"type":"SUBSCRIBE","subscribe":{"framework_info":{"user":"a","name":"a"}}}""";
        var script = $"curl -sN --noproxy '*' -H Content-Type:application/json -d '{Subscribe}' "
            + "$0/api/v1/scheduler";
        await using var mock = await DrivenMock.StartAsync(
            "", "--scenario", file.Path, "--", "sh", "-c", script, "{url}");

        var result = await mock.AskAsync("scenario", []);

        Assert.Contains("; if it needs work, give --work CMD, and add", $"{result["error"]}");
    }

    [LinuxFact(Linux.Processes)]
    [Trait(Tier.Name, Tier.Races)]
    [Trait(Tier.Name, Tier.Native)]
    public async Task A_placement_holds_before_the_test_plays_its_scenario_and_is_recorded()
    {
        using var record = new TemporaryFile();
        using var file = new TemporaryFile(Stated + """
            cluster.like_mesos = true
            cluster.mesos.agent_count = 3
            step = [
              { wait = "steady", within = "2m" },
              { expect = "count(task(agent=S0)) == 0 and count(task(agent=S2)) == 0" },
              { do = "agents kill agent(S1) --detect 1s", together = 2, placement.agents = ["S1"] },
              { expect = "steady", within = "2m" },
            ]
            """);
        await using (var mock = await DrivenMock.StartAsync(
            "", ["--scenario", file.Path, "--record", record.Path, .. DrivenMock.Demo]))
        {
            await mock.AskAsync("recovery", new() { ["timeout"] = 120 });
            var result = await mock.AskAsync("scenario", []);
            Assert.True($"{result["verdict"]}" == "pass", $"{result}");
        }

        Assert.Contains(": the same: ", (await MockCommand.RunAsync("replay", record.Path)).Output);
    }

    [LinuxFact(Linux.Processes)]
    [Trait(Tier.Name, Tier.Races)]
    [Trait(Tier.Name, Tier.Native)]
    public async Task A_scenario_that_misses_its_story_is_played_again_on_a_cluster_of_its_own()
    {
        using var file = new TemporaryFile(Stated + """
            cluster.like_mesos = true
            cluster.mesos.agent_count = 4
            step = [
              { wait = "steady", within = "2m" },
              { do = "tasks force task(web-1) FAILED" },
              { do = "agents gone agent(S3)" },
              { expect = "steady", within = "2m" },
            ]
            told.web-1 = ["FAILED"]
            """);
        await using var mock =
            await DrivenMock.StartAsync("", ["--scenario", file.Path, .. DrivenMock.Demo]);
        await mock.Control.ActAsync("agents gone agent(S3)");

        var result = await mock.AskAsync("scenario", []);

        Assert.True($"{result["verdict"]}" == "pass", $"{result}");
        Assert.Contains("attempt 2 of 5 counted", $"{result["explanation"]}");
    }

    [LinuxFact(Linux.Processes)]
    public async Task A_scenario_file_is_read_only_once_so_it_can_come_from_standard_input()
    {
        await using var mock = await DrivenMock.StartAsync(
            "step = [{ expect = 'event(SUBSCRIBED)', within = '2m' }]",
            ["--scenario", "/dev/stdin", .. DrivenMock.Demo]);

        var result = await mock.AskAsync("scenario", []);

        Assert.Equal("pass", $"{result["verdict"]}");
    }

    [LinuxFact(Linux.Processes)]
    public async Task A_failed_startup_grading_check_reports_a_fix_and_the_framework_output()
    {
        var script = "mkdir first || mkdir second || { seq 4200 4220; exit 3; }; "
            + $"exec '{MockProgram.Path}' demo-framework $0";
        await using var mock = await DrivenMock.StartAsync(
            Stated, "--like-mesos", "--config", "-", "--", "sh", "-c", script, "{url}");

        var result = await mock.AskAsync("checks/run", new() { ["check"] = "crash-first-accept" });
        var evidence = await mock.AskAsync("evidence", []);

        Assert.Matches("seen: .*\n +the cause: .*\n +the fix: ", $"{result["report"]}");
        Assert.Contains("| 4201", $"{evidence["text"]}");
    }

    [LinuxFact(Linux.Processes)]
    public async Task Failure_evidence_omits_output_that_the_preceding_failed_wait_has_shown()
    {
        await using var mock = await DrivenMock.StartAsync("", "--", "sh", "-c", "echo 42; exit 3");

        var failure =
            await mock.AskAsync("wait", new() { ["expr"] = "steady", ["fail_on_exit"] = true });
        var first = await mock.AskAsync("evidence", []);
        await mock.AskAsync("tasks");
        var second = await mock.AskAsync("evidence", []);

        Assert.Contains("| 42", $"{failure["report"]}");
        Assert.DoesNotContain("| 42", $"{first["text"]}");
        Assert.Contains("| 42", $"{second["text"]}");
    }

    [Fact]
    public async Task A_stop_request_to_the_control_API_ends_the_mock_with_exit_code_0()
    {
        await using var mock = await StartDemoAsync();
        await mock.WaitAsync("event(SUBSCRIBED)");

        var answer = await mock.AskAsync("stop", []);

        Assert.Empty(answer.AsObject());
        Assert.Equal(0, await mock.WaitForExitAsync());
    }

    private static Task<DrivenMock> StartDemoAsync() =>
        DrivenMock.StartAsync(Stated, ["--like-mesos", "--config", "-", .. DrivenMock.Demo]);
}
