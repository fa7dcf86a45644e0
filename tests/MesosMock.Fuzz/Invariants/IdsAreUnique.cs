using MesosMock.Protocol.V1;

namespace MesosMock.Fuzz.Invariants;

/// <summary>No id is given twice; offers and updates have their own invariants.</summary>
internal sealed class IdsAreUnique(World world) : Rule(world)
{
    private readonly HashSet<OfferId> _inverse = [];

    public override void OnEffect(Effect effect)
    {
        if (effect is not Effect.Send { Event: var message })
        {
            return;
        }

        foreach (var offer in message.InverseOffers?.InverseOffers ?? [])
        {
            World.Require(_inverse.Add(offer.Id), $"inverse offer {offer.Id.Value} was made twice");
        }
    }

    public override void AfterStep()
    {
        var agents = World.Agents.Select(agent => agent.Id).ToHashSet();
        var created = World.Simulator.AgentTable.CountEver;
        World.Require(agents.Count == created, "two agents have one id");
        foreach (var framework in World.Simulator.FrameworkTable.Completed)
        {
            World.Require(
                !World.Simulator.FrameworkTable.TryFind(framework.Id, out _),
                $"framework {framework.Id.Value} is completed and alive");
        }
    }
}
