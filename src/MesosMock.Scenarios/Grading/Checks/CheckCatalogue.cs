namespace MesosMock.Scenarios.Grading;

/// <summary>All checks of <c>grade</c>. Each file in <c>Checks</c> defines one check, or several
/// variants.</summary>
internal static class CheckCatalogue
{
    // The check files, in the order in which they run.
    private static readonly string[] Files =
    [
        "baseline", "stream-closed", "stream-flaps", "stream-silent", "stream-one-way",
        "stream-quiet", "master-failover", "master-learns", "master-refuses", "master-down",
        "master-redirects", "scheduler-restart", "agent-returns", "agent-dies", "agent-gone",
        "agent-restarts", "agent-new-id", "agent-drained", "agent-maintenance", "agent-black-hole",
        "half-the-agents", "task-failed", "task-lost", "task-rare-ends", "task-finished",
        "crash-loop", "launch-lost", "kill-lost", "update-twice", "update-lost", "update-sparse",
        "update-late", "update-storm", "unknown-event", "split-records", "offer-rescinded",
        "offer-drought", "offer-small", "offer-share", "offer-held", "call-ambiguous",
        "crash-start", "crash-launch", "crash-acknowledge", "crash-subscription", "crash-kill",
        "crash-teardown", "crash-recovery", "pending-offer", "pending-launch", "pending-staging",
        "pending-update", "pending-acknowledge", "pending-duplicate", "pending-backoff",
        "pending-loss", "pending-return", "pending-kill", "pending-killing", "pending-agents",
        "pending-two", "pending-all", "pending-same-agent", "pending-replacement", "pending-flap",
        "pending-cut", "pending-gone", "refused-call", "refused-kill", "refused-connection",
        "refused-stale", "operation-failed", "operation-pending", "operation-gone", "twice",
        "down-task-failed", "down-new-task", "down-agent-gone", "down-agent-returns",
        "down-task-returns", "down-failover", "down-refused", "down-paused", "down-paused-agent",
        "down-sigterm", "away-no-leader", "away-handshake", "away-mute", "away-task-failed",
        "away-task-returns", "away-agent-gone", "away-agent-new-id", "away-agent-missing",
        "away-reconcile", "away-record",

        // These checks run last, since the framework may be gone after them.
        "executor-message", "refused-credentials", "down-new-id", "id-removed", "takeover",
    ];

    public static IReadOnlyList<Check> All { get; } = [.. Files.SelectMany(CheckReader.Read)];

    /// <summary>Checks that run only when chosen by ID, each mapped to the check that profiles run
    /// instead. Both test the same situation, and fail the same test frameworks.</summary>
    public static IReadOnlyDictionary<string, string> MergedInto { get; } =
        new Dictionary<string, string>
        {
            ["crash-starting"] = "crash-running",
            ["pending-staging-reconnect"] = "pending-staging-failover",
            ["pending-update-reconnect"] = "pending-update-failover",
            ["pending-duplicate-reconnect"] = "pending-duplicate-failover",
            ["pending-loss-reconnect"] = "pending-loss-failover",
            ["pending-return-reconnect"] = "pending-return-failover",
            ["pending-killing-reconnect"] = "pending-killing-failover",
        };

    private static Dictionary<string, Check> ById { get; } = All.ToDictionary(check => check.Id);

    /// <summary>The check without faults, which always runs first. Its lint findings are not held
    /// against other checks.</summary>
    public static Check Baseline { get; } = Find(CheckIds.Baseline);

    /// <summary>The check that shows whether a framework has <see cref="Needs.Retry"/>.</summary>
    public static Check TaskFailed { get; } = Find("task-failed");

    /// <summary>The check that shows whether a framework survives a crash at all.</summary>
    public static Check Restart { get; } = Find("scheduler-restart");

    /// <summary>The check that shows whether a framework gives unused offers back.</summary>
    public static Check OfferShare { get; } = Find("offer-share");

    public static IEnumerable<Check> Of(Profile profile) =>
        All.Where(check => check.Profile <= profile && !MergedInto.ContainsKey(check.Id));

    public static Check Find(string id) => ById[id];
}
