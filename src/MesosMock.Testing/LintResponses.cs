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
