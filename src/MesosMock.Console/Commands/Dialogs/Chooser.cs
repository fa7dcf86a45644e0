namespace MesosMock.Console.Commands;

/// <summary>A searchable list; Enter runs the selected row.</summary>
internal abstract class Chooser : ListDialog
{
    public abstract string Prompt { get; }

    public string Text { get; private set; } = "";

    /// <summary>Full text of the selected row, which may be cut in the list.</summary>
    public abstract string Detail { get; }

    public virtual void Type(string text)
    {
        Text = text;
        Search();
        Top = 0;
        Select(0);
    }

    public abstract void Enter(ConsoleContext context);

    public override bool Press(string key, ConsoleContext context)
    {
        switch (key)
        {
            case "Enter":
                Enter(context);
                return true;
            case "Ctrl-U":
                Type("");
                return true;
        }

        // Characters go into the text, not to the list; so do Home and End once there is text.
        var isHomeOrEnd = key is "Home" or "End";
        var movesTextCursor = isHomeOrEnd && Text.Length > 0;
        if (KeyNames.IsCharacter(key) || movesTextCursor)
        {
            return false;
        }

        return Move(key);
    }

    protected abstract void Search();
}

internal sealed record PaletteEntry(string Name, string Help, string Keys = "") : Choice
{
    public string Synonyms { get; init; } = "";

    /// <summary>Whether Enter completes the name instead of running it.</summary>
    public bool NeedsMore { get; init; }

    /// <summary>Text that Enter adds to the name; may be empty.</summary>
    public string Tail { get; init; } = "";

    /// <summary>Shows an object with its actions; null for a command.</summary>
    public Action? Open { get; init; }
}

/// <summary>The command palette. A complete command runs as typed; other text searches commands,
/// agents, frameworks and tasks.</summary>
internal sealed class Palette(
    IReadOnlyList<PaletteEntry> entries,
    Func<string, IEnumerable<PaletteEntry>> findTargets,
    List<string> history,
    Action<string> run) : Chooser
{
    private const int HistoryMax = 200;

    // A synonym ranks below a prefix of the name, and above scattered letters.
    private const int SynonymScore = 2_000;

    private readonly IReadOnlyList<PaletteEntry> _all = entries;
    private IReadOnlyList<PaletteEntry> _found = entries;
    private int _historyIndex = history.Count;

    public override string Title => "command";

    public override string Prompt => ":";

    public override string Detail
    {
        get
        {
            if (Selected >= Count)
            {
                return "";
            }

            if (_found[Selected] is { Reason.Length: > 0 } chosen)
            {
                return chosen.Reason;
            }

            return _found[Selected].Help;
        }
    }

    public override int Count => _found.Count;

    public override void Write(int place, TextLine line)
    {
        var entry = _found[place];
        var isPossible = entry.Reason.Length == 0;
        line.Add(isPossible ? Tone.Text : Tone.Dim, entry.Name).Add("  ");
        var keysColumn = line.Room - entry.Keys.Length;
        var text = isPossible ? entry.Help : entry.Reason;
        var room = Math.Max(0, keysColumn - line.Span.Length - "… ".Length);
        if (entry.Keys.Length > 0 && text.Length > room)
        {
            text = $"{text[..room]}…";
        }

        line.Add(isPossible ? Tone.Dim : Tone.Lost, text);
        if (entry.Keys.Length > 0)
        {
            line.PadTo(keysColumn).Add(Tone.Key, entry.Keys);
        }
    }

    public override bool Press(string key, ConsoleContext context)
    {
        if (key == "Tab")
        {
            if (Selected < Count)
            {
                Type(_found[Selected].Name + " ");
            }

            return true;
        }

        var browsesHistory = Text.Length == 0 || _historyIndex < history.Count;
        if (key == "Up" && history.Count > 0 && browsesHistory)
        {
            var previous = Math.Max(0, _historyIndex - 1);
            Type(history[previous]);
            _historyIndex = previous;
            return true;
        }

        return base.Press(key, context);
    }

    public override void Type(string text)
    {
        _historyIndex = history.Count;
        base.Type(text);
    }

    public override void Enter(ConsoleContext context)
    {
        var line = Text.Trim();
        if (_all.FirstOrDefault(entry => entry.Name == line) is { Tail.Length: > 0 } exact)
        {
            Type($"{exact.Name} {exact.Tail}");
            return;
        }

        var isCommand = _all.Any(entry => line == entry.Name
            || line.StartsWith(entry.Name + " ", StringComparison.Ordinal));
        var hasSelector = line.Contains('(');
        var runsAsTyped = isCommand || hasSelector;
        if (!runsAsTyped && Selected < Count)
        {
            var chosen = _found[Selected];
            if (chosen.NeedsMore)
            {
                Type($"{chosen.Name} {chosen.Tail}");
                return;
            }

            if (chosen.Open is { } open)
            {
                context.Close(this);
                open();
                return;
            }

            line = chosen.Name;
        }

        context.Close(this);
        if (line.Length > 0)
        {
            AddToHistory(line);
            run(line);
        }
    }

    /// <summary>Searches by the first two words, the action's name; the rest are its arguments.
    /// Without a match, the most similar names are shown.</summary>
    protected override void Search()
    {
        var typed = string.Join(' ', Text.Split(' ').Take(2)).TrimEnd();
        var names = _all
            .Select(entry => (Entry: entry, Score: ScoreOf(typed, entry)))
            .Where(match => match.Score > 0)
            .OrderByDescending(match => match.Score)
            .Select(match => match.Entry);
        var targets = typed.Length > 1 ? findTargets(typed).ToArray() : [];
        _found = [.. targets, .. names];
        if (_found.Count == 0)
        {
            var near = NearestName.FindAll(
                typed, _all.Select(entry => entry.Name));
            _found = [.. _all.Where(entry => near.Contains(entry.Name))];
        }
    }

    private void AddToHistory(string line)
    {
        history.Remove(line);
        history.Add(line);
        if (history.Count > HistoryMax)
        {
            history.RemoveRange(0, history.Count - HistoryMax);
        }
    }

    private static int ScoreOf(string typed, PaletteEntry entry)
    {
        var score = Fuzzy.Score(typed, entry.Name);
        var matchesSynonym = typed.Length > 2 && entry.Synonyms.Split(' ')
            .Any(word => word.StartsWith(typed, StringComparison.OrdinalIgnoreCase));
        return matchesSynonym ? Math.Max(score, SynonymScore) : score;
    }
}

