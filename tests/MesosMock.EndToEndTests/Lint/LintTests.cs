using System.Text.Json;

namespace MesosMock.EndToEndTests.Lint;

/// <summary>Tests the linter behind real sockets, and the ways in which its findings are
/// reported.</summary>
public sealed class LintTests
{
    private const string Revive = "\"type\":\"REVIVE\"";

    // The framework gets no offers: one that it held while the test starts processes would cause an
    // extra lint finding.
    private const string WithoutOffers =
        """{"user":"u","name":"n","failover_timeout":600,"capabilities":[{"type":"MULTI_ROLE"}]}""";

    [LinuxFact(Linux.Processes)]
    [Trait(Tier.Name, Tier.Native)]
    public async Task A_lint_finding_shows_in_the_log_in_ctl_and_in_the_exit_code()
    {
        await using var mock = await MockProcess.StartAsync("--fail-on", "error");
        using var framework = await Subscriber.SubscribeAsync(
            mock.Port, WithoutOffers.Replace("\"n\"", "\"a\\u001b[2Jb\""));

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
        Assert.Matches(
            "\nerror CALL-STREAM-ID: .*\nran .*; lint: 1 error\nexit code 1: .*\n$", log);
        Assert.DoesNotContain('\u001b', listed + log);
    }

    [LinuxFact(Linux.Processes)]
    [Trait(Tier.Name, Tier.Native)]
    public async Task An_ignored_lint_finding_is_listed_but_does_not_affect_exit_codes()
    {
        using var file = new TemporaryFile("lint.ignore = ['call-*@n']\nframework.kind = 'idle'");
        await using var mock = await MockProcess.StartAsync("--fail-on=hint", "-c", file.Path);
        using var framework = await Subscriber.SubscribeAsync(mock.Port, WithoutOffers);

        await framework.CallAsync(Revive, Subscriber.Json);
        var (code, listed, _) = await CtlAsync(mock, "lint", "--fail-on", "hint");
        var (exitCode, _, log) = await mock.StopAsync("TERM");

        Assert.Equal((0, 0), (code, exitCode));
        Assert.Contains("CALL-STREAM-ID (ignored)", listed);
        Assert.Contains("; lint: 1 ignored\nexit code 0: ", log);
    }

    [LinuxFact(Linux.Processes)]
    [Trait(Tier.Name, Tier.Native)]
    public async Task Asking_for_lint_results_while_the_linter_is_disabled_is_an_error()
    {
        using var file = new TemporaryFile("lint.enabled = false");
        await using var mock = await MockProcess.StartAsync("-c", file.Path);

        var (asked, _, refusal) = await CtlAsync(mock, "lint");
        var (waited, _, _) = await CtlAsync(mock, "wait", "not lint(error)");

        Assert.Equal((1, 1), (asked, waited));
        Assert.Contains("switched off", refusal);
    }

    [LinuxTheory(Linux.Processes)]
    [InlineData("ctl lint --fail-on eror", "did you mean \"error\"?")]
    [InlineData("--fail-on warn --port 0", "allowed: hint, warning, error")]
    [InlineData("ctl --file LINES", "did you mean \"ACK-MISSING\"?")]
    [InlineData("config validate RULES", "did you mean \"OFFER-HELD\"?")]
    [Trait(Tier.Name, Tier.Fast)]
    [Trait(Tier.Name, Tier.Native)]
    public async Task A_misspelt_lint_rule_or_severity_is_an_error(string line, string expected)
    {
        using var lines = new TemporaryFile("wait lint(ACK-MISING)");
        using var rules = new TemporaryFile("lint.ignore = ['OFER-HELD']");

        var (exitCode, output, errors) = await MockCommand.RunAsync(
            line.Replace("LINES", lines.Path).Replace("RULES", rules.Path).Split(' '));

        Assert.Equal(2, exitCode);
        Assert.Contains(expected, output + errors);
    }

