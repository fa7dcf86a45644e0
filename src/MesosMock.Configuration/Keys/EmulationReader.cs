using MesosMock.Simulation.Emulation;

namespace MesosMock.Configuration.Keys;

/// <summary>Reads <c>[emulation]</c>: the behaviour of tasks, agents and resources.</summary>
internal static class EmulationReader
{
    private static readonly OptionType<int> Count =
        OptionTypes.Integer(0, EmulationSetting.CountMax);

    /// <summary>How often a ratio hits services; null for as usual.</summary>
    public static OptionType<TimeSpan?> ServiceInterval { get; } = OptionTypes.OrWord(
        OptionTypes.Duration with
        {
            Text = TextTypes.DurationFrom(ServiceIntervals.Min)
                .Or(FrameworkDesign.Never, interval => (TimeSpan?)interval)
                .To(interval => interval ?? ServiceDraws.Never),
            Format = interval => TomlText.Quote(interval == ServiceDraws.Never
                ? FrameworkDesign.Never
                : DurationText.Format(interval)),
        },
        FrameworkDesign.Unstated,
        interval => (TimeSpan?)interval);

    public static ClusterOptions Read(SectionReader section, ClusterOptions cluster)
    {
        var requiresAcknowledgement = section.Read(
            "require_acknowledgement", cluster.RequireAcknowledgement, OptionTypes.Boolean);
        var values = EmulationValues.Of(cluster);
        var ofTasks = section.Section("task_state");
        values = ReadSettings(ofTasks, values, isOfAgents: false);
        return cluster with
        {
            RequireAcknowledgement = requiresAcknowledgement,
            TaskState = ReadIntervals(ofTasks, values.Tasks),
            Agent = ReadAgent(section.Section("agent"), values),
            Resources = ReadResources(
                section.Section("resources"), cluster.Resources, cluster.Capacity),
        };
    }

    /// <summary>Whether the table takes resources away, which makes finite capacity the default.
    /// <see cref="Read"/> reports its mistakes later.</summary>
    public static bool NeedsFiniteCapacity(TomlValue? emulation)
    {
        var table = (emulation as TomlTable)?.Find("resources")?.Value as TomlTable;
        var options = new ResourceEmulationOptions
        {
            RatioLost = Peek("ratio_lost", OptionTypes.Ratio),
            Competitors = Peek("competitors", Count),
        };
        return options.NeedsFiniteCapacity();

        T Peek<T>(string key, OptionType<T> type)
            where T : struct
        {
            return table?.Find(key) is { } entry && type.Convert(entry.Value, out var value) is null
                ? value
                : default;
        }
    }

    /// <summary>Reports mutually exclusive ratios whose sum exceeds 1.</summary>
    public static void CheckSum(SectionReader section, IReadOnlyList<string> keys, double sum)
    {
        if (!EmulationValues.FitsInOne(sum))
        {
            var shown = TomlText.Format(Math.Round(sum, digits: 9));
            section.Problem(
                keys, $"the sum of {string.Join(", ", keys)} is {shown}; allowed: at most 1");
        }
    }

    private static TaskStateOptions ReadIntervals(SectionReader section, TaskStateOptions tasks)
    {
        foreach (var ratio in EmulationSettings.InFiles.Where(setting => setting.EndsTasks))
        {
            var fallback = tasks.FindInterval(ratio.Name);
            if (section.Read(ratio.IntervalKey, fallback, ServiceInterval) is { } interval)
            {
                tasks = tasks.WithInterval(ratio.Name, interval);
            }
        }

        return tasks;
    }

    private static AgentEmulationOptions ReadAgent(SectionReader section, EmulationValues values)
    {
        var interval = section.Read("interval", values.Agents.Interval, OptionTypes.Interval);
        var agents = ReadSettings(section, values, isOfAgents: true).Agents;
        agents = agents with
        {
            Interval = interval,
            DelayAgentDetected = Delay("delay_agent_detected", agents.DelayAgentDetected),
            DelayAgentReturn = Delay("delay_agent_return", agents.DelayAgentReturn),
            DelayAgentRegistration = Delay(
                "delay_agent_registration", agents.DelayAgentRegistration),
        };
        if (IgnoredSettings.DescribeUnnoticedPartitions(agents) is { } note)
        {
            section.Warning("ratio_agent_partitioned", note);
        }

        return agents;

        DurationDistribution Delay(string key, DurationDistribution fallback)
        {
            return section.Read(key, fallback, OptionTypes.Distribution);
        }
    }

    private static EmulationValues ReadSettings(
        SectionReader section, EmulationValues values, bool isOfAgents)
    {
        EmulationSetting[] settings =
            [.. EmulationSettings.InFiles.Where(setting => setting.IsOfAgents == isOfAgents)];
        foreach (var setting in settings)
        {
            var fallback = setting.Read(values);
            var type = OptionTypes.Emulated(fallback);
            var value = section.Read(setting.ConfigurationName, fallback, type);
            values = setting.Write(values, value);
        }

        // The message lists the keys in the order of EmulationSettings.All.
        var shareKeys = EmulationSettings.All.Intersect(settings)
            .Where(setting => setting.IsShare)
            .Select(setting => setting.ConfigurationName);
        var sum = isOfAgents ? values.Agents.RatioSum : values.Tasks.EndRatioSum;
        CheckSum(section, [.. shareKeys], sum);
        return values;
    }

    private static ResourceEmulationOptions ReadResources(
        SectionReader section, ResourceEmulationOptions defaults, CapacityMode capacity)
    {
        var amount = OptionTypes.Number(0, EmulationSetting.AmountMax);
        var options = new ResourceEmulationOptions
        {
            RatioLost = section.Read("ratio_lost", defaults.RatioLost, OptionTypes.Ratio),
            Interval = section.Read("interval", defaults.Interval, OptionTypes.Interval),
            DelayReturn = section.Read(
                "delay_return", defaults.DelayReturn, OptionTypes.Distribution),
            Competitors = section.Read("competitors", defaults.Competitors, Count),
            CompetitorCpus = section.Read("competitor_cpus", defaults.CompetitorCpus, amount),
            CompetitorMem = section.Read("competitor_mem", defaults.CompetitorMem, amount),
        };
        if (capacity == CapacityMode.Infinite && options.NeedsFiniteCapacity())
        {
            section.Warning("has no effect with capacity = \"infinite\" in [mesos]");
        }

        return options;
    }
}
