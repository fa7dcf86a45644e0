using System.Globalization;
using MesosMock.Simulation.Resources;

namespace MesosMock.Configuration.Keys;

/// <summary>
/// Reads the keys of <c>[master]</c> that are Mesos's flags for allocation, timeouts and limits.
/// </summary>
internal static class MasterFlagsReader
{
    private const string WeightsKey = "weights";
    private const string WhitelistKey = "whitelist";
    private const string PingTimeoutKey = "agent_ping_timeout";
    private const string PingTimeoutsKey = "max_agent_ping_timeouts";
    private const string Unset = "unset";

    private static readonly OptionType<int> Count = OptionTypes.Integer(0, 1_000_000_000);

    private static readonly OptionType<IReadOnlyList<string>> Weights = OptionTypes.List(
        OptionTypes.Text("a weight", FindWeightProblem),
        "a list of ROLE=WEIGHT, such as [\"dev=2\", \"batch=0.5\"]");

    private static readonly OptionType<string> Minimums = OptionTypes.Text(
        "sets of amounts with | between, such as \"disk:1|cpus:1;mem:32\", or \"\"",
        text => OfferPolicy.ParseMinimums(text) is null ? $"\"{text}\" has another form" : null);

    private static readonly OptionType<IReadOnlyList<string>> ResourceNames = OptionTypes.List(
        OptionTypes.Text("a name"), "a list of resources, such as [\"gpus\"]");

    public static ClusterOptions Read(SectionReader section, ClusterOptions cluster)
    {
        cluster = cluster with
        {
            Name = section.Read("cluster", cluster.Name, OptionTypes.OptionalText("any text")),
        };
        cluster = ReadAllocation(section, cluster);
        cluster = ReadWhitelist(section, cluster);
        cluster = ReadTimeouts(section, cluster);
        return ReadLimits(section, cluster);
    }

    private static ClusterOptions ReadAllocation(SectionReader section, ClusterOptions cluster) =>
        cluster with
        {
            Weights = ReadWeights(section, cluster),
            FairSharingExcludedResourceNames = section.Read(
                "fair_sharing_excluded_resource_names",
                cluster.FairSharingExcludedResourceNames,
                ResourceNames),
            MinAllocatableResources = section.Read(
                "min_allocatable_resources", cluster.MinAllocatableResources, Minimums),
            AllocatorAgentRecoveryFactor = section.Read(
                "allocator_agent_recovery_factor",
                cluster.AllocatorAgentRecoveryFactor,
                OptionTypes.Ratio),
            AllocatorRecoveryTimeout = section.Read(
                "allocator_recovery_timeout",
                cluster.AllocatorRecoveryTimeout,
                OptionTypes.Duration),
        };

    private static KeyValuePair<string, double>[] ReadWeights(
        SectionReader section, ClusterOptions cluster)
    {
        string[] defaults = [.. cluster.Weights.Select(MasterFlags.Print)];
        var weights = section.Read(WeightsKey, defaults, Weights).Select(ParseWeight).ToArray();
        foreach (var (role, _) in weights)
        {
            if (!RoleWhitelist.Contains(cluster, role))
            {
                section.Problem(
                    WeightsKey,
                    $"\"{role}\" is not one of roles{NearestName.Suggest(role, cluster.Roles)}");
            }
        }

        return weights;
    }

    /// <returns>The weight is 0 if the text has none.</returns>
    private static KeyValuePair<string, double> ParseWeight(string text)
    {
        var parts = text.Split('=', StringSplitOptions.TrimEntries);
        if (parts is [var role, var number]
            && double.TryParse(number, CultureInfo.InvariantCulture, out var weight)
            && double.IsFinite(weight))
        {
            return new(role, weight);
        }

        return new(text, 0);
    }

    private static string? FindWeightProblem(string text)
    {
        var (role, weight) = ParseWeight(text);
        return weight > 0
            ? RoleValidation.Validate(role)
            : $"\"{text}\" is not a role with a weight above 0";
    }

