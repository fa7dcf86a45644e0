namespace MesosMock.Scenarios.Grading;

/// <summary>All checks of <c>grade</c>. Each is a file <c>Checks/ID.toml</c>.</summary>
internal static class CheckCatalogue
{
    // In the order in which they run.
    private static readonly string[] Ids =
    [
        "peace", "stream-closed", "stream-flaps", "stream-silent", "stream-one-way",
        "master-failover", "master-learns", "master-refuses", "scheduler-restart", "agent-returns",
        "agent-dies", "agent-gone", "agent-restarts", "agent-new-id", "agent-drained",
        "agent-black-hole", "half-the-agents", "task-failed", "task-lost", "task-rare-ends",
        "crash-loop", "launch-lost", "kill-lost", "update-twice", "update-lost", "update-sparse",
        "update-late", "update-storm", "unknown-event", "split-records", "offer-rescinded",
        "offer-drought", "offer-share", "call-ambiguous",

        // After these the framework may be gone.
        "takeover", "id-removed",
    ];

    public static IReadOnlyList<Check> All { get; } = Array.ConvertAll(Ids, CheckReader.Read);

    /// <summary>It always runs first. Its findings are not held against other checks.</summary>
    public static Check Peace { get; } = All.Single(check => check.Id == "peace");

    /// <summary>It shows whether a framework has <see cref="Needs.Retry"/>.</summary>
    public static Check TaskFailed { get; } = All.Single(check => check.Id == "task-failed");
}
