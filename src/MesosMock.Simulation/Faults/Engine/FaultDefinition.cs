namespace MesosMock.Simulation.Faults;

/// <summary>One fault of the catalogue: its name, its effects and its parameters.</summary>
internal sealed record FaultDefinition
{
    /// <summary>The fault's name in files and commands, such as <c>update.duplicate</c>.</summary>
    public required string Id { get; init; }

    /// <summary>The fault's rank by importance; 1 is first.</summary>
    public required int Rank { get; init; }

    /// <summary>The fault's short title.</summary>
    public required string Title { get; init; }

    /// <summary>The kind of the fault's targets.</summary>
    public required FaultTargetKind Target { get; init; }

    /// <summary>What the fault does, in a few sentences.</summary>
    public required string Does { get; init; }

    /// <summary>How a correct framework handles the fault.</summary>
    public required string Must { get; init; }

    /// <summary>What happens to the fault's effects when it heals.</summary>
    public required string Heals { get; init; }

    /// <summary>Evidence that this failure occurs in real clusters, for the manual: a Mesos source
    /// file, or what the failure has done to a real framework.</summary>
    public IReadOnlyList<string> Evidence { get; init; } = [];

    /// <summary>The fault's parameters.</summary>
    public IReadOnlyList<FaultParameter> Parameters { get; init; } = [];

    /// <summary>True if the fault acts on its own schedule; false if it waits for something to
    /// intercept.</summary>
    public bool ActsByItself { get; internal init; }

    /// <summary>Whether the fault can take all tasks of its agents at once.</summary>
    internal bool FailsAgents { get; init; }

    /// <summary>Common industry terms for the fault, separated by commas.</summary>
    internal string Keywords { get; init; } = "";

    /// <summary>The part of the fault that needs finite capacity; null for none.</summary>
    internal string? NeedsFiniteCapacity { get; init; }

    /// <summary>The parameters that others can cancel.</summary>
    internal IReadOnlyList<IgnoredParameters> Ignored { get; init; } = [];

    /// <summary>The parameter that takes the place of a rule's mode; null for none.</summary>
    internal FaultParameter? CountsTargetsBy { get; init; }

    /// <summary>What a cluster lacks for the fault to work; null if it lacks nothing.</summary>
    internal Func<ClusterOptions, string?> FindMissingRequirement { get; init; } = _ => null;

    /// <summary>
    /// Whether the fault intercepts starting tasks, and so the replacement tasks of its targets,
    /// too.
    /// </summary>
    internal bool AffectsReplacements { get; init; }

    /// <summary>Whether the fault can still affect an existing task; if not, only its
    /// replacement.</summary>
    internal Func<ClusterTask, bool> CanStillAffect { get; init; } = _ => true;

    /// <summary>Creates the fault for a rule; set by the catalogue.</summary>
    internal Func<Fault>? Create { get; init; }
}
