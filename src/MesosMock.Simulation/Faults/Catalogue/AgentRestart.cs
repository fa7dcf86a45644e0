namespace MesosMock.Simulation.Faults;

internal sealed class AgentRestart : AgentFault
{
    private static readonly TypedParameter<DurationDistribution> Down = Parameter.Duration(
        "down", "5s", "Time until the agent is back.");

    private static readonly TypedParameter<bool> ExecutorsSurvive = Parameter.Flag(
        "executors_survive", true, "Whether its executors and their tasks live on.");

    public override FaultDefinition Definition => new()
    {
        Id = "agent.restart",
        Rank = 35,
        Title = "An agent restarts",
        Target = FaultTargetKind.Agent,
        Does = "The agent's connection breaks and its offers are rescinded. Frameworks without "
            + "checkpointing get TASK_LOST at once. Others get no update, unless the executors "
            + "die, too.",
        Must = "Not conclude from a rescinded offer that the agent is lost, and set checkpoint.",
        Heals = "Agents that are still away are back at once.",
        Evidence = ["mesos/storm#106", "docs/agent-recovery.md"],
        Parameters = [Down, ExecutorsSurvive],
    };

    protected override void Disrupt(Agent agent, in FaultSubject subject)
    {
        var down = Draw(Down, subject);
        Simulator.AgentOutages.Restart(agent, down);
        if (!Value(ExecutorsSurvive))
        {
            // Due at the same moment as the agent's return but set later, so it fires after it.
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
