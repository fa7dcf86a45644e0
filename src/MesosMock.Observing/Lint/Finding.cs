namespace MesosMock.Observing.Lint;

/// <summary>A mistake of a framework. There is one finding for each rule, framework and
/// subject.</summary>
internal sealed record Finding
{
    /// <summary>The lint finding's number, counted from 1.</summary>
    public required long Number { get; init; }

    /// <summary>The id of the finding's rule, such as <c>ACK-MISSING</c>.</summary>
    public required string Rule { get; init; }

    /// <summary>The worst severity that the finding has had.</summary>
    public required Severity Severity { get; init; }

    /// <summary>The framework's name.</summary>
    public required string Framework { get; init; }

    /// <summary>The finding's subject, such as a task's id; empty for the framework.</summary>
    public required string Subject { get; init; }

    /// <summary>The lint finding's description of what the framework did.</summary>
    public required string Message { get; init; }

    /// <summary>What the framework should do instead.</summary>
    public required string Remedy { get; init; }

    /// <summary>Where Mesos requires the correct behaviour, or where the mistake has caused
    /// harm.</summary>
    public required string Source { get; init; }

    /// <summary>How often the finding happened.</summary>
    public required long Count { get; init; }

    /// <summary>When the finding first happened, in simulated time as in the journal.</summary>
    public required Instant First { get; init; }

    /// <summary>When the finding last happened, in simulated time.</summary>
    public required Instant Last { get; init; }

    /// <summary>The number of the journal's newest entry when the finding last happened.</summary>
    public required long LastEntry { get; init; }

    /// <summary>The numbers of the journal's entries that prove the lint finding, in
    /// order.</summary>
    public required IReadOnlyList<long> Evidence { get; init; }

    /// <summary>Copies of those entries, since the journal drops them in time. An entry that it had
    /// dropped before the finding is missing.</summary>
    public IReadOnlyList<JournalEntry> Entries { get; init; } = [];

    /// <summary>Whether <c>[lint] ignore</c> names the finding, which is then listed but fails
    /// nothing.</summary>
    public required bool IsIgnored { get; init; }

    /// <summary>The <see cref="Claim.Waited"/> of the finding's first time.</summary>
    internal TimeSpan Waited { get; init; }
}

/// <summary>The linter's findings so far.</summary>
/// <param name="Findings">The findings: the worst first and ignored ones last; otherwise the oldest
/// first.</param>
/// <param name="Dropped">How many findings were not kept; see <see cref="FindingsMax"/>.</param>
/// <param name="IsEnabled">Whether there is a linter at all.</param>
internal sealed record LintView(IReadOnlyList<Finding> Findings, long Dropped, bool IsEnabled)
{
    /// <summary>The most findings that are kept.</summary>
    public const int FindingsMax = 1000;

    private const string Ignored = "ignored";

    /// <summary>The empty findings of a cluster whose linter is off.</summary>
    public static LintView Off { get; } = new([], 0, IsEnabled: false);

    /// <summary>The lint findings that have at least the given severity and are not
    /// ignored.</summary>
    public IEnumerable<Finding> From(Severity least) =>
        Findings.Where(finding => !finding.IsIgnored && finding.Severity >= least);

    /// <summary>Summarizes the lint findings, such as <c>2 errors, 1 hint</c>; empty without
    /// findings.</summary>
    public string Summarize()
    {
        var counts = Findings.CountBy(CategoryOf);
        return string.Join(", ", counts.Select(count => FormatCount(count.Value, count.Key)));
    }

    private static string CategoryOf(Finding finding) =>
        finding.IsIgnored ? Ignored : Severities.NameOf(finding.Severity);

    private static string FormatCount(int count, string category) =>
        count == 1 || category == Ignored ? $"{count} {category}" : $"{count} {category}s";
}

/// <summary>The settings of the linter.</summary>
internal sealed record LintOptions
{
    /// <summary>Whether the linter checks the calls of frameworks.</summary>
    /// <value>Default true.</value>
    public bool IsEnabled { get; init; } = true;

    /// <summary>Patterns of lint findings that are listed but cause no failure: <c>RULE</c> or
    /// <c>RULE@FRAMEWORK</c>, with wildcards.</summary>
    /// <value>Default none.</value>
    public IReadOnlyList<string> Ignore { get; init; } = [];
}
