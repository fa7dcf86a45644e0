using MesosMock.Testing;

namespace MesosMock.EndToEndTests.Executable;

/// <summary>The exit code of a run tells its verdicts.</summary>
[Trait(Tier.Name, Tier.Races)]
public sealed class RunExitTests
{
    private static readonly string[] Demo = ["--", MockProgram.Path, "demo-framework", "{url}"];

    [LinuxTheory(Linux.Processes)]
    [InlineData("", 1)]
    [InlineData("--fail-on warning", 1)]
    [InlineData("--json --exit-with PID", 0)]
    public async Task A_crash_after_a_failure_fails_a_headless_run_unless_a_test_owns_it(
        string options, int exitCode)
    {
        // The command ends with an error as soon as a task has failed.
        const string Script = """
            "$0" demo-framework "$1" & "$0" ctl --url "$1" wait 'event(UPDATE, state=FAILED)'
            kill -9 $!; exit 7
            """;
        options = options.Replace("PID", $"{Environment.ProcessId}");
        await using var mock = await MockProcess.StartAsync(
        [
            "--like-mesos", .. options.Split(' ', StringSplitOptions.RemoveEmptyEntries),
            "--", "sh", "-c", Script, MockProgram.Path, "{url}",
        ]);
        await mock.Control.WaitAsync("count(task(state=RUNNING)) >= 3");

        await mock.Control.DoAsync("tasks force task(state=RUNNING) FAILED");
        await Patience.UntilAsync(async () =>
        {
            var (_, stories, _) = await MockCommand.RunAsync(
                "ctl", "--url", $"http://127.0.0.1:{mock.Port}", "stories");
            return stories.Contains("fail:") ? null : stories;
        });
        var (code, _, log) = await mock.StopAsync("TERM");

        Assert.Contains("1 verdict: 1 fail", log);
        Assert.Equal(exitCode, code);
    }

    [LinuxFact(Linux.Processes)]
    public async Task A_headless_run_whose_framework_has_not_failed_ends_with_0()
    {
        await using var mock = await MockProcess.StartAsync(["--like-mesos", .. Demo]);
        await mock.Control.WaitAsync("count(task(state=RUNNING)) >= 3");

        await mock.Control.DoAsync("tasks force task(state=RUNNING) FAILED");
        await Patience.UntilAsync(async () =>
        {
            var (_, stories) = await mock.Control.GetAsync("stories");
            var verdict = stories.GetProperty("stories")[0].Text("shown_verdict");
            return verdict == "open" ? "the story is pending" : null;
        });
        var (code, _, log) = await mock.StopAsync("TERM");

        Assert.Contains("1 verdict: 1 pass", log);
        Assert.Equal(0, code);
    }

    [LinuxFact(Linux.Processes)]
    public async Task A_wait_of_ctl_for_steady_is_unclear_if_the_failure_has_hit_nothing()
    {
        using var file = new TemporaryFile("framework.calm_time = '1s'");
        await using var mock = await MockProcess.StartAsync(
            ["--like-mesos", "-c", file.Path, .. Demo]);
        string[] wait = ["ctl", "--port", $"{mock.Port}", "--json", "wait", "steady"];
        await mock.Control.WaitAsync("count(task(state=RUNNING)) >= 3");
        await mock.Control.DoAsync("agents add 1");
        var (afterRepair, _, _) = await MockCommand.RunAsync(wait);

        await mock.Control.DoAsync("fault add kill.lost");
        var (afterMiss, answer, _) = await MockCommand.RunAsync(wait);
        await mock.Control.DoAsync("tasks force task(state=RUNNING) FAILED --mode one");
        var (afterHit, _, _) = await MockCommand.RunAsync(wait);

        Assert.Equal((0, 4, 0), (afterRepair, afterMiss, afterHit));
        Assert.Contains("\"verdict\":\"unclear\"", answer);
    }

    [LinuxFact(Linux.Processes)]
    public async Task A_crash_without_any_failure_fails_a_headless_run()
    {
        const string Script = """
            "$0" demo-framework "$1" & "$0" ctl --url "$1" wait 'count(task(state=RUNNING)) >= 1'
            kill -9 $!; exit 7
            """;
        await using var mock = await MockProcess.StartAsync(
            "--like-mesos", "--", "sh", "-c", Script, MockProgram.Path, "{url}");

        await mock.Control.PostAsync("wait/exit", """{"timeout":"2m"}""");
        var (code, _, log) = await mock.StopAsync("TERM");

        Assert.Contains("the framework's process has exited with an error", log);
        Assert.Equal(1, code);
    }

    [LinuxFact(Linux.Processes)]
    public async Task A_headless_run_whose_command_never_subscribed_ends_with_3()
    {
        await using var mock = await MockProcess.StartAsync("--", "sh", "-c", "exit 1", "{url}");

        var (code, _, log) = await mock.StopAsync("TERM");

        Assert.Equal(3, code);
        Assert.Contains("nothing was tested: no framework has subscribed", log);
    }

    [LinuxFact(Linux.Processes)]
    public async Task A_scenario_that_does_not_apply_ends_with_4_and_fails_a_test()
    {
        using var file = new TemporaryFile("step = [{ need = 'call(MESSAGE)', within = '1s' }]");

        var (code, output, _) = await MockProcess.RunAsync(["scenario", "run", file.Path, .. Demo]);

        Assert.Equal(4, code);
        Assert.Contains("nothing was tested: no scenario applies", output);
        await Assert.ThrowsAsync<ExpectationException>(
            () => MockScenario.RunAsync(file.Path, cluster => cluster.StartDemoFramework()));
    }
}
