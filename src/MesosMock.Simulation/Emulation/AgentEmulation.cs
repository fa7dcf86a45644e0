namespace MesosMock.Simulation.Emulation;

/// <summary>
/// Random failures of agents: one random draw per agent and interval. The agents share one timer;
/// each draw is keyed by the agent's index and the interval.
/// </summary>
internal sealed class AgentEmulation : Timer
{
    private long _round;
    private bool _isRunning;

    /// <summary>Starts the random draws, unless all ratios are 0.</summary>
    public void Start(Simulator simulator)
    {
        var ratios = simulator.AgentRatios;
        if (!_isRunning && ratios.RatioSum > 0)
        {
            _isRunning = true;
            simulator.Timers.Set(this, simulator.Now + ratios.Interval);
        }
    }

    public override void Fire(Simulator simulator)
    {
        _isRunning = false;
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
        var rest = simulator.Random.Uniform("agent_failure", subject, _round);
        if (IsDrawn(ref rest, ratios.RatioAgentKilled))
        {
            var detection = DrawDelay("agent_detected", ratios.DelayAgentDetected);
            simulator.AgentOutages.Kill(agent, detection);
        }
        else if (IsDrawn(ref rest, ratios.RatioAgentPartitioned))
        {
            simulator.AgentOutages.Partition(
                agent,
                DrawDelay("agent_detected", ratios.DelayAgentDetected),
                DrawDelay("agent_return", ratios.DelayAgentReturn));
        }
        else if (IsDrawn(ref rest, ratios.RatioAgentRestarted))
        {
            var down = DrawDelay("agent_return", ratios.DelayAgentReturn);
            simulator.AgentOutages.Restart(agent, down);
        }
        else if (IsDrawn(ref rest, ratios.RatioAgentNewId))
        {
            var down = DrawDelay("agent_return", ratios.DelayAgentReturn);
            simulator.AgentOutages.LoseId(agent, down);
        }
        else if (IsDrawn(ref rest, ratios.RatioAgentGone))
        {
            simulator.Agents.Losses.MarkGone(agent);
        }

        TimeSpan DrawDelay(string rule, DurationDistribution delay) =>
            delay.Sample(simulator.Random.Uniform(rule, subject, _round));
    }

    /// <summary>One random draw decides among ratios that exclude each other.</summary>
    private static bool IsDrawn(ref double rest, double ratio)
    {
        var isDrawn = rest < ratio;
        rest -= ratio;
        return isDrawn;
    }
}
