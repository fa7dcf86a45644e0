using System.Text.Json;
using System.Text.RegularExpressions;

namespace MesosMock.EndToEndTests.Executable;

/// <summary>Tests <c>cluster reset</c> with the program in a process of its own.</summary>
[Trait(Tier.Name, Tier.Native)]
public sealed class ResetTests
{
    private const string Reset = "cluster reset";
    private const string Keep = $"{Reset} --keep";

    [LinuxFact(Linux.Processes)]
    public async Task The_fresh_cluster_is_the_configurations_on_the_same_ports()
    {
        using var config = new TemporaryFile("agent_port = 0\n");
        await using var mock = await MockProcess.StartAsync("--agents", "3", "-c", config.Path);
        var before = await DescribeClusterAsync(mock);
        using var framework = await Subscriber.SubscribeAsync(mock.Port);
        await mock.Control.DoAsync(
            "agents kill agent:S0", "agents add 2", "ratio set task_failed=0.5",
            "fault add kill.lost", "time speed 3", "time pause");
        Assert.NotEqual(before, await DescribeClusterAsync(mock));

        await mock.Control.DoAsync(Reset);

        Assert.Equal(before, await DescribeClusterAsync(mock));
        await framework.Stream.ReadToEndAsync();
    }

    [LinuxFact(Linux.Processes)]
    public async Task With_keep_the_expectation_and_the_breakpoints_stay()
    {
        await using var mock = await MockProcess.StartAsync();
        await mock.Control.DoAsync("expect set replicas=7", "break call(KILL)");

        await mock.Control.DoAsync(Keep, Keep);

        // Only a number of replicas that is still stated gives way to another kind.
        var (_, restated) = await mock.Control.ActAsync("expect set kind=queue");
        var (_, cleared) = await mock.Control.ActAsync("break clear");
        Assert.Equal(
            "kind of framework: queue; number of services: not set", restated.Text("effect"));
        Assert.Equal("1 breakpoint removed", cleared.Text("effect"));
    }

    [LinuxTheory(Linux.Processes)]
    [InlineData("agents add", "kind of framework: queue")]
    [InlineData(Keep, "kind of framework: queue")]
    [InlineData("expect save", "kind of framework: queue; number of services: not set")]
    public async Task A_reset_keeps_only_the_expectation_that_is_saved(string line, string effect)
    {
        using var config = new TemporaryFile("");
        await using var mock = await MockProcess.StartAsync("-c", config.Path);
        await mock.Control.DoAsync("expect set replicas=7", line);

        await mock.Control.DoAsync(Reset, Reset);

        var (_, restated) = await mock.Control.ActAsync("expect set kind=queue");
        Assert.Equal(effect, restated.Text("effect"));
    }

    [LinuxFact(Linux.Processes)]
    public async Task A_wait_in_flight_ends_with_an_error_although_the_end_would_satisfy_it()
    {
        const string Wait = """{"expr":"count(framework(state=connected)) == 0","timeout":"1h"}""";
        await using var mock = await MockProcess.StartAsync();
        using var framework = await Subscriber.SubscribeAsync(mock.Port);
        using var waiting = new RawConnection(mock.Port);

        // The server reads the wait as soon as it has answered the request before it.
        waiting.Send("GET /health HTTP/1.1\r\nHost: localhost\r\n\r\n"
            + "POST /mesosmock/v1/wait HTTP/1.1\r\nHost: localhost\r\n"
            + $"Content-Type: application/json\r\nContent-Length: {Wait.Length}\r\n\r\n{Wait}");
        await waiting.ReadResponseAsync();
        await mock.Control.WaitAsync("count(framework(*)) == 1");

        await mock.Control.DoAsync(Reset);

        var answer = await waiting.ReadResponseAsync();
        Assert.Equal(409, answer.Status);
        Assert.Contains("cluster reset has replaced the cluster", answer.Body);
    }

    [LinuxFact(Linux.Processes)]
    public async Task An_earlier_framework_does_not_get_the_id_of_a_new_one()
    {
        await using var mock = await MockProcess.StartAsync();
        using var earlier = await Subscriber.SubscribeAsync(mock.Port);

        await mock.Control.DoAsync(Reset, Reset);

        using var later = await Subscriber.SubscribeAsync(mock.Port);
        Assert.NotEqual(earlier.FrameworkId, later.FrameworkId);
    }

