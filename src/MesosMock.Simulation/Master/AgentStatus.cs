namespace MesosMock.Simulation.Master;

/// <summary>The status of an agent in the master.</summary>
internal enum AgentStatus
{
    /// <summary>The agent is registered and connected.</summary>
    Registered,

    /// <summary>The agent is registered, but its connection broke and the master waits for
    /// it.</summary>
    Disconnected,

    /// <summary>Recovered: a new master knows the agent from its registry, but the agent has not
    /// re-registered yet.</summary>
    Awaited,

    /// <summary>The master has marked the agent unreachable. The agent may re-register under its
    /// id.</summary>
    Unreachable,

    /// <summary>An operator has marked the agent gone. The agent may never re-register under its
    /// id.</summary>
    Gone,

    /// <summary>The agent has unregistered or was replaced, and is in none of the master's
    /// lists.</summary>
    Removed,
}

/// <summary>An agent's drain, from DRAIN_AGENT until it is reactivated or gone.</summary>
internal sealed record Drain
{
    /// <summary>When the drain was requested.</summary>
    public required Instant StartedAt { get; init; }

    /// <summary>Upper limit for the kill grace period of the agent's tasks; null for no
    /// limit.</summary>
    public required TimeSpan? MaxGracePeriod { get; init; }

    /// <summary>Whether the agent is marked gone once it is drained.</summary>
    public required bool MarkGone { get; init; }

    /// <summary>Whether the drain is complete: every task has ended and every terminal update is
    /// acknowledged.</summary>
    public bool IsComplete { get; init; }
}
