using System.Diagnostics.CodeAnalysis;
using MesosMock.Protocol;
using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Views;

/// <summary>An outstanding offer. Immutable.</summary>
internal sealed class OfferView
{
    internal OfferView()
    {
    }

    [SetsRequiredMembers]
    internal OfferView(Offer offer)
    {
        AgentInfo = offer.Agent.Info;
        Url = offer.Agent.Url;
        Id = offer.Id;
        MadeAt = offer.MadeAt;
        FrameworkId = offer.Framework.Id;
        AgentId = offer.Agent.Id;
        Role = offer.Role;
        Resources = new(offer.Resources);
        ExecutorIds = offer.ExecutorIds;
        Unavailability = offer.Unavailability;
    }

    internal required AgentInfo AgentInfo { get; init; }

    internal required Url Url { get; init; }

    /// <summary>The offer's id.</summary>
    public required OfferId Id { get; init; }

    /// <summary>When the offer was made.</summary>
    public required Instant MadeAt { get; init; }

    /// <summary>The framework that the offer was made to.</summary>
    public required FrameworkId FrameworkId { get; init; }

    /// <summary>The agent whose resources are offered.</summary>
    public required AgentId AgentId { get; init; }

    internal string Hostname => AgentInfo.Hostname;

    /// <summary>The role that the resources are offered to.</summary>
    public required string Role { get; init; }

    /// <summary>The offered resources.</summary>
    public required ResourcesView Resources { get; init; }

    /// <summary>The framework's executors on the agent when the offer was made.</summary>
    public required Repeated<ExecutorId> ExecutorIds { get; init; }

    /// <summary>The maintenance scheduled when the offer was made; null without one.</summary>
    public required Unavailability? Unavailability { get; init; }

    /// <summary>
    /// The master's own record of the offer as a v1 message: always with allocation, never
    /// converted for a framework with fewer capabilities. Created on first use.
    /// </summary>
    public WireOffer Record => field ??= new()
    {
        Id = Id,
        FrameworkId = FrameworkId,
        AgentId = AgentId,
        Hostname = AgentInfo.Hostname,
        Url = Url,
        Domain = AgentInfo.Domain,
        Resources = Resources.Set.ToWire(new ResourceFormat(Role, HasRefinement: true)),
        Attributes = AgentInfo.Attributes,
        ExecutorIds = ExecutorIds,
        Unavailability = Unavailability,
        AllocationInfo = new() { Role = Role },
    };
}

/// <summary>An outstanding inverse offer: a request that a framework vacate an agent.
/// Immutable.</summary>
internal sealed class InverseOfferView
{
    internal InverseOfferView()
    {
    }

    [SetsRequiredMembers]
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
    public required Instant MadeAt { get; init; }

    /// <summary>The framework that received the inverse offer; a master always sets this
    /// field.</summary>
    public FrameworkId? FrameworkId => Record.FrameworkId;

    /// <summary>The agent that the framework is asked to vacate; a master always sets this
    /// field.</summary>
    public AgentId? AgentId => Record.AgentId;

    /// <summary>The maintenance window that the inverse offer announces.</summary>
    public Unavailability Unavailability => Record.Unavailability;

    /// <summary>The inverse offer as a v1 message, as its framework received it.</summary>
    public required WireInverseOffer Record { get; init; }
}
