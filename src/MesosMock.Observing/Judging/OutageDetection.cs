namespace MesosMock.Observing.Judging;

/// <summary>Foretells when the master marks an agent unreachable. Only texts use this.</summary>
internal static class OutageDetection
{
    /// <returns>Null unless the doubt is about an undetected outage, and the master's timeout for
    /// it runs out before the agent returns.</returns>
    public static Instant? Find(Doubt? doubt, IClusterFacts cluster)
    {
        if (doubt is not { Kind: DoubtKind.NotDetected })
        {
            return null;
        }

        var agent = cluster.AgentTable.All.FirstOrDefault(
            one => one.IsOutOfContact && SelectorMatcher.ShortIdOf(one) == doubt.Subject);
        return agent is null ? null : Find(agent.View, cluster.Masters.GivesUpAt);
    }

    /// <returns>Null unless a timeout of the master runs out before the agent returns.</returns>
    public static Instant? Find(AgentView agent, ClusterView view) => Find(agent, view.GivesUpAt);

    private static Instant? Find(AgentView agent, Instant? givesUpAt)
    {
        // A new master pings only the agents that have reregistered.
        var at = agent.Status == AgentStatus.Awaited ? givesUpAt : agent.TimesOutAt;
        return agent.ReturnsAt <= at ? null : at;
    }
}
