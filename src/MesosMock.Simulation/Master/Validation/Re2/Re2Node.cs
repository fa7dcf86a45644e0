using System.Text;

namespace MesosMock.Simulation.Master;

/// <summary>A part of a parsed regular expression.</summary>
/// <param name="Size">An estimate of RE2's instructions: one for each character, class and
/// operator, with counted repetitions expanded.</param>
/// <param name="Compile">Builds the node's states before a given state, and returns the first of
/// them.</param>
internal sealed record Re2Node(long Size, Func<Re2State, Re2State> Compile)
{
    /// <summary>The largest product of nested repetition counts within this node of a regular
    /// expression.</summary>
    public long Copies { get; private init; } = 1;

    /// <summary>The nesting depth of this node of a regular expression.</summary>
    public int Depth { get; private init; }

    public static Re2Node OfCharacter(Predicate<Rune> accepts) =>
        new(Size: 1, next => new Re2State { Accepts = accepts, Next = next });

    public static Re2Node OfAnchor(Func<string, int, bool> holds) =>
        new(Size: 1, next => new Re2State { Holds = holds, Next = next });

    /// <param name="alternatives">At least one sequence of parts.</param>
    public static Re2Node OfGroup(List<List<Re2Node>> alternatives)
    {
        var parts = alternatives.SelectMany(sequence => sequence).ToList();
        var size = parts.Sum(part => part.Size) + alternatives.Count - 1;
        return new(Math.Max(size, 1), Compile)
        {
            Copies = parts.Select(part => part.Copies).DefaultIfEmpty(1).Max(),
            Depth = parts.Select(part => part.Depth).DefaultIfEmpty().Max() + 1,
        };

        Re2State Compile(Re2State next) => alternatives
            .Select(sequence => CompileSequence(sequence, next))
            .Aggregate((one, other) => new Re2State { Next = one, Alternative = other });
    }

    /// <param name="min">The least count.</param>
    /// <param name="max">The largest count; null for any.</param>
    public Re2Node Repeat(int min, int? max)
    {
        var copies = Math.Max(max ?? min, 1);
        var size = copies == 1 ? Size + 1 : Size * copies;
        return new(size, next => CompileRepetition(min, max, next))
        {
            Copies = Copies * copies,
            Depth = Depth + 1,
        };
    }

    private static Re2State CompileSequence(IEnumerable<Re2Node> sequence, Re2State next) =>
        sequence.Reverse().Aggregate(next, (after, part) => part.Compile(after));

    private Re2State CompileRepetition(int min, int? max, Re2State next)
    {
        if (max is null)
        {
            // The regex loop also serves as the last required repetition, or the automaton would
            // double in size with each nested loop.
            var loop = new Re2State { Next = next };
            loop.Alternative = Compile(loop);
            return min == 0
                ? loop
                : CompileSequence(Enumerable.Repeat(this, min - 1), loop.Alternative);
        }

        var optional = next;
        for (var count = min; count < max; count++)
        {
            optional = new Re2State { Next = next, Alternative = Compile(optional) };
        }

        return CompileSequence(Enumerable.Repeat(this, min), optional);
    }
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

    /// <summary>The number of the regex matching step that last visited this automaton
    /// state.</summary>
    public long LastStep { get; set; }
}
