namespace MesosMock.Hosting;

/// <summary>The demo framework's bugs, as <c>--bug</c> and the console name them.</summary>
internal static class DemoBugs
{
    private static readonly OrderedDictionary<DemoBug, BugChoice> Choices = new()
    {
        [DemoBug.Crashes] = new("crashes", "crashes at TASK_DROPPED", "drop a task", "f d"),
        [DemoBug.NoRelaunch] = new("no-relaunch", "never replaces a task", "drop a task", "f d"),
        [DemoBug.LaunchesTwice] =
            new("launches-twice", "launches a running task again", "master failover", "m f"),
        [DemoBug.HotLoop] = new("hot-loop", "calls REVIVE in a hot loop", "fail a task", "f f"),
        [DemoBug.ForgetsId] =
            new("forgets-id", "forgets its framework id", "master failover", "m f"),
    };

    public static IReadOnlyList<BugChoice> All => Choices.Values;

    public static TextType<DemoBug> Names { get; } =
        TextTypes.Choice([.. Choices.Select(choice => (choice.Value.Name, choice.Key))]);

    public static bool FailsOnlyAtTimeout(BugChoice? bug) =>
        bug == Choices[DemoBug.NoRelaunch] || bug == Choices[DemoBug.HotLoop];

    public static string? NameOf(DemoBug? bug) => bug is { } known ? Choices[known].Name : null;
}
