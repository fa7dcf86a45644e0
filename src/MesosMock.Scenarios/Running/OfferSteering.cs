using MesosMock.Simulation;
using MesosMock.Simulation.Master;

namespace MesosMock.Scenarios.Running;

/// <summary>Until a step with a <see cref="Placement"/>, the framework gets offers of only as many
/// agents as its tasks had in the story. If three tasks get two agents, two of them share one,
/// whichever offers the framework takes.</summary>
internal sealed class OfferSteering
{
    // Steering begins so many jobs early, since one OFFERS event may start several.
    private const int Lead = 3;

    // A framework that wants more agents than in the story gets them for the end of a wait.
    private static readonly TimeSpan LastChance = TimeSpan.FromSeconds(15);

    private readonly ScenarioRun _run;
    private readonly IEnumerator<Step> _laterSteps;

    // The next step with a placement; null after the last one.
    private Step? _step;

    // The indexes of the agents that are offered; null for all.
    private HashSet<int>? _offered;
    private Task _lastChange = Task.CompletedTask;
    private bool _isReleased;
    private bool _isDemanded;

    public OfferSteering(ScenarioRun run)
    {
        _run = run;
        _laterSteps = FindPlaced(run.Scenario.Steps).GetEnumerator();
        TakeNextStep();
    }

    /// <summary>Whether the cluster has yet to take the newest change.</summary>
    public bool IsChanging => !_lastChange.IsCompleted;

    /// <summary>How many agents are offered; null for all.</summary>
    public int? OfferedCount => _offered?.Count;

    /// <summary>Whether the framework was seen to keep an offer for later.</summary>
    public bool HoldsOffers { get; private set; }

    private Simulator Simulator => _run.Cluster.Simulator;

    private bool HasOffersToRescind => Simulator.Allocator.Steering.FindOffersToRescind().Any();

    private bool IsWaitRunningOut => _run.CurrentWatch is { Step.Within: var limit } watch
        && _run.AnsweringNow - watch.AnsweringBegan > limit - Durations.Min(LastChance, limit / 4);

    /// <summary>The steering for a framework that starts before its scenario; null for none.
    /// </summary>
    public static Command? FindOpening(Scenario scenario, Simulator simulator)
    {
        if (FindPlaced(scenario.Steps).FirstOrDefault() is not { Placement.FromJob: <= Lead } step)
        {
            return null;
        }

        var chosen = Rank(step.Placement, simulator, rank: _ => default);
        return new Command.SteerOffers([.. chosen.Take(CountOffered(step, scenario))]);
    }

    public void Advance()
    {
        if (_step?.Placement is not { } placement || _isReleased || IsChanging)
        {
            return;
        }

        HoldsOffers = HoldsOffers || _run.Subject.Offers.Any(Simulator.Allocator.Steering.IsHeld);
        if (_offered is not null && IsWaitRunningOut)
        {
            Release();
        }
        else if (_offered is not null || _isDemanded
            || _run.Subject.BegunWork + Lead >= placement.FromJob)
        {
            Steer(placement, CountOffered(_step, _run.Scenario));
        }
    }

    /// <summary>Offers all agents again, until the step is over or <see cref="Demand"/>.
    /// </summary>
    /// <returns>The agents that were not offered.</returns>
    public List<Agent> Release()
    {
        var withheld = Simulator.AgentTable.All.Where(IsWithheld).ToList();
        _isReleased = true;
        OfferAll();
        return withheld;
    }

    /// <summary>Steers from now on, since the step waits for its placement.</summary>
    public void Demand()
    {
        _isReleased = false;
        _isDemanded = true;
    }

    public void OnDone(Step step)
    {
        _isReleased = false;
        if (ReferenceEquals(step, _step))
        {
            TakeNextStep();
        }
    }

    public void OfferAll()
    {
        if (_offered is not null)
        {
            Change(offered: null);
        }
    }

    /// <summary>The steps with a placement as they will run, so once for each round.</summary>
    private static IEnumerable<Step> FindPlaced(IEnumerable<Step> steps) =>
        steps.SelectMany(step => step switch
        {
            { Placement: not null } => [step],
            _ when FindPlaced(step.Steps).Any() =>
                Enumerable.Range(0, step.Times ?? 1).SelectMany(_ => FindPlaced(step.Steps)),
            _ => [],
        });

    /// <summary>After each attempt without a pair, one agent fewer is offered. The same offers
    /// might give the same placement again, and on fewer agents more tasks meet.</summary>
    private static int CountOffered(Step step, Scenario scenario)
    {
        var listed = step.Placement?.Agents.Count ?? 0;
        var needed = Math.Min(listed, step.Together?.AgentsWithTasks ?? 1);
        var misses = scenario.Attempts.Misses;

        // After the first surplus a step hits as little as it can, so another one means that too
        // many tasks have met.
        var crowded = misses.Where(miss => miss.HasHitMore).Skip(1).Count();
        return Math.Max(needed, listed + crowded - misses.Count(miss => miss.LacksPair));
    }

    /// <summary>The indexes of the agents that can be offered, the preferred ones first.</summary>
    private static IEnumerable<int> Rank(
        Placement placement, Simulator simulator, Func<Agent, (bool HasTask, bool IsOffered)> rank)
    {
        return simulator.AgentTable.All
            .Where(agent => agent is { IsReachable: true, IsOfferable: true })
            .OrderByDescending(rank)
            .ThenByDescending(placement.Names)
            .Select(agent => agent.Index);
    }

    private void TakeNextStep()
    {
        _step = _laterSteps.MoveNext() ? _laterSteps.Current : null;
        _isDemanded = false;
    }

    private void Steer(Placement placement, int count)
    {
        var chosen = Rank(placement, Simulator, RankOf).Take(count).ToHashSet();
        var isKnown = _offered?.IsSupersetOf(chosen) is true && _offered.Count <= count;
        if (!isKnown || HasOffersToRescind)
        {
            Change(chosen);
        }

        (bool HasTask, bool IsOffered) RankOf(Agent agent) =>
            (TaskForecast.Living([agent]).Any(IsSteered), !IsWithheld(agent));

        bool IsSteered(ClusterTask task) =>
            task.Framework.Info.Name == _run.Subject.Name
        && placement.GathersAt(task, _run.Cluster.Observers);
    }

    private bool IsWithheld(Agent agent) => _offered?.Contains(agent.Index) is false;

    private void Change(HashSet<int>? offered)
    {
        _offered = offered;
        _lastChange = _run.Host.ApplyAsync(new Command.SteerOffers(offered?.Order().ToArray()));
    }
}
