namespace MesosMock.Console.Commands;

/// <summary>The menu with those list commands that are not main keyboard shortcuts.</summary>
internal static class ListMenu
{
    /// <summary>The letter that opens the list menu from an action menu.</summary>
    public const char Letter = 'v';

    // Menu titles for the key bindings whose names do not say what they act on.
    private static readonly Dictionary<string, string> Titles = new(StringComparer.Ordinal)
    {
        ["zero"] = "clear value",
        ["reset"] = "reset values",
        ["for-a-time"] = "set value for a time",
        ["only"] = "only this ratio",
        ["even"] = "even out ratios",
        ["raise"] = "raise ratio",
        ["lock"] = "lock ratio",
        ["repeat"] = "repeat action",
        ["freeze"] = "freeze list",
        ["reverse"] = "reverse order",
        ["mark-all"] = "mark all rows",
        ["add"] = "add agents",
    };

    public static MenuEntry EntryOf(Pane pane, ConsoleContext context) =>
        new(Letter, "this list…", () => Open(pane, context))
        {
            Help = string.Join(", ", EntriesOf(pane, context).Select(entry => entry.Title)),
        };

    public static void Open(Pane pane, ConsoleContext context) =>
        context.Open(new Menu(pane.Title, "Esc closes", [.. EntriesOf(pane, context)]));

    private static IEnumerable<MenuEntry> EntriesOf(Pane pane, ConsoleContext context)
    {
        foreach (var binding in pane.Bindings)
        {
            if (binding.MenuLetter is { } letter)
            {
                var title = Titles.GetValueOrDefault(binding.Name, binding.Name.Replace('-', ' '));
                yield return new MenuEntry(letter, title, () => binding.Run(context))
                {
                    Note = binding.Help,
                };
            }
        }
    }
}
