namespace MesosMock.Tests.Console;

/// <summary>docs/CONSOLE.md lists the keys as they are.</summary>
public sealed class KeyDocumentTests
{
    private const string Begin = "<!-- keys -->\n";
    private const string End = "<!-- end of keys -->";

    [Fact]
    public void The_document_lists_every_key_as_panes_and_catalogue_have_it()
    {
        var path = Path.Combine(Checkout.Root, "docs", "CONSOLE.md");
        var text = File.ReadAllText(path).ReplaceLineEndings("\n");
        var start = text.IndexOf(Begin, StringComparison.Ordinal) + Begin.Length;
        var end = text.IndexOf(End, StringComparison.Ordinal);
        var expected = text[..start] + Table() + text[end..];
        if (Golden.IsRewriting)
        {
            File.WriteAllText(path, expected);
        }

        Assert.Equal(expected, File.ReadAllText(path).ReplaceLineEndings("\n"));
    }

    /// <summary>One row for each meaning, with all places that have it; then the menus.</summary>
    private static string Table()
    {
        var lists = PaneTable.Create(new()).OfType<ListPane>().Select(pane => pane.Title).ToArray();
        var keys =
            from row in KeyTable.Rows()
            where !row.Binding.Name.StartsWith("pane-", StringComparison.Ordinal)
            group row.Place by (row.Binding.Name, row.Binding.Keys, row.Binding.Help) into places
            select
                $"| {PlacesOf([.. places.Distinct()], lists)} | {Code(places.Key.Keys.Split(' '))} "
                + $"| {places.Key.Name} | {places.Key.Help} |\n";
        var menus =
            from info in ActionCatalogue.Infos
            where info.Key is not null && info.Name.Contains(' ') && info.Name != "agents add"
            group $"`{info.Key}` {info.Title.TrimEnd('…')}"
                by info.Targets is { } kind ? $"`x` on {kind}s".ToLowerInvariant()
                    : info.Name.StartsWith("time", StringComparison.Ordinal) ? "`T`" : "`m`"
                into entries
            select $"| {entries.Key} | {string.Join(" · ", entries)} |\n";
        return $"| where | keys | name | what it does |\n|---|---|---|---|\n{string.Concat(keys)}"
            + $"\n| menu | letters |\n|---|---|\n{string.Concat(menus)}";
    }

    private static string PlacesOf(string[] places, string[] lists)
    {
        // Every page has the keys of the plain one, and only Ratios lacks those of a list.
        var isOfPages = places.Contains("a page");
        var isOfLists = lists.Except(places).Count() <= 1;
        return string.Join(", ", places
            .Select(place => lists.Contains(place) ? isOfLists ? "lists" : place
                : isOfPages && place != "Board" ? "pages"
                : place)
            .Distinct());
    }

    private static string Code(IEnumerable<string> keys) =>
        string.Join(' ', keys.Select(key => $"`{key}`"));
}