    [LinuxFact(Linux.Processes)]
    [Trait(Tier.Name, Tier.Native)]
    public async Task A_recording_with_lint_findings_replays_with_the_same_journal_entry_numbers()
    {
        using var record = new TemporaryFile();
        await using var mock = await MockProcess.StartAsync("--record", record.Path);
        using var framework = await Subscriber.SubscribeAsync(mock.Port, WithoutOffers);
        await framework.CallAsync(Revive, Subscriber.Json);
        await framework.CallAsync("\"type\":\"KILL\"");

        var (_, action) = await mock.Control.ActAsync("agents partition agent:S0");
        var (undone, _) = await mock.Control.ActAsync($"undo {action.GetProperty("seq")}");
        await mock.Control.WaitAsync("lint(error) == 2");
        var findings = await RulesAsync(mock.Control);
        _ = await mock.StopAsync("TERM");
        var (exitCode, output, _) = await MockCommand.RunAsync("replay", record.Path);

        Assert.Equal(["CALL-STREAM-ID", "CALL-MALFORMED"], findings);
        Assert.Equal(200, undone);
        Assert.True(exitCode == 0, output);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    [Trait(Tier.Name, Tier.Native)]
    public async Task The_linter_reports_a_missing_acknowledgement_even_while_time_is_paused()
    {
        await using var master = await OwnMaster.StartAsync();
        using var framework = await Subscriber.SubscribeAsync(master.Port);
        await LaunchAsync(framework);
        await master.Control.DoAsync("time pause", "time step 2s");
        await framework.Stream.ReadToAsync("TASK_STARTING");

        var findings = await FindingsAsync(master);

        Assert.Equal(["ACK-MISSING"], findings);
    }

    [LinuxFact(Linux.Sockets)]
    [Trait(Tier.Name, Tier.Races)]
    [Trait(Tier.Name, Tier.Native)]
    public async Task The_linter_detects_a_framework_that_sends_calls_but_never_reads_its_socket()
    {
        // The agents' offers are 14 MB, more than the system buffers.
        await using var master = await OwnMaster.StartAsync(options => options with
        {
            Cluster = options.Cluster with { Agents = [new() { Count = 20_000 }] },
        });
        using var framework = await Subscriber.SubscribeAsync(
            master.Port, RawConnection.WithSmallBuffer(master.Port));
        await framework.Stream.ReadToAsync("OFFERS");

        var findings = await FindingsAsync(
            master, () => framework.CallAsync("\"type\":\"SUPPRESS\""));

        Assert.Equal(["SLOW-READER"], findings);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Races)]
    [Trait(Tier.Name, Tier.Native)]
    public async Task The_linter_reports_a_client_that_waits_forever_for_a_response()
    {
        await using var master = await OwnMaster.StartAsync();
        using var framework = await Subscriber.SubscribeAsync(master.Port, Subscriber.IdleInfo);
        using var call = new RawConnection(master.Port);
        await master.Control.DoAsync("fault add call.hang call=revive parameters.for=1h");
        call.Send(
            "POST",
            Subscriber.Path,
            $$"""{"framework_id":{"value":"{{framework.FrameworkId}}"},{{Revive}}}""",
            Subscriber.Json,
            framework.StreamIdHeader);

        await master.Clock.EndDelayAsync(SeenRequest.Unanswered.Limit);

        await master.Control.WaitAsync("lint(hint)");
        Assert.Equal(["CALL-NO-TIMEOUT"], await RulesAsync(master.Control));
    }

    private static Task<(int ExitCode, string Output, string Errors)> CtlAsync(
        MockProcess mock, params string[] words) =>
        MockCommand.RunAsync(["ctl", "--port", $"{mock.Port}", .. words]);

    /// <summary>Advances time one second at a time, until the linter has a finding.</summary>
    private static async Task<string[]> FindingsAsync(OwnMaster master, Func<Task>? each = null)
    {
        string[] rules = [];
        await Patience.UntilAsync(async () =>
        {
            await (each?.Invoke() ?? Task.CompletedTask);
            master.Clock.Advance(TimeSpan.FromSeconds(1));
            rules = await RulesAsync(master.Control);
            return rules.Length > 0 ? null : "the linter finds nothing";
        });
        return rules;
    }

    private static async Task<string[]> RulesAsync(RawControl control)
    {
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
}
