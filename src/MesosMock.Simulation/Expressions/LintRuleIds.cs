namespace MesosMock.Simulation.Expressions;

/// <summary>The words that <c>lint(…)</c> accepts. The simulator refuses an action with any other,
/// and must know them without a linter.</summary>
internal static class LintRuleIds
{
    /// <summary>The ids in the order of the manual.</summary>
    public static IReadOnlyList<string> All { get; } =
    [
        "SUB-NEW-ID", "SUB-DEAD-ID", "SUB-NO-FAILOVER", "SUB-STREAM-ID", "SUB-REFUSED",
        "SUB-HOT-LOOP", "SUB-FIGHT", "SUB-NOT-PARTITION-AWARE", "SUB-NO-CHECKPOINT",
        "SUB-IGNORED-CHANGE", "HB-IGNORED", "HB-HASTY", "CALL-STREAM-ID", "CALL-DEAF",
        "CALL-MALFORMED", "CALL-UNKNOWN-ID", "CALL-NO-TIMEOUT", "CALL-REPEATED", "OFFER-RESCINDED",
        "OFFER-OLD-MASTER", "OFFER-TWICE", "OFFER-MIXED", "OFFER-INVALID", "OFFER-HELD",
        "OFFER-DECLINE-LOOP", "OFFER-REVIVE-STORM", "OFFER-OPERATION-DROPPED", "LAUNCH-SAME-ID",
        "LAUNCH-INVALID", "LAUNCH-UNCONFIRMED", "LAUNCH-NO-PAUSE", "ACK-MISSING", "ACK-UNKNOWN",
        "OP-ACK-MISSING", "KILL-STORM", "KILL-ENDED", "KILL-FORGOTTEN", "KILL-RECONNECTED",
        "RECON-MISSING", "RECON-NEVER", "RECON-STORM", "TASK-TWO-COPIES", "VOLUME-ABANDONED",
        "RESERVATION-LEAK", "EVENT-FATAL", "SLOW-READER",
    ];

    /// <summary>Why a pattern names no lint rule; null if it names one or more.</summary>
    /// <param name="pattern">An id in any case, with or without wildcards.</param>
    public static string? FindProblem(string pattern)
    {
        var glob = new Glob(pattern);
        if (All.Any(id => glob.Matches(id, ignoreCase: true)))
        {
            return null;
        }

        var suggestion = NearestName.Suggest(pattern.ToUpperInvariant(), All);
        return $"\"{pattern}\" is no rule of the linter{suggestion}";
    }
}
