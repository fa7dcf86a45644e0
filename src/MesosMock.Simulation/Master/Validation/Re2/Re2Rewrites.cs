namespace MesosMock.Simulation.Master;

/// <summary>Makes a regular expression smaller where RE2 does, and keeps its meaning. A list of
/// hosts fits into a master's limit only because of this.</summary>
internal static class Re2Rewrites
{
    /// <summary>Joins alternatives. Neighbours share their common beginning, and single characters
    /// become a class (re2/parse.cc, Regexp::FactorAlternation).</summary>
    /// <exception cref="FormatException">The result is nested too deeply.</exception>
    public static Re2Node Choose(IEnumerable<Re2Node> alternatives) => Factor(
        alternatives
            .SelectMany(node => node is Re2Choice choice ? choice.Alternatives : [node])
            .Select(node => new ArraySegment<Re2Node>(Re2Sequence.PartsOf(node)))
            .ToList(),
        depth: 0);

    /// <summary>Merges nested and neighbouring repetitions (re2/simplify.cc).</summary>
    public static Re2Node Simplify(Re2Node node) => node switch
    {
        Re2Sequence sequence => Re2Sequence.Of(Coalesce(sequence.Parts.Select(Simplify))),
        Re2Choice choice => ChoiceOf(choice.Alternatives.Select(Simplify)),
        Re2Capture capture => new Re2Capture(Simplify(capture.Inner)),
        Re2Repetition { Min: var min, Max: var max } repetition =>
            Repeat(Simplify(repetition.Inner), min, max),
        _ => node,
    };

    private static Re2Node Factor(List<ArraySegment<Re2Node>> alternatives, int depth)
    {
        Re2Parser.CheckDepth(depth);
        var factored = SplitIntoRuns(alternatives, (one, other) => Share(one, other, index: 0))
            .Select(run => run is [var only] ? Re2Sequence.Of(only) : FactorRun(run, depth))
            .ToList();
        var runs = SplitIntoRuns(
            factored, (one, other) => one is Re2Characters && other is Re2Characters);
        return ChoiceOf(runs.Select(
            run => run is [var only] ? only : Re2Characters.Union([.. run.Cast<Re2Characters>()])));
    }

    private static Re2Node FactorRun(List<ArraySegment<Re2Node>> run, int depth)
    {
        var length = 1;
        while (run.TrueForAll(parts => Share(run[0], parts, length)))
        {
            length++;
        }

        var rests = run.ConvertAll(parts => parts[length..]);
        return Re2Sequence.Of([.. run[0][..length], Factor(rests, depth + 1)]);
    }

    /// <summary>RE2 shares only parts that can match in one way.</summary>
    private static bool Share(ArraySegment<Re2Node> one, ArraySegment<Re2Node> other, int index)
    {
        if (index >= one.Count || index >= other.Count)
        {
            return false;
        }

        var isSimple = one[index] is Re2Repetition repetition
            ? repetition.Inner is Re2Characters && repetition.Min == repetition.Max
            : one[index] is Re2Characters or Re2Anchor;
        return isSimple && one[index] == other[index];
    }

    private static IEnumerable<List<T>> SplitIntoRuns<T>(List<T> items, Func<T, T, bool> belong)
    {
        var start = 0;
        for (var end = 1; end <= items.Count; end++)
        {
            if (end == items.Count || !belong(items[start], items[end]))
            {
                yield return items[start..end];
                start = end;
            }
        }
    }

    /// <summary>Keeps one empty alternative only, since any number of them costs RE2
    /// nothing.</summary>
    private static Re2Node ChoiceOf(IEnumerable<Re2Node> nodes)
    {
        var alternatives = nodes.ToList();
        if (alternatives.RemoveAll(node => node == Re2Sequence.Empty) > 0)
        {
            alternatives.Add(Re2Sequence.Empty);
        }

        return alternatives is [var only] ? only : new Re2Choice(alternatives);
    }

    private static Re2Node Repeat(Re2Node inner, int min, int? max)
    {
        if (max == 0 || inner == Re2Sequence.Empty)
        {
            return Re2Sequence.Empty;
        }

        return inner switch
        {
            _ when min == 1 && max == 1 => inner,
            Re2Repetition { Min: <= 1, Max: null } loop =>
                new Re2Repetition(loop.Inner, loop.Min * min, max: null),
            Re2Repetition { Min: 0, Max: 1 } optional =>
                new Re2Repetition(optional.Inner, min: 0, max),
            _ => new Re2Repetition(inner, min, max),
        };
    }

    /// <summary>Adds to a repetition of a character what follows it, if that reads the same
    /// characters.</summary>
    private static List<Re2Node> Coalesce(IEnumerable<Re2Node> parts)
    {
        List<Re2Node> merged = [];
        foreach (var part in parts)
        {
            var next = part as Re2Repetition ?? new Re2Repetition(part, min: 1, max: 1);
            if (merged is [.., Re2Repetition { Inner: Re2Characters } last]
                && last.Inner == next.Inner)
            {
                merged[^1] =
                    new Re2Repetition(last.Inner, last.Min + next.Min, last.Max + next.Max);
            }
            else
            {
                merged.Add(part);
            }
        }

        return merged;
    }
}
