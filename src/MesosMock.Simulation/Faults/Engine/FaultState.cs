namespace MesosMock.Simulation.Faults;

/// <summary>The state of a fault rule.</summary>
internal enum FaultState
{
    /// <summary>The fault rule does nothing until it is armed or fired.</summary>
    Disarmed,

    /// <summary>The fault rule fires at its scheduled time, or on a matching call or
    /// event.</summary>
    Armed,

    /// <summary>The fault rule has fired for the last time; its effects stay.</summary>
    Spent,

    /// <summary>The rule's effects are undone, and it does nothing more.</summary>
    Healed,

    /// <summary>The rule's duration is over, and it healed by itself.</summary>
    Expired,
}

/// <summary>What happened to a fault rule.</summary>
internal enum FaultMoment
{
    /// <summary>The fault rule was armed, and waits for its scheduled time or for a matching call
    /// or event.</summary>
    Armed,

    /// <summary>The fault rule fired.</summary>
    Fired,

    /// <summary>The rule would have fired, but is a dry run.</summary>
    WouldFire,

    /// <summary>The fault rule was disarmed, and does nothing more until it is armed
    /// again.</summary>
    Disarmed,

    /// <summary>The fault rule was healed, so its effects are undone.</summary>
    Healed,

    /// <summary>The rule's duration is over, and its effects are undone.</summary>
    Expired,
}
