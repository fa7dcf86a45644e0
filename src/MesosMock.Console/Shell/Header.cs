namespace MesosMock.Console.Shell;

/// <summary>The lines around the panes: the cluster, the tabs, the last action, and the most
/// important keys.</summary>
internal sealed class Header(ConsoleApp app, Action<TextLine> figures)
{
    // From this width on, the first line uses whole words.
    private const int WordsWidth = 110;

    // Below this width, the address is left out.
    private const int UrlWidth = 60;

    // The shortest titles that still differ.
    private const int LettersFew = 3;
    private const int LettersMin = 2;

    // Where each tab and each key ends, and what a click on it does.
    private readonly List<(int End, Action Click)> _tabs = [];
    private readonly List<(int End, Action Click)> _keys = [];
    private int _undoStart = int.MaxValue;

    public bool WriteFacts(TextLine line)
    {
        WriteFacts(line, hasSeed: true);
        if (line.Span.Length > line.Room)
        {
            WriteFacts(line.Clear(), hasSeed: false);
        }

        if (app.Context.IsReadOnly && line.Span.Length + 5 < line.Room)
        {
            _ = line.PadTo(line.Room - 5).Add(Tone.Danger, " RO ");
        }

        return true;
    }

    public bool WriteTabs(TextLine line)
    {
        var panes = app.Deck.Panes;
        var all = panes.Sum(pane => pane.Title.Length);
        var isWide = all + (4 * panes.Count) <= line.Room;
        var letters = all + (2 * panes.Count) < line.Room ? int.MaxValue
            : ((LettersFew + 2) * panes.Count) < line.Room ? LettersFew : LettersMin;
        _tabs.Clear();
        var isAfter = false;
        foreach (var pane in panes)
        {
            var isShown = pane == app.Pane;
            var title = pane.Title[..Math.Min(letters, pane.Title.Length)];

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
            WriteKey(Hints.Close, line);
            return true;
        }

        var help = Hints.Everywhere.First(hint => hint.Keys == "?");
        foreach (var hint in app.Pane.Hints.Concat(Hints.Everywhere))
        {
            if (hint.Word.Length > 0 && hint != help
                && line.Span.Length + WidthOf(hint) + WidthOf(help) <= line.Room)
            {
                WriteKey(hint, line);
            }
        }

        WriteKey(help, line);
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
        else if (app.ShowsFigures)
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
            _ = app.Press("u");
        }
    }

    private static int WidthOf(Hint hint) => $" {hint.Keys} {hint.Word}  ".Length;

    private static void WriteLint(LintView lint, TextLine line)
    {
        var label = "  lint";
        foreach (var (severity, count) in lint.From(Severity.Warning).CountBy(one => one.Severity))
        {
            _ = line.Add(FindingText.ToneOf(severity), label).Add(' ')
                .Add(FindingText.SignOf(severity)).AddCount(count);
            label = "";
        }
    }

    private void WriteKey(Hint hint, TextLine line)
    {
        _ = line.Add(Tone.Text, " ").Add(Tone.Key, hint.Keys)
            .Add(Tone.Text, " ").Add(hint.Word).Add("  ");
        _keys.Add((line.Span.Length, () => _ = hint.Key is { } key && app.Press(key)));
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

    private void WriteFacts(TextLine line, bool hasSeed)
    {
        var context = app.Context;
        var isNarrow = line.Room < UrlWidth;
        _ = line.Add(Tone.Title, isNarrow ? " " : " MesosMock  ");
        _ = context.Sources.Url.Length == 0 ? line.Add(Tone.Changing, "starting…")
            : isNarrow || context.Sources.Problem.Length > 0 ? line
            : line.Add(Tone.Accent, context.Sources.Url);
        if (context.Sources.Problem.Length > 0)
        {
            _ = line.Add("  ").Add(Tone.Failed, context.Sources.Problem);
            return;
        }

        if (context.View is not { } view)
        {
            return;
        }

        _ = line.Add(Tone.Dim, "  up ").In(Tone.Text).AddTime(view.Now - view.Master.StartedAt);
        _ = view.Clock.IsPaused ? line.Add(Tone.Changing, "  ‖ paused")
            : view.Clock.Speed is not 1 and var speed
                ? line.Add(Tone.Changing, "  ").Add(speed, "0.###").Add("x")
            : line;
        MasterText.WriteLeader(view, line);
        var armed = view.Faults.Count(fault => fault.State is FaultState.Armed or FaultState.Spent);
        _ = armed > 0 ? line.Add(Tone.Failed, "  faults ").AddCount(armed) : line;
        WriteLint(view.Lint, line);
        _ = hasSeed ? line.Add(Tone.Dim, "  seed ").In(Tone.Text).Add(context.Facts.Seed) : line;

        var (frameworks, agents) = (view.Frameworks.Count, view.Agents.Count);
        var listed = AgentsPane.CountOf(view);
        var isShort = line.Room < WordsWidth;
        _ = line.Add(Tone.Dim, "  ").In(Tone.Text).AddCount(frameworks)
            .Add(Tone.Dim, isShort ? " fw " : frameworks == 1 ? " framework  " : " frameworks  ")
            .In(Tone.Text).AddCount(agents);
        _ = agents < listed ? line.Add('/').AddCount(listed) : line;
        _ = line.Add(Tone.Dim, isShort ? " ag" : listed == 1 ? " agent" : " agents");
    }
}
