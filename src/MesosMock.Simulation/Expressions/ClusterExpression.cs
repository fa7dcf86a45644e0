namespace MesosMock.Simulation.Expressions;

/// <summary>
/// A condition to wait for: <c>count(task(state=RUNNING)) == 6 and not event(ERROR)</c>. It
/// observes the journal's entries one by one and is asked in between whether it holds.
/// </summary>
/// <remarks>It reads no observer, so a breakpoint may stop a run by it. A wait derives from it, and
/// adds <c>steady</c>.</remarks>
internal class ClusterExpression
{
    public ClusterExpression(WaitNode root, WaitParser parser)
    {
        Root = root;
        Words = parser.Words;
        Counters = parser.Counters;
    }

    /// <summary>Whether the expression asks for findings, and so needs a linter.</summary>
    public bool NeedsLinter => Words.Contains("lint");

    /// <summary>
    /// Whether the last result is unknown, because it depends on entries that are no longer in the
    /// journal.
    /// </summary>
    public bool IsForgotten { get; private set; }

    /// <summary>The keywords that the expression uses, such as <c>count</c> and
    /// <c>steady</c>.</summary>
    internal IReadOnlySet<string> Words { get; }

    /// <summary>Whether each evaluation reads all tasks, agents or offers.</summary>
    internal bool IsCostly =>
        Words.Contains("count") || Words.Contains(WorkCondition.Copies)
        || Words.Contains(WorkCondition.Missing);

    /// <inheritdoc cref="WaitNode.AwaitsExit"/>
    internal bool AwaitsExit => Root.AwaitsExit;

    /// <summary>The expression's conditions that count journal entries.</summary>
    internal IReadOnlyList<EntryCondition> Counters { get; }

    protected WaitNode Root { get; }

    /// <returns>Why a text cannot be the condition <c>healthy</c>; null if it can.</returns>
    public static string? FindProblemOfHealthy(string text)
    {
        var parser = new WaitParser(text, isOfScenario: true);
        if (parser.Parse() is null)
        {
            return parser.Error;
        }

        string[] forbidden = [WaitParser.SteadyWord, ProcessCondition.Word];
        var word = Array.Find(forbidden, parser.Words.Contains);
        return word is null ? null : $"{word} cannot be part of the condition";
    }

    /// <summary>Passes a journal entry to the wait conditions that count entries.</summary>
    public void Observe(in JournalEntry entry) => Root.Observe(entry);

    /// <summary>Records that some entries are no longer in the journal: conditions that depend on
    /// them do not hold.</summary>
    public void Miss() => Root.Miss();

    /// <summary>Whether the expression holds now.</summary>
    /// <param name="count">Counts the targets of a selector.</param>
    public bool IsMet(Func<Selector, int> count) => IsMet(new WaitFacts(count));

    internal bool IsMet(in WaitFacts facts)
    {
        var truth = Root.Evaluate(facts);
        IsForgotten = truth == Truth.Unknown;
        return truth == Truth.True;
    }

    /// <inheritdoc cref="WaitNode.FindUnmatched"/>
    /// <param name="cluster">The cluster.</param>
    /// <param name="isNever">Whether the test passes if the expression does not hold.</param>
    /// <returns>Clauses that say what a pass cannot verify.</returns>
    internal IReadOnlyList<string> FindUnmatched(IClusterFacts cluster, bool isNever) =>
    [
        .. Root.FindUnmatched(new KnownNames(cluster), mustHold: !isNever)
            .Select(part => part.Clause).Distinct(),
    ];

    /// <summary>The first pattern that keeps the expression from holding, since it has matched
    /// nothing so far; null for none.</summary>
    internal Unmatched? FindObstacle(IClusterFacts cluster) =>
        Root.FindUnmatched(new KnownNames(cluster), mustHold: false).FirstOrDefault();
}
