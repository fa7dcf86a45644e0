using System.Text;

namespace MesosMock.Simulation.Master;

/// <summary>A part of a parsed regular expression.</summary>
internal abstract record Re2Node
{
    /// <summary>RE2's instructions for the characters, anchors and captures, with counted
    /// repetitions expanded. <see cref="Re2ProgramSize"/> adds the jumps between them.</summary>
    public long Size { get; protected init; }

    /// <summary>The most states of the automaton that only branch.</summary>
    public long Branches { get; protected init; }

    /// <summary>The largest product of nested repetition counts within this node of a regular
    /// expression.</summary>
    public long Copies { get; protected init; } = 1;

    /// <summary>The nesting depth of this node of a regular expression.</summary>
    public int Depth { get; protected init; }

    /// <summary>Builds the node's states before a given state, and returns the first of
    /// them.</summary>
    public abstract Re2State Compile(Re2State next);
}

internal enum Re2AnchorKind
{
    TextStart,
    TextEnd,
    LineStart,
    LineEnd,
    WordBoundary,
    NoWordBoundary,
}

internal sealed record Re2Anchor : Re2Node
{
    public Re2Anchor(Re2AnchorKind kind)
    {
        Kind = kind;
        Size = 1;
    }

    public Re2AnchorKind Kind { get; }

    public override Re2State Compile(Re2State next) =>
        new() { Holds = Holds, Next = next, Size = Size };

    private bool Holds(string text, int at) => Kind switch
    {
        Re2AnchorKind.TextStart => at == 0,
        Re2AnchorKind.TextEnd => at == text.Length,
        Re2AnchorKind.LineStart => at == 0 || text[at - 1] == '\n',
        Re2AnchorKind.LineEnd => at == text.Length || text[at] == '\n',
        Re2AnchorKind.WordBoundary => IsWordBoundary(text, at),
        _ => !IsWordBoundary(text, at),
    };

    private static bool IsWordBoundary(string text, int position)
    {
        var followsWord = position > 0 && Re2Classes.IsWord(text[position - 1]);
        var precedesWord = position < text.Length && Re2Classes.IsWord(text[position]);
        return followsWord != precedesWord;
    }
}

/// <summary>Parts that follow each other; none of them is a sequence itself.</summary>
internal sealed record Re2Sequence : Re2Node
{
    private Re2Sequence(Re2Node[] parts)
    {
        Parts = parts;
        foreach (var part in parts)
        {
            Size += part.Size;
            Branches += part.Branches;
            Copies = Math.Max(Copies, part.Copies);
            Depth = Math.Max(Depth, part.Depth);
        }
    }

    public static Re2Sequence Empty { get; } = new(parts: []);

    public Re2Node[] Parts { get; }

    public static Re2Node Of(IEnumerable<Re2Node> nodes) =>
        nodes.SelectMany(PartsOf).ToArray() switch
        {
            [] => Empty,
            [var only] => only,
            var parts => new Re2Sequence(parts),
        };

    public static Re2Node[] PartsOf(Re2Node node) =>
        node is Re2Sequence sequence ? sequence.Parts : [node];

    public override Re2State Compile(Re2State next) =>
        Enumerable.Reverse(Parts).Aggregate(next, (after, part) => part.Compile(after));
}

internal sealed record Re2Choice : Re2Node
{
    /// <param name="alternatives">At least two.</param>
    public Re2Choice(IReadOnlyList<Re2Node> alternatives)
    {
        Alternatives = alternatives;
        Size = alternatives.Sum(alternative => alternative.Size);
        Branches = alternatives.Sum(alternative => alternative.Branches + 1) - 1;
        Copies = alternatives.Max(alternative => alternative.Copies);
        Depth = alternatives.Max(alternative => alternative.Depth) + 1;
    }

    public IReadOnlyList<Re2Node> Alternatives { get; }

    public override Re2State Compile(Re2State next) => Alternatives
        .Select(alternative => alternative.Compile(next))
        .Aggregate((one, other) => new Re2State { Next = one, Alternative = other });
}

/// <summary>A capturing group: one instruction opens it, and one closes it.</summary>
internal sealed record Re2Capture : Re2Node
{
    public Re2Capture(Re2Node inner)
    {
        Inner = inner;
        Size = inner.Size + 2;
        Branches = inner.Branches;
        Copies = inner.Copies;
        Depth = inner.Depth + 1;
    }

    public Re2Node Inner { get; }

    public override Re2State Compile(Re2State next) =>
        new() { Next = Inner.Compile(new Re2State { Next = next, Size = 1 }), Size = 1 };
}

internal sealed record Re2Repetition : Re2Node
{
    /// <param name="inner">What is repeated.</param>
    /// <param name="min">The least count.</param>
    /// <param name="max">The largest count; null for any.</param>
    public Re2Repetition(Re2Node inner, int min, int? max)
    {
        Inner = inner;
        Min = min;
        Max = max;
        var copies = Math.Max(max ?? min, 1);
        Size = inner.Size * copies;
        Branches = (inner.Branches + 1) * copies;
        Copies = inner.Copies * copies;
        Depth = inner.Depth + 1;
    }

    public Re2Node Inner { get; }

    public int Min { get; }

    public int? Max { get; }

    public override Re2State Compile(Re2State next)
    {
        if (Max is null)
        {
            // The regex loop also serves as the last required repetition, or the automaton would
            // double in size with each nested loop.
            var loop = new Re2State { Next = next };
            loop.Alternative = Inner.Compile(loop);
            return Min == 0 ? loop : CompileCopies(Min - 1, loop.Alternative);
        }

        var optional = next;
        for (var count = Min; count < Max; count++)
        {
            optional = new Re2State { Next = next, Alternative = Inner.Compile(optional) };
        }

        return CompileCopies(Min, optional);
    }

    private Re2State CompileCopies(int count, Re2State next) =>
        Enumerable.Repeat(Inner, count).Aggregate(next, (after, copy) => copy.Compile(after));
}

/// <summary>A state of a pattern's nondeterministic automaton.</summary>
internal sealed class Re2State
{
    /// <summary>The characters that lead to the next state; null if the state reads none.</summary>
    public Predicate<Rune>? Accepts { get; init; }

    /// <summary>Tests a regex anchor at a position in the text; null if the state has no
    /// anchor.</summary>
    public Func<string, int, bool>? Holds { get; init; }

    /// <summary>The automaton's next state; null in the final state.</summary>
    public Re2State? Next { get; init; }

    public Re2State? Alternative { get; set; }

    /// <summary>RE2's instructions for this state; 0 if it only branches.</summary>
    public long Size { get; init; }

    /// <summary>The number of the regex matching step that last visited this automaton
    /// state.</summary>
    public long LastStep { get; set; }
}
