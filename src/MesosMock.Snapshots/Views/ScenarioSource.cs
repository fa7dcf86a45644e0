namespace MesosMock.Snapshots.Views;

/// <summary>The inputs for generating a scenario file.</summary>
/// <param name="Path">The file, as it was typed.</param>
/// <param name="View">The cluster now.</param>
/// <param name="Marked">The numbers of the entries to take; empty for all.</param>
internal sealed record ScenarioSource(string Path, ObservedView View, IReadOnlySet<long> Marked)
{
    /// <summary>The one story to export as a scenario, whatever the user has marked; null for
    /// none.</summary>
    public long? Story { get; init; }

    /// <summary>Makes the file a talk of the whole run; null for a test.</summary>
    public Rehearsal? Rehearsal { get; init; }
}

/// <summary>A scenario file before it is written.</summary>
/// <param name="Text">The file's content.</param>
/// <param name="What">A short summary of the content, such as <c>3 actions</c>.</param>
/// <param name="RunLine">The shell command that runs the scenario.</param>
internal sealed record ScenarioText(string Text, string What, string RunLine)
{
    /// <summary>The scenario's text without its first comment, which says how to run it.</summary>
    public string Body { get; init; } = "";

    /// <inheritdoc cref="PlayedScenario.IsAboutWeakness"/>
    public bool IsAboutWeakness { get; init; }

    /// <inheritdoc cref="PlayedScenario.LacksMessageChange"/>
    public bool LacksMessageChange { get; init; }

    /// <inheritdoc cref="PlayedScenario.Duration"/>
    public TimeSpan Duration { get; init; }

    /// <inheritdoc cref="TestedChoice.StatedName"/>
    public string? Framework { get; init; }
}

/// <summary>Says how long a replay or an export takes, if a user would not expect that.</summary>
internal static class ReplayLength
{
    private static readonly TimeSpan LongMin = TimeSpan.FromMinutes(2);
    private static readonly TimeSpan HalfMinute = TimeSpan.FromSeconds(30);

    /// <returns>Such as <c>about 5 min</c>; null for a short time.</returns>
    public static string? Describe(TimeSpan duration) =>
        duration >= LongMin ? $"about {SpanText.Rough(duration + HalfMinute)}" : null;
}
