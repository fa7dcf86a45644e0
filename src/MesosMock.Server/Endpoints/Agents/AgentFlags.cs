using System.Globalization;

namespace MesosMock.Server.Endpoints;

/// <summary>
/// The flags that an agent was started with, and the defaults of all others (src/slave/flags.cpp).
/// Flags without a value are left out.
/// </summary>
internal static class AgentFlags
{
    private static readonly (string Name, string Value)[] Defaults =
    [
        ("appc_simple_discovery_uri_prefix", "http://"),
        ("appc_store_dir", "/tmp/mesos/store/appc"),
        ("authenticate_http_executors", "false"),
        ("authenticatee", "crammd5"),
        ("authentication_backoff_factor", "1secs"),
        ("authentication_timeout_max", "1mins"),
        ("authentication_timeout_min", "5secs"),
        ("authorizer", "local"),
        ("cgroups_cpu_enable_pids_and_tids_count", "false"),
        ("cgroups_destroy_timeout", "1mins"),
        ("cgroups_enable_cfs", "false"),
        ("cgroups_hierarchy", "/sys/fs/cgroup"),
        ("cgroups_limit_swap", "false"),
        ("cgroups_root", "mesos"),
        ("container_disk_watch_interval", "15secs"),
        ("containerizers", "docker,mesos"), // differs from the default, since both are emulated
        ("default_role", "*"),
        ("disallow_sharing_agent_ipc_namespace", "false"),
        ("disallow_sharing_agent_pid_namespace", "false"),
        ("disk_watch_interval", "1mins"),
        ("docker", "docker"),
        ("docker_ignore_runtime", "false"),
        ("docker_kill_orphans", "true"),
        ("docker_registry", "https://registry-1.docker.io"),
        ("docker_remove_delay", "6hrs"),
        ("docker_socket", "/var/run/docker.sock"),
        ("docker_stop_timeout", "0ns"),
        ("docker_store_dir", "/tmp/mesos/store/docker"),
        ("docker_volume_checkpoint_dir", "/var/run/mesos/isolators/docker/volume"),
        ("docker_volume_chown", "false"),
        ("enforce_container_disk_quota", "false"),
        ("fetcher_cache_dir", "/tmp/mesos/fetch"),
        ("fetcher_cache_size", "2GB"),
        ("fetcher_stall_timeout", "1mins"),
        ("frameworks_home", ""),
        ("gc_delay", "1weeks"),
        ("gc_disk_headroom", "0.1"),
        ("gc_non_executor_container_sandboxes", "false"),
        ("help", "false"),
        ("hostname_lookup", "true"),
        ("http_executor_domain_sockets", "false"),
        ("http_heartbeat_interval", "30secs"),
        ("initialize_driver_logging", "true"),
        ("isolation", "posix/cpu,posix/mem"),
        ("launcher", "linux"),
        ("launcher_dir", "/usr/libexec/mesos"),
        ("logbufsecs", "0"),
        ("logging_level", "INFO"),
        ("max_completed_executors_per_framework", "150"),
        ("memory_profiling", "false"),
        ("network_cni_metrics", "true"),
        ("network_cni_root_dir_persist", "false"),
        ("oversubscribed_resources_interval", "15secs"),
        ("perf_duration", "10secs"),
        ("perf_interval", "1mins"),
        ("qos_correction_interval_min", "0ns"),
        ("quiet", "false"),
        ("reconfiguration_policy", "equal"),
        ("recover", "reconnect"),
        ("registration_backoff_factor", "1secs"),
        ("revocable_cpu_low_priority", "true"),
        ("runtime_dir", "/var/run/mesos"),
        ("sandbox_directory", SandboxPaths.InContainer),
        ("strict", "true"),
        ("switch_user", "true"),
        ("systemd_enable_support", "true"),
        ("systemd_runtime_directory", "/run/systemd/system"),
        ("version", "false"),
        ("zk_session_timeout", "10secs"),
    ];

    /// <summary>All of an agent's flags that have a value, by name.</summary>
    /// <param name="process">The agent.</param>
    /// <param name="options">The options of the agent's server.</param>
    public static IReadOnlyDictionary<string, string> Collect(
        AgentProcessView process, MasterServerOptions options)
    {
        var flags = new SortedDictionary<string, string>(
            Defaults.ToDictionary(), StringComparer.Ordinal);
        var agent = process.Agent;
        var master = process.Options;
        var listener = process.Listener ?? new AgentEndPoint(agent.Ip, agent.Port);
        flags.Add(
            "executor_registration_timeout",
            MasterFlags.Print(process.Flags.ExecutorRegistrationTimeout));
        flags["executor_reregistration_timeout"] =
            MasterFlags.Print(process.Flags.ExecutorReregistrationTimeout);
        flags["executor_shutdown_grace_period"] =
            MasterFlags.Print(process.Flags.ExecutorShutdownGracePeriod);
        flags["recovery_timeout"] = MasterFlags.Print(process.Flags.RecoveryTimeout);
        flags["work_dir"] = process.Options.WorkDirectory ?? SandboxPaths.WorkDirectory;
        var authenticates = options.Authentication.AuthenticatesAtAgents ? "true" : "false";
        flags.Add("authenticate_http_readonly", authenticates);
        flags.Add("authenticate_http_readwrite", authenticates);
        flags.Add("hostname", agent.Hostname);
        flags.Add("http_command_executor", process.Flags.HasHttpCommandExecutor ? "true" : "false");
        flags.Add("ip", listener.Ip);
        flags.Add("port", Print(listener.Port));
        flags.Add("master", $"{master.Ip}:{Print(master.Port)}");
        flags.Add("resources", ResourceText.Write([.. agent.Info.Resources]));
        if (listener.Ip != agent.Ip)
        {
            flags.Add("advertise_ip", agent.Ip);
        }

        if (listener.Port != agent.Port)
        {
            flags.Add("advertise_port", Print(agent.Port));
        }

        if (options.LogFile is not null)
        {
            flags.Add("external_log_file", options.LogFile);
        }

        return flags;
    }

    private static string Print(int number) => number.ToString(CultureInfo.InvariantCulture);
}