internal sealed record HelpLine(string Keys, string Text) : Choice
{
    public bool IsTitle { get; init; }

    /// <summary>Replaces the text while the action is not possible; empty for a key.</summary>
    public string ActionTitle { get; init; } = "";

    /// <summary>What Enter does; null for plain text.</summary>
    public Action? Run { get; init; }
}

/// <summary>Searchable help: the keys of the pane, the global keys, and the actions on the selected
/// row. Enter runs the selected line.</summary>
internal sealed class Help(string title, IReadOnlyList<HelpLine> all) : Chooser
{
    private const int KeyColumns = 15;

    private static readonly (Tone Tone, string Word)[] Signs =
    [
        (Tone.Running, "up"), (Tone.Changing, "changing"), (Tone.Failed, "failed"),
        (Tone.Lost, "lost"), (Tone.Unreachable, "unreachable"), (Tone.Away, "away"),
    ];

    private readonly IReadOnlyList<HelpLine> _all = all;
    private IReadOnlyList<HelpLine> _found = all;

    public override string Title => title;

    public override string Prompt => "search:";

    public override string Detail =>
        Selected < Count && !_found[Selected].IsTitle ? _found[Selected].Text : "";

    public override int Count => _found.Count;

    public static Help For(ConsoleApp app)
    {
        var pane = app.Pane;
        var context = app.Context;
        IEnumerable<HelpLine> LinesOf(IEnumerable<KeyBinding> bindings) =>
            bindings.Select(binding => LineOf(binding, app)).OfType<HelpLine>();

        var chaos = ActionsOf(app);
        context.Check(chaos);
        var signs = Signs.Select(sign => $"{context.Sources.Theme.MarkOf(sign.Tone)} {sign.Word}");
        HelpLine[] lines =
        [
            .. Section("THIS PANE", LinesOf(pane.Bindings.Where(binding => !binding.IsRare))),
            .. Section("ACTIONS ON WHAT IS SELECTED", chaos),
            .. Section("EVERYWHERE", LinesOf(context.Everywhere.Where(binding => !binding.IsRare))),
            .. Section("YOUR KEYS", ConfiguredKeysOf(app)),
            .. Section("MORE", LinesOf(app.Bindings.Where(binding => binding.IsRare))),
            new("signs", string.Join("  ", signs)),
        ];
        return new($"help · {pane.Number} {pane.Title}", lines);
    }

