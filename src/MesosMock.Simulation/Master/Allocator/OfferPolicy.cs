using System.Globalization;

namespace MesosMock.Simulation.Master;

/// <summary>How a master's flags restrict offers (src/master/allocator/mesos/hierarchical.cpp:
/// recover, isWhitelisted and allocatable).</summary>
internal sealed class OfferPolicy(Simulator simulator)
{
    private const double AmountMax = 1e15;

    private readonly HashSet<string>? _whitelist = simulator.Options.Whitelist?
        .Split(' ', StringSplitOptions.RemoveEmptyEntries).ToHashSet(StringComparer.Ordinal);

    private readonly ResourceQuantities[] _minimums =
        ParseMinimums(simulator.Options.MinAllocatableResources) ?? [];

    private readonly ResumeTimer _resume = new();

    // How many more agents must re-register before a new leader makes offers.
    private int _missingAgents;

    /// <summary>When a new leader stops waiting for agents, if it waits.</summary>
    public Instant ResumesAt => _resume.Due;

    private bool IsAwaitingAgents => _missingAgents > 0;

    /// <summary>Reads the value of <c>--min_allocatable_resources</c>.</summary>
    /// <returns>The sets, of which an offer must hold one; null if the text is invalid.</returns>
    public static ResourceQuantities[]? ParseMinimums(string text)
    {
        List<ResourceQuantities> sets = [];
        foreach (var set in Split(text, '|'))
        {
            List<ResourceQuantity> amounts = [];
            foreach (var item in Split(set, ';'))
            {
                if (Split(item, ':') is not [var name, var number])
                {
                    return null;
                }

                var isValid = double.TryParse(number, CultureInfo.InvariantCulture, out var amount)
                    && amount is >= 0 and <= AmountMax;
                if (!isValid)
                {
                    return null;
                }

                amounts.Add(new ResourceQuantity(name, FixedPoint.FromDouble(amount)));
            }

            sets.Add(ResourceQuantities.Of(amounts));
        }

        return [.. sets];
    }

    public bool MayOffer(Agent agent) => FindCause(agent) is null;

    /// <summary>Why an agent is offered to nobody; null if it may be offered.</summary>
    public NoOfferCause? FindCause(Agent agent) => agent switch
    {
        { IsConnected: false } => NoOfferCause.AgentAway,
        { IsDeactivated: true, Drain: not null } => NoOfferCause.Draining,
        { IsDeactivated: true } => NoOfferCause.Deactivated,
        { IsWithheld: true } => NoOfferCause.Withheld,
        _ when IsAwaitingAgents => NoOfferCause.AwaitingAgents,
        _ when !IsWhitelisted(agent) => NoOfferCause.NotWhitelisted,
        _ => null,
    };

    /// <summary>The final checks before making an offer: its minimum size, and the role's offer
    /// filters.</summary>
    public OfferDecision Decide(RoleSubscription subscription, Agent agent, ResourceSet resources)
    {
        if (!IsAllocatable(subscription, resources))
        {
            return new(NoOfferCause.TooLittleFree, resources);
        }

        var isFiltered = subscription.Slots.IsFiltered(agent, resources);
        return new(isFiltered ? NoOfferCause.Filtered : NoOfferCause.None, resources);
    }

    /// <summary>The minimum amounts, of which an offer must meet one; empty if there is no
    /// minimum.</summary>
    public IReadOnlyList<ResourceQuantities> MinimumsOf(RoleSubscription subscription) =>
        subscription.MinAllocatable ?? _minimums;

    /// <summary>Whether resources are enough for an offer.</summary>
    public bool IsAllocatable(RoleSubscription subscription, ResourceSet resources)
    {
        if (resources.IsEmpty)
        {
            return false;
        }

        var alternatives = MinimumsOf(subscription);
        if (alternatives.Count == 0)
        {
            return true;
        }

        for (var i = 0; i < alternatives.Count; i++)
        {
            if (resources.Contains(alternatives[i]))
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>With a quota set, a new leader makes no offers until most agents re-register.
    /// Allocating from a partial cluster would give roles with quota too much.</summary>
    public void AwaitAgents()
    {
        var options = simulator.Options;
        var agents = simulator.AgentTable.All;
        simulator.Timers.Cancel(_resume);
        _missingAgents = 0;
        if (!simulator.Roles.HasQuota)
        {
            return;
        }

        var awaited = agents.Count(agent => agent.Status == AgentStatus.Awaited);
        var registered = agents.Count(agent => agent.IsRegistered);
        var expected = (int)(awaited * options.AllocatorAgentRecoveryFactor);
        _missingAgents = Math.Max(expected - registered, 0);
        if (IsAwaitingAgents)
        {
            simulator.Timers.Set(_resume, simulator.Now + options.AllocatorRecoveryTimeout);
            simulator.Emit(new Effect.Note(
                NoteLevel.Information,
                $"There is a quota, so offers wait until {expected} of {awaited} agents are back, "
                    + $"for {DurationText.Format(options.AllocatorRecoveryTimeout)} at most"));
        }
    }

    public void OnAdded()
    {
        if (!IsAwaitingAgents)
        {
            return;
        }

        _missingAgents--;
        if (_missingAgents == 0)
        {
            Resume();
        }
    }

    public void OnRemoved()
    {
        if (IsAwaitingAgents)
        {
            _missingAgents++;
        }
    }

    private static string[] Split(string text, char separator) => text.Split(
        separator, StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);

    private bool IsWhitelisted(Agent agent) =>
        _whitelist is null || _whitelist.Contains(agent.Hostname);

    private void Resume()
    {
        _missingAgents = 0;
        simulator.Timers.Cancel(_resume);
        simulator.Allocator.ReconsiderAll();
    }

    private sealed class ResumeTimer : Timer
    {
        public override void Fire(Simulator simulator) => simulator.Allocator.Policy.Resume();
    }
}
