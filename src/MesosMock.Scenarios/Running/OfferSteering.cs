using MesosMock.Simulation;
using MesosMock.Simulation.Master;

namespace MesosMock.Scenarios.Running;

/// <summary>Until a step with a <see cref="Placement"/>, the framework gets offers of only as many
/// agents as its tasks had in the story. Two tasks then share an agent, whichever offers it takes.
/// </summary>
internal sealed class OfferSteering(ScenarioRun run)
{
    // Steering begins so many jobs early, since one OFFERS event may start several.
    private const int Lead = 3;

    // A framework that wants more agents than in the story gets them for the end of a wait.
    private static readonly TimeSpan LastChance = TimeSpan.FromSeconds(15);

    private readonly List<Step> _pending =
        [.. run.Scenario.AllSteps.Where(step => step.Placement is not null)];

    // The indexes of the agents that are offered; null for all.
    private HashSet<int>? _offered;
    private Task _lastChange = Task.CompletedTask;
    private Step? _released;
    private Step? _demanding;

    /// <summary>Whether the cluster has yet to take the newest change.</summary>
    public bool IsChanging => !_lastChange.IsCompleted;

    /// <summary>Whether the framework was seen to keep an offer for later.</summary>
    public bool HoldsOffers { get; private set; }

    private Simulator Simulator => run.Cluster.Simulator;

    private bool IsWaitRunningOut => run.CurrentWatch is { Step.Within: var limit } watch
        && run.Now - watch.Began > limit - Durations.Min(LastChance, limit / 4);

    /// <summary>The steering for a framework that starts before its scenario; null for none.
    /// </summary>
    public static Command? FindOpening(Scenario scenario, Simulator simulator)
    {
        var placements = scenario.AllSteps.Select(step => step.Placement).OfType<Placement>();
        if (placements.FirstOrDefault() is not { FromJob: <= Lead } placement)
        {
            return null;
        }

        var agents = simulator.AgentTable.All.OrderByDescending(placement.Names)
            .Take(placement.Agents.Count);
        return new Command.SteerOffers([.. agents.Select(agent => agent.Index)]);
    }

    public void Advance()
    {
        if (_pending is not [{ Placement: { } placement } step, ..]
            || ReferenceEquals(step, _released) || IsChanging)
        {
            return;
        }

        HoldsOffers = HoldsOffers || run.Subject.Offers.Any(Simulator.Allocator.Steering.IsHeld);
        if (_offered is not null && IsWaitRunningOut)
        {
            Release(step);
        }
        else if (_offered is not null || ReferenceEquals(step, _demanding)
            || run.Subject.BegunWork + Lead >= placement.FromJob)
        {
            Steer(placement);
        }
    }

    /// <summary>Offers all agents again, until the step is over or <see cref="Demand"/>.
    /// </summary>
    /// <returns>The agents that were not offered.</returns>
    public List<Agent> Release(Step step)
    {
        var withheld = Simulator.AgentTable.All.Where(IsWithheld).ToList();
        _released = step;
        OfferAll();
        return withheld;
    }

    /// <summary>Steers from now on, since the step waits for its placement.</summary>
    public void Demand(Step step)
    {
        _released = null;
        _demanding = step;
    }

    public void OnDone(Step step) => _pending.RemoveAll(other => ReferenceEquals(other, step));

    public void OfferAll()
    {
        if (_offered is not null)
        {
            Change(offered: null);
        }
    }

    private void Steer(Placement placement)
    {
        // An agent that has failed makes way for another one.
        var agents = Simulator.AgentTable.All;
        var chosen = agents.Where(agent => agent is { IsReachable: true, IsOfferable: true })
            .OrderByDescending(agent => TaskForecast.Living([agent]).Any(IsSteered))
            .ThenBy(IsWithheld)
            .ThenByDescending(placement.Names)
            .Take(placement.Agents.Count)
            .Select(agent => agent.Index)
            .ToHashSet();
        var isKnown = _offered?.IsSupersetOf(chosen) is true;
        if (!isKnown || Simulator.Allocator.Steering.FindOffersToRescind().Any())
        {
            Change(chosen);
        }

        bool IsSteered(ClusterTask task) =>
            task.Framework.Info.Name == run.Subject.Name && placement.GathersAt(task, Simulator);
    }

    private bool IsWithheld(Agent agent) => _offered?.Contains(agent.Index) is false;

    private void Change(HashSet<int>? offered)
    {
        _offered = offered;
        _lastChange = run.Host.ApplyAsync(new Command.SteerOffers(offered?.Order().ToArray()));
    }
}
