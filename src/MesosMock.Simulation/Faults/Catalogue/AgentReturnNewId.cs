namespace MesosMock.Simulation.Faults;

internal sealed class AgentReturnNewId : AgentFault
{
    private static readonly TypedParameter<DurationDistribution> ReturnAfter = Parameter.Duration(
        "return_after", "30s", "Time until the host is back.");

    public override FaultDefinition Definition => new()
    {
        Id = "agent.return-new-id",
        Rank = 10,
        Title = "The same host comes back as another agent",
        Target = FaultTargetKind.Agent,
        Does = "The agent's process ends, and its host registers as a new agent. Offers come from "
            + "the new agent id, with the old reservations and volumes. The old agent's tasks are "
            + "lost.",
        Must = "Tell agents apart by id and not by host, keep the tasks of the new id when the old "
            + "one is lost, and release the old placement.",
        Heals = "Hosts that are still away are back at once, under their old id.",
        Evidence = ["mesos/chronos#824", "HubSpot/Singularity#637"],
        Parameters = [ReturnAfter],
    };

    protected override void Disrupt(Agent agent, in FaultSubject subject) =>
        Simulator.AgentOutages.LoseId(agent, Draw(ReturnAfter, subject));
}
