using MesosMock.Protocol;
using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Master;

/// <summary>An outstanding offer: one agent, one role of one framework.</summary>
internal sealed class Offer(
    IdGenerator ids, RoleSubscription subscription, Agent agent, ResourceSet resources)
{
    public long Number { get; } = ids.NewOfferNumber();

    public required Instant MadeAt { get; init; }

    /// <summary>The offer's id is created on every read, because few of the many offers need it
    /// twice.</summary>
    public OfferId Id => ids.OfferIdOf(Number);

    public RoleSubscription Subscription { get; } = subscription;

    public Framework Framework => Subscription.Framework;

    public string Role => Subscription.Role;

    public Agent Agent { get; } = agent;

    public ResourceSet Resources { get; } = resources;

    /// <summary>Whether the framework accepted the offer and uses one of its exclusive resources,
    /// such as a port.</summary>
    public bool IsClaimed { get; set; }

    public OfferOutcome Outcome { get; set; }

    /// <summary>The framework's executors on the agent when the offer was made.</summary>
    public Repeated<ExecutorId> ExecutorIds { get; } = ExecutorsOf(subscription.Framework, agent);

    /// <summary>The maintenance that was announced when the offer was made; null if none
    /// was.</summary>
    public Unavailability? Unavailability { get; } = agent.Unavailability;

    public OfferView View => field ??= new(this);

    public PageSlot PageSlot { get; set; }

    public Offer? PreviousOnAgent { get; set; }

    public Offer? NextOnAgent { get; set; }

    /// <summary>The timer that rescinds the offer at the offer timeout; null without one.</summary>
    public Timer? Timeout { get; set; }

    private static Repeated<ExecutorId> ExecutorsOf(Framework framework, Agent agent)
    {
        if (framework.Executors.Count == 0 || agent.Executors.Count == 0)
        {
            return [];
        }

        var ids = new List<ExecutorId>();
        foreach (var executor in agent.Executors)
        {
            if (executor.IsTracked && ReferenceEquals(executor.Framework, framework))
            {
                ids.Add(executor.Id);
            }
        }

        return [.. ids];
    }
}

/// <summary>
/// A request to a framework to release an agent before maintenance of its machine.
/// </summary>
internal sealed class InverseOffer(long number, OfferId id, Framework framework, Agent agent)
{
    public long Number => number;

    public required Instant MadeAt { get; init; }

    public OfferId Id => id;

    public Framework Framework => framework;

    public Agent Agent { get; } = agent;

    // Not null: inverse offers are made only for agents with a maintenance window.
    public Unavailability Unavailability { get; } = agent.Unavailability!;

    public InverseOfferView View => field ??= new(this);

    public LinkedListNode<InverseOffer> InFramework => field ??= new(this);

    public LinkedListNode<InverseOffer> InAgent => field ??= new(this);

    public Timer? Timeout { get; set; }
}
