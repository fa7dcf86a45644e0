namespace MesosMock.Simulation.Expressions;

internal abstract class WaitNode(params WaitNode[] parts)
{
    /// <summary>Whether the expression waits for the framework's process to exit.</summary>
    public virtual bool AwaitsExit => parts.Any(part => part.AwaitsExit);

    protected WaitNode[] Parts => parts;

    public virtual void Observe(in JournalEntry entry)
    {
        foreach (var part in parts)
        {
            part.Observe(entry);
        }
    }

    /// <summary>Tells the wait condition that some entries are no longer in the journal.</summary>
    public virtual void Miss() => Array.ForEach(parts, part => part.Miss());

    /// <summary>Whether the expression holds now.</summary>
    public abstract Truth Evaluate(in WaitFacts facts);

    /// <summary>The unmet conditions; empty if the expression holds.</summary>
    public abstract IEnumerable<Unmet> FindUnmet();

    /// <summary>Finds the patterns that have matched nothing in the whole run, where a count of
    /// zero gives the wanted result. A misspelt name would pass there in silence.</summary>
    /// <param name="known">The names of the run.</param>
    /// <param name="mustHold">Whether the test passes if this condition holds, and not if it does
    /// not.</param>
    public virtual IEnumerable<Unmatched> FindUnmatched(KnownNames known, bool mustHold) =>
        parts.SelectMany(part => part.FindUnmatched(known, mustHold));

    protected static Truth ToTruth(bool holds) => holds ? Truth.True : Truth.False;

    /// <summary>Evaluates all operands of a wait expression without short-circuiting, so that each
    /// can report why it is unmet.</summary>
    protected (bool AnyTrue, bool AnyFalse, bool AnyUnknown) EvaluateParts(in WaitFacts facts)
    {
        var anyTrue = false;
        var anyFalse = false;
        var anyUnknown = false;
        foreach (var part in parts)
        {
            switch (part.Evaluate(facts))
            {
                case Truth.True:
                    anyTrue = true;
                    break;
                case Truth.False:
                    anyFalse = true;
                    break;
                case Truth.Unknown:
                    anyUnknown = true;
                    break;
            }
        }

        return (anyTrue, anyFalse, anyUnknown);
    }
}

/// <summary>The result of evaluating a wait condition: true, false or unknown.</summary>
internal enum Truth
{
    False,
    True,

    /// <summary>The wait condition cannot be decided, for example because entries are no longer in
    /// the journal.</summary>
    Unknown,
}

/// <summary>The <c>and</c> of a wait expression: all its conditions must hold at the same
/// time.</summary>
internal sealed class AllOf(WaitNode[] parts) : WaitNode(parts)
{
    public override Truth Evaluate(in WaitFacts facts) => EvaluateParts(facts) switch
    {
        { AnyFalse: true } => Truth.False,
        { AnyUnknown: true } => Truth.Unknown,
        _ => Truth.True,
    };

    public override IEnumerable<Unmet> FindUnmet() =>
        Parts.SelectMany(part => part.FindUnmet());
}

/// <summary>The <c>or</c> of a wait expression: at least one of its conditions must hold.</summary>
internal sealed class AnyOf(WaitNode[] parts) : WaitNode(parts)
{
    public override Truth Evaluate(in WaitFacts facts) => EvaluateParts(facts) switch
    {
        { AnyTrue: true } => Truth.True,
        { AnyUnknown: true } => Truth.Unknown,
        _ => Truth.False,
    };

    public override IEnumerable<Unmet> FindUnmet()
    {
        var areAllUnmet = Parts.All(part => part.FindUnmet().Any());
        var unmet = areAllUnmet ? Parts.SelectMany(part => part.FindUnmet()) : [];

        // The goal of one part would hide that another one is enough.
        return unmet.Select(one => one with { Goal = null });
    }
}

