namespace MesosMock.Simulation.Waiting;

/// <summary>
/// A condition to wait for: <c>count(task(state=RUNNING)) == 6 and not event(ERROR)</c>. It
/// observes the journal's entries one by one and is asked in between whether it holds.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class WaitExpression
{
    private readonly WaitNode _root;

    private WaitExpression(WaitNode root, IReadOnlySet<string> words) =>
        (_root, Words) = (root, words);

    /// <summary>The words that it uses, such as <c>count</c> and <c>steady</c>.</summary>
    internal IReadOnlySet<string> Words { get; }

    /// <summary>Why nobody is to blame that <c>steady</c> does not hold; null for no such reason.
    /// </summary>
    internal Doubt? Doubt => _root.Doubt;

    /// <summary>Whether the expression asks for findings, and so needs a linter.</summary>
    public bool NeedsLinter => Words.Contains("lint");

    /// <summary>Parses an expression.</summary>
    /// <param name="text">The text.</param>
    /// <param name="expression">The expression; null on an error.</param>
    /// <param name="error">What is wrong and what is allowed, or empty.</param>
    /// <returns>Whether the text is valid.</returns>
    public static bool TryParse(
        string text, out WaitExpression? expression, out string error) =>
        TryParse(text, isOfScenario: false, out expression, out error);

    /// <summary>Parses an expression; that of a scenario may use more words.</summary>
    internal static bool TryParse(
        string text, bool isOfScenario, out WaitExpression? expression, out string error)
    {
        var parser = new WaitParser(text, isOfScenario);
        var root = parser.Parse();
        expression = root is null ? null : new(root, parser.Words);
        error = parser.Error;
        return expression is not null;
    }

    /// <summary>Counts an entry of the journal.</summary>
    public void Observe(in JournalEntry entry) => _root.Observe(entry);

    /// <summary>
    /// Some entries are no longer in the journal: what depends on them does not hold.
    /// </summary>
    public void Miss() => _root.Miss();

    /// <summary>Whether the expression holds now.</summary>
    /// <param name="count">Counts the targets of a selector.</param>
    public bool IsMet(Func<Selector, int> count) => IsMet(new WaitFacts(count));

    /// <summary>Whether the expression holds now in a cluster.</summary>
    public bool IsMet(Cluster cluster)
    {
        ArgumentNullException.ThrowIfNull(cluster);
        return IsMet(new WaitFacts(cluster.Count, cluster.Simulator));
    }

    internal bool IsMet(in WaitFacts facts)
    {
        var isMet = _root.IsMet(facts);
        IsForgotten = isMet is null;
        return isMet == true;
    }

    /// <summary>
    /// Whether the last result is unknown, because it depends on entries that are no longer in the
    /// journal.
    /// </summary>
    public bool IsForgotten { get; private set; }

    /// <summary>What is missing, as text.</summary>
    public IReadOnlyList<string> DescribeUnmet() => [.. _root.DescribeUnmet()];

    /// <summary>The old, released name of <see cref="DescribeUnmet"/>.</summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public IReadOnlyList<string> Misses() => DescribeUnmet();
}

internal abstract class WaitNode(params WaitNode[] parts)
{
    /// <summary>Why nobody was to blame at the last evaluation; null for no such reason.</summary>
    public virtual Doubt? Doubt =>
        parts.Select(part => part.Doubt).FirstOrDefault(doubt => doubt is not null);

    protected WaitNode[] Parts => parts;

    public virtual void Observe(in JournalEntry entry)
    {
        foreach (var part in parts)
        {
            part.Observe(entry);
        }
    }

    /// <summary>Some entries are no longer in the journal.</summary>
    public virtual void Miss() => Array.ForEach(parts, part => part.Miss());

    /// <summary>Whether the expression holds now.</summary>
    /// <returns>Null if that depends on entries that are no longer in the journal.</returns>
    public abstract bool? IsMet(in WaitFacts facts);

    /// <summary>What is missing, as text; empty if it holds.</summary>
    public abstract IEnumerable<string> DescribeUnmet();
}

/// <summary>Parts of which all must hold at the same time, or any one.</summary>
/// <param name="parts">The parts.</param>
/// <param name="isAny">Whether one is enough.</param>
internal sealed class AllOf(WaitNode[] parts, bool isAny) : WaitNode(parts)
{
    public override bool? IsMet(in WaitFacts facts)
    {
        // Every part is asked, so that each can describe what is missing.
        var (isDecided, isOpen) = (false, false);
        foreach (var part in Parts)
        {
            var isMet = part.IsMet(facts);
            isDecided |= isMet == isAny;
            isOpen |= isMet is null;
        }

        return isDecided ? isAny : isOpen ? null : !isAny;
    }

    public override IEnumerable<string> DescribeUnmet() =>
        isAny && Parts.Any(part => !part.DescribeUnmet().Any())
            ? []
            : Parts.SelectMany(part => part.DescribeUnmet());
}

/// <summary>A condition that must not hold.</summary>
internal sealed class NotOf(WaitNode part, string text) : WaitNode(part)
{
    private bool? _holds = false;

    public override bool? IsMet(in WaitFacts facts) => !(_holds = Parts[0].IsMet(facts));

    public override IEnumerable<string> DescribeUnmet() => _holds switch
    {
        true => [$"{text}: it does"],
        null => Parts[0].DescribeUnmet(),
        _ => [],
    };
}

/// <summary>A number of targets: <c>count(task(state=RUNNING)) == 6</c>.</summary>
internal sealed class CountCondition(Selector selector, Comparison comparison) : WaitNode
{
    private int _last;

    public override bool? IsMet(in WaitFacts facts) =>
        comparison.Holds(_last = facts.Count(selector));

    public override IEnumerable<string> DescribeUnmet() => comparison.Holds(_last)
        ? []
        : [$"count({selector}) is {_last}, not {comparison}"];
}

/// <summary>An operator and a number that a count is compared with.</summary>
/// <param name="Operator">One of <see cref="Operators"/>.</param>
/// <param name="Number">The number.</param>
internal readonly record struct Comparison(string Operator, int Number)
{
    /// <summary>All operators, the longer ones first.</summary>
    public static readonly string[] Operators = ["==", "!=", ">=", "<=", ">", "<", "="];

    public bool Holds(int count) => Operator switch
    {
        "!=" => count != Number,
        ">=" => count >= Number,
        "<=" => count <= Number,
        ">" => count > Number,
        "<" => count < Number,
        _ => count == Number,
    };

    /// <summary>Compares a count of which only a lower limit is known.</summary>
    /// <param name="least">The lower limit.</param>
    /// <returns>Null if the unknown rest decides.</returns>
    public bool? HoldsFrom(int least) =>
        least > Number || (least == Number && Operator is ">=" or "<") ? Holds(least) : null;

    public override string ToString() => $"{Operator} {Number}";
}
