namespace MesosMock.Simulation.Judging;

/// <summary>Foretells when the master marks an agent unreachable. Only texts use this.</summary>
internal static class OutageDetection
{
    /// <returns>Null unless the doubt is about an undetected outage, and the master's timeout for
    /// it runs out before the agent returns.</returns>
    public static Instant? Find(Doubt? doubt, Simulator simulator)
    {
        if (doubt is not { Kind: DoubtKind.NotDetected })
        {
            return null;
        }

        var agent = simulator.AgentTable.All.FirstOrDefault(
            one => one.Outage is not null && SelectorMatcher.ShortIdOf(one) == doubt.Subject);
        if (agent is not { Outage: { } outage })
        {
            return null;
        }

        // A new master pings only the agents that have reregistered.
        var ofPings = outage.Detection is { IsWaiting: true } timer ? timer.Due : (Instant?)null;
        var at = agent.Status == AgentStatus.Awaited ? simulator.Masters.GivesUpAt : ofPings;
        return outage.ReturnsAt <= at ? null : at;
    }
}
