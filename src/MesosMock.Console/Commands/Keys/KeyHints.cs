namespace MesosMock.Console.Commands;

/// <summary>Names panes, commands and groups of keys in hints, as <c>[keys]</c> has chosen.
/// </summary>
internal sealed class KeyHints(ConsoleContext context)
{
    public FollowedHints Followed { get; } = new(context);

    public string Lint => $"pane {FindPaneKey('9') ?? "Lint"}";

    /// <summary>The keys of all panes; only the first if some digit has lost its pane.</summary>
    public string PaneKeys => "0123456789".All(pane => IsKept($"{pane}", GlobalKeys.NameOf(pane)))
        ? "0-9"
        : $"{FindPaneKey('1')} …";

    /// <summary>The keys that move the cursor, for a list of keys.</summary>
    public string MoveKeys => HasArrows ? "arrows" : $"{KeyOf("up")} {KeyOf("down")}";

    /// <summary>The same for a sentence.</summary>
    public string Moves => HasArrows ? "the arrows" : $"{KeyOf("up")} and {KeyOf("down")}";

    private bool HasArrows => IsKept("Up", "up") && IsKept("Down", "down");

    /// <returns>Null if no key opens the pane.</returns>
    public string? FindPaneKey(char pane) =>
        context.FindKey(GlobalKeys.NameOf(pane), context.Everywhere);

    /// <summary>What the user types to run a command.</summary>
    public string OfCommand(string line)
    {
        var key = KeyOf("command");
        return key == ":" ? key + line : $"{key} {line}";
    }

    /// <summary>Such as <c>Press o for its output, or . to replay the failure.</c></summary>
    /// <param name="choices">The name of each binding, and the words after its key.</param>
    public ToneText Offer(params (string Name, string Text)[] choices) => Instruct(
        [.. choices.Select(one => (context.KeyOf(one.Name, context.Everywhere), one.Text))]);

    /// <summary>Like <see cref="Offer"/>, with the keys as the user presses them.</summary>
    public static ToneText Instruct(params (string Keys, string Text)[] choices)
    {
        var line = new TextLine();
        foreach (var (place, (keys, text)) in choices.Index())
        {
            var isLast = place == choices.Length - 1;
            var joint = isLast ? ", or " : ", ";
            line.Add(Tone.Text, place == 0 ? "Press " : joint).Add(Tone.Key, keys)
                .Add(Tone.Text, isLast ? $" {text}." : $" {text}");
        }

        return line.Finish();
    }

    private string KeyOf(string name) => context.KeyOf(name, context.PaneBindings());

    private bool IsKept(string key, string name) =>
        !context.Keys.Has(key) || KeyMap.NameIn(context.Facts.Keys[key]) == name;
}