    [LinuxFact(Linux.Processes)]
    public async Task Verdicts_findings_and_files_outlast_the_reset()
    {
        using var folder = new TemporaryFolder();
        var (page, record, journal) = (In("page.html"), In("record.jsonl"), In("journal.jsonl"));
        using var config = new TemporaryFile($"[journal]\nfile = '{journal}'\n");
        await using var mock = await MockProcess.StartAsync(
            "-c", config.Path, "--html", page, "--record", record, "--fail-on", "error");
        using var framework = await Subscriber.SubscribeAsync(mock.Port);
        await framework.CallAsync("\"type\":\"KILL\"", Subscriber.Json, framework.StreamIdHeader);
        await mock.Control.WaitAsync("lint(error)");
        await mock.Control.DoAsync("frameworks disconnect all", Reset);

        // The record is whole while the mock still runs.
        var replayed = await MockCommand.RunAsync("replay", record);
        await mock.Control.DoAsync("agents add 5", Reset, "agents add 6");
        var (code, _, log) = await mock.StopAsync("TERM");

        Assert.True(replayed.ExitCode == 0, replayed.Output + replayed.Errors);
        Assert.EndsWith("\"end\":true}\n", await File.ReadAllTextAsync(record));
        Assert.Equal(1, Regex.Count(log, @"The record \S+record.jsonl\S* is complete"));
        Assert.Equal(1, code);
        Assert.Contains("3 verdicts", log);
        Assert.Contains("error CALL-MALFORMED", log);
        Assert.Matches("(?s)disconnect.*cluster 2.*cluster 3", await File.ReadAllTextAsync(page));
        Assert.Matches(
            $"(?s)frameworks disconnect.*{Reset}.*agents add 5.*{Reset}.*agents add 6",
            await File.ReadAllTextAsync(journal));

        string In(string name) => Path.Combine(folder.Path, name);
    }

    [LinuxFact(Linux.Processes)]
    public async Task The_framework_starts_again_after_its_reset_command_and_no_task_survives()
    {
        using var notes = new TemporaryFile("");
        await using var mock = await MockProcess.StartAsync(
            "--like-mesos", "--run-tasks", "--reset", $"echo reset >> '{notes.Path}'",
            "--", MockProgram.Path, "demo-framework", "{url}");
        await mock.Control.WaitAsync("count(task(state=RUNNING)) >= 3");
        var sandboxes = Regex.Match(mock.Errors, @"sandboxes are in (\S+)").Groups[1].Value;
        Assert.NotEmpty(FindProcessesIn(sandboxes));

        await mock.Control.DoAsync(Reset);

        Assert.Empty(FindProcessesIn(sandboxes));
        Assert.Equal(["reset", "reset"], await File.ReadAllLinesAsync(notes.Path));
        await mock.Control.WaitAsync("count(task(state=RUNNING)) >= 3");
        await mock.StopAsync("TERM");
    }

    [LinuxTheory(Linux.Processes)]
    [InlineData("read_only = true", 403)]
    [InlineData("token = 'secret'", 401)]
    public async Task The_guards_of_actions_apply(string guard, int status)
    {
        using var config = new TemporaryFile($"[control]\n{guard}\n");
        await using var mock = await MockProcess.StartAsync("-c", config.Path);
        using var framework = await Subscriber.SubscribeAsync(mock.Port);

        var (refused, _) = await mock.Control.ActAsync(Reset);

        var call = await framework.CallAsync(
            "\"type\":\"REVIVE\"", Subscriber.Json, framework.StreamIdHeader);
        Assert.Equal((status, 202), (refused, call.Status));
    }

    [LinuxFact(Linux.Processes)]
    public async Task A_client_trusts_the_fresh_cluster_although_the_authority_has_no_file()
    {
        using var config = new TemporaryFile("[tls]\nenabled = true\nauthority_file = ''\n");
        using var folder = new TemporaryFolder();
        const string Script = """
            mkfifo output
            "$0" --headless --port 0 --json -c "$1" >output & mock=$!
            exec 3<output
            head -n 1 <&3 >json
            [ -s json ] || exit 2
            field() { sed "s/.*\"$1\":\"\([^\"]*\)\".*/\1/" json; }
            cp "$(field ca_file)" trusted.pem
            ctl() { "$0" ctl --url "$(field url)" --ca-file trusted.pem "$@"; }
            ctl cluster reset && ctl agents add && cmp trusted.pem "$(field ca_file)"
            code=$?; kill $mock; wait; exit $code
            """;

        var run = await Programs.RunAsync(new("sh", ["-c", Script, MockProgram.Path, config.Path])
        {
            WorkingDirectory = folder.Path,
        });

        Assert.True(run.ExitCode == 0, run.Output + run.Errors);
    }

    private static async Task<string> DescribeClusterAsync(MockProcess mock)
    {
        var (_, state) = await mock.Control.GetAsync("state?only=frameworks,faults,ratios");
        var (_, clock) = await mock.Control.GetAsync("state?only=clock");
        var slaves = await RawConnection.AskAsync(mock.Port, "GET", "/slaves", "");
        var agents = JsonDocument.Parse(slaves.Body).RootElement.GetProperty("slaves")
            .EnumerateArray()
            .Select(agent => $"{agent.Text("id")} {agent.Text("pid")}");
        var pace = Regex.Matches(clock.GetRawText(), "\"(speed|paused)\":\\w+");
        return $"{state.GetRawText()} {string.Join(' ', pace)} {string.Join(' ', agents)}";
    }

    private static List<string> FindProcessesIn(string folder) =>
        [.. Directory.EnumerateDirectories("/proc").Where(process => IsIn(process, folder))];

    private static bool IsIn(string process, string folder)
    {
        try
        {
            var current = new DirectoryInfo(Path.Combine(process, "cwd")).LinkTarget;
            return current?.StartsWith(folder, StringComparison.Ordinal) is true;
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            // The process has ended, or is another user's.
            return false;
        }
    }
}
