using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Emulation;

/// <summary>
/// Background frameworks and lost resources. Only with finite capacity: with an infinite one,
/// frameworks do not compete.
/// </summary>
internal sealed class ResourcePressure(Simulator simulator) : Timer
{
    private long _round;

    /// <inheritdoc/>
    public override string Name => "ResourceEmulation";

    private ResourceEmulationOptions Options => simulator.Options.Resources;

    public void Start()
    {
        if (simulator.Options.Capacity != CapacityMode.Finite)
        {
            return;
        }

        for (var number = 1; number <= Options.Competitors; number++)
        {
            var competitor = new BackgroundFramework(
                $"competitor-{number}",
                FixedPoint.FromDouble(Options.CompetitorCpus),
                FixedPoint.FromDouble(Options.CompetitorMem),
                simulator);
            competitor.Subscribe();
        }

        Continue();
    }

    public void Continue()
    {
        if (simulator.Options.Capacity == CapacityMode.Finite && Options.RatioLost > 0
            && !IsWaiting)
        {
            simulator.Timers.Set(this, simulator.Now + Options.Interval);
        }
    }

    public override void Fire(Simulator simulator)
    {
        _round++;
        for (var index = 0; index < simulator.AgentTable.Count; index++)
        {
            if (simulator.AgentTable[index] is { IsOfferable: true } agent)
            {
                Lose(agent);
            }
        }

        Continue();
    }

    /// <summary>
    /// A share of the unused resources is lost. Offers that contain them are rescinded, and the
    /// rest is offered again.
    /// </summary>
    private void Lose(Agent agent)
    {
        var allocated = agent.Total.Subtract(agent.Unallocated);
        var used = allocated;
        foreach (var offer in agent.Offers)
        {
            used = used.Subtract(offer.Resources);
        }

        var freeOrOffered = agent.Total.Subtract(used);
        var lost = LostShareOf(freeOrOffered.Unreserved.NonShared);
        if (lost.IsEmpty)
        {
            return;
        }

        while (!agent.Unallocated.Contains(lost) && agent.Offers.First is { } offer)
        {
            simulator.Offers.Rescind(offer);
        }

        if (!agent.Unallocated.Contains(lost))
        {
            return;
        }

        simulator.Allocator.Shrink(agent, lost);
        simulator.Note(agent, AgentChange.LostResources($"{lost}"));
        var delay = Options.DelayReturn.Sample(
            simulator.Random.Uniform("resources_return", (ulong)agent.Index, _round));
        simulator.Timers.Set(new Comeback(agent, lost), simulator.Now + delay);
    }

    private ResourceSet LostShareOf(ResourceSet free)
    {
        var lost = new List<ResourceItem>();
        foreach (ref readonly var item in free.Items)
        {
            var part = (long)(item.Amount * Options.RatioLost);
            if (item.Key.Kind == ValueKind.Scalar && part > 0)
            {
                lost.Add(item with { Amount = part });
            }
        }

        return ResourceSet.Of(lost);
    }

    private sealed class Comeback(Agent agent, ResourceSet lost) : Timer
    {
        public override void Fire(Simulator simulator) => simulator.Allocator.Grow(agent, lost);
    }
}
