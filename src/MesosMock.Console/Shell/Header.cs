namespace MesosMock.Console.Shell;

/// <summary>The lines around the panes: the cluster, the tabs, the last action, and the most
/// important keys.</summary>
internal sealed class Header(ConsoleApp app, Action<TextLine> figures)
{
    // The shortest titles that still differ.
    private const int TitleShort = 3;
    private const int TitleMin = 2;

    // Where each tab and each key ends, and what a click on it does.
    private readonly List<(int End, Action Click)> _tabs = [];
    private readonly List<(int End, Action Click)> _keys = [];
    private int _undoStart = int.MaxValue;

    public bool WriteFacts(TextLine line) => StatusLine.Write(app, line);

    public bool WriteTabs(TextLine line)
    {
        var panes = app.Deck.Panes;
        var all = panes.Sum(pane => pane.Title.Length);
        var isWide = all + (4 * panes.Count) <= line.Room;
        var length = all + (2 * panes.Count) < line.Room ? int.MaxValue
            : ((TitleShort + 2) * panes.Count) < line.Room ? TitleShort : TitleMin;
        _tabs.Clear();
        var isAfter = false;
        foreach (var pane in panes)
        {
            var isShown = pane == app.Pane;
            var title = pane.Title[..Math.Min(length, pane.Title.Length)];

            // In narrow terminals, the closing bracket replaces the next tab's space.
            _ = line.Add(Tone.Key, isShown ? "[" : isAfter ? "]" : " ").Add(pane.Number)
                .Add(isWide ? " " : "").Add(isShown ? Tone.Title : Tone.Dim, title);
            isAfter = isShown && !isWide;
            _ = isWide ? line.Add(Tone.Key, isShown ? "]" : " ") : line;
            _tabs.Add((line.Span.Length, () => app.Show(pane)));
        }

        _ = isAfter ? line.Add(Tone.Key, "]") : line;
        return true;
    }

    public void ClickTab(int x) => _tabs.Find(tab => x < tab.End).Click?.Invoke();

    /// <summary>Writes the keys that fit, with the help at the end.</summary>
    public bool WriteKeys(TextLine line)
    {
        _keys.Clear();
        if (app.Context.Dialog is not null)
        {
            WriteKey("Esc", "close", () => app.Press("Esc"), line);
            return true;
        }

        var (map, all) = (app.Context.Keys, app.Bindings);
        var shown = all.Where(binding => binding.Word.Length > 0 && binding.Applies())
            .Select(binding => (Binding: binding, Key: map.KeysOf(binding, all).FirstOrDefault("")))
            .Where(hint => hint.Key.Length > 0)
            .ToLookup(hint => hint.Binding.Name == GlobalKeys.Help);
        var end = line.Room - shown[true].Sum(hint => WidthOf(hint.Key, hint.Binding.Word));
        foreach (var (binding, key) in shown[false].Concat(shown[true]))
        {
            if (binding.Name == GlobalKeys.Help
                || line.Span.Length + WidthOf(key, binding.Word) <= end)
            {
                WriteKey(key, binding.Word, () => app.Run(binding.Name), line);
            }
        }

        return true;
    }

    public void ClickKey(int x) => _keys.Find(key => x < key.End).Click?.Invoke();

    public int EchoRows(int width) => app.IsFiltering || app.Context.Note is not { } note ? 1
        : ToneDrawing.Wrap(note.Text, width - 2).Count;

    public bool WriteEcho(int index, TextLine line)
    {
        _undoStart = int.MaxValue;
        var context = app.Context;
        if (app.IsFiltering)
        {
            _ = line.Add(Tone.Key, " /");
        }
        else if (context.Note is { } note && (!note.IsEcho || note.Text.Length > line.Room / 2))
        {
            var lines = ToneDrawing.Wrap(note.Text, line.Room - 2);
            _ = index < lines.Count ? line.Add(' ').Add(note.Tone, lines[index]) : line;
            _undoStart = note.IsEcho && context.HasUndo ? 0 : int.MaxValue;
        }
        else if (index > 0)
        {
            return false;
        }
        else if (app.ShowsFrameTimes)
        {
            figures(line);
        }
        else if (app.Pane.FilterProblem.Length > 0)
        {
            _ = line.Add(' ').Add(Tone.Failed, app.Pane.FilterProblem);
        }
        else if (context.LastAction is { } echo)
        {
            WriteEcho(echo, line);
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

    private static int WidthOf(string key, string word) => $" {key} {word} ".Length;

    private void WriteKey(string key, string word, Action click, TextLine line)
    {
        _ = line.Add(Tone.Text, " ").Add(Tone.Key, key).Add(Tone.Text, " ").Add(word).Add(' ');
        _keys.Add((line.Span.Length, click));
    }

    private void WriteEcho(LastAction echo, TextLine line)
    {
        // The undo text must always be visible.
        var room = line.Room - echo.Undo.Length - 2;
        var roomOfLine = Math.Max(room * 4 / 10, room - echo.Effect.Length - 6);
        _ = line.Add(Tone.Dim, " > ")
            .Add(Tone.Accent, ToneDrawing.Fit(echo.Line, roomOfLine))
            .Add("   ");
        _ = line.Add(Tone.Text, ToneDrawing.Fit(echo.Effect, room - line.Span.Length));
        if (echo.Undo.Length > 0)
        {
            _undoStart = line.Room - echo.Undo.Length - 1;
            _ = line.PadTo(_undoStart).Add(Tone.Key, echo.Undo);
        }
    }
}
