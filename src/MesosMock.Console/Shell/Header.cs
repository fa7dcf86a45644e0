namespace MesosMock.Console.Shell;

/// <summary>The screen lines around the panes: the cluster's status, the tabs, the last action, and
/// the key bar.</summary>
internal sealed class Header(ConsoleApp app, Action<TextLine> writeFrameTimes)
{
    // A screen column that no click can reach, used while there is no undo to click.
    private const int NoUndo = int.MaxValue;

    // The screen column where each tab and each key hint ends, and what a click on it does.
    private readonly List<(int End, Action Click)> _tabs = [];
    private readonly List<(int End, Action Click)> _keys = [];
    private int _undoStart = NoUndo;

    public bool WriteTabs(TextLine line)
    {
        _tabs.Clear();
        var row = TabRow.Fit(app.Deck, line.Room - 1);
        foreach (var pane in row.Shown)
        {
            var isFocused = pane == app.Pane;
            line.Add(Tone.Key, _tabs.Count > 0 ? row.Gap : " ").Add(isFocused ? "[" : "")
                .Add(TabRow.KeyOf(pane)).Add(isFocused ? Tone.Title : Tone.Dim, $" {pane.Title}")
                .Add(Tone.Key, isFocused ? "]" : "");
            _tabs.Add((line.Columns, () => app.Show(pane)));
        }

        if (row.Folded is [var first, ..])
        {
            // Each click goes on to the next of the folded panes.
            var later = app.Deck.Tabs.SkipWhile(pane => pane != app.Pane);
            var next = later.FirstOrDefault(row.Folded.Contains, first);
            line.Add(Tone.Dim, row.Gap).Add(row.FoldedLabel);
            _tabs.Add((line.Columns, () => app.Show(next)));
        }

        return true;
    }

    public void ClickTab(int x) => ClickAt(x, _tabs);

    public bool WriteKeys(TextLine line)
    {
        _keys.Clear();
        if (app.Context.Dialog is not null)
        {
            WriteKey("Esc", "close", () => app.Press("Esc"), line);
            return true;
        }

        foreach (var key in KeyBar.Choose(app, line.Room))
        {
            WriteKey(key.Key, key.Label, () => app.Run(key.Name), line);
        }

        return true;
    }

    public void ClickKey(int x) => ClickAt(x, _keys);

    public int EchoRows(int width)
    {
        if (app.IsFiltering || app.Context.Note is not { } note)
        {
            return 1;
        }

        return ToneDrawing.Wrap(note.Text, width - 2).Count;
    }

    public bool WriteEcho(int index, TextLine line)
    {
        _undoStart = NoUndo;
        var context = app.Context;
        if (app.IsFiltering)
        {
            line.Add(Tone.Key, " /");
        }
        else if (context.Note is { } note && NeedsOwnLine(note, line.Room))
        {
            var lines = ToneDrawing.Wrap(note.Text, line.Room - 2);
            if (index < lines.Count)
            {
                line.Add(' ').Add(note.Tone, lines[index]);
            }

            if (note.IsEcho && context.HasUndo)
            {
                // A click anywhere on the header's note about the last action undoes that action.
                _undoStart = 0;
            }
        }
        else if (index > 0)
        {
            return false;
        }
        else if (app.ShowsFrameTimes)
        {
            writeFrameTimes(line);
        }
        else if (app.Pane.FilterProblem.Length > 0)
        {
            line.Add(' ').Add(Tone.Failed, app.Pane.FilterProblem);
        }
        else if (context.LastAction is { } echo)
        {
            WriteLastAction(echo, line);
        }

        return true;
    }

    public void ClickEcho(int x)
    {
        if (x >= _undoStart)
        {
            app.Run(GlobalKeys.Undo);
        }
    }

    private static void ClickAt(int x, List<(int End, Action Click)> targets)
    {
        var index = targets.FindIndex(target => x < target.End);
        if (index >= 0)
        {
            targets[index].Click();
        }
    }

    /// <summary>A notification that only repeats the last action's result needs lines of its own
    /// only if that does not fit.</summary>
    private static bool NeedsOwnLine(Toast note, int room) =>
        !note.IsEcho || TextColumns.Of(note.Text) > room - 2;

    private void WriteKey(string key, string word, Action click, TextLine line)
    {
        var gap = _keys.Count == 0 ? " " : "  ";
        line.Add(Tone.Text, gap).Add(Tone.Key, key).Add(Tone.Text, " ").Add(word);
        _keys.Add((line.Columns + 1, click));
    }

    private void WriteLastAction(LastAction echo, TextLine line)
    {
        line.Add(echo.IsRefused ? Tone.Failed : Tone.Text, $" {echo.Effect}");

        // The key bar has the key, too, so this hint gives way to the effect.
        var undo = $" · {echo.Undo}";
        if (echo.Undo.Length > 0 && line.Columns + TextColumns.Of(undo) <= line.Room)
        {
            _undoStart = line.Columns;
            line.Add(Tone.Key, undo);
        }
    }
}
