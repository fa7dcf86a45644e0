namespace MesosMock.Console.Panes;

internal sealed class HeldPage(ConsoleContext context) : Page
{
    private int _selectedNumber;

    public override string Title => $"held messages · {Held.Count:N0}";

    public override int Count => Math.Max(1, Held.Count);

    private ViewList<HeldMessageView> Held => context.View?.HeldMessages ?? default;

    private HeldMessageView? Chosen =>
        Held.FirstOrDefault(held => held.Number == _selectedNumber);

    public static void Open(ConsoleContext context)
    {
        if (context.View is { HeldMessages.Count: > 0 })
        {
            var page = new HeldPage(context);
            page.Select(0);
            context.Open(page);
        }
        else
        {
            context.Notify(
                "no messages are held; x m on a framework holds them, or :messages hold",
                Tone.Lost);
        }
    }

    public override void Write(int place, TextLine line)
    {
        if (place >= Held.Count || context.View is not { } view)
        {
            line.Add(Tone.Dim, "no messages are held any more");
            return;
        }

        var held = Held[place];
        var tone = held.IsCall ? Tone.Accent : Tone.Text;
        var arrow = held.IsCall ? "→ " : "← ";
        line.In(Tone.Dim).Add(held.Number).PadTo(6)
            .Add(tone, arrow)
            .Add(held.Text).Add(' ').Add(held.Way)
            .Add(Tone.Dim, "  ").AddTime(view.Now - held.Since);
    }

    public override void Select(int place)
    {
        base.Select(place);
        _selectedNumber = Selected < Held.Count ? Held[Selected].Number : 0;
    }

    /// <summary>Keeps the same message selected when the list changes.</summary>
    public override void Synchronize() =>
        Select(Held.IndexOrEnd(held => held.Number >= _selectedNumber));

    protected override IEnumerable<KeyBinding> CreateOwnBindings() =>
    [
        new("open", "Enter", "reads", "shows the message",
            _ => context.Open(new HeldMessagePage(Chosen!))) // Applies has checked for null.
        {
            Applies = () => Chosen is not null,
        },
        .. HeldKeys.Of(() => Chosen, before: _ => { }),
    ];
}

internal sealed class HeldMessagePage(HeldMessageView held) : Page
{
    private readonly JsonTree? _tree = JsonTree.Read(held.ToJson());

    public override string Title => $"held {held.Number} · {held.Text} {held.Way}";

    public override int Count => _tree?.Count ?? 1;

    public override void Write(int place, TextLine line) =>
        line.Add(_tree?.LineAt(place) ?? held.ToJson());

    protected override IEnumerable<KeyBinding> CreateOwnBindings() =>
    [
        // These keys send, change or drop the message, so its page closes.
        .. HeldKeys.Of(() => held, context => context.Close(this)),
        new("fold", "Enter Space", "folds", "folds or unfolds the JSON object",
            _ => _tree?.Toggle(Selected)),
    ];
}

internal static class HeldKeys
{
    /// <param name="find">Finds the message; null if there is none.</param>
    /// <param name="before">Runs before each key.</param>
    public static KeyBinding[] Of(Func<HeldMessageView?> find, Action<ConsoleContext> before)
    {
        KeyBinding Bind(
            string name, string key, string word, string help,
            Action<HeldMessageView, ConsoleContext> run)
        {
            return new KeyBinding(name, key, word, help, Press)
            {
                Applies = () => find() is not null,
            };

            void Press(ConsoleContext context)
            {
                before(context);
                run(find()!, context); // Applies has checked for null.
            }
        }

        return
        [
            Bind("send", "s", "sends on", "delivers the message",
                (held, context) => context.Act($"messages send {held.Number}")),
            Bind("change", "c", "changes", "edits the message's JSON; Ctrl-S sends it", Change),
            Bind("discard", "d", "drops", "drops the message",
                (held, context) => context.Act($"messages drop {held.Number}")),
            Bind("discard-all", "D", "drops retries, too", "drops the message and its retries",
                (held, context) => context.Act($"messages drop {held.Number} --for-good")),
        ];
    }

    private static void Change(HeldMessageView held, ConsoleContext context) => context.Open(
        new Draft(
            $"change {held.Number} · {held.Text} {held.Way}",
            JsonTree.Indent(held.ToJson()),
            json => context.Act($"messages send {held.Number} {json}")));
}
