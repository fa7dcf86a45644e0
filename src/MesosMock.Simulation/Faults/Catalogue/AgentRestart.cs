namespace MesosMock.Simulation.Faults;

internal sealed class AgentRestart : AgentFault
{
    private static readonly TypedParameter<DurationDistribution> Down = Parameter.Duration(
        "down", "5s", "Time until the agent is back.");

    private static readonly TypedParameter<bool> ExecutorsSurvive = Parameter.Flag(
        "executors_survive", byDefault: true, "Whether the executors and their tasks survive.");

    // Reported in mesos/storm#106.
    public override FaultDefinition Definition => new()
    {
        Id = "agent.restart",
        Rank = 35,
        Title = "An agent restarts",
        Keywords = "rolling upgrade, agent recovery, node flapping",
        Target = FaultTargetKind.Agent,
        Does = "The agent restarts, and its offers are rescinded. Frameworks without checkpointing "
            + "get TASK_LOST at once. The others get no update, unless the executors die too.",
        Must = "Set checkpoint. Do not conclude from a RESCIND that the agent is lost.",
        Heals = "Agents that are still down return at once.",
        Evidence = ["docs/agent-recovery.md"],
        Parameters = [Down, ExecutorsSurvive],
        Ignored = [.. IgnoredParameters.AfterHealing(Down)],
    };

    protected override void Disrupt(Agent agent, in FaultSubject subject)
    {
        var down = Draw(Down, subject);
        Simulator.AgentOutages.Restart(agent, down);
        if (!Value(ExecutorsSurvive))
        {
            // This timer is due at the same moment as the agent's return but set later, so it fires
            // after the return.
            After(down, () => EndExecutors(agent));
        }
    }

    private void EndExecutors(Agent agent)
    {
        const int KilledBySignal = 9;
        foreach (var task in agent.Tasks.ToArray())
        {
            Simulator.Executors.End(agent, task.Framework.Id, task.AgentExecutorId, KilledBySignal);
        }
    }
}
