namespace MesosMock.Console.Commands;

/// <summary>What a talk adds to the screen: a line for the audience above the panes, and one for
/// the speaker below them.</summary>
internal sealed class TalkLines(ConsoleApp app, Func<string, int, IReadOnlyList<string>> wrap)
{
    private const int CaptionRowsMax = 3;

    // The line for the audience may take one of so many rows.
    private const int RowsPerCaptionRow = 10;

    // More than the rows of any terminal show. Each frame wraps and measures the text.
    private const int ShownLengthMax = 2000;

    private (int Width, int Rows) _longest;

    private Talk Talk => app.Talk;

    public int NextRows => Talk.Script is null ? 0 : 1;

    /// <summary>The rows of the script's longest line, so that no step moves the panes.</summary>
    public int CountCaptionRows(int width, int height)
    {
        if (Talk.Script is not { } script)
        {
            return 0;
        }

        if (_longest.Width != width)
        {
            var said = script.Steps.Select(step => step.Say).OfType<string>();
            _longest = (width, said.Select(text => Wrap(text, width).Count).Append(0).Max());
        }

        return Math.Min(_longest.Rows, Math.Min(height / RowsPerCaptionRow, CaptionRowsMax));
    }

    public bool WriteCaption(int row, int rows, TextLine line)
    {
        // The last row takes all the rest, and so ends with an ellipsis if that is too long.
        var rest = Wrap(Talk.Caption, line.Room).Skip(row);
        var text = string.Join(' ', row < rows - 1 ? rest.Take(1) : rest);
        var margin = Math.Max(0, line.Room - TextColumns.Of(text)) / 2;
        line.In(Tone.Selected).PadTo(margin).Add(text).PadTo(line.Room);
        return true;
    }

    public bool WriteNext(TextLine line)
    {
        var context = app.Context;
        if (Talk is not { Script.Steps.Count: var count, Next: { } step })
        {
            line.Add(Tone.Text, " That was the last step. ")
                .Add(context.Hints.Offer((ResetKeys.Name, "to start over")));
            return true;
        }

        var place = $"{Talk.Played + 1} of {count}";

        // In a dialog and in a filter, the key has another meaning.
        var keys = app.KeyOf(Talk.KeyName);
        keys = context.Dialog is null && !app.IsFiltering ? keys : $"Esc {keys}";
        if (Talk.Wait is { } wait and not TalkWait.Cluster)
        {
            line.Add(Tone.Changing, $" {ThemeMarks.Changing} Step {place} waits {Describe(wait)}")
                .Add(Tone.Text, ", or for ").Add(Tone.Key, keys).Add(Tone.Text, ": ");
        }
        else
        {
            line.Add(Tone.Text, " Press ").Add(Tone.Key, keys)
                .Add(Tone.Text, $" for step {place}: ");
        }

        line.Add(Tone.Accent, Describe(step));
        return true;
    }

    private static string Describe(TalkWait wait) => wait switch
    {
        TalkWait.Restart => "for the demo's restart",
        TalkWait.Verdict => "for the verdict",
        _ => "for a steady framework",
    };

    private string Describe(TalkStep step)
    {
        if (step.Actions is not [])
        {
            var titles = step.Actions.Select(action => OneLine(action.Title));
            return ShortId.Words(OneLine(string.Join("; ", titles)));
        }

        if (step.Bug is { } name)
        {
            return app.Context.Sources.Demo?.Bugs.FirstOrDefault(bug => bug.Name == name) is { } bug
                ? $"plant a bug: it {bug.Text}"
                : "remove the bug";
        }

        if (step.Pane is { } pane)
        {
            var shown = app.Deck.Panes.First(one => one.IsCalled(TalkStep.NameOfPane(pane)));
            return $"show the {shown.Title} pane";
        }

        return step.Say is "" ? "clear the line at the top" : $"say \"{OneLine(step.Say ?? "")}\"";
    }

    private IReadOnlyList<string> Wrap(string text, int width) => wrap(OneLine(text), width - 2);

    private static string OneLine(string text) =>
        SafeText.Of(TextLengths.Clip(text, ShownLengthMax).ReplaceLineEndings(" ").Trim());
}
