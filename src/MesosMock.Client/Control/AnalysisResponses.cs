using System.Text.Json.Serialization;

namespace MesosMock.Testing;

/// <summary>The linter's findings.</summary>
public sealed record LintReport
{
    /// <summary>One finding for each lint rule, framework and subject.</summary>
    public IReadOnlyList<MockFinding> Findings { get; init; } = [];

    /// <summary>Number of findings that were not kept, since there were too many.</summary>
    public long Dropped { get; init; }
}

/// <summary>A mistake of a framework that the linter found.</summary>
public sealed record MockFinding
{
    /// <summary>ID of the rule, such as <c>ACK-MISSING</c>.</summary>
    public string Rule { get; init; } = "";

    /// <summary>The finding's severity: hint, warning or error.</summary>
    public string Severity { get; init; } = "";

    /// <summary>Name of the framework.</summary>
    public string Framework { get; init; } = "";

    /// <summary>The subject of the finding, such as a task ID; may be empty.</summary>
    public string Subject { get; init; } = "";

    /// <summary>What the framework did wrong, in words.</summary>
    public string Message { get; init; } = "";

    /// <summary>What the framework should do instead.</summary>
    public string Remedy { get; init; } = "";

    /// <summary>The reference that the lint rule is based on.</summary>
    public string Source { get; init; } = "";

    /// <summary>How often the finding occurred.</summary>
    public long Count { get; init; }

    /// <summary>When the finding first occurred.</summary>
    public DateTime First { get; init; }

    /// <summary>When the finding last occurred.</summary>
    public DateTime Last { get; init; }

    /// <summary>Whether <c>[lint] ignore</c> matches the finding.</summary>
    public bool Ignored { get; init; }

    /// <summary>Numbers of the journal entries that prove the finding.</summary>
    public IReadOnlyList<long> Evidence { get; init; } = [];

    /// <summary>The evidence entries that are still in the journal.</summary>
    public IReadOnlyList<MockJournalEntry> Entries { get; init; } = [];
}

/// <summary>A rule of the linter.</summary>
public sealed record LintRuleDescription
{
    /// <summary>The rule's ID, such as <c>ACK-MISSING</c>.</summary>
    public string Rule { get; init; } = "";

    /// <summary>The lint rule's severity: hint, warning or error.</summary>
    public string Severity { get; init; } = "";

    /// <summary>The condition under which the lint rule reports a finding.</summary>
    public string Fires { get; init; } = "";

    /// <summary>Similar framework behaviour that the lint rule does not report.</summary>
    public string Spares { get; init; } = "";

    /// <summary>What a framework should do instead.</summary>
    public string Remedy { get; init; } = "";

    /// <summary>The reference that the lint rule is based on.</summary>
    public string Source { get; init; } = "";
}

/// <summary>The story of one action: the events that followed it. Times are simulated seconds since
/// the action.</summary>
public sealed record MockStory
{
    /// <summary>The number of the action in the journal.</summary>
    [JsonPropertyName("seq")]
    public long Sequence { get; init; }

    /// <summary>When the action ran, in simulated time.</summary>
    public DateTimeOffset Time { get; init; }

    /// <summary>The action line with short IDs, truncated if it is long.</summary>
    public string Action { get; init; } = "";

    /// <summary>What the action did.</summary>
    public string Effect { get; init; } = "";

    /// <summary>The headline, such as <c>kill agent S1</c>.</summary>
    public string Title { get; init; } = "";

    /// <summary>The steps that followed the action, oldest first.</summary>
    public IReadOnlyList<MockStoryStep> Steps { get; init; } = [];

    /// <summary>The outcome of the action's story: open, disturbed, recovering, recovered, unharmed
    /// or failed.</summary>
    public string Outcome { get; init; } = "";

    /// <summary>The outcome in words, such as <c>recovered after 7.1 s, 8 of 8 running</c>.
    /// </summary>
    public string End { get; init; } = "";

    /// <summary>When the frameworks first recovered; null if they have not.</summary>
    public double? RecoveredAfter { get; init; }

    /// <summary>The other actions whose stories were being tracked during the same
    /// disruption.</summary>
    public IReadOnlyList<long> Overlaps { get; init; } = [];

    /// <summary>Why the action has no effect; null if it may have an effect.</summary>
    public string? NoEffect { get; init; }

    /// <summary>An action line to try if this action has no effect; null for none.</summary>
    public string? SuggestedAction { get; init; }

    /// <summary>What the mock asks, such as <c>Does it run one on each agent?</c>; null unless the
    /// verdict is unclear, and an answer decides it.</summary>
    public string? Question { get; init; }

    /// <summary>The line for <c>[framework]</c> that answers yes, and makes the story a pass; null
    /// without a question.</summary>
    public string? IfYes { get; init; }

    /// <summary>The line that answers no, and makes the story a fail; null without a question.
    /// </summary>
    public string? IfNo { get; init; }
}

/// <summary>One event that followed an action, as a line of the action's story.</summary>
public sealed record MockStoryStep
{
    /// <summary>When the event happened, in simulated seconds since the action.</summary>
    public double After { get; init; }

    /// <summary>The kind of story step: cluster, told, did, recovered, finding, output or evidence.
    /// </summary>
    public string Kind { get; init; } = "";

    /// <summary>The text of this story step, which says what happened.</summary>
    public string Text { get; init; } = "";

    /// <summary>Whether the journal names the action as the cause of this step.</summary>
    [JsonPropertyName("caused")]
    public bool IsCaused { get; init; }
}

internal sealed record StoryList(IReadOnlyList<MockStory> Stories);

/// <summary>The tail of a real task's output.</summary>
/// <param name="Sandbox">The directory with the complete files, on the mock's computer.</param>
/// <param name="Stdout">The end of <c>stdout</c>.</param>
/// <param name="Stderr">The end of <c>stderr</c>.</param>
public sealed record MockOutput(string Sandbox, string Stdout, string Stderr);
