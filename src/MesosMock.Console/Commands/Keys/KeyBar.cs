namespace MesosMock.Console.Commands;

/// <summary>A key in the key bar.</summary>
/// <param name="Key">The key that the user has for the binding.</param>
/// <param name="Label">What it does.</param>
/// <param name="Name">The binding's name.</param>
internal sealed record BarKey(string Key, string Label, string Name)
{
    /// <summary>The columns with the gap before the key.</summary>
    public int Width => TextColumns.Of($"  {Key} {Label}");
}

/// <summary>Chooses the keys of the screen's last line. A key has the same place in the order in
/// every pane, and the same label unless there is room for a longer one.</summary>
internal static class KeyBar
{
    // A key that does not fit gives way to a later one that does.
    private static readonly Entry[] Keys =
    [
        new("fail", "fail task"),
        new("drop", "drop task"),
        new("force", "fail/drop task"),
        new("kill", "kill agent"),
        new("cut-off", "partition"),
        new("ratio", "ratio") { LongLabel = "failure ratio" },
        new(GlobalKeys.Undo, "undo"),
        new("master", "master failover") { MenuLetter = 'f' },
        new("rescind", "rescind offer"),
        new("chaos", "more actions"),
        new("open", "open"),
        new("filter", "filter"),
        new(RowKeys.Describe, "describe"),
        new(GlobalKeys.Stories, "pass/fail"),
        new("command", "command"),
        new(GlobalKeys.Help, "help"),
        new("quit", "quit"),
    ];

    /// <summary>The undo key says what it would take back, if only the keys after it have to give
    /// way for that. Else it names the kind of failure.</summary>
    public static List<BarKey> Choose(ConsoleApp app, int width)
    {
        var plain = Choose(app, width, undoLabel: null);
        if (app.Context is not { IsReadOnly: false, View.NextUndo: { } next })
        {
            return plain;
        }

        var telling = Choose(app, width, ShortId.Words(next.Label));
        if (HasUndo(telling) && NamesUpToUndo(telling).SequenceEqual(NamesUpToUndo(plain)))
        {
            return telling;
        }

        // The key of the ratio gives way, since the tab of Ratios leads there, too.
        var brief = Choose(app, width, next.BriefLabel);
        brief = HasUndo(brief) ? brief : Choose(app, width, next.BriefLabel, leftOut: "ratio");
        return HasUndo(brief) ? brief : plain;
    }

    private static bool HasUndo(List<BarKey> bar) => bar.Exists(key => key.Name == GlobalKeys.Undo);

    private static IEnumerable<string> NamesUpToUndo(List<BarKey> bar) =>
        bar.Select(key => key.Name).TakeWhile(name => name != GlobalKeys.Undo);

    private static List<BarKey> Choose(
        ConsoleApp app, int width, string? undoLabel, string? leftOut = null)
    {
        var all = app.Bindings;
        var keys = (
            from key in Keys
            where key.Name != leftOut
            let binding = all.FirstOrDefault(one => one.Name == key.Name && one.Applies())
            where binding is { IsRefusal: false }
            let rank = binding.FindRank()
            where rank != KeyRank.Hidden
            from pressed in app.Context.Keys.KeysOf(binding, all).Take(1)
            let typed = key.MenuLetter is { } letter ? $"{pressed} {letter}" : pressed
            let label = key.Name == GlobalKeys.Undo ? undoLabel ?? key.Label : key.Label
            select (Key: new BarKey(typed, label, key.Name), Rank: rank, key.LongLabel))
            .ToList();

        // The first key has only one column before it.
        var room = width + 1;
        HashSet<BarKey> chosen = [];
        foreach (var (key, _, _) in keys.OrderBy(one => one.Rank))
        {
            if (key.Width <= room)
            {
                room -= key.Width;
                chosen.Add(key);
            }
        }

        // A longer label gets only the room that no key has taken.
        List<BarKey> bar = [];
        foreach (var (key, _, longLabel) in keys.Where(one => chosen.Contains(one.Key)))
        {
            var longer = key with { Label = longLabel ?? key.Label };
            var shown = longer.Width - key.Width <= room ? longer : key;
            room -= shown.Width - key.Width;
            bar.Add(shown);
        }

        return bar;
    }

    /// <param name="Name">The binding's name.</param>
    /// <param name="Label">What it does.</param>
    private sealed record Entry(string Name, string Label)
    {
        /// <summary>A plainer label for a line with room to spare; null for none.</summary>
        public string? LongLabel { get; init; }

        /// <summary>The letter that does what the label says, in the menu that the key opens; null
        /// if the key is enough.</summary>
        public char? MenuLetter { get; init; }
    }
}
