using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Emulation;

/// <summary>
/// Background frameworks, lost resources and shortages. Only with finite capacity: with an infinite
/// one, frameworks do not compete.
/// </summary>
internal sealed class ResourcePressure(Simulator simulator) : Timer
{
    private readonly Stack<BackgroundFramework> _competitors = new();
    private readonly ShortageEnd _shortageEnd = new();
    private long _competitorsStarted;
    private long _round;

    /// <summary>The active settings for background frameworks and lost resources.</summary>
    public ResourceEmulationOptions Options { get; private set; } = simulator.Options.Resources;

    /// <summary>The resource shortage; null without one.</summary>
    public Shortage? Shortage { get; private set; }

    public void Start() => Use(Options);

    /// <summary>Applies new resource emulation settings. If the background frameworks' demand
    /// changes, they are replaced.</summary>
    public void Use(ResourceEmulationOptions options)
    {
        var keepsSize = options.CompetitorCpus.Equals(Options.CompetitorCpus)
            && options.CompetitorMem.Equals(Options.CompetitorMem);
        Options = options;
        if (simulator.Options.Capacity != CapacityMode.Finite)
        {
            return;
        }

        var staying = keepsSize ? options.Competitors : 0;
        while (_competitors.Count > staying)
        {
            _competitors.Pop().Leave();
        }

        while (_competitors.Count < options.Competitors)
        {
            AddCompetitor();
        }

        Continue();
    }

    /// <summary>Begins a shortage, replacing any current shortage.</summary>
    /// <returns>The number of offers that the shortage has rescinded.</returns>
    public int BeginShortage(Shortage shortage)
    {
        Shortage = shortage;
        simulator.Timers.Set(_shortageEnd, shortage.Until);
        var rescinded = 0;
        foreach (var agent in simulator.AgentTable.All)
        {
            var claim = shortage.ClaimOn(agent.Total);
            foreach (var offer in agent.Offers.ToArray())
            {
                var lacking = claim.Subtract(agent.Unallocated);
                if (lacking.Overlaps(offer.Resources))
                {
                    simulator.Offers.Rescind(offer);
                    rescinded++;
                }
            }
        }

        simulator.Allocator.ReconsiderAll();
        return rescinded;
    }

    public void EndShortage()
    {
        Shortage = null;
        simulator.Timers.Cancel(_shortageEnd);
        simulator.Allocator.ReconsiderAll();
    }

    /// <summary>The unallocated resources of an agent that remain during a shortage.</summary>
    public ResourceSet LeftOf(Agent agent) =>
        Shortage?.LeftOf(agent.Unallocated, agent.Total) ?? agent.Unallocated;

    public override void Fire(Simulator simulator)
    {
        _round++;
        if (Options.RatioLost > 0)
        {
            simulator.FailureSources.BeforeResourceLoss(Options.RatioLost, Options.DelayReturn);
        }

        foreach (var agent in simulator.AgentTable.All)
        {
            if (agent.IsOfferable)
            {
                Lose(agent);
            }
        }

        Continue();
    }

    private void AddCompetitor()
    {
        _competitorsStarted++;
        var competitor = new BackgroundFramework(
            $"competitor-{_competitorsStarted}",
            FixedPoint.FromDouble(Options.CompetitorCpus),
            FixedPoint.FromDouble(Options.CompetitorMem),
            simulator);
        _competitors.Push(competitor);
        competitor.Subscribe();
    }

    private void Continue()
    {
        if (Options.RatioLost > 0 && !IsWaiting)
        {
            simulator.Timers.Set(this, simulator.Now + Options.Interval);
        }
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
        var back = simulator.Now + delay;
        agent.Loss = agent.Loss?.Add(lost, back) ?? new ResourceLoss(new(lost), back);
        simulator.Timers.Set(new Comeback(agent, lost), back);
    }

    private ResourceSet LostShareOf(ResourceSet free)
    {
        var scalars = free.Items.ToArray().Where(item => item.Key.Kind == ValueKind.Scalar);
        return ResourceSet.Of(
            scalars.Select(item => item with { Amount = (long)(item.Amount * Options.RatioLost) }));
    }

    private sealed class Comeback(Agent agent, ResourceSet lost) : Timer
    {
        public override void Fire(Simulator simulator)
        {
            agent.Loss = agent.Loss?.Subtract(lost);
            simulator.Allocator.Grow(agent, lost);
        }
    }

    private sealed class ShortageEnd : Timer
    {
        public override void Fire(Simulator simulator) => simulator.ResourcePressure.EndShortage();
    }
}
