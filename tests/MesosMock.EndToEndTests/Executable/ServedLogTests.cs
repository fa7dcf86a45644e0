using System.Text;

namespace MesosMock.EndToEndTests.Executable;

/// <summary>Tests the log that Mesos's endpoints serve, which other web sites can read even if they
/// cannot reach the control API.</summary>
[Trait(Tier.Name, Tier.Native)]
public sealed class ServedLogTests : IDisposable
{
    private const string Secret = "sesame";
    private const string Action = "agents add 2";

    private readonly TemporaryFolder _folder = new();

    [LinuxFact(Linux.Processes)]
    [Trait("Fact", "E-106")]
    public async Task The_framework_command_and_output_are_logged_but_not_served_over_HTTP()
    {
        await using var mock = await StartWithFrameworkAsync();

        await AssertServesNoSecretAsync(mock);

        var file = File.ReadAllText(Directory.GetFiles(_folder.Path, "*.log").Single());
        Assert.Contains($"scheduler: word={Secret}", file);
        Assert.Contains($"scheduler: word={Secret}", mock.Errors);
    }

    [LinuxFact(Linux.Processes)]
    public async Task The_log_served_over_HTTP_omits_framework_output_quoted_by_wait_or_replay()
    {
        await using var mock = await StartWithFrameworkAsync();

        var (_, failure) = await mock.Control.PostAsync(
            "wait", """{"expr":"call(KILL)","timeout":"1d","fail_on_exit":true}""");
        await mock.Control.DoAsync("scheduler replay");
        await UntilLoggedAsync(mock, "replay, ");

        Assert.Contains(Secret, failure.GetRawText());
        await AssertServesNoSecretAsync(mock);
    }

    [LinuxFact(Linux.Processes)]
    public async Task Lines_that_an_earlier_mock_wrote_to_the_log_file_are_not_served_over_HTTP()
    {
        await using var earlier = await StartWithFrameworkAsync();
        await earlier.StopAsync("TERM");

        await using var mock = await StartAsync();

        await AssertServesNoSecretAsync(mock);
    }

    public void Dispose() => _folder.Dispose();

    private async Task<MockProcess> StartWithFrameworkAsync()
    {
        var mock = await StartAsync("--", "sh", "-c", "echo word=$0; exit 7", Secret);
        await UntilLoggedAsync(mock, "scheduler exited with code 7");
        return mock;
    }

    private Task<MockProcess> StartAsync(params string[] arguments)
    {
        var file = _folder.PathOf("config.toml");
        File.WriteAllText(file, $"agent_port = 0\nlog.file = '{_folder.PathOf("mock.log")}'");
        return MockProcess.StartAsync(
            ["-c", file, "--agents", "1", "--log-level", "trace", .. arguments]);
    }

    private static Task UntilLoggedAsync(MockProcess mock, string text) => Patience.UntilAsync(
        () => Task.FromResult(mock.Errors.Contains(text) ? null : $"the log lacks '{text}'"));

    private static async Task AssertServesNoSecretAsync(MockProcess mock)
    {
        using var master = new RawControl(mock.Port);
        await master.DoAsync(Action);
        await UntilLoggedAsync(mock, Action);
        var (_, state) = await master.GetAsync("/state");
        var agentPort = state.GetProperty("slaves")[0].GetProperty("port").GetInt32();
        using var agent = new RawControl(agentPort);

        await AssertServesNoSecretAsync(master, "/master/log");
        await AssertServesNoSecretAsync(agent, "/slave/log");
    }

    private static async Task AssertServesNoSecretAsync(RawControl server, string log)
    {
        var (_, script) = await server.ReadAsync($"/files/read?path={log}&offset=0&jsonp=f");
        var (_, download) = await server.ReadAsync($"/files/download?path={log}");
        var (_, read) = await server.PostAsync(
            "/api/v1", $$$"""{"type":"READ_FILE","read_file":{"path":"{{{log}}}","offset":0}}""");
        var data = read.GetProperty("read_file").GetProperty("data").GetBytesFromBase64();
        string[] logs = [script, download, Encoding.UTF8.GetString(data)];

        var (_, flags) = await server.ReadAsync("/flags");
        var (_, state) = await server.ReadAsync("/state");
        var (_, attached) = await server.ReadAsync("/files/debug");
        var (_, getFlags) = await server.PostAsync("/api/v1", """{"type":"GET_FLAGS"}""");
        string[] settings = [flags, state, attached, getFlags.GetRawText()];

        Assert.All(logs.Concat(settings), text => Assert.DoesNotContain(Secret, text));
        Assert.All(logs, text => Assert.Contains(Action, text));
        Assert.Contains("work_dir", getFlags.GetRawText());
        Assert.All([flags, state, attached], text => Assert.Contains("mock.log", text));
    }
}
