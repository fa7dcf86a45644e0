using System.Text.Json.Serialization;

namespace MesosMock.Testing;

/// <summary>What the linter has found.</summary>
public sealed record LintReport
{
    /// <summary>One for each rule, framework and subject.</summary>
    public IReadOnlyList<MockFinding> Findings { get; init; } = [];

    /// <summary>Number of findings that were not kept, since there were too many.</summary>
    public long Dropped { get; init; }
}

/// <summary>A mistake of a framework.</summary>
public sealed record MockFinding
{
    /// <summary>ID of the rule, such as <c>ACK-MISSING</c>.</summary>
    public string Rule { get; init; } = "";

    /// <summary>One of hint, warning and error.</summary>
    public string Severity { get; init; } = "";

    /// <summary>Name of the framework.</summary>
    public string Framework { get; init; } = "";

    /// <summary>What it is about, such as the ID of a task; may be empty.</summary>
    public string Subject { get; init; } = "";

    /// <summary>What happened.</summary>
    public string Message { get; init; } = "";

    /// <summary>What the framework is to do instead.</summary>
    public string Remedy { get; init; } = "";

    /// <summary>What the rule rests on.</summary>
    public string Source { get; init; } = "";

    /// <summary>How often it happened.</summary>
    public long Count { get; init; }

    /// <summary>When it first happened.</summary>
    public DateTime First { get; init; }

    /// <summary>When it last happened.</summary>
    public DateTime Last { get; init; }

    /// <summary>Whether <c>[lint] ignore</c> names it.</summary>
    public bool Ignored { get; init; }

    /// <summary>Numbers of the journal entries that prove it.</summary>
    public IReadOnlyList<long> Evidence { get; init; } = [];

    /// <summary>Those of these entries that the journal still has.</summary>
    public IReadOnlyList<MockJournalEntry> Entries { get; init; } = [];
}

/// <summary>A rule of the linter.</summary>
public sealed record LintRuleDescription
{
    /// <summary>Its ID, such as <c>ACK-MISSING</c>.</summary>
    public string Rule { get; init; } = "";

    /// <summary>One of hint, warning and error.</summary>
    public string Severity { get; init; } = "";

    /// <summary>When it makes a finding.</summary>
    public string Fires { get; init; } = "";

    /// <summary>What looks alike and is no finding.</summary>
    public string Spares { get; init; } = "";

    /// <summary>What a framework is to do instead.</summary>
    public string Remedy { get; init; } = "";

    /// <summary>What it rests on.</summary>
    public string Source { get; init; } = "";
}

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

    /// <summary>The headline, such as <c>kill agent S1</c>; null from an older mock.</summary>
    public string? Title { get; init; }

    /// <summary>What followed, the oldest first.</summary>
    public IReadOnlyList<MockStoryStep> Steps { get; init; } = [];

    /// <summary>One of open, disturbed, recovering, recovered, unharmed and failed.</summary>
    public string Outcome { get; init; } = "";

    /// <summary>The outcome in words, such as <c>recovered after 7.1 s, 8 of 8 running</c>.
    /// </summary>
    public string End { get; init; } = "";

    /// <summary>When the frameworks first recovered; null if they have not.</summary>
    public double? RecoveredAfter { get; init; }

    /// <summary>The other actions that were followed during the same problem.</summary>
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

/// <summary>The end of what a real task has written.</summary>
/// <param name="Sandbox">The directory with the whole files, on the mock's computer.</param>
/// <param name="Stdout">The end of <c>stdout</c>.</param>
/// <param name="Stderr">The end of <c>stderr</c>.</param>
public sealed record MockOutput(string Sandbox, string Stdout, string Stderr);
