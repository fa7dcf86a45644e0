namespace MesosMock.Simulation.Views;

/// <summary>An entry of <see cref="ActiveFailures"/> in a snapshot: a failure or a setting that
/// lasts until it is ended.</summary>
/// <param name="Kind">The kind of change.</param>
/// <param name="Text">A short label, such as <c>S2 partitioned</c>.</param>
/// <param name="EndLine">An action that ends the change, also in another run.</param>
internal sealed record ActiveChange(ActiveChangeKind Kind, string Text, string EndLine)
{
    /// <summary>The label of this entry together with the like ones of other actions, such as
    /// <c>S2, S5 partitioned</c>.</summary>
    public string SharedText { get; init; } = Text;

    /// <summary>The number of the action that has begun it; null if that is not known.</summary>
    public long? Action { get; init; }

    /// <summary>Whether the undo of that action ends just this entry. <see cref="EndLine"/> would
    /// also end other failures of its targets.</summary>
    public bool IsEndedByUndo { get; init; }

    /// <summary>The action of the key or the button that ends this entry.</summary>
    public string KeyLine => IsEndedByUndo ? $"{UndoAction.Name} {Action}" : EndLine;

    /// <summary>When the active failure or setting ends by itself, or has its next stage;
    /// null for never.</summary>
    public Instant? Until { get; init; }

    /// <summary>Details of the active failure or setting; may be empty.</summary>
    public string Note { get; init; } = "";

    /// <summary>The condition of the affected agents, if the change is about agents.</summary>
    public AgentCondition Condition { get; init; }

    public bool IsPause { get; init; }

    /// <summary>The number of the change's fault rule; 0 for none.</summary>
    public int Rule { get; init; }

    /// <summary>The parts of the text, if the change is a ratio.</summary>
    public RatioCause? Ratio { get; init; }

    /// <summary>The action that ends what <c>heal</c> would leave of a change that somebody has
    /// made at runtime; null if it would leave nothing.</summary>
    public string? LineBesideHeal { get; init; }

    /// <summary>The text of the configuration's ratio, which is left after those actions; null if
    /// nothing is.</summary>
    public string? ConfiguredText { get; init; }
}

/// <summary>In the order of the list.</summary>
internal enum ActiveChangeKind
{
    Agent,
    Maintenance,
    Task,
    Scheduler,
    Framework,
    Fault,
    Held,
    Breakpoint,
    Ratio,
    Clock,
}
