namespace MesosMock.Tests.Console;

/// <summary>docs/reference/catalogues/KEYS.md matches the console's current key bindings.</summary>
public sealed class KeyDocumentTests
{
    [Fact]
    public void The_console_manual_lists_every_keyboard_shortcut_of_the_panes_and_actions() =>
        Golden.VerifyPart(
            "docs/reference/catalogues/KEYS.md", "keys", MainTable() + Table() + ClassicKeys());

    private static string MainTable()
    {
        var rows =
            from keyGroup in MainKeys.Groups
            let keys = keyGroup.Keys.Select(key => $"`{key.Key}` {key.Verb}")
            select $"| {keyGroup.Title} | {string.Join(" · ", keys)} |\n";
        return $"| to | keys |\n|---|---|\n{string.Concat(rows)}\n### All keys and their names\n\n";
    }

    private static string ClassicKeys()
    {
        var keys = KeyMap.Classic.Select(pair => $"{Code(pair.Value)} ({pair.Key})");
        return "\n" + FaultPage.Wrap($"The classic keys that differ: {string.Join(", ", keys)}.");
    }

    private static string KeysOf(KeyBinding binding) =>
        binding is { Keys: "", MenuLetter: { } letter } ? $"menu: `{letter}`" : Code(binding.Keys);

    /// <summary>The table of console keys: one row for each meaning, with all places that have it;
    /// then the menus.</summary>
    private static string Table()
    {
        var panes = PaneTable.Create(new());
        var lists = panes.OfType<ListPane>().Select(pane => pane.Title).ToArray();
        var keys = (
            from row in KeyTable.Rows()
            where !row.Binding.Name.StartsWith("pane-", StringComparison.Ordinal)
            let code = KeysOf(row.Binding)
            group row.Place by (row.Binding.Name, Keys: code, row.Binding.Help) into places
            let place = PlacesOf([.. places.Distinct()], lists)
            orderby place != "everywhere", !place.Contains("lists")
            select (Place: place, places.Key.Keys, places.Key.Name, places.Key.Help))
            .ToLookup(key => key.Help.StartsWith("moves ", StringComparison.Ordinal));
        var rows = keys[false].Select(
            key => $"| {key.Place} | {key.Keys} | {key.Name} | {key.Help} |\n");
        var moves = keys[true].GroupBy(key => key.Place).Select(place =>
            $"{place.Key}: {string.Join(", ", place.Select(key => $"{key.Keys} ({key.Name})"))}.");
        var menus =
            from pane in panes
            where pane.Targets is not null
            select MenuOf($"`x` in {pane.Title}", info => info.Takes(pane.Targets));
        return $"| where | keys | name | what it does |\n|---|---|---|---|\n{string.Concat(rows)}\n"
            + FaultPage.Wrap($"Cursor keys and their names. In {string.Join(" In ", moves)}")
            + $"\n| menu | letters |\n|---|---|\n{string.Concat(menus)}"
            + MenuOf("`m`", info => info.Name.StartsWith("master ", StringComparison.Ordinal))
            + MenuOf("`P`", info => info.Noun == SchedulerActions.Noun)
            + MenuOf("`T`", info => info.Name.StartsWith("time ", StringComparison.Ordinal));
    }

    private static string MenuOf(string title, Func<ActionInfo, bool> isInMenu)
    {
        var entries = ActionCatalogue.Infos
            .Where(info => info.Key is not null && info.IsInMenu && isInMenu(info))
            .Select(info => $"`{info.Key}` {info.Title.TrimEnd('…')}");
        return $"| {title} | {string.Join(" · ", entries)} |\n";
    }

    private static string PlacesOf(string[] places, string[] lists)
    {
        if (places.Contains("everywhere"))
        {
            return "everywhere";
        }

        // Name the places of a key in general terms: a key of the plain console page works on every
        // page, and a list key in every pane but Ratios.
        var isOfPages = places.Contains("a page");
        var isOfLists = lists.Except(places).Count() <= 1;
        return string.Join(", ", places.Select(Generalize).Distinct());

        string Generalize(string place)
        {
            if (lists.Contains(place))
            {
                return isOfLists ? "lists" : place;
            }

            return isOfPages && place != "Board" ? "pages" : place;
        }
    }

    private static string Code(string keys) =>
        keys.Length == 0 ? "no key" : string.Join(' ', keys.Split(' ').Select(key => $"`{key}`"));
}
