namespace MesosMock.Console.Shell;

/// <summary>The screen lines around the panes: the cluster's status, the tabs, the last action, and
/// the key bar.</summary>
internal sealed class Header(ConsoleApp app, Action<TextLine> writeFrameTimes)
{
    // The shortest length at which the tab titles still differ.
    private const int TitleShort = 3;
    private const int TitleMin = 2;

    // The tab styles, from widest to narrowest.
    private static readonly TabStyle[] TabStyles =
    [
        new(pane => $" {pane.Title}", Margin: " "),
        new(pane => $" {pane.Title}"),
        new(pane => pane.Title),
        new(pane => pane.ShortTitle),
        new(pane => pane.Title[..TitleShort]),
        new(pane => pane.Title[..TitleMin]),
        new(_ => ""),
    ];

    // A screen column that no click can reach, used while there is no undo to click.
    private const int NoUndo = int.MaxValue;

    // The screen column where each tab and each key hint ends, and what a click on it does.
    private readonly List<(int End, Action Click)> _tabs = [];
    private readonly List<(int End, Action Click)> _keys = [];
    private int _undoStart = NoUndo;

    public bool WriteTabs(TextLine line)
    {
        foreach (var style in TabStyles)
        {
            WriteTabs(style, line.Clear());
            if (line.Columns <= line.Room)
            {
                break;
            }
        }

        return true;
    }

    public void ClickTab(int x) => ClickAt(x, _tabs);

    /// <summary>Writes the key hints that fit into the key bar, with the help at the end.</summary>
    public bool WriteKeys(TextLine line)
    {
        _keys.Clear();
        if (app.Context.Dialog is not null)
        {
            WriteKey("Esc", "close", () => app.Press("Esc"), line);
            return true;
        }

        foreach (var hint in ChooseKeys(line.Room).OrderBy(hint => hint.IsHelp))
        {
            WriteKey(hint.Key, hint.Word, () => app.Run(hint.Binding.Name), line);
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

    private void WriteTabs(TabStyle style, TextLine line)
    {
        _tabs.Clear();
        foreach (var pane in app.Deck.Tabs)
        {
            if (_tabs.Count > 0 && style.Margin.Length == 0)
            {
                line.Add(' ');
            }

            var key = pane.FindOwnKey() ?? "·";
            var title = style.TitleOf(pane);
            if (pane == app.Pane)
            {
                line.Add(Tone.Key, "[").Add(key)
                    .Add(Tone.Title, title.Length > 0 ? title : $" {pane.Title}")
                    .Add(Tone.Key, "]");
            }
            else
            {
                line.Add(Tone.Key, style.Margin).Add(key)
                    .Add(Tone.Dim, title).Add(Tone.Key, style.Margin);
            }

            _tabs.Add((line.Columns, () => app.Show(pane)));
        }
    }

    /// <summary>The key hints that fit into the key bar, in the order of their bindings.</summary>
    private List<KeyHint> ChooseKeys(int width)
    {
        var map = app.Context.Keys;
        var all = app.Bindings;
        var hints = all.Where(binding => (binding.FindWord() ?? binding.Word).Length > 0)
            .Where(binding => binding.Applies())
            .Select(binding => new KeyHint(binding, map.KeysOf(binding, all).FirstOrDefault("")))
            .Where(hint => hint.Key.Length > 0)
            .ToList();
        var mostUsefulFirst = hints.OrderByDescending(hint => hint.IsHelp)
            .ThenBy(hint => app.Context.Everywhere.Contains(hint.Binding))
            .ThenBy(hint => hint.Binding.FindRank())
            .ToArray();

        // The last key hint needs no space after it.
        var room = width + 1;
        foreach (var hint in mostUsefulFirst)
        {
            var needed = TextColumns.Of($" {hint.Key} {hint.Word} ");
            if (needed <= room)
            {
                room -= needed;
            }
            else
            {
                hints.Remove(hint);
            }
        }

        return hints;
    }

    /// <summary>A short notification that only repeats the last action's result needs no screen
    /// line of its own.</summary>
    private static bool NeedsOwnLine(Toast note, int room) =>
        !note.IsEcho || TextColumns.Of(note.Text) > room / 2;

    private void WriteKey(string key, string word, Action click, TextLine line)
    {
        var gap = _keys.Count == 0 ? " " : "  ";
        line.Add(Tone.Text, gap).Add(Tone.Key, key).Add(Tone.Text, " ").Add(word);
        _keys.Add((line.Columns + 1, click));
    }

    private void WriteLastAction(LastAction echo, TextLine line)
    {
        const int SeparatorsWidth = 6;

        // The undo text must always be visible.
        var room = line.Room - TextColumns.Of(echo.Undo) - 2;
        var roomOfLineMin = room * 4 / 10;
        var roomBesideEffect = room - TextColumns.Of(echo.Effect) - SeparatorsWidth;
        var roomOfLine = Math.Max(roomOfLineMin, roomBesideEffect);
        line.Add(Tone.Dim, " > ")
            .Add(Tone.Accent, TextColumns.Fit(echo.Line, roomOfLine))
            .Add("   ");
        line.Add(Tone.Text, TextColumns.Fit(echo.Effect, room - line.Columns));
        if (echo.Undo.Length > 0)
        {
            _undoStart = line.Room - TextColumns.Of(echo.Undo) - 1;
            line.PadTo(_undoStart).Add(Tone.Key, echo.Undo);
        }
    }

    /// <param name="TitleOf">The text after a tab's number.</param>
    /// <param name="Margin">The text that replaces each bracket in the other tabs.</param>
    private sealed record TabStyle(Func<Pane, string> TitleOf, string Margin = "");

    private sealed record KeyHint(KeyBinding Binding, string Key)
    {
        public string Word => Binding.FindWord() ?? Binding.Word;

        public bool IsHelp => Binding.Name == GlobalKeys.Help;
    }
}
