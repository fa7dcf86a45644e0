namespace MesosMock.Tests.Stories;

/// <summary>Counts what exports say with and without their bug. A result is wrong if it is red
/// without the bug, or a plain pass with it. An unclear result is not wrong, but must stay rare.
/// </summary>
internal sealed class LawTally
{
    private readonly List<Play> _plays = [];

    private enum Kind
    {
        Right,

        /// <summary>Weak with the bug, or a pass that says what it has not verified.</summary>
        Warned,
        Unclear,
        Wrong,
    }

    public int Count => _plays.Count;

    /// <param name="withBug">The result of the unchanged framework.</param>
    /// <param name="mended">The result of the mended one.</param>
    /// <param name="about">Names the story, for a wrong result.</param>
    public void Add(ScenarioResult withBug, ScenarioResult mended, string about)
    {
        var ofBug = withBug.Verdict switch
        {
            Verdict.Fail => Kind.Right,
            Verdict.Weak => Kind.Warned,
            Verdict.Pass => withBug.Unverified is [] ? Kind.Wrong : Kind.Warned,
            _ => Kind.Unclear,
        };
        var ofMended = mended.Verdict switch
        {
            Verdict.Pass or Verdict.Weak => Kind.Right,
            Verdict.Fail => Kind.Wrong,
            _ => Kind.Unclear,
        };
        _plays.Add(PlayOf(withBug, ofBug, $"with the bug, {about}"));
        _plays.Add(PlayOf(mended, ofMended, $"mended, {about}"));
    }

    /// <summary>Asserts that no result is wrong, and that enough of them are right.</summary>
    /// <param name="rightMin">The least share of right results, from 0 to 1.</param>
    public void AssertLaw(double rightMin)
    {
        var right = _plays.Count(play => play.Kind == Kind.Right);
        var holds = _plays.TrueForAll(play => play.Kind != Kind.Wrong) && right >= rightMin * Count;
        var others = _plays.Where(play => play.Kind != Kind.Right)
            .OrderByDescending(play => play.Kind)
            .Select(play => $"{play.Kind}: {play.Sentence}; {play.About}");
        Assert.True(holds && Count > 0, string.Join('\n', others.Prepend($"{this}")));
    }

    /// <summary>The results at the first attempt with the causes of unclear ones, and the final
    /// results.</summary>
    public override string ToString()
    {
        var first = _plays.Select(play => play.FirstMiss is null ? play.Kind : Kind.Unclear);
        var causes = _plays.Where(play => play.FirstMiss is not null || play.Kind == Kind.Unclear)
            .CountBy(play => play.FirstMiss ?? play.Sentence)
            .Select(cause => $"\n  {cause.Value} {cause.Key}");
        return $"{Count} plays; first attempt: {Describe(first)}; "
            + $"final: {Describe(_plays.Select(play => play.Kind))}{string.Concat(causes)}";
    }

    private static string Describe(IEnumerable<Kind> kinds) => string.Join(
        ", ", Enum.GetValues<Kind>().Select(kind => $"{kinds.Count(one => one == kind)} {kind}"));

    private static Play PlayOf(ScenarioResult result, Kind kind, string about) => new(
        kind,
        result.Scenario.Attempts.Misses is [var first, ..] ? first.Difference : null,
        LiveReplay.Conclude(result).Sentence,
        about);

    private sealed record Play(Kind Kind, string? FirstMiss, string Sentence, string About);
}
