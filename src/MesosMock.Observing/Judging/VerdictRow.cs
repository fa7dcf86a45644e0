namespace MesosMock.Observing.Judging;

/// <summary>What a difference means for a verdict.</summary>
internal enum RulingKind
{
    Pass,

    /// <summary>The framework has recovered, but slowly.</summary>
    Slow,

    /// <summary>It may be a bug or a design.</summary>
    Unclear,

    /// <summary>The same, unless the framework ends it in the time of a pass.</summary>
    UnclearIfItLasts,

    /// <summary>The framework fails unless it ends the difference within the time limit.</summary>
    FailIfItLasts,

    Fail,
}

/// <summary>A row of the table in docs/reference/VERDICTS.md, which is generated from these.
/// </summary>
/// <param name="Name">Such as <c>fewer-on-each-agent</c>.</param>
/// <param name="Kind">The row's verdict.</param>
/// <param name="Key">The keys of an app that decide, with spaces between them.</param>
/// <param name="Sentence">When the row applies, in Markdown.</param>
internal record VerdictRow(string Name, RulingKind Kind, string Key, string Sentence);

/// <summary>A row with its condition. The first row that fits a case decides.</summary>
internal sealed record VerdictRow<TCase>(string Name, RulingKind Kind, string Key, string Sentence)
    : VerdictRow(Name, Kind, Key, Sentence)
{
    public Predicate<TCase> When { get; init; } = _ => true;

    /// <summary>Makes the problem that a verdict tells; null for a pass.</summary>
    public Func<TCase, Problem>? Tell { get; init; }
}

/// <param name="Row">The row that has decided.</param>
/// <param name="Problem">The difference as a verdict tells it; null for a pass.</param>
internal sealed record Ruling(VerdictRow Row, Problem? Problem)
{
    public RulingKind Kind => Problem is null ? RulingKind.Pass : Row.Kind;

    /// <summary>Whether it fails the framework, now or at the time limit.</summary>
    public bool IsBlame => Kind is RulingKind.FailIfItLasts or RulingKind.Fail;

    /// <summary>Applies the first row that fits; the last one must fit all.</summary>
    public static Ruling Of<TCase>(VerdictRow<TCase>[] rows, TCase found)
    {
        var row = rows.First(one => one.When(found));
        var problem = row.Tell?.Invoke(found);
        return row.Kind == RulingKind.Fail && problem is not null
            ? new(row, problem with { IsFinal = true })
            : new(row, problem);
    }
}
