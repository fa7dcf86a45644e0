namespace MesosMock.Hosting;

/// <summary>Checks the lines of <c>[keys]</c>.</summary>
internal static class KeyLines
{
    // Commands of the console itself, and panes with a filter.
    private static readonly string[] ConsoleWords =
        ["quit", "q", "log", "demo", "theme", "readonly", "pane", "scenario"];

    private static readonly IReadOnlyList<Pane> Panes = PaneTable.Create(new ConsoleSources());

    /// <summary>Adds warnings about the table, which only the console can judge.</summary>
    public static LoadedConfiguration Check(LoadedConfiguration loaded)
    {
        var lines = loaded.Settings?.Console.Keys.ToDictionary() ?? [];
        var warnings =
            from row in loaded.Rows
            where row.Section == "keys" && lines.ContainsKey(row.Key)
            from warning in WarningsOf(row.Key, lines[row.Key])
            select $"{row.Place}: {row.Path}: {warning}";
        return loaded with { Warnings = [.. loaded.Warnings, .. warnings] };
    }

    private static IEnumerable<string> WarningsOf(string key, string line)
    {
        if (KeyNames.Find(key) is null)
        {
            yield return "unknown key name; use F1 to F12, Ctrl-T or similar";
        }

        if (FindProblem(line) is { } problem)
        {
            yield return $"\"{line}\" is invalid: {problem}";
        }
    }

    /// <summary>Why the cluster would always refuse a line; null if it may accept it.</summary>
    public static string? FindProblem(string line)
    {
        if (KeyMap.NameIn(line) is { } name)
        {
            string[] known = [KeyMap.None, .. KeyTable.Rows().Select(row => row.Binding.Name)];
            return known.Contains(name)
                ? null
                : $"unknown name {name}{NearestName.Suggest(name, known.Distinct())}";
        }

        var words = line.Split(' ');
        var beforeFilter = line.Split('/')[0].Trim();
        if (ConsoleWords.Contains(words[0]) || Panes.Any(pane => pane.IsCalled(beforeFilter)))
        {
            return null;
        }

        // Only the console can replace "selected" and "marked" by IDs, so "all" stands in for them.
        var actionWords = words.Select(word => word is "selected" or "marked" ? "all" : word);
        var action = string.Join(' ', actionWords);
        if (ActionCatalogue.Read(action, out _) is not { } info)
        {
            var names = ActionCatalogue.Infos.Select(info => info.Name);
            var nounAndVerb = string.Join(' ', words.Take(2));
            return "unknown action" + NearestName.Suggest(nounAndVerb, names);
        }

        return ActionLines.FindPairProblem(action, info);
    }
}
