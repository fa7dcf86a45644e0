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
        return !KeyNames.IsCharacter(key) && (key is not ("Home" or "End") || Text.Length == 0)
            && Move(key);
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

    private readonly IReadOnlyList<PaletteEntry> _all = entries;
    private IReadOnlyList<PaletteEntry> _found = entries;
    private int _past = history.Count;

    public override string Title => "command";

    public override string Prompt => ":";

    public override string Detail => Selected >= Count ? ""
        : _found[Selected] is { Reason.Length: > 0 } chosen ? chosen.Reason
        : _found[Selected].Help;

    public override int Count => _found.Count;

    public override void Write(int place, TextLine line)
    {
        var entry = _found[place];
        var isPossible = entry.Reason.Length == 0;
        _ = line.Add(isPossible ? Tone.Text : Tone.Dim, entry.Name).Add("  ");
        var keys = line.Room - entry.Keys.Length;
        var text = isPossible ? entry.Help : entry.Reason;
        var room = entry.Keys.Length > 0 ? Math.Max(0, keys - line.Span.Length - 2) : text.Length;
        text = text.Length <= room ? text : $"{text[..room]}…";
        _ = line.Add(isPossible ? Tone.Dim : Tone.Lost, text);
        _ = entry.Keys.Length > 0 ? line.PadTo(keys).Add(Tone.Key, entry.Keys) : line;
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

        if (key == "Up" && history.Count > 0 && (Text.Length == 0 || _past < history.Count))
        {
            var past = Math.Max(0, _past - 1);
            Type(history[past]);
            _past = past;
            return true;
        }

        return base.Press(key, context);
    }

    public override void Type(string text)
    {
        _past = history.Count;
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
        if (!isCommand && Selected < Count && !line.Contains('('))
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
            _ = history.Remove(line);
            history.Add(line);
            history.RemoveRange(0, Math.Max(0, history.Count - HistoryMax));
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
        var found = typed.Length > 1 ? findTargets(typed).ToArray() : [];
        _found = [.. found, .. names];
        if (_found.Count == 0)
        {
            var near = NearestName.FindAll(
                typed, _all.Select(entry => entry.Name));
            _found = [.. _all.Where(entry => near.Contains(entry.Name))];
        }
    }

    private static int ScoreOf(string typed, PaletteEntry entry) => Math.Max(
        Fuzzy.Score(typed, entry.Name),
        typed.Length > 2 && entry.Synonyms.Split(' ').Any(word =>
            word.StartsWith(typed, StringComparison.OrdinalIgnoreCase)) ? 2_000 : 0);
}

internal sealed record HelpLine(string Keys, string Text) : Choice
{
    public bool IsTitle { get; init; }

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
        var (pane, context) = (app.Pane, app.Context);
        IEnumerable<HelpLine> LinesOf(IEnumerable<KeyBinding> bindings) =>
            from binding in bindings
            let keys = context.Keys.KeysOf(binding, app.Bindings)
                .Where(key => context.Keys.Find(key, app.Bindings) is not { } first
                    || first == binding || !binding.Applies())
            where keys.Any()
            select new HelpLine(string.Join(' ', keys), binding.Help)
            {
                Run = () => app.Run(binding.Name),
            };

        var chaos = ActionsOf(app);
        context.Check(chaos);
        var signs = Signs.Select(sign => $"{context.Sources.Theme.MarkOf(sign.Tone)} {sign.Word}");
        HelpLine[] lines =
        [
            .. Section("THIS PANE", LinesOf(pane.Bindings.Where(binding => !binding.IsRare))),
            .. Section("ACTIONS ON WHAT IS SELECTED", chaos),
            .. Section("EVERYWHERE", LinesOf(context.Everywhere.Where(binding => !binding.IsRare))),
            .. Section("YOUR KEYS", context.Facts.Keys
                .Where(pair => KeyMap.NameIn(pair.Value) is null)
                .Select(pair =>
                    new HelpLine(pair.Key, pair.Value) { Run = () => app.Press(pair.Key) })),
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
            _ = line.Add(Tone.Title, help.Text);
            return;
        }

        var isPossible = help.Reason.Length == 0;
        _ = line.Add(isPossible ? Tone.Key : Tone.Dim, help.Keys).PadTo(KeyColumns).Add(' ')
            .Add(isPossible ? Tone.Text : Tone.Dim, isPossible
                ? help.Text
                : help.Text[..Math.Max(0, help.Text.IndexOf(':'))]);
        _ = isPossible ? line : line.Add("  ").Add(Tone.Lost, help.Reason);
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

    protected override void Search() => _found = Text.Length == 0 ? _all : [.. _all.Where(line =>
        !line.IsTitle && (Has(line.Keys) || Has(line.Text)))];

    private bool Has(string text) => text.Contains(Text, StringComparison.OrdinalIgnoreCase);

    private static HelpLine[] Section(string title, IEnumerable<HelpLine> lines) =>
        lines.ToArray() is [_, ..] all
            ? [new("", title) { IsTitle = true }, .. all, new("", "") { IsTitle = true }]
            : [];

    private static HelpLine[] ActionsOf(ConsoleApp app)
    {
        var (menu, selector) = (app.KeyOf("chaos"), app.Pane.SelectedSelector ?? "all");
        return
        [
            .. ActionCatalogue.Infos
                .Where(info => info.Takes(app.Pane.Targets) && info.Key is not null)
                .Select(info => new HelpLine($"{menu} {info.Key}", $"{info.Title}: {info.Help}")
                {
                    Check = $"{info.Name} {selector}",
                    Run = () =>
                    {
                        app.Run("chaos");
                        _ = app.Context.Dialog is Menu && app.Press($"{info.Key}");
                    },
                }),
        ];
    }
}
