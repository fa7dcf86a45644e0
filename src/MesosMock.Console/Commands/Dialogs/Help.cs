namespace MesosMock.Console.Commands;

internal sealed record HelpLine(string Keys, string Text) : Choice
{
    public bool IsTitle { get; init; }

    /// <summary>Replaces the text of a help line while its action is not possible; empty for a line
    /// about a key binding.</summary>
    public string ActionTitle { get; init; } = "";

    /// <summary>The handler that Enter runs on this help row; null if the row is plain
    /// text.</summary>
    public Action? Run { get; init; }
}

/// <summary>The help dialog, with the main shortcuts on one screen. Under "more", and for a search,
/// it lists all shortcuts and the selected row's actions; Enter runs the selected line.</summary>
internal sealed class Help(string title, IReadOnlyList<HelpLine> all, KeyOverview overview)
    : Chooser
{
    private const int KeyColumns = 15;

    private readonly IReadOnlyList<HelpLine> _all = all;
    private IReadOnlyList<HelpLine> _found = all;
    private bool _showsMore;

    public override string Title => title;

    public override string Prompt =>
        ShowsOverview ? "Press Enter for all keys, or type to search:" : "search:";

    public override string Detail =>
        _found.ElementAtOrDefault(Selected) is { IsTitle: false } line ? line.Text : "";

    // The overview needs all rows at 80x24.
    public override int DetailRows => ShowsOverview ? 0 : base.DetailRows;

    public override int Count => ShowsOverview ? overview.Count : _found.Count;

    public override string NoMatchText =>
        $"nothing matches \"{Text.Trim()}\"; press Esc and {CommandKey} to search all failures";

    public override bool ShowsCursor => !ShowsOverview;

    private string CommandKey { get; init; } = "";

    private bool ShowsOverview => !_showsMore && Text.Length == 0;

    public static Help For(ConsoleApp app)
    {
        var pane = app.Pane;
        var context = app.Context;
        IEnumerable<HelpLine> LinesOf(IEnumerable<KeyBinding> bindings) =>
            bindings.Select(binding => LineOf(binding, app)).OfType<HelpLine>();

        var chaos = ActionsOf(app);
        context.Check(chaos);
        HelpLine[] lines =
        [
            .. Section("TALK", LinesOf(context.HasTalk ? [app.Talk.Key] : [])),
            .. Section("THIS PANE", LinesOf(pane.Bindings.Where(binding => !binding.IsRare))),
            .. Section("ACTIONS ON WHAT IS SELECTED", chaos),
            .. Section("EVERYWHERE", LinesOf(context.Everywhere.Where(binding => !binding.IsRare))),
            .. Section("YOUR KEYS", ConfiguredKeysOf(app)),
            .. Section("RARELY NEEDED", LinesOf(app.Bindings.Where(binding => binding.IsRare))),
            .. Section("SYMBOLS", BoardLegend.Rows.Select(row => new HelpLine("", row.Text))),
        ];

        // A bug report needs the seed, and the status line may have no room for the address.
        string[] facts = ["help", pane.Label, $"seed {context.Facts.Seed}", context.Sources.Url];
        var title = string.Join(" · ", facts.Where(fact => fact.Length > 0));
        return new Help(title, lines, new KeyOverview(app))
        {
            // With the classic keymap, open the help's full list, since only that can show the
            // several meanings of a key.
            _showsMore = context.Facts.HasClassicKeys,
            CommandKey = app.KeyOf("command"),
        };
    }

    public override void Write(int place, TextLine line)
    {
        if (ShowsOverview)
        {
            overview.Write(place, line);
            return;
        }

        var help = _found[place];
        if (help.IsTitle)
        {
            line.Add(Tone.Title, help.Text);
            return;
        }

        if (help is { Keys: "", Run: null })
        {
            line.Add(Tone.Text, help.Text);
        }
        else if (help.Reason.Length == 0)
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
        if (ShowsOverview)
        {
            _showsMore = true;
            Select(0);
            return;
        }

        // Close all dialogs first: the key bindings act on the pane, not on a dialog above it.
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
                .Where(info => info.Needs.IsIn(app.Context.View))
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

    /// <summary>The help line of a binding; null if other bindings take all of its keys. A binding
    /// that never had a key is listed, since Enter runs it.</summary>
    private static HelpLine? LineOf(KeyBinding binding, ConsoleApp app)
    {
        var keys = string.Join(' ', app.Context.Keys.KeysOf(binding, app.Bindings));
        if (keys.Length == 0 && binding.MenuLetter is { } letter)
        {
            var submenu = app.Pane.Targets is null ? "" : $"{ListMenu.Letter} ";
            keys = $"{app.KeyOf("chaos")} {submenu}{letter}";
        }

        if (keys.Length == 0 && RowKeys.FindStateLetter(binding.Name) is { } state
            && app.Context.FindKey("force", app.Bindings) is { } menu)
        {
            keys = $"{menu} {state}";
        }

        if (keys.Length == 0 && binding.Keys.Length > 0)
        {
            return null;
        }

        return new HelpLine(keys, binding.Help) { Run = () => app.Run(binding.Name) };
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
