using MesosMock.Simulation.Emulation;

namespace MesosMock.Configuration;

/// <summary>Compares what a writer means with what the real reader makes of its text, before the
/// text reaches a file. Each method gives the cause for a refusal, or null.</summary>
internal static class ReadBack
{
    private const string Absent = "not set";

    // The defaults of these keys follow from other keys, so an edit of those may change them.
    private static readonly string[] DerivedKeys =
        [RunTimes.Key, SettingsReader.CapacityKey, "emulation.agent.delay_agent_detected"];

    /// <param name="problems">What the reader has reported.</param>
    public static string? FindProblem(IReadOnlyList<string> problems) =>
        problems is [var first, ..] ? $"it would not load: {first}" : null;

    /// <param name="meant">The writer's values by their keys.</param>
    /// <param name="read">The reader's.</param>
    public static string? FindDifference(
        IReadOnlyDictionary<string, string> meant, IReadOnlyDictionary<string, string> read)
    {
        var differences =
            from key in meant.Keys.Union(read.Keys)
            let ofWriter = meant.GetValueOrDefault(key, Absent)
            let ofReader = read.GetValueOrDefault(key, Absent)
            where ofWriter != ofReader
            select $"{key} would be {ofReader} in place of {ofWriter}";
        return differences.FirstOrDefault();
    }

    /// <summary>Reads a text with a cluster back, and states the keys whose defaults would change
    /// its meaning.</summary>
    /// <param name="text">The text; afterwards with those keys.</param>
    /// <param name="root">The path of the cluster's table in it; empty for a configuration.</param>
    /// <param name="meant">The cluster that the text is to describe.</param>
    /// <param name="load">The real reader. The cluster is null if there are problems.</param>
    public static string? Settle(
        ref string text,
        string[] root,
        ClusterOptions meant,
        Func<string, (ClusterOptions? Cluster, IReadOnlyList<string> Problems)> load)
    {
        var meaning = MeaningOf(meant);
        var (cluster, problems) = load(text);
        var read = cluster is null ? meaning : MeaningOf(cluster);
        var changed = Array.FindAll(DerivedKeys, key => read[key] != meaning[key]);
        if (changed is [])
        {
            return FindProblem(problems) ?? FindDifference(meaning, read);
        }

        var document = TomlDocument.Read(text);
        foreach (var key in changed)
        {
            string[] path = [.. root, .. key.Split('.')];
            document = document.WithValue(path, TomlText.Quote(meaning[key]));
        }

        text = document.Text;
        (cluster, problems) = load(text);
        return cluster is null
            ? FindProblem(problems)
            : FindDifference(meaning, MeaningOf(cluster));
    }

    /// <summary>The values of a cluster that actions change, and those that depend on them.
    /// </summary>
    private static Dictionary<string, string> MeaningOf(ClusterOptions cluster)
    {
        var values = EmulationValues.Of(cluster);
        var runTime = RunTimes.Find(cluster.TaskRules) ?? cluster.TaskState.DelayTaskNextState;
        var meaning = new Dictionary<string, string>
        {
            [RunTimes.Key] = RunTimes.Format(runTime),
            [SettingsReader.CapacityKey] = TextTypes.WordOf(cluster.Capacity),
            ["the number of agents"] = $"{cluster.Agents.Sum(group => group.Count)}",
            ["the number of faults"] = $"{cluster.Faults.Count}",
            ["the number of executor rules"] = $"{cluster.ExecutorRules.Count}",
        };
        foreach (var key in EmulationSettings.All)
        {
            meaning[key.FullKey] = $"{key.Read(values)}";
            if (cluster.TaskState.FindInterval(key.Name) is { } interval)
            {
                meaning[key.FullIntervalKey] = EmulationReader.ServiceInterval.Format(interval);
            }
        }

        foreach (var rule in cluster.TaskRules.TakeWhile(rule => !RunTimes.CoversAll(rule)))
        {
            var time = rule.RunFor is null ? Absent : RunTimes.Format(rule.RunFor);
            meaning.TryAdd($"{RunTimes.Key} of {rule.Match}", time);
        }

        foreach (var row in DesignReader.StatedRowsOf(cluster.Design))
        {
            meaning[$"{FrameworkDesign.Table}.{row.Path}"] = row.Value;
        }

        return meaning;
    }
}
