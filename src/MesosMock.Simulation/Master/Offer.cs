using MesosMock.Protocol;
using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Master;

/// <summary>An outstanding offer: one agent, one role of one framework.</summary>
internal sealed class Offer
{
    private readonly IdGenerator _ids;

    public Offer(
        IdGenerator ids,
        RoleSubscription subscription,
        Agent agent,
        ResourceSet resources)
    {
        _ids = ids;
        Number = ids.NewOfferNumber();
        Subscription = subscription;
        Agent = agent;
        Resources = resources;
        ExecutorIds = ExecutorsOf(subscription.Framework, agent);
        Unavailability = agent.Unavailability;
    }

    public long Number { get; }

    public required Time.Instant MadeAt { get; init; }

    /// <summary>Created on every call, because few of the many offers need it twice.</summary>
    public OfferId Id => _ids.OfferIdOf(Number);

    public RoleSubscription Subscription { get; }

    public Framework Framework => Subscription.Framework;

    public string Role => Subscription.Role;

    public Agent Agent { get; }

    public ResourceSet Resources { get; }

    /// <summary>
    /// Whether the offer's framework accepted it and uses something that exists only once.
    /// </summary>
    public bool IsClaimed { get; set; }

    /// <summary>The framework's executors on the agent when the offer was made.</summary>
    public Repeated<ExecutorId> ExecutorIds { get; }

    /// <summary>The maintenance that was announced then; null if none was.</summary>
    public Unavailability? Unavailability { get; }

    public OfferView View => field ??= new(this);

    public PageSlot PageSlot { get; set; }

    public Offer? PreviousOnAgent { get; set; }

    public Offer? NextOnAgent { get; set; }

    /// <summary>Rescinds it when it is too old; null without an offer timeout.</summary>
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
internal sealed class InverseOffer
{
    public InverseOffer(long number, OfferId id, Framework framework, Agent agent)
    {
        Number = number;
        Id = id;
        Framework = framework;
        Agent = agent;
        Unavailability = agent.Unavailability!; // others get no inverse offers
        InFramework = new(this);
        InAgent = new(this);
    }

    public long Number { get; }

    public required Time.Instant MadeAt { get; init; }

    public OfferId Id { get; }

    public Framework Framework { get; }

    public Agent Agent { get; }

    public Unavailability Unavailability { get; }

    public InverseOfferView View => field ??= new(this);

    public LinkedListNode<InverseOffer> InFramework { get; }

    public LinkedListNode<InverseOffer> InAgent { get; }

    public Timer? Timeout { get; set; }
}
