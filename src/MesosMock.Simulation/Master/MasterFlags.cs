using System.Globalization;
using MesosMock.Protocol;

namespace MesosMock.Simulation.Master;

/// <summary>
/// The flags that a master with this configuration was started with, and the defaults of all
/// others (src/master/flags.cpp). Flags without a value are left out.
/// </summary>
internal static class MasterFlags
{
    private static readonly (string Name, string? Value)[] Defaults =
    [
        ("agent_ping_timeout", Print(MasterConstants.PingTimeout)),
        ("allocator", "hierarchical"),
        ("authenticate_agents", "false"),
        ("authenticate_frameworks", "false"),
        ("authenticate_http_frameworks", "false"),
        ("authenticate_http_readonly", "false"),
        ("authenticate_http_readwrite", "false"),
        ("authentication_v0_timeout", "15secs"),
        ("authenticators", "crammd5"),
        ("authorizers", "local"),
        ("framework_sorter", "drf"),
        ("help", "false"),
        ("hostname_lookup", "true"),
        ("http_authenticators", "basic"),
        ("initialize_driver_logging", "true"),
        ("log_auto_initialize", "true"),
        ("logbufsecs", "0"),
        ("logging_level", "INFO"),
        ("max_agent_ping_timeouts", Print(MasterConstants.PingTimeoutsMax)),
        ("memory_profiling", "false"),
        ("offer_constraints_re2_max_mem", "4KB"),
        ("quiet", "false"),
        ("recovery_agent_removal_limit", "100%"),
        ("registry", "replicated_log"),
        ("registry_fetch_timeout", "1mins"),
        ("registry_gc_interval", "15mins"),
        ("registry_max_agent_age", "2weeks"),
        ("registry_max_agent_count", "102400"),
        ("registry_store_timeout", "20secs"),
        ("registry_strict", "false"),
        ("require_agent_domain", "false"),
        ("role_sorter", "drf"),
        ("version", "false"),
        ("webui_dir", "/usr/share/mesos/webui"),
        ("work_dir", "/var/lib/mesos"),
        ("zk_session_timeout", "10secs"),
    ];

    /// <summary>All of the master's flags that have a value, by name.</summary>
    public static IReadOnlyDictionary<string, string> Of(ClusterOptions options)
    {
        var flags = new SortedDictionary<string, string>(StringComparer.Ordinal);
        foreach (var (name, value) in Configured(options).Concat(Defaults))
        {
            if (value is not null)
            {
                flags.Add(name, value);
            }
        }

        foreach (var (name, value) in options.HostFlags)
        {
            flags[name] = value;
        }

        return flags;
    }

    /// <summary>A duration as a flag shows it, such as <c>15secs</c>.</summary>
    public static string Print(TimeSpan duration) => DurationFlag.Print(duration);

    /// <summary>Formats a role's weight as in <c>--weights</c>, such as <c>dev=2</c>.</summary>
    internal static string Print(KeyValuePair<string, double> weight) =>
        string.Create(CultureInfo.InvariantCulture, $"{weight.Key}={weight.Value}");

    /// <summary>The master flags that are derived from the cluster's options; an unset flag has the
    /// value null.</summary>
    private static (string Name, string? Value)[] Configured(ClusterOptions options) =>
    [
        ("acls", options.Acls),
        ("agent_reregister_timeout", Print(options.AgentReregisterTimeout)),
        ("allocation_interval", Print(options.AllocationInterval)),
        ("allocator_agent_recovery_factor", Print(options.AllocatorAgentRecoveryFactor)),
        ("allocator_recovery_timeout", Print(options.AllocatorRecoveryTimeout)),
        ("cluster", options.Name),
        ("domain", PrintDomain(options)),
        ("fair_sharing_excluded_resource_names",
            PrintSet(options.FairSharingExcludedResourceNames)),
        ("filter_gpu_resources", Print(options.FilterGpuResources)),
        ("hostname", options.Hostname),
        ("ip", options.Ip),
        ("max_completed_frameworks", Print(options.CompletedFrameworksMax)),
        ("max_completed_tasks_per_framework", Print(options.CompletedTasksPerFrameworkMax)),
        ("max_operator_event_stream_subscribers", Print(options.OperatorStreamsMax)),
        ("max_unreachable_tasks_per_framework", Print(options.UnreachableTasksPerFrameworkMax)),
        ("min_allocatable_resources", options.MinAllocatableResources),
        ("offer_constraints_re2_max_program_size", Print(options.RegexProgramSizeMax)),
        ("offer_timeout", options.OfferTimeout is { } timeout ? Print(timeout) : null),
        ("port", Print(options.Port)),
        ("publish_per_framework_metrics", Print(options.PublishPerFrameworkMetrics)),
        ("quorum", PrintQuorum(options)),
        ("roles", PrintList(options.Roles)),
        ("root_submissions", Print(options.AllowRootSubmissions)),
        ("weights", PrintList([.. options.Weights.Select(Print)])),
    ];

    private static string? PrintDomain(ClusterOptions options)
    {
        var domain = FaultDomains.Of(options.Region, options.Zone);
        return domain is null ? null : WireCodec.ToJson(domain);
    }

    private static string? PrintQuorum(ClusterOptions options)
    {
        var masters = options.FollowerPorts.Count + 1;
        var majority = (masters / 2) + 1;
        return masters == 1 ? null : Print(majority);
    }

    private static string? PrintSet(IReadOnlyList<string> names) =>
        names.Count == 0 ? null : SetText.Print(names);

    private static string? PrintList(IReadOnlyList<string> items) =>
        items.Count == 0 ? null : string.Join(',', items);

    private static string Print(double number) => number.ToString(CultureInfo.InvariantCulture);

    private static string Print(bool value) => value ? "true" : "false";
}

/// <summary>
/// Durations as a master's flags print them, such as <c>15secs</c>
/// (3rdparty/stout/include/stout/duration.hpp, the output operator).
/// </summary>
internal static class DurationFlag
{
    private const int Precision = 15;

    private static readonly (string Name, long Ticks)[] Units =
    [
        ("us", TimeSpan.TicksPerMicrosecond),
        ("ms", TimeSpan.TicksPerMillisecond),
        ("secs", TimeSpan.TicksPerSecond),
        ("mins", TimeSpan.TicksPerMinute),
        ("hrs", TimeSpan.TicksPerHour),
        ("days", TimeSpan.TicksPerDay),
        ("weeks", 7 * TimeSpan.TicksPerDay),
    ];

    /// <summary>Prints a duration in the largest unit that fits, or in the next smaller one if the
    /// value is not whole.</summary>
    public static string Print(TimeSpan duration)
    {
        if (duration == TimeSpan.Zero)
        {
            return "0ns";
        }

        // The smallest unit also serves for durations below it.
        var fittingUnit = Units.LastOrDefault(unit => unit.Ticks <= duration.Ticks, Units[0]);
        var smallerUnit = Units.LastOrDefault(unit => unit.Ticks < fittingUnit.Ticks, Units[0]);
        var isWholeNumber = duration.Ticks % fittingUnit.Ticks == 0;
        var (name, ticks) = isWholeNumber ? fittingUnit : smallerUnit;
        return StreamNumber.Format((double)duration.Ticks / ticks, Precision) + name;
    }
}
