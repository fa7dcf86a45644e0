namespace MesosMock.Hosting;

/// <summary>Validates the command lines that <c>[keys]</c> binds to console keys.</summary>
internal static class KeyLines
{
    // The most warnings about key bindings. More are not useful, and each one costs a search for a
    // suggestion.
    private const int WarningsMax = 100;

    // The first words of bound commands that are not actions: the console's own commands, and pane
    // names that take a search text.
    private static readonly string[] ConsoleWords =
        ["quit", "q", "log", "demo", "theme", "readonly", "pane", "scenario"];

    private static readonly IReadOnlyList<Pane> Panes = PaneTable.Create(new ConsoleSources());

    // Pairs of keyboard keys for which a terminal sends the same byte.
    private static readonly Dictionary<string, string> SentAs = new(StringComparer.Ordinal)
    {
        ["Ctrl-H"] = "Backspace",
        ["Ctrl-I"] = "Tab",
        ["Ctrl-J"] = "Enter",
        ["Ctrl-M"] = "Enter",
        ["Ctrl-["] = "Esc",
    };

    /// <summary>Adds warnings about the key bindings in <c>[keys]</c>, which only the console's
    /// code can validate.</summary>
    public static LoadedConfiguration Check(LoadedConfiguration loaded)
    {
        var lines = loaded.Settings?.Console.Keys.ToDictionary() ?? [];
        var spellings = lines.Keys.ToLookup(KeyNames.Find);
        var warnings =
            from row in loaded.Rows
            where row.Section == "keys" && lines.ContainsKey(row.Key)
            from warning in WarningsOf(row.Key, lines[row.Key], spellings)
            select $"{row.Place}: {row.Path}: {warning}";
        return loaded with { Warnings = [.. loaded.Warnings, .. warnings.Take(WarningsMax)] };
    }

    private static IEnumerable<string> WarningsOf(
        string key, string line, ILookup<string?, string> spellings)
    {
        var name = KeyNames.Find(key);
        var first = spellings[name].First();
        if (name is null)
        {
            yield return "unknown key name; use F1 to F12, Ctrl-T or similar";
        }
        else if (first != key)
        {
            yield return $"is the same key as {first}; remove one";
        }
        else if (SentAs.TryGetValue(name, out var other))
        {
            yield return $"many terminals send it as {other}; choose another key";
        }

        if (FindProblem(line) is { } problem)
        {
            yield return $"\"{line}\" is invalid: {problem}";
        }
    }

    /// <summary>Why the cluster would always refuse an action line; null if it may accept
    /// it.</summary>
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
