using System.Text.RegularExpressions;
using MesosMock.Scenarios.Running;
using MesosMock.Scenarios.Supervision;

namespace MesosMock.EndToEndTests.Executable;

/// <summary>All commands start a framework alike, and tell why it does not get started.</summary>
[Trait(Tier.Name, Tier.Races)]
[Trait(Tier.Name, Tier.Native)]
public sealed class FrameworkStartTests : IDisposable
{
    private const string Secret = "swordfish";

    private const string Script = """
        printf '\033[2Jat %s, port %s, %s letters\n' "$MASTER" "$PORT" ${#DB}
        echo 'bind: address already in use'
        exit 7
        """;

    private const string Started = @"at 127\.0\.0\.1:\d+, port 1\d{4}, 9 letters";

    private readonly TemporaryFolder _folder = new();

    public FrameworkStartTests()
    {
        File.WriteAllText(_folder.PathOf("fw.sh"), Script);
        File.WriteAllText(_folder.PathOf("a.toml"), "step = [{ wait = 'steady' }]");
    }

    private string[] Framework =>
    [
        "--cwd", _folder.Path, "--env", "MASTER={address}", "--env", "PORT={free_port}",
        "--env", $"DB={Secret}", "--", "sh", "fw.sh", "--password", Secret,
    ];

    private string Printed => $"--cwd {_folder.Path} --env 'MASTER={{address}}' "
        + "--env 'PORT={free_port}' --env DB -- sh fw.sh --password '***'";

    [LinuxFact(Linux.Processes)]
    public async Task A_report_gives_a_refused_request_as_the_likely_cause()
    {
        var (code, output, _) = await MockProcess.RunAsync(
            "scenario", "run", _folder.PathOf("a.toml"), "--",
            MockProgram.Path, "ctl", "--url", "https://{address}", "state");

        Assert.Equal(3, code);
        Assert.Contains("likely cause: a client began TLS", output);
    }

    [LinuxFact(Linux.Processes)]
    public async Task A_run_in_which_nobody_subscribed_ends_with_the_refusal_and_exit_code_3()
    {
        await using var mock = await MockProcess.StartAsync("--fail-on", "warning");
        await Http.RawConnection.AskAsync(mock.Port, "GET", "/api/v1/scheduler", "", "X: y");

        var (code, output, errors) = await mock.StopAsync("TERM");

        Assert.Equal(3, code);
        Assert.Contains("nothing was tested: no framework has subscribed", errors);
        Assert.Contains("hint: a request refused with 405", output + errors);
    }

    [LinuxTheory(Linux.Processes)]
    [InlineData("grade --output DIR --junit DIR/r.xml --html DIR/r.html --json-file DIR/r.json")]
    [InlineData(
        "scenario run DIR/a.toml --junit DIR/r.xml --html DIR/r.html --json-file DIR/r.json")]
    [InlineData("explore --output DIR")]
    public async Task A_test_command_passes_folder_and_variables_on_and_explains_a_crash_at_start(
        string command)
    {
        var words = command.Split(' ').Select(word => word.Replace("DIR", _folder.Path));

        var (code, output, errors) = await MockProcess.RunAsync([.. words, .. Framework]);

        Assert.True(code == 3, output + errors);
        Assert.Matches(Started, output);
        Assert.Contains("likely cause: its port is in use", output);
        Assert.Equal(command.Contains("--output"), output.Contains($"log: {_folder.Path}/"));
        Assert.Equal(command.Contains("--junit"), Unwrap(output).Contains(Printed));
        Assert.DoesNotContain('\e', output);
        var files = Directory.GetFiles(_folder.Path).Select(File.ReadAllText);
        Assert.All([output, errors, .. files], text => Assert.DoesNotContain(Secret, text));
        foreach (var report in Directory.GetFiles(_folder.Path, "r.*ml").Select(File.ReadAllText))
        {
            Assert.Contains("--env DB -- sh fw.sh", Unwrap(report));
            Assert.Contains("likely cause: its port is in use", report);
        }

        var reports = Directory.GetFiles(_folder.Path, "r.*").Select(File.ReadAllText);
        foreach (var text in reports.Append(output).Where(text => text.Contains("fw.sh")))
        {
            Assert.Contains("First export DB", text);
            Assert.Contains("Replace *** with the secret of --password.", text);
        }
    }

