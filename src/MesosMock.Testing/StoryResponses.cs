using System.Text.Json.Serialization;

namespace MesosMock.Testing;

/// <summary>What followed one action. Times are simulated seconds since the action.</summary>
public sealed record MockStory
{
    /// <summary>The number of the action in the journal.</summary>
    [JsonPropertyName("seq")]
    public long Sequence { get; init; }

    /// <summary>When the action ran, in simulated time.</summary>
    public DateTimeOffset Time { get; init; }

    /// <summary>Its line with short ids; a long one is cut.</summary>
    public string Action { get; init; } = "";

    /// <summary>What the action did.</summary>
    public string Effect { get; init; } = "";

    /// <summary>What followed, the oldest first.</summary>
    public IReadOnlyList<MockStoryStep> Steps { get; init; } = [];

    /// <summary>One of open, disturbed, recovering, recovered, unharmed and failed.</summary>
    public string Outcome { get; init; } = "";

    /// <summary>The outcome in words, such as <c>recovered after 7.1 s, 8 of 8 running</c>.
    /// </summary>
    public string End { get; init; } = "";

    /// <summary>When the frameworks first recovered; null if they have not.</summary>
    public double? RecoveredAfter { get; init; }

    /// <summary>The other actions that were followed during the same trouble.</summary>
    public IReadOnlyList<long> Overlaps { get; init; } = [];

    /// <summary>Why the action hits nothing; null if it may hit something.</summary>
    public string? NoEffect { get; init; }

    /// <summary>A line that would have an effect then; null for none.</summary>
    public string? SuggestedAction { get; init; }
}

/// <summary>One line of a story.</summary>
public sealed record MockStoryStep
{
    /// <summary>When it happened.</summary>
    public double After { get; init; }

    /// <summary>One of cluster, told, did, recovered and finding.</summary>
    public string Kind { get; init; } = "";

    /// <summary>What happened.</summary>
    public string Text { get; init; } = "";

    /// <summary>Whether the journal names the action as its cause.</summary>
    [JsonPropertyName("caused")]
    public bool IsCaused { get; init; }
}

internal sealed record StoryList(IReadOnlyList<MockStory> Stories);
