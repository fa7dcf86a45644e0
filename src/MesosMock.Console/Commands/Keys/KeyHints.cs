namespace MesosMock.Console.Commands;

/// <summary>Names panes, commands and groups of keys in hints, as <c>[keys]</c> has chosen.
/// </summary>
internal sealed class KeyHints(ConsoleContext context)
{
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

    private string KeyOf(string name) => context.KeyOf(name, context.PaneBindings());

    private bool IsKept(string key, string name) =>
        !context.Keys.Has(key) || KeyMap.NameIn(context.Facts.Keys[key]) == name;
}
