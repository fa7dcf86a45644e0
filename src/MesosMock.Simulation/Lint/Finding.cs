namespace MesosMock.Simulation.Lint;

/// <summary>How bad a finding is.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public enum Severity
{
    /// <summary>Legal, and it cost something just now.</summary>
    Hint,

    /// <summary>The framework harms others, or itself under load.</summary>
    Warning,

    /// <summary>The protocol is broken, or work is lost.</summary>
    Error,
}

/// <summary>The words for severities.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class Severities
{
    /// <summary>All words, the mildest first.</summary>
    public static IReadOnlyList<string> Names { get; } = ["hint", "warning", "error"];

    /// <summary>The word for a severity.</summary>
    public static string NameOf(Severity severity) => Names[(int)severity];

    /// <summary>Reads a word in any case; null if it is no severity.</summary>
    public static Severity? Find(string? name)
    {
        foreach (var severity in Enum.GetValues<Severity>())
        {
            if (NameOf(severity).Equals(name, StringComparison.OrdinalIgnoreCase))
            {
                return severity;
            }
        }

        return null;
    }

    /// <summary>The message for a word that is no severity.</summary>
    public static string Explain(string name) =>
        $"\"{name}\" is no severity; allowed: {string.Join(", ", Names)}"
        + NearestName.Suggest(name, Names);
}

/// <summary>A mistake of a framework. There is one for each rule, framework and subject.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record Finding
{
    /// <summary>The finding's number in the run, from 1.</summary>
    public required long Number { get; init; }

    /// <summary>The id of its rule, such as <c>ACK-MISSING</c>.</summary>
    public required string Rule { get; init; }

    /// <summary>The worst that it has been.</summary>
    public required Severity Severity { get; init; }

    /// <summary>The framework's name.</summary>
    public required string Framework { get; init; }

    /// <summary>The finding's subject, such as a task's id; empty for the framework.</summary>
    public required string Subject { get; init; }

    /// <summary>What happened.</summary>
    public required string Message { get; init; }

    /// <summary>What the framework should do instead.</summary>
    public required string Remedy { get; init; }

    /// <summary>Where Mesos demands that, or where it hurt somebody.</summary>
    public required string Source { get; init; }

    /// <summary>How often the finding happened.</summary>
    public required long Count { get; init; }

    /// <summary>When the finding first happened, in simulated time as in the journal.</summary>
    public required Instant First { get; init; }

    /// <summary>When the finding last happened, in simulated time.</summary>
    public required Instant Last { get; init; }

    /// <summary>The number of the journal's newest entry when it last happened.</summary>
    public required long LastEntry { get; init; }

    /// <summary>The numbers of the journal's entries that prove the message, in order.</summary>
    public required IReadOnlyList<long> Evidence { get; init; }

    /// <summary>Whether <c>[lint] ignore</c> names it: it is listed, and fails nothing.</summary>
    public required bool IsIgnored { get; init; }
}

/// <summary>The findings of a run so far.</summary>
/// <param name="Findings">The worst first, ignored ones last; else the oldest first.</param>
/// <param name="Dropped">How many were not kept; see <see cref="FindingsMax"/>.</param>
/// <param name="IsEnabled">Whether there is a linter at all.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record LintView(IReadOnlyList<Finding> Findings, long Dropped, bool IsEnabled)
{
    /// <summary>The most findings that are kept.</summary>
    public const int FindingsMax = 1000;

    private const string Ignored = "ignored";

    /// <summary>The view of a run without a linter.</summary>
    public static LintView Off { get; } = new([], 0, IsEnabled: false);

    /// <summary>The findings of a severity or worse that are not ignored.</summary>
    public IEnumerable<Finding> From(Severity least) =>
        Findings.Where(finding => !finding.IsIgnored && finding.Severity >= least);

    /// <summary>Counts in words, such as <c>2 errors, 1 hint</c>; empty without findings.</summary>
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
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record LintOptions
{
    /// <summary>Whether calls of frameworks are judged.</summary>
    /// <value>Default true.</value>
    public bool IsEnabled { get; init; } = true;

    /// <summary>Findings that fail nothing: <c>RULE</c> or <c>RULE@FRAMEWORK</c>, with wildcards.
    /// </summary>
    /// <value>Default none.</value>
    public IReadOnlyList<string> Ignore { get; init; } = [];
}