    /// <summary>Differs from Mesos: the agent whitelist file is read once, not watched.</summary>
    private static ClusterOptions ReadWhitelist(SectionReader section, ClusterOptions cluster)
    {
        // A whitelist of "*" was the default of old masters.
        var name = section.Read(WhitelistKey, fallback: null, OptionTypes.File);
        if (name is null or "*")
        {
            return cluster;
        }

        var file = NamedFile.Read(section, WhitelistKey, name);
        if (file is null)
        {
            return cluster;
        }

        var hosts = TextFile.SplitAtWhiteSpace(file.Text);
        if (hosts.Length == 0)
        {
            section.Warning(WhitelistKey, $"{file.Path} names no agent, so there are no offers");
        }

        return WithHostFlag(cluster, WhitelistKey, file.Path) with
        {
            Whitelist = string.Join(' ', hosts),
        };
    }

    /// <summary>
    /// The mock sends no pings. The two ping flags only set how long a master takes to detect a
    /// lost agent, and <c>[emulation.agent]</c> can override that time.
    /// </summary>
    private static ClusterOptions ReadTimeouts(SectionReader section, ClusterOptions cluster)
    {
        cluster = cluster with
        {
            AgentReregisterTimeout = section.Read(
                "agent_reregister_timeout",
                cluster.AgentReregisterTimeout,
                OptionTypes.Between(MasterConstants.ReregisterTimeout, DurationText.Max)),
        };
        var range = OptionTypes.Between(TimeSpan.FromSeconds(1), TimeSpan.FromMinutes(15));
        var timeoutType = OptionTypes.OrWord(range, Unset, value => (TimeSpan?)value);
        var countType =
            OptionTypes.OrWord(OptionTypes.Integer(1, 100_000), Unset, value => (int?)value);
        var givenTimeout = section.Read(PingTimeoutKey, fallback: null, timeoutType);
        var givenCount = section.Read(PingTimeoutsKey, fallback: null, countType);
        if (givenTimeout is null && givenCount is null)
        {
            return cluster;
        }

        var timeout = givenTimeout ?? MasterConstants.PingTimeout;
        var count = givenCount ?? MasterConstants.PingTimeoutsMax;
        cluster = WithHostFlag(cluster, PingTimeoutKey, MasterFlags.Print(timeout));
        cluster = WithHostFlag(cluster, PingTimeoutsKey, $"{count}");
        return cluster with
        {
            Agent = cluster.Agent with
            {
                DelayAgentDetected = DurationDistribution.Constant(timeout * count),
            },
        };
    }

    private static ClusterOptions ReadLimits(SectionReader section, ClusterOptions cluster) =>
        cluster with
        {
            CompletedFrameworksMax = section.Read(
                "max_completed_frameworks", cluster.CompletedFrameworksMax, Count),
            CompletedTasksPerFrameworkMax = section.Read(
                "max_completed_tasks_per_framework", cluster.CompletedTasksPerFrameworkMax, Count),
            UnreachableTasksPerFrameworkMax = section.Read(
                "max_unreachable_tasks_per_framework",
                cluster.UnreachableTasksPerFrameworkMax,
                Count),
            OperatorStreamsMax = section.Read(
                "max_operator_event_stream_subscribers",
                cluster.OperatorStreamsMax,
                OptionTypes.Integer(1, 1_000_000_000)),
            RegexProgramSizeMax = section.Read(
                "offer_constraints_re2_max_program_size",
                cluster.RegexProgramSizeMax,
                OptionTypes.Integer(1, 100_000)),
            PublishPerFrameworkMetrics = section.Read(
                "publish_per_framework_metrics",
                cluster.PublishPerFrameworkMetrics,
                OptionTypes.Boolean),
        };

    private static ClusterOptions WithHostFlag(ClusterOptions cluster, string flag, string value) =>
        cluster with { HostFlags = [.. cluster.HostFlags, new(flag, value)] };
}
