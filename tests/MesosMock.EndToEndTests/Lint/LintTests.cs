using System.Net;
using System.Text.Json;
using Microsoft.Extensions.Logging.Abstractions;

namespace MesosMock.EndToEndTests.Lint;

/// <summary>The linter behind real sockets, and the ways in which its findings get out.</summary>
public sealed class LintTests
{
    private const string Revive = "\"type\":\"REVIVE\"";

    [Fact]
    public async Task A_mistake_is_in_the_log_in_ctl_and_in_the_exit_code()
    {
        await using var mock = await MockProcess.StartAsync("--fail-on", "error");
        using var framework = await Subscriber.SubscribeAsync(
            mock.Port, """{"user":"u","name":"a\u001b[2Jb"}""");

        await framework.CallAsync(Revive, Subscriber.Json);
        await framework.CallAsync(Revive, Subscriber.Json);
        var (failed, listed, _) = await CtlAsync(mock, "lint", "--fail-on", "warning");
        var (passed, others, _) = await CtlAsync(mock, "lint", "--rule=ack-*", "--fail-on=hint");
        var (exitCode, _, log) = await mock.StopAsync("TERM");

        Assert.Equal((1, 0, 1), (failed, passed, exitCode));
        Assert.Matches(
            @"^error CALL-STREAM-ID: REVIVE .* \(2 times\)\n +\d+ +\S+ +call +REVIVE.*\n +Take ",
            listed);
        Assert.Equal("no findings\n", others);
        Assert.Matches("EROR lint CALL-STREAM-ID: REVIVE", log);
        Assert.Matches("\nerror CALL-STREAM-ID: .*\nran .*; lint: 1 error\n$", log);
        Assert.DoesNotContain('\u001b', listed + log);
    }

    [Fact]
    public async Task An_ignored_finding_is_listed_and_fails_nothing()
    {
        using var file = new TemporaryFile("lint.ignore = ['call-*@n']");
        await using var mock = await MockProcess.StartAsync("--fail-on=hint", "-c", file.Path);
        using var framework = await Subscriber.SubscribeAsync(mock.Port);

        await framework.CallAsync(Revive, Subscriber.Json);
        var (code, listed, _) = await CtlAsync(mock, "lint", "--fail-on", "hint");
        var (exitCode, _, log) = await mock.StopAsync("TERM");

        Assert.Equal((0, 0), (code, exitCode));
        Assert.Contains("CALL-STREAM-ID (ignored)", listed);
        Assert.EndsWith("; lint: 1 ignored\n", log);
    }

    [Fact]
    public async Task A_linter_that_is_off_never_looks_like_a_framework_without_mistakes()
    {
        using var file = new TemporaryFile("lint.enabled = false");
        await using var mock = await MockProcess.StartAsync("-c", file.Path);

        var (asked, _, refusal) = await CtlAsync(mock, "lint");
        var (waited, _, _) = await CtlAsync(mock, "wait", "not lint(error)");
        var (started, _, problem) = await MockProcess.RunAsync(
            "--headless", "--port", "0", "--fail-on", "error", "-c", file.Path);

        Assert.Equal((1, 1, 2), (asked, waited, started));
        Assert.Contains("switched off", refusal);
        Assert.Contains("needs the linter", problem);
    }

    [Theory]
    [InlineData("ctl lint --fail-on eror", "did you mean \"error\"?")]
    [InlineData("--fail-on warn --port 0", "allowed: hint, warning, error")]
    [InlineData("ctl --file LINES", "did you mean \"ACK-MISSING\"?")]
    [InlineData("config validate RULES", "did you mean \"OFFER-HELD\"?")]
    public async Task A_misspelt_rule_or_severity_is_a_mistake(string line, string expected)
    {
        using var lines = new TemporaryFile("wait lint(ACK-MISING)");
        using var rules = new TemporaryFile("lint.ignore = ['OFER-HELD']");

        var (exitCode, output, errors) = await MockProcess.RunAsync(
            line.Replace("LINES", lines.Path).Replace("RULES", rules.Path).Split(' '));

        Assert.Equal(2, exitCode);
        Assert.Contains(expected, output + errors);
    }

    [Fact]
    public async Task A_run_with_findings_is_replayed_with_the_same_numbers()
    {
        using var record = new TemporaryFile();
        await using var mock = await MockProcess.StartAsync("--record", record.Path);
        using var framework = await Subscriber.SubscribeAsync(mock.Port);
        await framework.CallAsync(Revive, Subscriber.Json);
        await framework.CallAsync("\"type\":\"KILL\"");

        var (_, action) = await mock.Control.ActAsync("agents partition agent:S0");
        var (undone, _) = await mock.Control.ActAsync($"undo {action.GetProperty("seq")}");
        var findings = await FindingsAsync(mock.Control, "lint(error) == 2");
        _ = await mock.StopAsync("TERM");
        var (exitCode, output, _) = await MockProcess.RunAsync("replay", record.Path);

        Assert.Equal(["CALL-STREAM-ID", "CALL-MALFORMED"], findings);
        Assert.Equal(200, undone);
        Assert.True(exitCode == 0, output);
    }

