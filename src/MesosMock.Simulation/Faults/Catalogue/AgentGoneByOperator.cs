namespace MesosMock.Simulation.Faults;

internal sealed class AgentGoneByOperator : Fault, IActiveFault
{
    // Reported in d2iq-archive/dcos-commons#2884.
    public override FaultDefinition Definition => new()
    {
        Id = "agent.gone-by-operator",
        Rank = 27,
        Title = "An operator marks an agent as gone",
        Keywords = "decommission, spot instance termination, scale in",
        Target = FaultTargetKind.Agent,
        Does = "An operator marks the agent gone. Its tasks become TASK_GONE_BY_OPERATOR "
            + "(TASK_LOST), its offers are rescinded, and FAILURE follows.",
        Must = "Replace the tasks at once, and forget the agent's reservations and volumes.",
        Heals = "The agent can never return.",
        Evidence = ["docs/operator-http-api.md"],
    };

    public bool CanAct(in FaultSubject target) => target.Agent is { IsPresent: true };

    public void Act(in FaultSubject target) =>
        Simulator.Agents.Losses.MarkGone(target.Agent!); // CanAct checked it
}
