namespace MesosMock.SystemTests.Samples;

/// <summary>Runs the sample executor as a real process, with the commands in
/// docs/guides/REAL_TASKS.md.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class RealTaskTests
{
    private const string ThreeRun = "count(task(state=RUNNING)) == 3";
    private const string Sample = "samples/python/executor_framework.py";

    // Long timeouts, so that a busy computer does not make the executor miss its agent's restart.
    private const string Patient = """
        [[agents]]
        count = 2
        executor_reregistration_timeout = "15s"
        """;

    private static readonly string[] Commands =
    [
        .. Pages.Blocks
            .Where(block => block.OtherTest == nameof(RealTaskTests))
            .SelectMany(block => block.Lines),
    ];

    [FactWith("bash", "setsid", "python3")]
    public async Task The_sample_executor_survives_a_restart_and_is_replaced_after_a_crash()
    {
        using var configuration = new TemporaryFile(Patient);
        var options = Commands[0].Split(' ')[1..^1].Except(["--headless"]);
        await using var mock = await MockProcess.StartAsync(
            [.. options, "--config", configuration.Path]);
        var start = Commands[1].Replace("5050", $"{mock.Port}").Split(' ')[..^1];
        await using var sample = new BackgroundProgram(start, Checkout.Root, []);
        await mock.Control.WaitAsync(ThreeRun);
        await WaitForOutputAsync("stdout", text => text.Contains("web-0 is serving"));

        await mock.Control.DoAsync(ActionOf(4));
        await WaitForOutputAsync("stderr", text => text.Split("subscribed at").Length > 2);
        await mock.Control.DoAsync("tasks disconnect task:web-0.1");
        await WaitForOutputAsync("stderr", text => text.Split("subscribed at").Length > 3);
        await mock.Control.WaitAsync("count(task(web-0.1, state=RUNNING)) == 1");
        await mock.Control.DoAsync(ActionOf(5));

        await mock.Control.WaitAsync($"count(task(web-0.2, state=RUNNING)) == 1 and {ThreeRun}");
        await mock.Control.DoAsync("tasks kill task:web-0.2");
        await mock.Control.WaitAsync("count(task(web-0.2, state=KILLED)) == 1");

        static string ActionOf(int line) => Commands[line]["mesosmock ctl ".Length..];

        Task WaitForOutputAsync(string file, Func<string, bool> holds) =>
            Patience.UntilAsync(async () =>
            {
                var output = (await mock.Control.GetAsync("output?task=web-0.1")).Body;
                return holds(output.GetProperty(file).GetString() ?? "") ? null : $"{output}";
            });
    }

    [FactWith("bash", "setsid", "python3")]
    public async Task A_scenario_can_pause_and_crash_real_tasks_only_with_the_run_tasks_flag()
    {
        using var scenario = new TemporaryFile($$"""
            [[step]]
            expect = "{{ThreeRun}}"
            within = "60s"

            [[step]]
            do = "tasks pause task:web-0.1"

            [[step]]
            do = "tasks crash task:web-0.1"

            [[step]]
            expect = "count(task(web-0.2, state=RUNNING)) == 1"
            within = "60s"
            """);
        string[] framework = ["--", "python3", Path.Combine(Checkout.Root, Sample), "{url}"];

        var runs = await Task.WhenAll(
            MockProcess.RunAsync(["scenario", "run", scenario.Path, "--run-tasks", .. framework]),
            MockProcess.RunAsync(["scenario", "run", scenario.Path, .. framework]));

        Assert.True(runs[0].ExitCode == 0, runs[0].Output + runs[0].Errors);
        Assert.Contains("real tasks are on", runs[0].Errors);
        Assert.Contains("real tasks need --run-tasks", runs[1].Output);
    }
}
