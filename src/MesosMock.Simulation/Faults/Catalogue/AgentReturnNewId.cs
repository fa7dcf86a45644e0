namespace MesosMock.Simulation.Faults;

internal sealed class AgentReturnNewId : AgentFault
{
    private static readonly TypedParameter<DurationDistribution> ReturnAfter = Parameter.Duration(
        "return_after", "30s", "Time until the host registers again.");

    // Reported in mesos/chronos#824 and HubSpot/Singularity#637.
    public override FaultDefinition Definition => new()
    {
        Id = "agent.return-new-id",
        Rank = 10,
        Title = "A host comes back with a new agent id",
        Keywords = "reboot, reimage, node replacement",
        Target = FaultTargetKind.Agent,
        Does = "The agent exits, and its host registers as a new agent with the old reservations "
            + "and volumes. The old agent's tasks are lost.",
        Must = "Identify agents by id, not by host. When the old agent is lost, release its "
            + "placements and keep the new agent's tasks.",
        Heals = "Agents that are still down return at once, with their old id.",
        Evidence = ["Chronos started jobs twice"],
        Parameters = [ReturnAfter],
        Ignored = [.. IgnoredParameters.AfterHealing(ReturnAfter)],
    };

    protected override void Disrupt(Agent agent, in FaultSubject subject) =>
        Simulator.AgentOutages.LoseId(agent, Draw(ReturnAfter, subject));
}
