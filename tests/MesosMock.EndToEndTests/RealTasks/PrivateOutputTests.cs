using static MesosMock.EndToEndTests.RealTasks.RealScheduler;

namespace MesosMock.EndToEndTests.RealTasks;

/// <summary>The warning about a failed real task quotes its output or its URI. Only the mock's
/// owner reads that part, and it has no secret that the mock can recognise.</summary>
[Trait(Tier.Name, Tier.Native)]
public sealed class PrivateOutputTests
{
    private const string Private = "hush-4711";
    private const string Control = "/mesosmock/v1/";
    private const string ByProxy = "X-Forwarded-For: 192.0.2.2";

    [LinuxTheory(Linux.Processes)]
    [InlineData("echo hush-$((4710 + 1)) >&2; exit 3", "", "exited with status 3")]
    [InlineData("true", ""","uris":[{"value":"/no/hush-4711"}]""", "Cannot start task t")]
    public async Task Others_learn_that_a_real_task_has_failed_but_not_what_the_warning_quotes(
        string command, string more, string failure)
    {
        using var folder = new TemporaryFolder();
        var config = folder.PathOf("mock.toml");
        File.WriteAllText(config, $"log.file = '{folder.PathOf("mock.log")}'");
        await using var mock = await MockProcess.StartAsync("--run-tasks", "-c", config);
        await using var scheduler = await SubscribeAsync(mock.Port, mock.Control);

        await scheduler.LaunchAsync(Shell(command, more));
        await scheduler.UpdateAsync("TASK_FAILED");

        (string Method, string Path, string Body)[] requests =
        [
            ("GET", "journal", ""),
            ("GET", "state?only=overview", ""),
            ("POST", "wait", """{"expr":"call(TEARDOWN)","timeout":"1ms"}"""),
        ];
        foreach (var (method, path, body) in requests)
        {
            var ofOthers = await AskAsync(method, Control + path, body, ByProxy);
            Assert.Contains(Private, await AskAsync(method, Control + path, body));
            Assert.Contains(failure, ofOthers);
            Assert.DoesNotContain(Private, ofOthers);
        }

        Assert.Empty(await AskAsync("GET", $"{Control}journal?match={Private}", "", ByProxy));
        var snapshot = await AskAsync("GET", Control + "console", "", ByProxy);
        Assert.Contains(failure, snapshot);
        Assert.DoesNotContain($": {Private}", snapshot);
        Assert.DoesNotContain("Failed to fetch '", snapshot);
        var served = await AskAsync("GET", "/files/download?path=/master/log", "", ByProxy);
        Assert.Contains("ramework", served);
        Assert.DoesNotContain(Private, served);
        var (_, _, log) = await mock.StopAsync("TERM");
        Assert.Contains(Private, log);

        async Task<string> AskAsync(string method, string path, string body, params string[] extra)
        {
            string[] headers = ["Content-Type: application/json", .. extra];
            return (await RawConnection.AskAsync(mock.Port, method, path, body, headers)).Body;
        }
    }

    [LinuxTheory(Linux.Processes)]
    [InlineData("echo refused $DB_PASSWORD >&2; exit 3", "", "status 3: refused ***")]
    [InlineData(
        "echo refused $API_TOKEN >&2; exit 3",
        ""","environment":{"variables":[{"name":"API_TOKEN","value":"hush-4711-b"}]}""",
        "status 3: refused ***\n")]
    [InlineData(
        "true",
        ""","uris":[{"value":"ftp://me:hush-4711-c@127.0.0.1/a"}]""",
        "***@127.0.0.1/a'")]
    public async Task The_warning_about_a_failed_real_task_has_no_recognisable_secret(
        string command, string more, string warning)
    {
        await using var mock = await MockProcess.StartAsync(
            "--run-tasks", "--task-env", $"DB_PASSWORD={Private}");
        await using var scheduler = await SubscribeAsync(mock.Port, mock.Control);

        await scheduler.LaunchAsync(Shell(command, more));
        await scheduler.UpdateAsync("TASK_FAILED");

        var (_, journal) = await mock.Control.ReadAsync("journal");
        var (_, _, log) = await mock.StopAsync("TERM");
        Assert.Contains(warning, log);
        Assert.DoesNotContain(Private, journal + log);
    }
}
