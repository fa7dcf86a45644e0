namespace MesosMock.Simulation.Master;

/// <summary>Why an agent is not offered to one role of a framework. The later a value is listed,
/// the closer the role is to an offer.</summary>
internal enum NoOfferCause
{
    AgentAway,
    Draining,
    Deactivated,
    Withheld,

    /// <summary>No offers yet: a quota is set, so the new master waits for most agents to
    /// re-register.</summary>
    AwaitingAgents,
    NotWhitelisted,
    LacksGpuResources,
    LacksRegionAware,
    Constraint,
    Fault,

    /// <summary>An action has stopped all offers to the framework.</summary>
    OffersStopped,
    Disconnected,
    Suppressed,

    /// <summary>The resources that the role could use are below the minimum of an offer.</summary>
    TooLittleFree,
    QuotaLimit,

    /// <summary>The free resources are kept for the quota guarantees of roles.</summary>
    QuotaGuarantee,
    Filtered,

    /// <summary>The role has an unanswered offer for this agent's resources.</summary>
    Unanswered,

    /// <summary>Nothing prevents an offer.</summary>
    None,
}

/// <summary>The allocator's decision for one role of a framework and one agent.</summary>
/// <param name="Cause">The rule that prevents an offer.</param>
/// <param name="Resources">The resources that the offer would have; empty if an earlier rule
/// applies.</param>
internal readonly record struct OfferDecision(NoOfferCause Cause, ResourceSet Resources)
{
    public OfferDecision(NoOfferCause cause)
        : this(cause, ResourceSet.Empty)
    {
    }

    public bool IsOffer => Cause == NoOfferCause.None;
}
