namespace MesosMock.Fuzz.Invariants;

/// <summary>A framework is reported to owe an acknowledgement only if it was sent a status, is
/// connected, and its answer would arrive. No such wait outlives its subject.</summary>
internal sealed class WaitsHaveAReason(World world) : Rule(world)
{
    public override void AfterStep()
    {
        var reasons = 0;
        foreach (var agent in World.Agents)
        {
            foreach (var task in agent.Tasks)
            {
                reasons += Check(agent, task.Framework, task.Updates?.Resend, task.Id.Value);
            }

            foreach (var operation in agent.Operations)
            {
                reasons += Check(agent, operation.Framework, operation.Resend, operation.Key);
            }
        }

        var waits = World.Simulator.PendingStatuses.Views;
        World.Require(
            waits.Count == reasons, $"{waits.Count} statuses wait where {reasons} have a reason");
        for (var i = 1; i < waits.Count; i++)
        {
            World.Require(waits[i - 1].Since <= waits[i].Since, "waits are out of order");
        }
    }

    private static int Check(Agent agent, Framework? framework, PendingStatus? status, string name)
    {
        if (status is not { PageSlot.IsTaken: true })
        {
            return 0;
        }

        World.Require(
            agent.IsReachable && framework is { CanAnswer: true, UnregisteredAt: null },
            $"{name} waits for an acknowledgement that cannot come");
        return 1;
    }
}
