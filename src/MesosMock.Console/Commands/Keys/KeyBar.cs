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

/// <summary>Chooses the keys of the screen's last line. A key has the same label and the same place
/// in the order in every pane.</summary>
internal static class KeyBar
{
    // A key that does not fit gives way to a later one that does.
    private static readonly (string Name, string Label)[] Keys =
    [
        ("fail", "fail task"),
        ("drop", "drop task"),
        ("force", "fail/drop task"),
        ("kill", "kill agent"),
        ("cut-off", "partition"),
        ("ratio", "ratio"),
        (GlobalKeys.Undo, "undo"),
        ("master", "master failover"),
        ("rescind", "rescind offer"),
        ("chaos", "more actions"),
        ("open", "open"),
        ("filter", "filter"),
        (RowKeys.Describe, "describe"),
        (GlobalKeys.Stories, "verdicts"),
        ("command", "command"),
        (GlobalKeys.Help, "help"),
        ("quit", "quit"),
    ];

    public static List<BarKey> Choose(ConsoleApp app, int width)
    {
        var all = app.Bindings;
        var keys = (
            from key in Keys
            let binding = all.FirstOrDefault(one => one.Name == key.Name && one.Applies())
            where binding is { IsRefusal: false }
            let rank = binding.FindRank()
            where rank != KeyRank.Hidden
            from pressed in app.Context.Keys.KeysOf(binding, all).Take(1)
            select (Key: new BarKey(pressed, key.Label, key.Name), Rank: rank))
            .ToList();

        // The first key has only one column before it.
        var room = width + 1;
        HashSet<BarKey> chosen = [];
        foreach (var (key, _) in keys.OrderBy(one => one.Rank))
        {
            if (key.Width <= room)
            {
                room -= key.Width;
                chosen.Add(key);
            }
        }

        return [.. keys.Select(one => one.Key).Where(chosen.Contains)];
    }
}
