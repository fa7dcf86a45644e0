namespace MesosMock.Simulation.Waits;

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

    /// <summary>What is missing; empty if it holds.</summary>
    public abstract IEnumerable<Unmet> FindUnmet();
}

/// <summary>Parts that must all hold at the same time.</summary>
internal sealed class AllOf(WaitNode[] parts) : WaitNode(parts)
{
    public override bool? IsMet(in WaitFacts facts)
    {
        // Every part is asked, so that each can describe what is missing.
        bool? areAllMet = true;
        foreach (var part in Parts)
        {
            var isMet = part.IsMet(facts);
            areAllMet &= isMet; // false outweighs null, and null outweighs true
        }

        return areAllMet;
    }

    public override IEnumerable<Unmet> FindUnmet() =>
        Parts.SelectMany(part => part.FindUnmet());
}

/// <summary>Parts of which at least one must hold.</summary>
internal sealed class AnyOf(WaitNode[] parts) : WaitNode(parts)
{
    public override bool? IsMet(in WaitFacts facts)
    {
        // Every part is asked, so that each can describe what is missing.
        bool? isAnyMet = false;
        foreach (var part in Parts)
        {
            var isMet = part.IsMet(facts);
            isAnyMet |= isMet; // true outweighs null, and null outweighs false
        }

        return isAnyMet;
    }

    public override IEnumerable<Unmet> FindUnmet()
    {
        var areAllUnmet = Parts.All(part => part.FindUnmet().Any());
        return areAllUnmet ? Parts.SelectMany(part => part.FindUnmet()) : [];
    }
}

/// <summary>A condition that must not hold.</summary>
internal sealed class NotOf(WaitNode part, string text) : WaitNode(part)
{
    private bool? _partHolds = false;

    public override bool? IsMet(in WaitFacts facts)
    {
        _partHolds = Parts[0].IsMet(facts);
        return !_partHolds;
    }

    public override IEnumerable<Unmet> FindUnmet() => _partHolds switch
    {
        true => [new Unmet($"{text}: it does")],
        null => Parts[0].FindUnmet(),
        _ => [],
    };
}

/// <summary>A number of targets: <c>count(task(state=RUNNING)) == 6</c>.</summary>
/// <param name="selector">The targets.</param>
/// <param name="comparison">What their number is compared with.</param>
/// <param name="expression">The whole expression, as the user wrote it.</param>
internal sealed class CountCondition(Selector selector, Comparison comparison, string expression)
    : WaitNode
{
    private int _lastCount;

    public override bool? IsMet(in WaitFacts facts)
    {
        _lastCount = facts.Count(selector);
        return comparison.Holds(_lastCount);
    }

    public override IEnumerable<Unmet> FindUnmet()
    {
        if (comparison.Holds(_lastCount))
        {
            return [];
        }

        var withColon = $"count({selector})";
        var asWritten = expression.Contains(withColon, StringComparison.Ordinal)
            ? withColon
            : $"count({selector.ToStringWithParentheses()})";
        var found = $"is {_lastCount}, not {comparison}";
        return [new Unmet($"{withColon} {found}") { Seen = $"{asWritten} {found}" }];
    }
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
    public bool? HoldsFrom(int least)
    {
        // The result is certain if every higher count gives the same one.
        var equalActsLikeGreater = Operator is ">=" or "<";
        var isCertain = equalActsLikeGreater ? least >= Number : least > Number;
        return isCertain ? Holds(least) : null;
    }

    public override string ToString() => $"{Operator} {Number}";
}
