namespace MesosMock.Console.Shell;

/// <summary>The lines around the panes: the cluster, the tabs, the last action, and the most
/// important keys.</summary>
internal sealed class Header(ConsoleApp app, Action<TextLine> writeFrameTimes)
{
    // The shortest titles that still differ.
    private const int TitleShort = 3;
    private const int TitleMin = 2;

    // The columns of a tab besides its title: "[1 Board]" or " 1Board".
    private const int WideTabExtra = 4;
    private const int NarrowTabExtra = 2;

    // No click reaches this column, so none undoes an action.
    private const int NoUndo = int.MaxValue;

    // Where each tab and each key ends, and what a click on it does.
    private readonly List<(int End, Action Click)> _tabs = [];
    private readonly List<(int End, Action Click)> _keys = [];
    private int _undoStart = NoUndo;

    public bool WriteFacts(TextLine line) => StatusLine.Write(app, line);

    public bool WriteTabs(TextLine line)
    {
        var panes = app.Deck.Tabs;
        var titlesWidth = panes.Sum(pane => pane.Title.Length);
        var isWide = titlesWidth + (WideTabExtra * panes.Count) <= line.Room;
        var lengthMax = TitleLengthMax(titlesWidth, panes.Count, line.Room);
        var shortTitlesWidth = panes.Sum(pane => pane.ShortTitle.Length);
        var fitsShortTitles = shortTitlesWidth + (NarrowTabExtra * panes.Count) < line.Room;
        _tabs.Clear();
        var isBracketOpen = false;
        foreach (var pane in panes)
        {
            var isShown = pane == app.Pane;
            var title = pane.Title[..Math.Min(lengthMax, pane.Title.Length)];
            if (title != pane.Title && fitsShortTitles)
            {
                title = pane.ShortTitle;
            }

            var tone = isShown ? Tone.Title : Tone.Dim;

            // In narrow terminals, the closing bracket replaces the next tab's space.
            var separator = isBracketOpen ? "]" : " ";
            line.Add(Tone.Key, isShown ? "[" : separator).Add(pane.Number);
            if (isWide)
            {
                line.Add(' ').Add(tone, title).Add(Tone.Key, isShown ? "]" : " ");
            }
            else
            {
                line.Add(tone, title);
                isBracketOpen = isShown;
            }

            _tabs.Add((line.Span.Length, () => app.Show(pane)));
        }

        if (isBracketOpen)
        {
            line.Add(Tone.Key, "]");
        }

        return true;
    }

    public void ClickTab(int x) => ClickAt(x, _tabs);

    /// <summary>Writes the keys that fit, with the help at the end.</summary>
    public bool WriteKeys(TextLine line)
    {
        _keys.Clear();
        if (app.Context.Dialog is not null)
        {
            WriteKey("Esc", "close", () => app.Press("Esc"), line);
            return true;
        }

        var map = app.Context.Keys;
        var all = app.Bindings;
        var shown = all.Where(binding => binding.Word.Length > 0 && binding.Applies())
            .Select(binding => (Binding: binding, Key: map.KeysOf(binding, all).FirstOrDefault("")))
            .Where(hint => hint.Key.Length > 0)
            .ToList();
        var help = shown.FindAll(hint => hint.Binding.Name == GlobalKeys.Help);
        var others = shown.FindAll(hint => hint.Binding.Name != GlobalKeys.Help);
        var end = line.Room - help.Sum(hint => WidthOf(hint.Key, hint.Binding.Word));
        foreach (var (binding, key) in others)
        {
            if (line.Span.Length + WidthOf(key, binding.Word) <= end)
            {
                WriteKey(key, binding.Word, () => app.Run(binding.Name), line);
            }
        }

        foreach (var (binding, key) in help)
        {
            WriteKey(key, binding.Word, () => app.Run(binding.Name), line);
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
                // A click anywhere on the note undoes the action.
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

    private static int TitleLengthMax(int titlesWidth, int tabs, int room)
    {
        var roomForTitles = room - (NarrowTabExtra * tabs);
        if (titlesWidth < roomForTitles)
        {
            return int.MaxValue;
        }

        return TitleShort * tabs < roomForTitles ? TitleShort : TitleMin;
    }

    /// <summary>A short echo is left to the line of the last action.</summary>
    private static bool NeedsOwnLine(Toast note, int room) =>
        !note.IsEcho || note.Text.Length > room / 2;

    private static int WidthOf(string key, string word) => $" {key} {word} ".Length;

    private void WriteKey(string key, string word, Action click, TextLine line)
    {
        line.Add(Tone.Text, " ").Add(Tone.Key, key).Add(Tone.Text, " ").Add(word).Add(' ');
        _keys.Add((line.Span.Length, click));
    }

    private void WriteLastAction(LastAction echo, TextLine line)
    {
        const int SeparatorsWidth = 6;

        // The undo text must always be visible.
        var room = line.Room - echo.Undo.Length - 2;
        var roomOfLineMin = room * 4 / 10;
        var roomBesideEffect = room - echo.Effect.Length - SeparatorsWidth;
        var roomOfLine = Math.Max(roomOfLineMin, roomBesideEffect);
        line.Add(Tone.Dim, " > ")
            .Add(Tone.Accent, ToneDrawing.Fit(echo.Line, roomOfLine))
            .Add("   ");
        line.Add(Tone.Text, ToneDrawing.Fit(echo.Effect, room - line.Span.Length));
        if (echo.Undo.Length > 0)
        {
            _undoStart = line.Room - echo.Undo.Length - 1;
            line.PadTo(_undoStart).Add(Tone.Key, echo.Undo);
        }
    }
}