    public override void Write(int place, TextLine line)
    {
        var help = _found[place];
        if (help.IsTitle)
        {
            line.Add(Tone.Title, help.Text);
            return;
        }

        if (help.Reason.Length == 0)
        {
            line.Add(Tone.Key, help.Keys).PadTo(KeyColumns).Add(' ').Add(Tone.Text, help.Text);
        }
        else
        {
            line.Add(Tone.Dim, help.Keys).PadTo(KeyColumns).Add(' ');
            line.Add(Tone.Dim, help.ActionTitle).Add("  ").Add(Tone.Lost, help.Reason);
        }
    }

    public override bool Press(string key, ConsoleContext context)
    {
        if (key == "?")
        {
            context.Close(this);
            return true;
        }

        return base.Press(key, context);
    }

    public override void Enter(ConsoleContext context)
    {
        // Close everything first: the keys are for the pane, not for a text above it.
        context.Close(context.Dialogs[0]);
        _found.ElementAtOrDefault(Selected)?.Run?.Invoke();
    }

    protected override void Search()
    {
        _found = Text.Length == 0 ? _all : [.. _all.Where(Matches)];
    }

    private bool Matches(HelpLine line) =>
        !line.IsTitle && (HasSearchText(line.Keys) || HasSearchText(line.Text));

    private bool HasSearchText(string text) =>
        text.Contains(Text, StringComparison.OrdinalIgnoreCase);

    private static HelpLine[] Section(string title, IEnumerable<HelpLine> lines)
    {
        var body = lines.ToArray();
        if (body.Length == 0)
        {
            return [];
        }

        var heading = new HelpLine(Keys: "", title) { IsTitle = true };
        var gap = new HelpLine(Keys: "", Text: "") { IsTitle = true };
        return [heading, .. body, gap];
    }

    private static HelpLine[] ActionsOf(ConsoleApp app)
    {
        var menu = app.KeyOf("chaos");
        var selector = app.Pane.SelectedSelector ?? "all";
        return
        [
            .. ActionCatalogue.Infos
                .Where(info => info.Takes(app.Pane.Targets) && info.IsInMenu)
                .Select(info => new HelpLine($"{menu} {info.Key}", $"{info.Title}: {info.Help}")
                {
                    ActionTitle = info.Title,
                    Check = $"{info.Name} {selector}",
                    Run = () => RunFromMenu(info, app),
                }),
        ];
    }

    private static void RunFromMenu(ActionInfo action, ConsoleApp app)
    {
        app.Run("chaos");
        if (app.Context.Dialog is Menu)
        {
            app.Press($"{action.Key}");
        }
    }

    /// <summary>The line of a binding; null if other bindings take all of its keys.</summary>
    private static HelpLine? LineOf(KeyBinding binding, ConsoleApp app)
    {
        var map = app.Context.Keys;
        var keys = map.KeysOf(binding, app.Bindings).Where(key => !IsShadowed(key)).ToArray();
        if (keys.Length == 0)
        {
            return null;
        }

        return new HelpLine(string.Join(' ', keys), binding.Help)
        {
            Run = () => app.Run(binding.Name),
        };

        bool IsShadowed(string key)
        {
            var ownerOfKey = map.Find(key, app.Bindings);
            var isTakenByOther = ownerOfKey is not null && ownerOfKey != binding;
            return isTakenByOther && binding.Applies();
        }
    }

    private static IEnumerable<HelpLine> ConfiguredKeysOf(ConsoleApp app)
    {
        foreach (var (key, line) in app.Context.Facts.Keys)
        {
            if (KeyMap.NameIn(line) is null)
            {
                yield return new HelpLine(key, line) { Run = () => app.Press(key) };
            }
        }
    }
}