    [Fact]
    public async Task An_acknowledgement_is_owed_in_real_time_while_the_cluster_stands_still()
    {
        await using var master = await OwnMaster.StartAsync(OwnMaster.WithShortLives);
        using var framework = await Subscriber.SubscribeAsync(master.Port);
        await LaunchAsync(framework);
        await master.Control.PostAsync(
            "wait", """{"expr":"event(UPDATE, state=STARTING)","after":0,"timeout":"2m"}""");

        await master.Control.ActAsync("time pause");

        Assert.Equal(["ACK-MISSING"], await FindingsAsync(master.Control, "lint(ACK-*)"));
    }

    [Fact]
    public async Task A_framework_that_calls_and_does_not_read_is_found_by_its_socket()
    {
        // Their offers are 14 MB, more than the system buffers.
        await using var master = await OwnMaster.StartAsync(options => options with
        {
            Cluster = options.Cluster with { Agents = [new() { Count = 20_000 }] },
        });
        using var framework = await Subscriber.SubscribeAsync(
            master.Port, RawConnection.WithSmallBuffer(master.Port));

        var status = 0;
        for (var i = 0; i < 120 && status != 200; i++)
        {
            await framework.CallAsync("\"type\":\"SUPPRESS\"");
            (status, _) = await master.Control.PostAsync(
                "wait", """{"expr":"lint(SLOW-READER)","after":0,"timeout":"1s"}""");
        }

        Assert.Equal(200, status);
    }

    [Fact]
    public async Task A_client_that_waits_for_ever_for_an_answer_is_found()
    {
        await using var server = await MasterServer.StartAsync(
            new() { Address = IPAddress.Loopback, Port = 0 },
            NullLoggerFactory.Instance,
            new ShortLimit());
        using var control = new ControlClient(server.EndPoint.Port);
        using var framework = await Subscriber.SubscribeAsync(server.EndPoint.Port);
        using var call = new RawConnection(server.EndPoint.Port);
        await control.ActAsync("fault add call.hang call=revive parameters.for=1h");

        call.Send(
            "POST",
            Subscriber.Path,
            $$"""{"framework_id":{"value":"{{framework.FrameworkId}}"},{{Revive}}}""",
            Subscriber.Json,
            framework.StreamIdHeader);

        Assert.Equal(["CALL-NO-TIMEOUT"], await FindingsAsync(control, "lint(hint)"));
    }

    private static Task<(int ExitCode, string Output, string Errors)> CtlAsync(
        MockProcess mock, params string[] words) =>
        MockProcess.RunAsync(["ctl", "--port", $"{mock.Port}", .. words]);

    /// <summary>The rules of the findings, once an expression holds.</summary>
    private static async Task<string[]> FindingsAsync(ControlClient control, string expr)
    {
        var (status, body) = await control.PostAsync(
            "wait", JsonSerializer.Serialize(new { expr, after = 0, timeout = "2m" }));
        Assert.True(status == 200, $"{body}");
        var (_, lint) = await control.GetAsync("lint");
        return [.. lint.GetProperty("findings").EnumerateArray()
            .Select(finding => $"{finding.GetProperty("rule")}")];
    }

    private static async Task LaunchAsync(Subscriber framework)
    {
        JsonElement offers;
        while (!(await framework.ReadEventAsync()).TryGetProperty("offers", out offers))
        {
        }

        var offer = offers.GetProperty("offers")[0];
        await framework.CallAsync(
            $$$"""
            "type":"ACCEPT","accept":{"offer_ids":[{{{offer.GetProperty("id")}}}],"operations":[
            {"type":"LAUNCH","launch":{"task_infos":[{"name":"t","task_id":{"value":"t"},
            "agent_id":{{{offer.GetProperty("agent_id")}}},"command":{"value":"true"},
            "resources":[{"name":"cpus","type":"SCALAR","scalar":{"value":1}}]}]}}]}
            """);
    }

    /// <summary>Real time, in which the limit for an answer is over at once.</summary>
    private sealed class ShortLimit : TimeProvider
    {
        public override ITimer CreateTimer(
            TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period) =>
            System.CreateTimer(
                callback,
                state,
                dueTime == Simulation.Lint.SeenRequest.Unanswered.Limit ? TimeSpan.Zero : dueTime,
                period);
    }
}
