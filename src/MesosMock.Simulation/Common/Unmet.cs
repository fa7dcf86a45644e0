namespace MesosMock.Simulation.Common;

/// <summary>A condition of a wait that does not hold.</summary>
/// <param name="Text">All that is known about the condition, as one sentence.</param>
internal sealed record Unmet(string Text)
{
    /// <summary>
    /// The condition, spelled as in the expression, and what was found. Leaves out
    /// <see cref="Nearest"/>.
    /// </summary>
    public string Seen { get; init; } = Text;

    /// <summary>The entry of the journal that came closest to a match; null for none.</summary>
    public string? Nearest { get; init; }

    /// <summary>How many entries matched; null unless the condition has counted entries.</summary>
    public int? EntryCount { get; init; }
}
