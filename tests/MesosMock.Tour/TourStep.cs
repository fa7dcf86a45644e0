namespace MesosMock.Tour;

/// <summary>A row of the README's tour.</summary>
/// <param name="Offer">The text by which the screen offers the keys.</param>
/// <param name="Keys">The keys, without the Enter that confirms the last row.</param>
/// <param name="Result">A pattern for what the screen then shows.</param>
internal sealed record TourStep(string Offer, string[] Keys, string Result)
{
    /// <summary>A pattern for the screen on which the tour begins.</summary>
    public const string TasksRun = "(?s)8 tasks running.*▸● (web|api|db)";

    public static IReadOnlyList<TourStep> All { get; } =
    [
        new("Press P to plant a bug", ["P", "1"], "the demo crashes at TASK_DROPPED"),
        new(
            "Press f d to trigger the bug",
            ["f", "d"],
            "✖ fail: the process has exited with code 1"),
        new("o for its output", ["o"], "(?s)0 Output ─.* at MesosMock.*crashed: unknown state"),
        new("P 0 to remove the bug", ["P", "0"], "The demo has no bug now"),
        new("Press . to replay the failure", ["."], "✓ replay, pass"),
        new("E to export it as a test", ["E"], "export: drop task"),
    ];
}
