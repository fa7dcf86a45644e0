namespace MesosMock.Hosting;

/// <summary>A cluster for the demo framework.</summary>
internal static class DemoCluster
{
    private const int AgentCount = 5;
    private const int Cpus = 4;
    private const int MemPerCpu = 2048;

    // A replay passes only after the jobs of its failure have ended, so long jobs slow the tour.
    private static readonly TimeSpan BatchLifeMin = TimeSpan.FromSeconds(4);
    private static readonly TimeSpan BatchLifeMax = TimeSpan.FromSeconds(6);

    /// <summary>
    /// Adapts settings to the demo: tasks start quickly, services run forever, and jobs take
    /// some seconds. Rules from the file come first. There are five small agents with finite
    /// resources, or those of <see cref="LargeDemo"/>, as far as no key says otherwise.
    /// </summary>
    public static Settings Prepare(Settings settings)
    {
        var cluster = settings.Cluster with
        {
            TaskRules = RunTimes.Add(settings.Cluster.TaskRules, Rules(settings.IsLargeDemo)),
        };
        cluster = StartTasksQuickly(cluster, settings);
        if (!settings.IsGiven(SettingsReader.CapacityKey))
        {
            cluster = cluster with { Capacity = CapacityMode.Finite };
        }

        var hasGroups = settings.Rows.Any(row => row.Path == "agents[0].count");
        if (!hasGroups && !settings.IsCopy)
        {
            var agents = Shrink(cluster.Agents[0], settings);
            cluster = cluster with
            {
                Agents = settings.IsLargeDemo ? LargeDemo.PutIntoRacks(agents) : [agents],
            };
        }

        return settings with { IsDemo = true, Cluster = cluster };
    }

    /// <summary>Shortens the delays that the user has not set. One of them is also the time for
    /// which a task runs, so rules keep that time for all tasks that have no other.</summary>
    private static ClusterOptions StartTasksQuickly(ClusterOptions cluster, Settings settings)
    {
        const string Table = "emulation.task_state";
        var tasks = cluster.TaskState;
        var quick = cluster.StartingTasksQuickly().TaskState;
        if (!settings.IsGiven($"{Table}.delay_task_starting"))
        {
            var delay = settings.IsLargeDemo ? LargeDemo.StartDelay : quick.DelayTaskStarting;
            tasks = tasks with { DelayTaskStarting = delay };
        }

        var runTime = tasks.DelayTaskNextState;
        var isQuickAlready = runTime == quick.DelayTaskNextState;
        if (isQuickAlready || settings.IsGiven($"{Table}.delay_task_next_state"))
        {
            return cluster with { TaskState = tasks };
        }

        var rules = cluster.TaskRules.Select(rule =>
            rule is { RunFor: null, End.Count: > 0 } ? rule with { RunFor = runTime } : rule);
        return cluster with
        {
            TaskState = tasks with { DelayTaskNextState = quick.DelayTaskNextState },
            TaskRules = [.. rules, RunTimes.RuleOf(runTime)],
        };
    }

    private static AgentGroupOptions Shrink(AgentGroupOptions agents, Settings settings)
    {
        var usualCount = settings.IsLargeDemo ? LargeDemo.AgentCount : AgentCount;
        var count = settings.IsGiven(SettingsReader.AgentCountKey) ? agents.Count : usualCount;
        var needed = settings.IsLargeDemo ? LargeDemo.CountCpusNeeded(count) : 0;
        var usualCpus = Math.Max(Cpus, needed);
        var cpus = ValueOf("mesos.resources_cpu_offered") ?? $"{usualCpus}";
        var mem = ValueOf("mesos.resources_mem_offered") ?? $"{usualCpus * MemPerCpu}";
        return agents with
        {
            Count = count,
            Resources = $"cpus:{cpus};mem:{mem};disk:100000;ports:[31000-32000]",
        };

        string? ValueOf(string key) =>
            settings.IsGiven(key) ? settings.Rows.First(row => row.Path == key).Value : null;
    }

    /// <summary>The task rules that set how long the demo framework's tasks run.</summary>
    public static IEnumerable<TaskRuleOptions> Rules(bool isLarge)
    {
        var services = string.Join(",", isLarge ? LargeDemo.Patterns : DemoOptions.ServicesDefault);
        yield return new()
        {
            Match = $"task({services},framework={DemoOptions.NameDefault})",
            RunFor = RunTimes.Endless,
        };
        yield return new()
        {
            Match = $"task(batch-*,framework={DemoOptions.NameDefault})",
            RunFor = DurationDistribution.Uniform(BatchLifeMin, BatchLifeMax),
        };
    }
}
