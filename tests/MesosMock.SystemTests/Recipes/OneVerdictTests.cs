namespace MesosMock.SystemTests.Recipes;

/// <summary>With the real program and a real framework, a failure has one verdict, whoever asks.
/// The runs of a test mostly wait, so they run side by side.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class OneVerdictTests
{
    private const string Cut = "agents partition agent(framework=*) --mode one --detect 1s";
    private const string Twice = "run for the same work";
    private const string Waits = "Does it wait for unreachable tasks by design";
    private const string Missing = "did not run again|2 tasks running";

    private static readonly string[] IgnoresUnreachable = ["\"TASK_UNREACHABLE\", ", ""];

    [FactWith("python3", "curl")]
    public Task A_failure_with_a_known_end_has_one_verdict()
    {
        var reusesIds = new EditedRun(
            $"{Cut} --return-after 8s", "f\"{slot.name}.{slot.launches}\"", "slot.name");
        var keepsCopy = new EditedRun($"{Cut} --return-after 8s", "if now() >= due]", "if False]");
        var waitsForDeadAgent = new EditedRun(
            "agents kill agent(framework=*) --mode one --detect 1s", IgnoresUnreachable);
        var waitsForReturn = new EditedRun($"{Cut} --return-after 20s", IgnoresUnreachable);

        return Task.WhenAll(
            InThreeWaysAsync(reusesIds, 1, "lint"),
            InThreeWaysAsync(keepsCopy, 1, Twice),
            keepsCopy.ScenarioAsync(1, Twice, "{ never = 'call(TEARDOWN)' },"),
            InThreeWaysAsync(waitsForDeadAgent, 1, Missing),
            waitsForReturn.ExpectRecoveryAsync(1, $"unclear.*{Waits}"),
            waitsForReturn.WaitAsync(4, Waits),
            waitsForReturn.ScenarioAsync(4, Waits));
    }

    [FactWith("python3", "curl")]
    public Task A_pass_that_has_not_seen_the_whole_outage_says_so()
    {
        var keepsCopy = new EditedRun(Cut, "if now() >= due]", "if False]");
        var forgetsCopy = new EditedRun(
            Cut,
            "if now() >= due]",
            "if now() >= due and now() - max(s.launched_at for s in self.slots) < 30]");

        // Only an action that states no time is shortened.
        const string Shortened = "agents partition agent(framework=*) --mode one";
        return Task.WhenAll(
            (keepsCopy with { Action = Shortened }).ExpectRecoveryAsync(1, Twice),
            keepsCopy.WaitAsync(0, "not verified: that it survives the end of the failure"),
            (forgetsCopy with { Action = Shortened })
                .ExpectRecoveryAsync(0, "that it survives an outage of"),
            forgetsCopy.ScenarioAsync(1, Twice));
    }

    internal static Task InThreeWaysAsync(EditedRun run, int exitCode, string pattern) =>
        Task.WhenAll(
            run.ExpectRecoveryAsync(exitCode, pattern),
            run.WaitAsync(exitCode, pattern),
            run.ScenarioAsync(exitCode, pattern));
}