/// <summary>The <c>not</c> of a wait expression: its condition must be false.</summary>
internal sealed class NotOf(WaitNode part, string text) : WaitNode(part)
{
    private Truth _truthOfPart = Truth.False;

    public override bool AwaitsExit => false;

    public override IEnumerable<Unmatched> FindUnmatched(KnownNames known, bool mustHold) =>
        base.FindUnmatched(known, !mustHold);

    public override Truth Evaluate(in WaitFacts facts)
    {
        _truthOfPart = Parts[0].Evaluate(facts);
        return _truthOfPart switch
        {
            Truth.True => Truth.False,
            Truth.False => Truth.True,
            _ => Truth.Unknown,
        };
    }

    public override IEnumerable<Unmet> FindUnmet() => _truthOfPart switch
    {
        Truth.True when Parts[0] is EntryCondition { Last: { Kind: JournalKind.Lint } found } =>
            [new(found.Text)],
        Truth.True => [new Unmet($"{text}: it does")],
        Truth.Unknown => Parts[0].FindUnmet(),
        _ => [],
    };
}

/// <summary>A wait condition that counts the targets of a selector: <c>count(task(state=RUNNING))
/// == 6</c>.</summary>
/// <param name="selector">The targets.</param>
/// <param name="comparison">The comparison applied to the number of targets.</param>
/// <param name="expression">The whole expression, as the user wrote it.</param>
internal sealed class CountCondition(Selector selector, Comparison comparison, string expression)
    : WaitNode
{
    private int _lastCount;
    private bool _hasMatched;

    public override IEnumerable<Unmatched> FindUnmatched(KnownNames known, bool mustHold) =>
        !_hasMatched && comparison.Holds(0) == mustHold ? known.FindUnmatched(selector) : [];

    public override Truth Evaluate(in WaitFacts facts)
    {
        _lastCount = facts.Count(selector);
        _hasMatched |= _lastCount > 0;
        return ToTruth(comparison.Holds(_lastCount));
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
        return [new($"{withColon} {found}") { Seen = $"{asWritten} {found}", Goal = FindGoal() }];
    }

    /// <returns>Null unless the condition asks for a least number of tasks.</returns>
    private string? FindGoal()
    {
        if (selector.Kind != TargetKind.Task || comparison.Sign is not (">" or ">="))
        {
            return null;
        }

        var least = comparison.Sign == ">" ? comparison.Number + 1L : comparison.Number;
        var isOfAny = selector.Names is []
            && selector.Fields.All(one => one.Field is TargetField.State or TargetField.Framework);
        var noun = isOfAny ? "task" : "matching task";
        var state = selector.Find(TargetField.State) is { Globs: var states }
            ? string.Join(" or ", states)
            : "launched";
        return least == 1
            ? $"a {noun} is {state}"
            : $"{least:N0} {noun}s are {state} (now {_lastCount:N0})";
    }
}

/// <summary>An operator and a number that a count is compared with.</summary>
/// <param name="Sign">The operator as the user wrote it.</param>
/// <param name="Number">The number.</param>
internal readonly record struct Comparison(string Sign, int Number)
{
    /// <summary>All comparison operators, those with longer symbols first.</summary>
    public static readonly string[] Signs = ["==", "!=", ">=", "<=", ">", "<", "="];

    public static Comparison AtLeastOnce => new(">=", 1);

    public bool Holds(int count) => Sign switch
    {
        "!=" => count != Number,
        ">=" => count >= Number,
        "<=" => count <= Number,
        ">" => count > Number,
        "<" => count < Number,
        _ => count == Number,
    };

    /// <summary>Compares a count of which only a lower limit is known.</summary>
    public Truth EvaluateAtLeast(int least)
    {
        var isDecided = least > Number || (least == Number && Sign is ">=" or "<");
        if (!isDecided)
        {
            return Truth.Unknown;
        }

        return Holds(least) ? Truth.True : Truth.False;
    }

    public override string ToString() => $"{Sign} {Number}";
}
