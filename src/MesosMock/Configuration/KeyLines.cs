using MesosMock.Simulation;

namespace MesosMock.Configuration;

/// <summary>Checks the lines of <c>[keys]</c>.</summary>
internal static class KeyLines
{
    private const int BadRequest = 400;

    // Commands of the console itself, and panes with a filter.
    private static readonly string[] ConsoleWords =
        ["quit", "q", "log", "demo", "theme", "readonly", "pane", "scenario"];

    private static readonly IReadOnlyList<Pane> Panes = PaneTable.Create(new());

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

        if (ConsoleWords.Contains(line.Split(' ')[0])
            || Panes.Any(pane => pane.IsCalled(line.Split('/')[0].Trim())))
        {
            return null;
        }

        // Only the console can replace these words by IDs.
        var action = string.Join(
            ' ', line.Split(' ').Select(word => word is "selected" or "marked" ? "all" : word));
        if (ActionCatalogue.Read(action, out _) is not { } info)
        {
            var names = ActionCatalogue.Infos.Select(info => info.Name);
            return "unknown action"
                + NearestName.Suggest(string.Join(' ', line.Split(' ').Take(2)), names);
        }

        return FindPairProblem(action, info);
    }

    /// <summary>What is wrong with the pairs and the fault of a line; null for nothing.</summary>
    public static string? FindPairProblem(string action, ActionInfo info)
    {
        if (!info.TakesPairs)
        {
            return null;
        }

        // Keys such as those of ratios are only checked by a run, here in a new cluster.
        var reply = new Cluster(new(), Instant.Epoch).Apply(new Command.Act(action));
        return reply.Status == BadRequest ? reply.Body : null;
    }
}
