using System.Buffers;
using System.Globalization;
using System.Text;
using MesosMock.Protocol;

namespace MesosMock.Simulation.Views;

/// <summary>
/// The flags that a master with this configuration was started with, and the defaults of all
/// others (src/master/flags.cpp). Flags without a value are left out.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class MasterFlags
{
    private static readonly (string Name, string Value)[] Defaults =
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

    /// <summary>All flags with a value, by name.</summary>
    public static IReadOnlyDictionary<string, string> Of(ClusterOptions options)
    {
        ArgumentNullException.ThrowIfNull(options);
        var flags = new SortedDictionary<string, string>(StringComparer.Ordinal);
        foreach (var (name, value) in Defaults)
        {
            flags.Add(name, value);
        }

        flags.Add("allocation_interval", DurationFlag.Print(options.AllocationInterval));
        flags.Add("filter_gpu_resources", options.FilterGpuResources ? "true" : "false");
        flags.Add("hostname", options.Hostname);
        flags.Add("ip", options.Ip);
        flags.Add("port", Print(options.Port));
        flags.Add("max_completed_frameworks", Print(options.CompletedFrameworksMax));
        flags.Add(
            "max_completed_tasks_per_framework", Print(options.CompletedTasksPerFrameworkMax));
        flags.Add("max_operator_event_stream_subscribers", Print(options.OperatorStreamsMax));
        flags.Add(
            "max_unreachable_tasks_per_framework",
            Print(options.UnreachableTasksPerFrameworkMax));
        if (FaultDomains.Of(options.Region, options.Zone) is { } domain)
        {
            var json = new ArrayBufferWriter<byte>();
            WireCodec.Write(domain, WireFormat.Json, json);
            flags.Add("domain", Encoding.UTF8.GetString(json.WrittenSpan));
        }

        if (options.OfferTimeout is { } timeout)
        {
            flags.Add("offer_timeout", DurationFlag.Print(timeout));
        }

        flags.Add("root_submissions", options.AllowRootSubmissions ? "true" : "false");
        if (options.FollowerPorts.Count > 0)
        {
            flags["registry"] = "replicated_log";
            flags.Add("quorum", Print(((options.FollowerPorts.Count + 1) / 2) + 1));
        }

        if (options.Acls is { } acls)
        {
            flags.Add("acls", acls);
        }

        if (options.Roles.Count > 0)
        {
            flags.Add("roles", string.Join(',', options.Roles));
        }

        if (options.Name is { } cluster)
        {
            flags.Add("cluster", cluster);
        }

        flags.Add("agent_reregister_timeout", Print(options.AgentReregisterTimeout));
        flags.Add("offer_constraints_re2_max_program_size", Print(options.RegexProgramSizeMax));
        flags.Add(
            "publish_per_framework_metrics", options.PublishPerFrameworkMetrics ? "true" : "false");
        AddAllocation(flags, options);
        foreach (var (name, value) in options.HostFlags)
        {
            flags[name] = value;
        }

        return flags;
    }

    /// <summary>A duration as a flag shows it, such as <c>15secs</c>.</summary>
    public static string Print(TimeSpan duration) => DurationFlag.Print(duration);

    /// <summary>The weight of a role as the flag has it, such as <c>dev=2</c>.</summary>
    internal static string Print(KeyValuePair<string, double> weight) =>
        string.Create(CultureInfo.InvariantCulture, $"{weight.Key}={weight.Value}");

    private static void AddAllocation(
        SortedDictionary<string, string> flags, ClusterOptions options)
    {
        flags.Add(
            "allocator_agent_recovery_factor",
            options.AllocatorAgentRecoveryFactor.ToString(CultureInfo.InvariantCulture));
        flags.Add("allocator_recovery_timeout", Print(options.AllocatorRecoveryTimeout));
        flags.Add("min_allocatable_resources", options.MinAllocatableResources);
        if (options.Weights.Count > 0)
        {
            flags.Add("weights", string.Join(',', options.Weights.Select(Print)));
        }

        // This flag is a set, which a master prints in braces.
        if (options.FairSharingExcludedResourceNames is { Count: > 0 } excluded)
        {
            var names = string.Join(", ", excluded.Distinct().Order(StringComparer.Ordinal));
            flags.Add("fair_sharing_excluded_resource_names", $"{{ {names} }}");
        }
    }

    private static string Print(int number) => number.ToString(CultureInfo.InvariantCulture);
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

    /// <summary>
    /// The largest unit that fits, or the next smaller one if that is not a whole number.
    /// </summary>
    public static string Print(TimeSpan duration)
    {
        if (duration == TimeSpan.Zero)
        {
            return "0ns";
        }

        var place = Units.Length - 1;
        while (place > 0 && duration.Ticks < Units[place].Ticks)
        {
            place--;
        }

        if (place > 0 && duration.Ticks % Units[place].Ticks != 0)
        {
            place--;
        }

        var (name, ticks) = Units[place];
        return StreamNumber.Format((double)duration.Ticks / ticks, Precision) + name;
    }
}
