namespace MesosMock.Simulation.Views;

/// <summary>What a scenario file is made of.</summary>
/// <param name="Path">The file, as it was typed.</param>
/// <param name="View">The cluster now.</param>
/// <param name="Journal">What has happened in it.</param>
/// <param name="Marked">The numbers of the entries to take; empty for all.</param>
internal sealed record ScenarioSource(
    string Path, ClusterView View, IClusterJournal Journal, IReadOnlySet<long> Marked)
{
    /// <summary>The one story to take, whatever is marked; null for none.</summary>
    public long? Story { get; init; }
}

/// <summary>A scenario file before it is written.</summary>
/// <param name="Text">Its content.</param>
/// <param name="What">Its content in a few words, such as <c>3 actions</c>.</param>
/// <param name="RunLine">The line of a shell that runs it.</param>
internal sealed record ScenarioText(string Text, string What, string RunLine)
{
    /// <summary>The text without its first comment, which says how to run it.</summary>
    public string Body { get; init; } = "";

    /// <summary>Whether the user has edited or dropped a message, which it cannot repeat.</summary>
    public bool LacksMessageChange { get; init; }
}
