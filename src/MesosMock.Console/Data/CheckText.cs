namespace MesosMock.Console.Data;

/// <summary>Formats <c>grade</c> checks as coloured text, with the verdict names that <c>grade</c>
/// uses.</summary>
internal static class CheckText
{
    public const string Survived = "the framework has survived it";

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
        CheckState.Fail => ThemeMarks.Failed,
        CheckState.Weak => ThemeMarks.Lost,
        CheckState.Learning or CheckState.Playing => ThemeMarks.Changing,
        CheckState.Unclear => ThemeMarks.Unreachable,
        _ => ThemeMarks.Away,
    };

    public static string WordOf(CheckState state) =>
        state == CheckState.NotApplicable ? "n/a" : state.ToString().ToLowerInvariant();

    /// <summary>A replay has nothing to learn before its failure; it only waits.</summary>
    public static string WordOf(CheckRun run) =>
        run is { State: CheckState.Learning, Entry.IsReplay: true } ? "waiting" : WordOf(run.State);

    /// <summary>What the check does now, or the explanation of its verdict.</summary>
    public static string SentenceOf(CheckRun run) => run.State switch
    {
        _ when run.Note is { } note => note,
        CheckState.Learning when run.Entry.IsReplay =>
            $"it waits until {run.Framework} is as far as in the story; then the failure comes",
        CheckState.Learning =>
            $"it waits until {run.Framework} is steady, about 10 s; then the failure comes",
        CheckState.Playing => run.Entry.Description,
        _ => run.Sentence,
    };

    public static string TextOf(CheckRun run) =>
        $"{SignOf(run.State)} {NameOf(run.Entry)}, {WordOf(run)}: {SentenceOf(run)}";

    public static string NameOf(CheckEntry check) =>
        check.Id is CheckEntry.ReplayId or CheckEntry.ScenarioId ? check.Id : $"check {check.Id}";

    /// <summary>The last line of the check's story.</summary>
    public static ToneText LineOf(CheckRun run) =>
        ToneText.Of(ToneOf(run.State), $"  {TextOf(run)}");

    /// <summary>The check's verdict in one line. A passed replay or scenario has a summary of its
    /// own only if it must explain the account of jobs, or its attempts.</summary>
    public static VerdictLine VerdictOf(CheckRun run)
    {
        var reason = run.IsOver ? run.Summary : SentenceOf(run);
        if (run.State == CheckState.Pass)
        {
            // A replay or a scenario that has verified everything has only its name as a sentence.
            var name = StorySteps.Keep(run.Entry.Description);
            var plain = run.Entry.Id == CheckEntry.ScenarioId ? name : Survived;
            reason = FindReasonOfPass(run) ?? plain;
        }

        var text = $"{NameOf(run.Entry)}, {WordOf(run)}: {reason}";
        return new(run.State, text);
    }

    /// <returns>Null if a passed run has nothing to explain.</returns>
    public static string? FindReasonOfPass(CheckRun run) =>
        run.Entry.Id is CheckEntry.ReplayId or CheckEntry.ScenarioId ? run.OwnSummary : null;
}
