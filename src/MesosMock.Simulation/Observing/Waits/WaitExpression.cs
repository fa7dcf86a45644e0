namespace MesosMock.Simulation.Waits;

/// <summary>
/// A condition to wait for: <c>count(task(state=RUNNING)) == 6 and not event(ERROR)</c>. It
/// observes the journal's entries one by one and is asked in between whether it holds.
/// </summary>
internal sealed class WaitExpression
{
    /// <summary>An expression that holds at once.</summary>
    public const string AlwaysTrue = "count(agent(*)) >= 0";

    private readonly WaitNode _root;

    private WaitExpression(WaitNode root, WaitParser parser)
    {
        _root = root;
        Words = parser.Words;
        Counters = parser.Counters;
        Steady = parser.Steady;
        Steady?.Question = new() { IsOperand = root != Steady, OwnTimeout = TimeSpan.Zero };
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
    internal bool AwaitsExit => _root.AwaitsExit;

    /// <summary>The expression's conditions that count journal entries.</summary>
    internal IReadOnlyList<EntryCondition> Counters { get; }

    /// <summary>The expression's <c>steady</c> condition; null if it has none.</summary>
    internal SteadyCondition? Steady { get; }

    internal bool IsOnlySteady => _root is SteadyCondition;

    /// <summary>Why the framework is not to blame that <c>steady</c> does not hold; null for no
    /// such reason.</summary>
    internal Doubt? Doubt => _root.Doubt;

    /// <summary>Whether the wait expression is just <c>steady</c>, and the framework has finally
    /// failed to recover.</summary>
    internal bool HasFailed => _root is SteadyCondition { HasFailed: true };

    /// <summary>Parses a wait expression.</summary>
    /// <param name="text">The text.</param>
    /// <param name="expression">The expression; null on an error.</param>
    /// <param name="error">What is wrong and what is allowed, or empty.</param>
    /// <returns>Whether the text is valid.</returns>
    public static bool TryParse(
        string text, out WaitExpression? expression, out string error) =>
        TryParse(text, isOfScenario: false, out expression, out error);

    /// <summary>Parses an expression; a scenario's expression may use more keywords.</summary>
    internal static bool TryParse(
        string text, bool isOfScenario, out WaitExpression? expression, out string error)
    {
        var parser = new WaitParser(text, isOfScenario);
        var root = parser.Parse();
        expression = root is null ? null : new(root, parser);
        error = parser.Error;
        return expression is not null;
    }

    /// <summary>Creates the expression <c>steady</c>.</summary>
    internal static WaitExpression Of(SteadyQuestion question)
    {
        var isValid = TryParse(SteadyCondition.Word, out var expression, out _);
        Invariant.Holds(isValid);
        expression!.Ask(question); // the word is valid
        return expression;
    }

    /// <summary>Sets the parameters for judging <c>steady</c>, if that is the whole wait
    /// expression.</summary>
    internal void Ask(SteadyQuestion question) => (_root as SteadyCondition)?.Question = question;

    /// <summary>Passes a journal entry to the wait conditions that count entries.</summary>
    public void Observe(in JournalEntry entry) => _root.Observe(entry);

    /// <summary>Records that some entries are no longer in the journal: conditions that depend on
    /// them do not hold.</summary>
    public void Miss() => _root.Miss();

    /// <summary>Whether the expression holds now.</summary>
    /// <param name="count">Counts the targets of a selector.</param>
    public bool IsMet(Func<Selector, int> count) => IsMet(new WaitFacts(count));

    /// <summary>Whether the expression holds now in a cluster.</summary>
    public bool IsMet(Cluster cluster)
    {
        return IsMet(new WaitFacts(cluster.Count, cluster.Simulator));
    }

    internal bool IsMet(in WaitFacts facts)
    {
        var truth = _root.Evaluate(facts);
        IsForgotten = truth == Truth.Unknown;
        return truth == Truth.True;
    }

    /// <summary>The unmet conditions, as text.</summary>
    public IReadOnlyList<string> DescribeUnmet() => [.. FindUnmet().Select(unmet => unmet.Text)];

    /// <summary>The conditions that did not hold at the last evaluation.</summary>
    /// <param name="hidesOutput">Whether the output of the probe is left out.</param>
    internal IReadOnlyList<Unmet> FindUnmet(bool hidesOutput = false)
    {
        var blamed = Doubt is null or { IsFinal: true } ? Steady?.Judgement.Problem : null;
        if (hidesOutput && blamed is not null)
        {
            blamed = blamed with { Output = [] };
        }

        var notes = JudgementText.NotesOf(blamed).Select(note => new Unmet(note));
        List<Unmet> unmet = [.. _root.FindUnmet()];
        return unmet is [] ? [] : [.. unmet, .. notes];
    }

    /// <inheritdoc cref="WaitNode.FindUnmatched"/>
    /// <param name="simulator">The cluster.</param>
    /// <param name="isNever">Whether the test passes if the expression does not hold.</param>
    /// <returns>Clauses for <see cref="Judgement.Unverified"/>.</returns>
    internal IReadOnlyList<string> FindUnmatched(Simulator simulator, bool isNever) =>
    [
        .. _root.FindUnmatched(new KnownNames(simulator), mustHold: !isNever)
            .Select(part => part.Clause).Distinct(),
    ];

    /// <summary>The first pattern that keeps the expression from holding, since it has matched
    /// nothing so far; null for none.</summary>
    internal Unmatched? FindObstacle(Simulator simulator) =>
        _root.FindUnmatched(new KnownNames(simulator), mustHold: false).FirstOrDefault();
}
