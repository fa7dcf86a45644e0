namespace MesosMock.Simulation.Master;

/// <summary>Counts the instructions of a regular expression as RE2::ProgramSize does. In doubt it
/// counts too few, so that the mock refuses no pattern that a master takes.</summary>
internal static class Re2ProgramSize
{
    // The instructions "fail" and "match", which every program has.
    private const int FrameSize = 2;

    // The loop that looks for the start of a match.
    private const int SearchSize = 2;

    // The jumps are counted in the automaton, which is not built for a pattern that is this many
    // times too large without them.
    private const int ExcessMax = 10;

    public static long Of(Re2Node pattern, int sizeMax)
    {
        var size = FrameSize + pattern.Size + SearchSize - CountSavedByAnchors(pattern);
        var states = Math.Max(size, pattern.Branches);
        return states > (long)sizeMax * ExcessMax ? states : size + CountJumps(pattern);
    }

    /// <summary>RE2 compiles neither the anchors around a pattern (re2/compile.cc, IsAnchorStart),
    /// nor the plain text after a first anchor (re2/regexp.cc, RequiredPrefix). It needs no search
    /// after an anchor, unless it has taken such a text away.</summary>
    private static long CountSavedByAnchors(Re2Node pattern)
    {
        var atEnd = HasAnchor(pattern, Re2AnchorKind.TextEnd) ? 1 : 0;
        if (!HasAnchor(pattern, Re2AnchorKind.TextStart))
        {
            return atEnd;
        }

        var parts = Re2Sequence.PartsOf(pattern);
        var anchors = parts.TakeWhile(part => part is Re2Anchor { Kind: Re2AnchorKind.TextStart });
        var anchorCount = anchors.Count();
        var text = parts.Skip(anchorCount)
            .TakeWhile(part => part is Re2Characters { IsLiteral: true })
            .ToList();
        var saved = anchorCount + text.Sum(part => part.Size);
        var rest = parts.ElementAtOrDefault(anchorCount + text.Count);
        if (rest is not null && HasAnchor(rest, Re2AnchorKind.TextStart))
        {
            saved += 1 + SearchSize;
        }

        return atEnd + Math.Max(saved, 1 + SearchSize);
    }

    private static bool HasAnchor(Re2Node node, Re2AnchorKind kind) => node switch
    {
        Re2Anchor anchor => anchor.Kind == kind,
        Re2Capture capture => HasAnchor(capture.Inner, kind),
        Re2Repetition { Min: > 0 } repetition => HasAnchor(repetition.Inner, kind),
        Re2Sequence { Parts: [var first, .., var last] } =>
            HasAnchor(kind == Re2AnchorKind.TextStart ? first : last, kind),
        _ => false,
    };

    /// <summary>RE2 makes a list of what can follow each instruction. A list jumps to what another
    /// list has already (re2/prog.cc, Prog::Flatten).</summary>
    private static long CountJumps(Re2Node pattern)
    {
        var heads = FindHeads(pattern.Compile(new Re2State()));
        var listed = heads.ToHashSet();
        long jumps = 0;
        foreach (var head in heads)
        {
            HashSet<Re2State> reached = [head];
            Stack<Re2State> open = new([head]);
            while (open.TryPop(out var state))
            {
                foreach (var branch in BranchesOf(state).Where(reached.Add))
                {
                    if (listed.Add(branch))
                    {
                        open.Push(branch);
                    }
                    else
                    {
                        jumps++;
                    }
                }
            }
        }

        return jumps;
    }

    /// <summary>The states at which lists begin: the start, and each one after an
    /// instruction.</summary>
    private static List<Re2State> FindHeads(Re2State start)
    {
        List<Re2State> heads = [start];
        HashSet<Re2State> reached = [start];
        Stack<Re2State> open = new([start]);
        while (open.TryPop(out var state))
        {
            var successors = BranchesOf(state);
            if (state is { Size: > 0, Next: { } next })
            {
                heads.Add(next);
                successors = [next];
            }

            foreach (var successor in successors.Where(reached.Add))
            {
                open.Push(successor);
            }
        }

        return [.. heads.Distinct()];
    }

    private static Re2State[] BranchesOf(Re2State state) =>
        state is { Next: { } next, Alternative: { } alternative } ? [next, alternative] : [];
}
