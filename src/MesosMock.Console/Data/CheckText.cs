namespace MesosMock.Console.Data;

/// <summary>Formats <c>grade</c> checks as coloured text, with the verdict names that <c>grade</c>
/// uses.</summary>
internal static class CheckText
{
    public const string Survived = "the framework has survived it";

    // The inside of a panel in a terminal of 80 columns.
    private const int LineWidth = 76;

    private const string More = " (more in W)";
    private const string ShortMore = " (see W)";

    public static Tone ToneOf(CheckState state) => state switch
    {
        CheckState.Pass => Tone.Running,
        CheckState.Fail => Tone.Failed,
        CheckState.Weak => Tone.Lost,
        CheckState.Learning or CheckState.Playing => Tone.Changing,
        CheckState.Unclear => Tone.Unreachable,
        _ => Tone.Away,
    };

    public static string SignOf(CheckState state) => state switch
    {
        CheckState.Pass => "✓",
        CheckState.Fail => "✖",
        CheckState.Weak => "!",
        CheckState.Learning or CheckState.Playing => "◐",
        CheckState.Unclear => "?",
        _ => "◌",
    };

    public static string WordOf(CheckState state) =>
        state == CheckState.NotApplicable ? "n/a" : state.ToString().ToLowerInvariant();

    /// <summary>What the check does now, or the explanation of its verdict.</summary>
    public static string SentenceOf(CheckRun run) => run.State switch
    {
        _ when run.Note is { } note => note,
        CheckState.Learning =>
            $"it waits until {run.Framework} is steady, about 10 s; then the failure comes",
        CheckState.Playing => run.Entry.Description,
        _ => run.Sentence,
    };

    public static string TextOf(CheckRun run) =>
        $"{SignOf(run.State)} {NameOf(run.Entry)}, {WordOf(run.State)}: {SentenceOf(run)}";

    public static string NameOf(CheckEntry check) =>
        check.Id is CheckEntry.ReplayId or CheckEntry.ScenarioId ? check.Id : $"check {check.Id}";

    /// <summary>The last line of the check's story.</summary>
    public static ToneText LineOf(CheckRun run) =>
        ToneText.Of(ToneOf(run.State), $"  {TextOf(run)}");

    /// <summary>The check's verdict in one line. A pass needs no reason.</summary>
    public static ToneText VerdictOf(CheckRun run)
    {
        var isPass = run.State == CheckState.Pass;
        var reason = isPass ? Survived : SentenceOf(run);
        return FitLine(run.State, $"{NameOf(run.Entry)}, {WordOf(run.State)}: {reason}", isPass);
    }

    /// <summary>The line of a verdict, with its sign, cut to fit a panel.</summary>
    /// <param name="state">Gives the sign and the colour.</param>
    /// <param name="text">The verdict's word and its reason.</param>
    /// <param name="hasMore">Whether the page of stories has more to say.</param>
    /// <param name="tail">Follows the text, and is never cut.</param>
    public static ToneText FitLine(CheckState state, string text, bool hasMore, string tail = "")
    {
        var line = $"  {SignOf(state)} {ShortNames.Of(text)}";
        var room = LineWidth - tail.Length;
        var more = line.Length + More.Length <= room ? More : ShortMore;
        if (line.Length + (hasMore ? more.Length : 0) > room)
        {
            var kept = string.Concat(line.EnumerateRunes().Take(room - ShortMore.Length - 1));
            line = $"{kept.TrimEnd()}…";
            hasMore = true;
        }

        return new TextLine().Add(ToneOf(state), line + tail).Add(Tone.Dim, hasMore ? more : "")
            .Finish();
    }
}
