namespace MesosMock.Simulation.Agents;

/// <summary>
/// The timers that a dead or partitioned agent, or a machine under maintenance, is merely waiting
/// for. A test moves these timers instead of the clock, so filters, timeouts and the times in
/// updates stay real.
/// </summary>
internal static class OutageTimers
{
    /// <summary>When the first outage timer fires; null if none is set.</summary>
    public static Instant? FindNext(IClusterFacts cluster) =>
        cluster.AgentTable.All.SelectMany(TimersOf).Min(timer => (Instant?)timer.Due);

    /// <summary>Makes the first outage timer fire now, and the others earlier by the same
    /// time.</summary>
    public static void Shorten(TimeSpan spanMax, Simulator simulator)
    {
        // Do nothing if the next outage timer is further away than the test asked to skip: the
        // timer that the test saw has already fired, and the framework is reacting.
        if (FindNext(simulator) - simulator.Now is not { } skipped || skipped > spanMax)
        {
            return;
        }

        var agents = simulator.AgentTable.All.Where(agent => TimersOf(agent).Any()).ToList();
        foreach (var timer in agents.SelectMany(TimersOf).Distinct())
        {
            simulator.Timers.BringForward(timer, timer.Due + skipped.Negate());
        }

        agents.ForEach(agent => agent.Changed());
    }

    private static IEnumerable<Timer> TimersOf(Agent agent)
    {
        // Skipping time never shortens an agent's restart, since its duration decides what survives
        // it.
        var outage = agent.Outage is { Kind: AgentOutageKind.Partitioned or AgentOutageKind.Killed }
            ? agent.Outage
            : null;
        Timer?[] timers = [outage?.Detection, outage?.Return, agent.WindowEnd];
        return timers.OfType<Timer>().Where(timer => timer.IsWaiting);
    }
}
