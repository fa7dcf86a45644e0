namespace MesosMock.Simulation.Common;

/// <summary>A condition of a wait expression that is not yet true.</summary>
/// <param name="Text">All that is known about the condition, as one sentence.</param>
internal sealed record Unmet(string Text)
{
    /// <summary>The unmet condition as written in the wait expression, and what was observed
    /// instead. Leaves out <see cref="Nearest"/>.</summary>
    public string Seen { get; init; } = Text;

    /// <summary>What would meet the condition, such as <c>3 tasks are RUNNING</c>; null if there
    /// are no plain words for it.</summary>
    public string? Goal { get; init; }

    /// <summary>The entry of the journal that came closest to a match; null for none.</summary>
    public string? Nearest { get; init; }

    /// <summary>How many journal entries matched the unmet condition; null unless it counts
    /// entries.</summary>
    public int? EntryCount { get; init; }
}
