namespace MesosMock.Simulation.Actions;

/// <summary>The facts from which <see cref="ActionText"/> words an action. The action fills them in
/// as it runs, and so do the lines that it runs as its parts.</summary>
internal sealed class ActionDetails
{
    public TargetNames Targets { get; set; } = TargetNames.None;

    /// <summary>How many of the selected targets the action has not applied to.</summary>
    public int LeftOut { get; set; }

    /// <summary>How many tasks the targets had before the action.</summary>
    public int Tasks { get; set; }

    /// <summary>How many offers the targets had, or the action has rescinded.</summary>
    public int Offers { get; set; }

    /// <summary>Whether the action waits until a master leads.</summary>
    public bool AwaitsLeader { get; set; }

    /// <summary>The number of the next leader; null with one master.</summary>
    public string? NextLeader { get; set; }

    /// <summary>How many other agents share a machine with the targets.</summary>
    public int AgentsOnSameMachine { get; set; }

    /// <summary>How reconfigured agents come back; null for other actions.</summary>
    public AgentComeback? Comeback { get; set; }

    /// <summary>The settings that the action has changed; null for none.</summary>
    public SettingChange? Settings { get; set; }

    /// <summary>The values of <c>expect set</c>, by their keys.</summary>
    public IReadOnlyList<KeyValuePair<string, string>> Expected { get; set; } = [];

    /// <summary>The name of the action's fault or breakpoint; empty for none.</summary>
    public string Name { get; set; } = "";

    /// <summary>The forced state as its frameworks get it; empty for other actions.</summary>
    public string State { get; set; } = "";

    /// <inheritdoc cref="ActionResult.StoryNote"/>
    public string? StoryNote { get; set; }

    /// <summary>How long a shortcut's fault lasts on each target; null if it has no end.</summary>
    public TimeSpan? FaultLength { get; set; }

    /// <summary>How many things an action without targets has fired on, listed or removed.
    /// </summary>
    public int Count { get; set; }

    /// <summary>The clock before the action.</summary>
    public ClockState Clock { get; init; }

    /// <summary>The held messages that the action is about.</summary>
    public IReadOnlyList<HeldMessageView> Messages { get; set; } = [];

    /// <summary>The rules of <c>fault list</c>.</summary>
    public IReadOnlyList<ListedRule> Rules { get; set; } = [];

    /// <summary>Whether the action has let a stopped cluster go on.</summary>
    public bool GoesOn { get; set; }

    /// <summary>The message at which the cluster has stopped again; null for none.</summary>
    public HeldMessageView? NextStop { get; set; }

    /// <summary>The action that this one undoes; null for none.</summary>
    public PastAction? Undone { get; set; }

    /// <summary>Whether the action has ended an outage of its agents.</summary>
    public bool HasEndedOutage { get; set; }

    /// <summary>The names of other failures that the action has ended along with its own.</summary>
    public List<string> AlsoEnded { get; } = [];

    /// <summary>The names of other failures of its targets that go on.</summary>
    public List<string> GoingOn { get; } = [];

    /// <summary>The condition in which an undo leaves its agents; null unless an earlier failure
    /// goes on.</summary>
    public AgentCondition? StillIn { get; set; }

    /// <summary>Whether <c>heal</c> has left permanent ratios as they were set.</summary>
    public bool KeepsRatios { get; set; }

    public List<ActionSentence> Remarks { get; } = [];
}

internal sealed record ListedRule(int Number, string Fault, FaultState State, long Fired);

/// <summary>A change of ratios, delays or switches.</summary>
/// <param name="Keys">The settings that the action has set.</param>
/// <param name="Before">All settings before it.</param>
/// <param name="After">All settings after it.</param>
internal sealed record SettingChange(
    IReadOnlyList<EmulationSetting> Keys, EmulationValues Before, EmulationValues After)
{
    /// <summary>How often the ratios hit running services; null if they do not.</summary>
    public TimeSpan? Every { get; init; }

    /// <summary>How long the new values last; null for good.</summary>
    public TimeSpan? Length { get; init; }

    /// <summary>Whether an undo has brought back values that have acted before.</summary>
    public bool IsResumed { get; init; }
}

/// <summary>How agents start with new settings.</summary>
/// <param name="KeepIds">Whether they keep their ids; null if only some do.</param>
internal sealed record AgentComeback(bool? KeepIds)
{
    /// <summary>How many of them refuse to start.</summary>
    public int Refusing { get; init; }

    /// <summary>Why the first of those refuses; null if all start.</summary>
    public string? Refusal { get; init; }

    /// <summary>Whether a reboot or a new id would let it start.</summary>
    public bool NewIdHelps { get; init; }

    public bool AdditivePolicyHelps { get; init; }
}
