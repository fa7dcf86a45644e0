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
        foreach (var agent in simulator.AgentTable.All)
        {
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
        var failure = ChooseFailure(draw, ratios);
        if (failure == Failure.None)
        {
            return;
        }

        var outages = simulator.AgentOutages;
        var detection = DrawDelay("agent_detected", ratios.DelayAgentDetected);
        var absence = DrawDelay("agent_return", ratios.DelayAgentReturn);
        var detect = $"--detect {DurationText.Format(detection)}";
        var time = DurationText.Format(absence);
        switch (failure)
        {
            case Failure.Killed:
                Announce("agent_killed", "kill", detect);
                outages.Kill(agent, detection);
                break;
            case Failure.Partitioned:
                Announce("agent_partitioned", "partition", $"{detect} --return-after {time}");
                outages.Partition(agent, detection, absence);
                break;
            case Failure.Restarted:
                Announce("agent_restarted", "restart", $"--down {time}");
                outages.Restart(agent, absence);
                break;
            case Failure.NewId:
                Announce("agent_new_id", "new-id", $"--down {time}");
                outages.LoseId(agent, absence);
                break;
            default:
                Announce("agent_gone", "gone", options: "");
                simulator.Agents.Losses.MarkGone(agent);
                break;
        }

        void Announce(string ratio, string verb, string options) =>
            simulator.FailureSources.BeforeOutage(agent, ratio, draw, verb, options);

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
        return TaskOutcomes.ChooseAmong(draw, shares, otherwise: Failure.None);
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
