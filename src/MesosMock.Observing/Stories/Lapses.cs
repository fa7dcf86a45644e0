namespace MesosMock.Observing.Stories;

/// <summary>A framework's mistake that fails the story even if the framework recovers
/// afterwards.</summary>
/// <param name="After">The time since the action.</param>
/// <param name="Text">What the framework did.</param>
/// <param name="Never">A scenario expression that is true at the moment of the mistake.</param>
internal sealed record Lapse(TimeSpan After, string Text, string Never);

/// <summary>Identifies the harmless faults after which it is a mistake for a framework to close its
/// event stream.</summary>
internal static class Lapses
{
    // How soon a framework must close its stream for that to count as a reaction to the fault.
    // Later, missed heartbeats may be the reason.
    private static readonly TimeSpan ReactionTime = TimeSpan.FromSeconds(5);

    /// <summary>Adds a lapse to a fault's story if the entry shows one.</summary>
    public static void Watch(in JournalEntry entry, CauseTracer causes, Observers observers)
    {
        if (entry.StreamChange != StreamChange.ClosedByClient || entry.Framework is not { } name)
        {
            return;
        }

        var frameworks = observers.Cluster.FrameworkTable.Known;
        var framework = frameworks.FirstOrDefault(known => known.Info.Name == name);
        if (framework is null)
        {
            return;
        }

        // After a stop in a debugger, a framework's own timeout may close a stream at any moment.
        var now = observers.Cluster.Now;
        var mayHaveStopped = now - framework.ReregisteredAt > ReactionTime;
        if (mayHaveStopped && observers.TimeLimits.AreOff)
        {
            return;
        }

        foreach (var rule in observers.Cluster.Faults.Rules)
        {
            if (ForbidsClosing(rule, framework, now)
                && causes.FindByRule(rule.Number) is { } story)
            {
                story.Add(OfClosing(now - story.Head.Time));
            }
        }
    }

    /// <summary>Whether a fault rule has just sent a framework something unusual but valid, so that
    /// closing the stream is a mistake.</summary>
    private static bool ForbidsClosing(FaultRule rule, Framework framework, Instant now) =>
        rule.Definition.Id is "wire.unknown" or "wire.fragment"
        && rule.LastFiredAt is { } firedAt
        && now - firedAt <= ReactionTime
        && rule.Concerns(FaultSubject.Of(framework));

    private static Lapse OfClosing(TimeSpan after) => new(
        after,
        "the framework gave up a valid stream",
        "call(SUBSCRIBE, framework={framework})");
}