    [LinuxFact(Linux.Processes)]
    public async Task A_plain_run_passes_folder_and_variables_on_and_explains_a_crash_at_start()
    {
        await using var mock = await MockProcess.StartAsync(Framework);

        await UntilLoggedAsync(mock, "exited with code 7 at its start; likely cause: its port");
        await UntilLoggedAsync(mock, Started);

        Assert.DoesNotContain(Secret, mock.Errors);
    }

    [LinuxFact(Linux.Processes)]
    public async Task A_slow_starter_is_reported_and_may_still_subscribe()
    {
        await using var mock = await MockProcess.StartAsync(
            "--", "sh", "-c", """until [ -e "$0" ]; do sleep 0.2; done; exec "$@" $MESOSMOCK_URL""",
            _folder.PathOf("go"), MockProgram.Path, "demo-framework");

        await UntilLoggedAsync(mock, "has not subscribed after 5 s; likely cause: the command and");
        await File.WriteAllTextAsync(_folder.PathOf("go"), "");

        await mock.Control.WaitAsync("count(framework(state=connected)) == 1");
    }

    [LinuxFact(Linux.Processes)]
    public async Task The_free_port_is_the_same_in_all_commands_of_a_mock_and_no_other_has_it()
    {
        await using var first = await StartAsync("first");
        await using var second = await StartAsync("second");

        var ofFirst = await CollectPortsAsync(first, "first");
        var ofSecond = await CollectPortsAsync(second, "second");

        Assert.NotEqual(Assert.Single(ofFirst), Assert.Single(ofSecond));
    }

    public void Dispose() => _folder.Dispose();

    private static string Unwrap(string text) => Regex.Replace(text, @" \\\n +", " ");

    private static Task UntilLoggedAsync(MockProcess mock, string pattern) => Patience.UntilAsync(
        () => Task.FromResult(Regex.IsMatch(mock.Errors, pattern) ? null : $"no '{pattern}'"));

    private Task<ScenarioRunner> StartAsync(string name)
    {
        var plan = new FrameworkPlan
        {
            Command = ["sh", "-c", Note("start")],
            Flags = new(Work: Note("work"), Reset: Note("reset"), Probe: Note("probe")),
        };
        return ScenarioRunner.StartAsync(
            new() { Port = 0 }, new() { Framework = plan }, TimeProvider.System);

        string Note(string what) =>
            $"echo {what} {{free_port}} $MESOSMOCK_FREE_PORT >> '{_folder.PathOf(name)}'";
    }

    /// <summary>Runs each command, and the framework twice.</summary>
    private async Task<IEnumerable<int>> CollectPortsAsync(ScenarioRunner runner, string name)
    {
        var supervisor = runner.OwnMock!.Supervisor; // it has started the mock
        Assert.Null(await supervisor.WorkAsync(CancellationToken.None));
        await UntilNotedAsync("probe", count: 1);
        for (var starts = 1; starts <= 2; starts++)
        {
            supervisor.Change(SchedulerChange.Restart);
            await UntilNotedAsync("start", starts);
        }

        var notes = await ReadNotesAsync();
        Assert.Equal(4, notes.DistinctBy(note => note[0]).Count());
        return notes.SelectMany(note => note[1..3]).Select(int.Parse).Distinct();

        Task UntilNotedAsync(string what, int count) => Patience.UntilAsync(async () =>
            (await ReadNotesAsync()).Count(note => note[0] == what) >= count ? null : $"no {what}");

        async Task<string[][]> ReadNotesAsync()
        {
            var lines = await File.ReadAllLinesAsync(_folder.PathOf(name));
            return [.. lines.Select(line => line.Split(' '))];
        }
    }
}
