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
        if (app.IsFiltering || app.Context.Status.Current is not { } message)
        {
            return 1;
        }

        return ToneDrawing.Wrap(message.Text, width - 2).Count;
    }

    public bool WriteEcho(int index, TextLine line)
    {
        _undoStart = NoUndo;
        if (app.IsFiltering)
        {
            line.Add(Tone.Key, " /");
        }
        else if (app.Context.Status.Current is { } message)
        {
            WriteMessage(message, index, line);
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
        else if (app.Pane is ListPane { ShowsDetail: false } list && app.Deck.Layout.HasPair)
        {
            line.Add(' ').Add(Tone.Dim, list.ShortDetail);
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

    private void WriteKey(string key, string word, Action click, TextLine line)
    {
        var gap = _keys.Count == 0 ? " " : "  ";
        line.Add(Tone.Text, gap).Add(Tone.Key, key).Add(Tone.Text, " ").Add(word);
        _keys.Add((line.Columns + 1, click));
    }

    private void WriteMessage(StatusMessage message, int index, TextLine line)
    {
        var lines = ToneDrawing.Wrap(message.Text, line.Room - 2);
        if (index >= lines.Count)
        {
            return;
        }

        line.Add(' ').Add(message.Tone, lines[index]);
        var isUndoable = message.Action is { } action && !app.Context.IsReadOnly
            && app.Context.View?.NextUndo?.Sequence == action;

        // The key bar has the key, too, so this hint gives way to the answer.
        var undo = $" · press {app.KeyOf(GlobalKeys.Undo)} to undo";
        if (isUndoable && lines.Count > 1)
        {
            // A click anywhere on such an answer undoes its action.
            _undoStart = 0;
        }
        else if (isUndoable && line.Columns + TextColumns.Of(undo) <= line.Room)
        {
            _undoStart = line.Columns;
            line.Add(Tone.Key, undo);
        }
    }
}
