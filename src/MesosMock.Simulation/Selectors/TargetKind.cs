namespace MesosMock.Simulation.Selectors;

/// <summary>The kind of target of a selector or an action.</summary>
internal enum TargetKind
{
    /// <summary>An agent as the target of a selector or an action.</summary>
    Agent,

    /// <summary>A task as the target of a selector or an action.</summary>
    Task,

    /// <summary>An outstanding offer as the target of a selector or an action.</summary>
    Offer,

    /// <summary>A framework as the target of a selector or an action.</summary>
    Framework,

    /// <summary>A framework's event stream as the target of a selector or an action.</summary>
    Stream,
}
