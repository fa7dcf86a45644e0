namespace MesosMock.Simulation.Stories;

/// <summary>A mistake of a framework that counts although it recovers afterwards.</summary>
/// <param name="After">The time since the action.</param>
/// <param name="Text">What it did.</param>
/// <param name="Never">An expression of scenarios that holds at that moment.</param>
internal sealed record Lapse(TimeSpan After, string Text, string Never);

/// <summary>Knows the actions that give a framework no reason to launch a running task again, or
/// to give up its stream. <c>grade</c> checks these and a few more.</summary>
internal static class Lapses
{
    // A framework that closes its stream later may have missed heartbeats.
    private static readonly TimeSpan ReactionTime = TimeSpan.FromSeconds(5);

    public static bool ForbidsCopies(ActionInfo info, IEnumerable<FaultRule> rules) =>
        info.Name is "frameworks disconnect" or "frameworks reset"
        || rules.Any(rule => rule.Definition.Id is "master.failover" or "update.duplicate"
            || rule.Definition.Id.StartsWith("conn.", StringComparison.Ordinal));

    /// <summary>Whether a rule has just sent a framework something unusual but valid.</summary>
    public static bool ForbidsClosing(FaultRule rule, Framework framework, Instant now) =>
        rule.Definition.Id is "wire.unknown" or "wire.fragment"
        && now - rule.LastFiredAt <= ReactionTime && rule.Concerns(FaultSubject.Of(framework));

    /// <summary>Whether an update lets a framework replace a task that may still run.</summary>
    public static bool AllowsCopies(in JournalEntry update) => update.State
        is "TASK_UNREACHABLE" or "TASK_LOST" or "TASK_UNKNOWN" or "TASK_GONE_BY_OPERATOR";

    public static Lapse OfCopies(TimeSpan after) => new(
        after,
        "the same work was launched twice",
        "copies(task(framework={framework})) > 1");

    public static Lapse OfClosing(TimeSpan after) => new(
        after,
        "the framework gave up a valid stream",
        "call(SUBSCRIBE, framework={framework})");
}
