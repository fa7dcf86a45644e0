namespace MesosMock.Console.Commands;

/// <summary>Shows the event or call that is held at a breakpoint, and what led to it. The dialog
/// advances to the next one automatically.</summary>
internal sealed class HeldMessagePage(ConsoleContext console) : Page
{
    // These keyboard keys can end a breakpoint, so they also work in the dialog of a held event or
    // call.
    private static readonly string[] SharedKeys =
        [GlobalKeys.Undo, GlobalKeys.ActiveChanges, HealKey.Name, "command"];

    private HeldMessageView? _shown;
    private JsonTree? _tree;

    public override string Title
    {
        get
        {
            if (_shown is null)
            {
                return "stopped";
            }

            var state = _shown.IsAtBreakpoint ? "stopped at" : "held:";
            var title = $"{state} {_shown.Title}";
            var others = console.View?.HeldMessages.Count - 1;
            return others > 0 ? $"{title} · {others:N0} more" : title;
        }
    }

    public BreakContext Context { get; } = new(console);

    public override int Count => _tree?.Count ?? 1;

    /// <summary>Shows a held event or call; null for none.</summary>
    public void Show(HeldMessageView? held)
    {
        if (held?.Number == _shown?.Number)
        {
            return;
        }

        _shown = held;
        _tree = held is null ? null : JsonTree.Read(held.ToJson());
        Select(0);
    }

    public override void Write(int place, TextLine line)
    {
        if (_shown is null)
        {
            line.Add(Tone.Dim, "No message waits. The next call or event stops here.");
            return;
        }

        line.Add(_tree?.LineAt(place) ?? _shown.ToJson());
    }

    public override bool Press(string key, ConsoleContext context)
    {
        if (base.Press(key, context))
        {
            return true;
        }

        var binding = context.Keys.Find(key, context.Everywhere);
        if (binding is null || !SharedKeys.Contains(binding.Name))
        {
            return false;
        }

        binding.Run(context);
        return true;
    }

    protected override IEnumerable<KeyBinding> CreateOwnBindings() =>
    [
        Bind("send", ";", "deliver", "delivers the message, and stops at the next", Deliver),
        new("step", ";", BreakKeys.StepHelp, BreakKeys.Step)
        {
            PageLabel = "step 1 s",
            Applies = () => _shown is null,
        },
        new("pause", ",", BreakKeys.PauseHelp, _ => GoOn()) { PageLabel = "go on" },
        Bind("chaos", "x", "edit or lose", "opens the menu of actions", OpenMenu),
        Bind("change", "", "", "edits the message's JSON; Ctrl-S sends it", Edit),
        Bind("discard", "", "", "loses the message", Drop),
        Bind("discard-all", "", "", "loses the message and its retries", DropWithRetries),
        new("fold", "Enter Space", "folds or unfolds the JSON object",
            _ => _tree?.Toggle(Selected)),
    ];

    private KeyBinding Bind(
        string name, string keys, string label, string help, Action<HeldMessageView> run) =>
        new(name, keys, help, _ => run(_shown!)) // Applies has checked for null.
        {
            PageLabel = label,
            Applies = () => _shown is not null,
        };

    private void Deliver(HeldMessageView held) =>
        console.Act(held.IsAtBreakpoint ? BreakActions.Step : $"messages send {held.Number}");

    private void GoOn() => console.Act(
        _shown is { IsAtBreakpoint: false } ? $"fault heal {_shown.Rule}" : "time resume");

    private void OpenMenu(HeldMessageView held)
    {
        List<MenuEntry> entries =
        [
            new('e', "edit message, then deliver", () => Edit(held)),
            new('d', "lose message", () => Drop(held)),
        ];
        if (held.Message is TrafficMessage.ToScheduler { ResentUuid: not null })
        {
            entries.Add(new('r', "lose message and retries", () => DropWithRetries(held)));
        }

        console.Open(new Menu(held.Title, Menu.ChooseNote, entries));
    }

    private void Edit(HeldMessageView held) => console.Open(new Draft(
        $"edit {held.Title}",
        JsonTree.Indent(held.ToJson()),
        json => console.Act($"messages send {held.Number} {json}")));

    private void Drop(HeldMessageView held) => console.Act($"messages drop {held.Number}");

    private void DropWithRetries(HeldMessageView held) =>
        console.Act($"messages drop {held.Number} --for-good");
}
