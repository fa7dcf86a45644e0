namespace MesosMock.SystemTests.Samples;

/// <summary>Tests the files in samples/scenarios, with fewer repetitions and shorter
/// outages.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class SampleScenarioTests
{
    // A variant of the sample framework that runs one task for each line of the file "jobs".
    private const string OnDemand = """
        from framework import *

        class OnDemand(Framework):
            def waiting_slot(self):
                with open("jobs") as file:
                    slots = self.slots[:len(file.readlines())]
                return next((slot for slot in slots if not slot.task), None)

        main(OnDemand)
        """;

    // A batch variant of the sample framework, which exits when it has no task running or waiting
    // to launch.
    private const string Batch = """
        import framework

        class Batch(framework.Framework):
            def on_update(self, status):
                super().on_update(status)
                self.slots = [s for s in self.slots if s.task or s.pause or not s.launches]
                self.stopping |= not self.slots

        framework.ASK_AGAIN = 10
        framework.main(Batch)
        """;

    /// <summary>Runs the sample scenarios together in one test, since they mostly wait.</summary>
    [FactWith("python3", "sh")]
    public async Task Each_sample_scenario_passes_a_correct_framework_and_fails_a_broken_one()
    {
        var tests = new Dictionary<string, Func<string, Task>>
        {
            ["demand.toml"] = DemandAsync,
            ["failover.toml"] = FailoverAsync,
            ["nightly.toml"] = NightlyAsync,
            ["rack.toml"] = RackAsync,
            ["soak.toml"] = SoakAsync,
        };
        var files = Directory.GetFiles(Path.Combine(Checkout.Root, "samples", "scenarios"));

        Assert.Equal(tests.Keys, files.Select(Path.GetFileName).Order());
        await Task.WhenAll(
            files.Select(file => tests[Path.GetFileName(file)](File.ReadAllText(file))));
    }

    /// <summary>The broken framework declines offers for a minute, and never revives.</summary>
    private static Task DemandAsync(string scenario) => RecipeRun.AssertFindsAsync(
        new("now() >= self.revive_at", "False", "because: offers are back"),
        run =>
        {
            run.Save("jobs", "");
            run.Save("demand.py", OnDemand);
            var shorter = scenario.ReplaceOnce("repeat = 3", "repeat = 2");
            shorter = run.Shorten(shorter, "because", "within = \"3s\", because");
            shorter = run.Shorten(shorter, "RUNNING)\"", "RUNNING)\", within = \"8s\"");
            return run.RunScenarioAsync(shorter, "demand.py", "--work", "echo >> jobs");
        });

    private static Task FailoverAsync(string scenario) =>
        RecipeRun.AssertFindsAsync(SampleBug.ForgetsId, run => run.RunScenarioAsync(scenario));

    /// <summary>The broken job mistakes a lost task for a finished one.</summary>
    private static Task NightlyAsync(string scenario) => RecipeRun.AssertFindsAsync(
        new("state != \"TASK_FINISHED\"", "False", "because: a lost launch is to be repeated"),
        run =>
        {
            run.Save("batch.py", Batch);
            return run.RunScenarioAsync(
                scenario, "batch.py", "--set", "name=sample-python", "--set", "tasks=3");
        });

    private static Task RackAsync(string scenario) => RecipeRun.AssertFindsAsync(
        SampleBug.KeepsCopies with { Symptom = "because: a task that comes back|TASK-TWO-COPIES" },
        run =>
        {
            var shorter = run.Shorten(scenario, "\"60s\"\nhold", "\"5s\"\nhold");
            shorter = run.Shorten(
                shorter, "expect = \"steady\"", "expect = \"steady\"\nwithin = \"7s\"");
            return run.RunScenarioAsync(shorter.ReplaceOnce("45s", "15s"));
        });

    private static Task SoakAsync(string scenario) => RecipeRun.AssertFindsAsync(
        SampleBug.ReplacesNoTask,
        run =>
        {
            var shorter = scenario.ReplaceOnce("times = 60", "times = 2")
                .ReplaceOnce("after = \"20m\"", "after = \"1m\"");
            return run.RunScenarioAsync(run.Shorten(shorter, "60s\", since", "15s\", since"));
        });
}
