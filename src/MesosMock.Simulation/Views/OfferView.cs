using MesosMock.Protocol;
using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Views;

/// <summary>An outstanding offer. Immutable.</summary>
internal sealed partial class OfferView
{
    private readonly AgentInfo _agent;
    private readonly Url _url;

    internal OfferView(Offer offer)
    {
        _agent = offer.Agent.Info;
        _url = offer.Agent.Url;
        Id = offer.Id;
        MadeAt = offer.MadeAt;
        FrameworkId = offer.Framework.Id;
        AgentId = offer.Agent.Id;
        Role = offer.Role;
        Resources = new(offer.Resources);
        ExecutorIds = offer.ExecutorIds;
        Unavailability = offer.Unavailability;
    }

    /// <summary>The offer's id.</summary>
    public OfferId Id { get; }

    /// <summary>When the offer was made.</summary>
    public Instant MadeAt { get; }

    /// <summary>The framework that the offer was made to.</summary>
    public FrameworkId FrameworkId { get; }

    /// <summary>The agent whose resources are offered.</summary>
    public AgentId AgentId { get; }

    internal string Hostname => _agent.Hostname;

    /// <summary>The role that the resources are offered to.</summary>
    public string Role { get; }

    /// <summary>The offered resources.</summary>
    public ResourcesView Resources { get; }

    /// <summary>The framework's executors on the agent when the offer was made.</summary>
    public Repeated<ExecutorId> ExecutorIds { get; }

    /// <summary>The maintenance scheduled when the offer was made; null without one.</summary>
    public Unavailability? Unavailability { get; }

    /// <summary>
    /// The master's own record of the offer as a v1 message: always with allocation, never
    /// converted for a framework with fewer capabilities. Created on first use.
    /// </summary>
    public WireOffer Record => field ??= new()
    {
        Id = Id,
        FrameworkId = FrameworkId,
        AgentId = AgentId,
        Hostname = _agent.Hostname,
        Url = _url,
        Domain = _agent.Domain,
        Resources = Resources.Set.ToWire(new ResourceFormat(Role, HasRefinement: true)),
        Attributes = _agent.Attributes,
        ExecutorIds = ExecutorIds,
        Unavailability = Unavailability,
        AllocationInfo = new() { Role = Role },
    };
}

/// <summary>An outstanding inverse offer: a request that a framework vacate an agent.
/// Immutable.</summary>
internal sealed partial class InverseOfferView
{
    internal InverseOfferView(InverseOffer offer)
    {
        MadeAt = offer.MadeAt;
        Record = new()
        {
            Id = offer.Id,
            Url = offer.Agent.Url,
            FrameworkId = offer.Framework.Id,
            AgentId = offer.Agent.Id,
            Unavailability = offer.Unavailability,
        };
    }

    /// <summary>The inverse offer's id.</summary>
    public OfferId Id => Record.Id;

    /// <summary>When the inverse offer was made.</summary>
    public Instant MadeAt { get; }

    /// <summary>The framework that received the inverse offer; a master always sets this
    /// field.</summary>
    public FrameworkId? FrameworkId => Record.FrameworkId;

    /// <summary>The agent that the framework is asked to vacate; a master always sets this
    /// field.</summary>
    public AgentId? AgentId => Record.AgentId;

    /// <summary>The maintenance window that the inverse offer announces.</summary>
    public Unavailability Unavailability => Record.Unavailability;

    /// <summary>The inverse offer as a v1 message, as its framework received it.</summary>
    public WireInverseOffer Record { get; }
}
