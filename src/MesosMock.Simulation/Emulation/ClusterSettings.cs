namespace MesosMock.Simulation.Emulation;

/// <summary>
/// The runtime settings for the durations in <c>[emulation.agent]</c>, and for
/// <c>[emulation.resources]</c>. A setting's name differs from its TOML key where the key alone is
/// unclear.
/// </summary>
internal static class ClusterSettings
{
    public static IReadOnlyList<EmulationSetting> AgentTimes { get; } =
    [
        OfAgents(
            "agent_interval",
            EmulationSettingKind.Interval,
            options => Constant(options.Interval),
            (options, value) => options with { Interval = DelayOf(value).Sample(0) },
            key: "interval"),
        OfAgents(
            "delay_agent_detected",
            EmulationSettingKind.Delay,
            options => new RatioValue.Delay(options.DelayAgentDetected),
            (options, value) => options with { DelayAgentDetected = DelayOf(value) }),
        OfAgents(
            "delay_agent_return",
            EmulationSettingKind.Delay,
            options => new RatioValue.Delay(options.DelayAgentReturn),
            (options, value) => options with { DelayAgentReturn = DelayOf(value) }),
        OfAgents(
            "delay_agent_registration",
            EmulationSettingKind.Delay,
            options => new RatioValue.Delay(options.DelayAgentRegistration),
            (options, value) => options with { DelayAgentRegistration = DelayOf(value) }),
    ];

    public static IReadOnlyList<EmulationSetting> Resources { get; } =
    [
        OfResources(
            "resources_lost",
            EmulationSettingKind.Share,
            options => new RatioValue.Share(options.RatioLost),
            (options, value) => options with { RatioLost = ((RatioValue.Share)value).Value },
            key: "ratio_lost"),
        OfResources(
            "resources_interval",
            EmulationSettingKind.Interval,
            options => Constant(options.Interval),
            (options, value) => options with { Interval = DelayOf(value).Sample(0) },
            key: "interval"),
        OfResources(
            "delay_resources_return",
            EmulationSettingKind.Delay,
            options => new RatioValue.Delay(options.DelayReturn),
            (options, value) => options with { DelayReturn = DelayOf(value) },
            key: "delay_return"),
        OfResources(
            "competitors",
            EmulationSettingKind.Count,
            options => new RatioValue.Amount(options.Competitors, IsWhole: true),
            (options, value) => options with { Competitors = (int)AmountOf(value) }),
        OfResources(
            "competitor_cpus",
            EmulationSettingKind.Amount,
            options => new RatioValue.Amount(options.CompetitorCpus, IsWhole: false),
            (options, value) => options with { CompetitorCpus = AmountOf(value) }),
        OfResources(
            "competitor_mem",
            EmulationSettingKind.Amount,
            options => new RatioValue.Amount(options.CompetitorMem, IsWhole: false),
            (options, value) => options with { CompetitorMem = AmountOf(value) }),
    ];

    private static EmulationSetting OfAgents(
        string name,
        EmulationSettingKind kind,
        Func<AgentEmulationOptions, RatioValue> read,
        Func<AgentEmulationOptions, RatioValue, AgentEmulationOptions> write,
        string? key = null)
    {
        return new(name, kind, IsShare: false, values => read(values.Agents), Write)
        {
            Table = EmulationTable.Agent,
            ConfigurationName = key ?? name,
        };

        EmulationValues Write(EmulationValues values, RatioValue value) =>
            values with { Agents = write(values.Agents, value) };
    }

    private static EmulationSetting OfResources(
        string name,
        EmulationSettingKind kind,
        Func<ResourceEmulationOptions, RatioValue> read,
        Func<ResourceEmulationOptions, RatioValue, ResourceEmulationOptions> write,
        string? key = null)
    {
        return new(name, kind, IsShare: false, values => read(values.Resources), Write)
        {
            Table = EmulationTable.Resources,
            ConfigurationName = key ?? name,
        };

        EmulationValues Write(EmulationValues values, RatioValue value) =>
            values with { Resources = write(values.Resources, value) };
    }

    private static RatioValue.Delay Constant(TimeSpan span) =>
        new(DurationDistribution.Constant(span));

    private static DurationDistribution DelayOf(RatioValue value) =>
        ((RatioValue.Delay)value).Value;

    private static double AmountOf(RatioValue value) => ((RatioValue.Amount)value).Value;
}
