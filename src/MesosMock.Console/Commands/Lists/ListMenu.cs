namespace MesosMock.Console.Commands;

/// <summary>The menu with those list commands that are not main keyboard shortcuts.</summary>
internal static class ListMenu
{
    /// <summary>The letter that opens the list menu from an action menu.</summary>
    public const char Letter = 'v';

    // Menu titles for the key bindings whose names do not say what they act on.
    private static readonly Dictionary<string, string> Titles = new(StringComparer.Ordinal)
    {
        ["presets"] = "apply a preset…",
        ["zero"] = "set to 0",
        ["reset"] = "reset all to the configuration",
        ["for-a-time"] = "set for a limited time…",
        ["only"] = "set to 100%, and the others to 0",
        ["even"] = "split 100% evenly among the states",
        ["raise"] = "add 1%, taken from others if needed",
        ["lock"] = "keep fixed when others change",
        ["repeat"] = "repeat action",
        ["freeze"] = "freeze list",
        ["reverse"] = "reverse order",
        ["mark-all"] = "mark all rows",
        ["add"] = "add agents…",
        ["columns"] = "choose columns…",
        ["detail"] = "enlarge the details",
        ["map"] = "show as a map",
        ["cause"] = "go to the cause",
    };

    public static MenuEntry EntryOf(Pane pane, ConsoleContext context) =>
        new(Letter, "columns, sorting and more…", () => Open(pane, context))
        {
            Help = string.Join(", ", EntriesOf(pane, context).Select(entry => entry.Title)),
        };

    /// <summary>Opens the options of a list, and further entries after them.</summary>
    public static void Open(Pane pane, ConsoleContext context, params MenuEntry[] others)
    {
        MenuEntry[] entries = [.. EntriesOf(pane, context), .. others];
        context.Check(others);
        context.Open(new Menu(pane.Title, Menu.ChooseNote, entries));
    }

    private static IEnumerable<MenuEntry> EntriesOf(Pane pane, ConsoleContext context)
    {
        foreach (var binding in pane.Bindings)
        {
            if (binding.MenuLetter is { } letter)
            {
                var title = Titles.GetValueOrDefault(binding.Name, binding.Name.Replace('-', ' '));
                yield return new MenuEntry(letter, title, () => binding.Run(context))
                {
                    Help = $"{char.ToUpperInvariant(binding.Help[0])}{binding.Help[1..]}.",
                };
            }
        }
    }
}
