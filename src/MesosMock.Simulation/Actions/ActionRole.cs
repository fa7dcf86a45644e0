namespace MesosMock.Simulation.Actions;

/// <summary>What an action is for. Stories, scenarios and exports treat it by its role.</summary>
internal enum ActionRole
{
    /// <summary>No entry of the catalogue has this role; a test checks that.</summary>
    Unset,

    /// <summary>An action that injects a failure, from which a framework must recover.</summary>
    Failure,

    /// <summary>An action that injects an agent failure, which affects a framework only if the
    /// agent has tasks.</summary>
    AgentFailure,

    /// <summary>An action that ends a failure, or adds capacity.</summary>
    Repair,

    /// <summary>An action that changes the cluster and is neither a failure nor a repair. The
    /// framework's reaction is judged as after a failure.</summary>
    Adjustment,

    /// <summary>An action that delivers, edits or drops one held event or call.</summary>
    HeldMessage,

    /// <summary>An action that pauses, resumes or advances simulated time, or sets its
    /// speed.</summary>
    Clock,

    /// <summary>An action that sets or clears a breakpoint, or steps from one.</summary>
    Breakpoint,

    /// <summary>An action that writes a file, which a scenario must not do.</summary>
    File,

    /// <summary>An action that replaces the cluster, which a scenario must not do.</summary>
    FreshCluster,

    /// <summary>An action that changes what the mock expects. Undo passes over it.</summary>
    Expectation,

    /// <summary>An action that only reads, and changes nothing.</summary>
    Query,
}

/// <summary>Which part of a failure's timeline a parameter sets.</summary>
internal enum DurationRole
{
    None,

    /// <summary>The time until the failure begins.</summary>
    Delay,

    /// <summary>The time until the failure ends by itself.</summary>
    Length,

    /// <summary>The time until the master detects an agent's outage, or the outage ends.</summary>
    OutageStep,

    /// <summary>The time that a restart of an agent or a master takes.</summary>
    Downtime,
}

internal static class DurationRoles
{
    /// <summary>Which part of a failure's timeline a parameter sets. Its name decides, since it
    /// means the same in all actions and faults.</summary>
    public static DurationRole Of(string parameterName) => parameterName switch
    {
        "in" or "after" => DurationRole.Delay,
        "for" => DurationRole.Length,
        "detect" or AgentAction.ReturnAfter or "return_after" => DurationRole.OutageStep,
        "down" or "gap" => DurationRole.Downtime,
        _ => DurationRole.None,
    };
}
