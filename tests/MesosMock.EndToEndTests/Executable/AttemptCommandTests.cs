namespace MesosMock.EndToEndTests.Executable;

/// <summary>Tests the further attempts of <c>scenario run</c> and of a replay, with processes.
/// </summary>
[Trait(Tier.Name, Tier.Native)]
public sealed class AttemptCommandTests
{
    private const string Stated = "framework = { replicas = 8, calm_time = '1s' }\n";

    private static readonly string[] Demo = ["--", MockProgram.Path, "demo-framework", "{url}"];

    [LinuxFact(Linux.Processes)]
    public async Task Scenario_run_starts_the_framework_for_each_attempt_that_the_option_allows()
    {
        using var notes = new TemporaryFile("");
        using var file = new TemporaryFile("""
            step = [{ wait = "count(framework(*)) == 1", within = "2m" }]
            told.web-1 = ["FAILED"]
            attempts = 4
            """);

        var (code, output, _) = await MockProcess.RunAsync(
        [
            "scenario", "run", file.Path, "--attempts", "2",
            "--reset", $"echo reset >> '{notes.Path}'", .. Demo,
        ]);

        Assert.Equal(4, code);
        Assert.Equal(["reset", "reset"], await File.ReadAllLinesAsync(notes.Path));
        Assert.Contains("attempt 1 of 2 does not count: ", output);
        Assert.Matches(@"none\s+of\s+2\s+attempts\s+counted", output);
        Assert.Matches(@"--attempts[ =\\\n]+2", output);
    }

    [LinuxFact(Linux.Processes)]
    public async Task A_replay_that_misses_its_story_starts_afresh_and_gets_one_verdict()
    {
        using var config = new TemporaryFile(Stated);
        await using var mock =
            await MockProcess.StartAsync(["--like-mesos", "-c", config.Path, .. Demo]);

        // The replay must not depend on this test's pace. It would wait for tasks that were still
        // starting, and it would play the second action alone once its problem has lasted.
        await mock.Control.WaitAsync("count(task(state=RUNNING)) == 8");
        await mock.Control.DoAsync("time pause");

        // No replay has this second framework, so its step always finds nothing. Under another
        // name, the replay would be refused.
        using var other = await Subscriber.SubscribeAsync(mock.Port, Subscriber.DemoTwinInfo);
        await mock.Control.DoAsync(
            "tasks force task(web-1) FAILED", "frameworks remove framework(role=twin)");
        await mock.Control.DoAsync("scheduler replay");
        await Patience.UntilAsync(() =>
            Task.FromResult(mock.Errors.Contains("replay, ") ? null : mock.Errors));
        var (_, output, log) = await mock.StopAsync("TERM");

        Assert.True(log.Contains("replay: attempt 4 of 5 does not count: step "), log);
        Assert.Contains("replay, unclear: none of 5 attempts counted: step ", log);
        Assert.Single((output + log).Split('\n'), line => line.Contains(" replay of "));
    }
}
