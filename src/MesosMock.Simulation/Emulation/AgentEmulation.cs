namespace MesosMock.Simulation.Emulation;

/// <summary>
/// Random failures of agents: one random draw per agent and interval. The agents share one timer;
/// each draw is keyed by the agent's index and the interval.
/// </summary>
internal sealed class AgentEmulation : Timer
{
    private long _round;

    /// <summary>Starts the random draws for agent failures, unless all ratios are 0.</summary>
    public void Start(Simulator simulator)
    {
        var ratios = simulator.AgentRatios;
        if (!IsWaiting && ratios.RatioSum > 0)
        {
            simulator.Timers.Set(this, simulator.Now + ratios.Interval);
        }
    }

    public override void Fire(Simulator simulator)
    {
        _round++;
        for (var index = 0; index < simulator.AgentTable.Count; index++)
        {
            var agent = simulator.AgentTable[index];
            if (agent is { IsConnected: true, Outage: null })
            {
                Draw(agent, simulator.AgentRatios, simulator);
            }
        }

        Start(simulator);
    }

    private void Draw(Agent agent, AgentEmulationOptions ratios, Simulator simulator)
    {
        var subject = (ulong)agent.Index;
        var draw = simulator.Random.Uniform("agent_failure", subject, _round);
        var outages = simulator.AgentOutages;
        switch (ChooseFailure(draw, ratios))
        {
            case Failure.Killed:
                outages.Kill(agent, DrawDetection());
                break;
            case Failure.Partitioned:
                outages.Partition(agent, DrawDetection(), DrawReturn());
                break;
            case Failure.Restarted:
                outages.Restart(agent, DrawReturn());
                break;
            case Failure.NewId:
                outages.LoseId(agent, DrawReturn());
                break;
            case Failure.Gone:
                simulator.Agents.Losses.MarkGone(agent);
                break;
            case Failure.None:
                break;
        }

        TimeSpan DrawDetection() => DrawDelay("agent_detected", ratios.DelayAgentDetected);

        TimeSpan DrawReturn() => DrawDelay("agent_return", ratios.DelayAgentReturn);

        TimeSpan DrawDelay(string rule, DurationDistribution delay) =>
            delay.Sample(simulator.Random.Uniform(rule, subject, _round));
    }

    /// <summary>Chooses an agent's failure, if any, from mutually exclusive ratios with one random
    /// draw.</summary>
    private static Failure ChooseFailure(double draw, AgentEmulationOptions ratios)
    {
        ReadOnlySpan<(Failure Failure, double Share)> shares =
        [
            (Failure.Killed, ratios.RatioAgentKilled),
            (Failure.Partitioned, ratios.RatioAgentPartitioned),
            (Failure.Restarted, ratios.RatioAgentRestarted),
            (Failure.NewId, ratios.RatioAgentNewId),
            (Failure.Gone, ratios.RatioAgentGone),
        ];
        foreach (var (failure, share) in shares)
        {
            if (draw < share)
            {
                return failure;
            }

            draw -= share;
        }

        return Failure.None;
    }

    private enum Failure
    {
        None,
        Killed,
        Partitioned,
        Restarted,
        NewId,
        Gone,
    }
}
