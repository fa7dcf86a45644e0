namespace MesosMock.SystemTests.Recipes;

/// <summary>A bug that is put into a sample by replacing one condition.</summary>
/// <param name="Condition">The text in the sample.</param>
/// <param name="Replacement">The text that replaces the condition.</param>
/// <param name="Symptom">A pattern for what a test that finds the bug reports.</param>
internal sealed record SampleBug(string Condition, string Replacement, string Symptom)
{
    public static readonly SampleBug ForgetsId =
        new("if self.id:", "if False:", "came back with a new id|SUB-NEW-ID");

    public static readonly SampleBug ReplacesNoTask =
        new("if slot and state in ENDED:", "if False:", "did not run again");

    public static readonly SampleBug LaunchesNothingAfterSubscribingAgain = new(
        "self.pause = self.revive_at = self.reconcile_at = 0",
        "self.pause = self.revive_at = self.reconcile_at = 0\n"
            + "        if self.slots[0].task: self.waiting_slot = lambda: None",
        "did not run again");

    public static readonly SampleBug KeepsCopies =
        new("if now() >= due]", "if False]", "run for the same work|TASK-TWO-COPIES");

    /// <summary>The sample's path in the checkout.</summary>
    public string Sample { get; init; } = "samples/python/framework.py";

    public string BrokenSource => Recipe.TextOf(Sample).ReplaceOnce(Condition, Replacement);
}
