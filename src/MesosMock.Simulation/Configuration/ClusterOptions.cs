using System.Text.Json.Serialization;

namespace MesosMock.Simulation.Configuration;

/// <summary>The options of the simulated cluster.</summary>
public sealed record ClusterOptions
{
    /// <summary>The most agents that can have their own HTTP endpoints; see
    /// <see cref="AgentPort"/>.</summary>
    public const int ListeningAgentsMax = 1000;

    /// <summary>The most masters of a cluster.</summary>
    public const int MastersMax = 9;

    /// <summary>The seed of all ids, uuids and random draws.</summary>
    /// <value>0 to 9223372036854775807. The host picks one when none is configured.</value>
    public ulong Seed { get; init; }

    /// <summary>Simulated seconds per real second in the beginning.</summary>
    /// <value>Above 0. Default 1.</value>
    public double Speed { get; init; } = 1;

    /// <summary>Whether there is a configuration file to save settings to.</summary>
    /// <value>Default false.</value>
    public bool HasFile { get; init; }

    /// <summary>
    /// The keys of the configuration that differ from their defaults, with their values as TOML, so
    /// that any console can export them. Secrets, files and addresses have an empty value. Null if
    /// the options do not come from a configuration.
    /// </summary>
    internal IReadOnlyList<KeyValuePair<string, string>>? ChangedKeys { get; init; }

    /// <summary>The options for the command of an export. Null for a mock without a command
    /// line.</summary>
    internal RerunOptions? Rerun { get; init; }

    /// <summary>What healthy means for the framework under test.</summary>
    internal FrameworkDesign Design { get; init; } = new();

    /// <summary>The user's changes, which <see cref="Design"/> and <see cref="TaskRules"/> include.
    /// </summary>
    internal ExpectationChanges Changes { get; init; } = ExpectationChanges.None;

    /// <summary>Gives the masters other ids than the seed alone would.</summary>
    internal ulong MasterIdOffset { get; init; }

    /// <summary>Whether any task rule makes tasks end within an hour, so that they count as
    /// jobs.</summary>
    internal bool HasJobRule =>
        TaskRules.Any(rule => rule.RunFor is { } time && !RunTimes.KeepsRunning(time));

    /// <summary>Host name that the master advertises. Mesos flag <c>--hostname</c>.</summary>
    /// <value>Not empty. Default <c>localhost</c>.</value>
    public string Hostname { get; init; } = "localhost";

    /// <summary>
    /// Address that the master advertises. Mesos flag <c>--advertise_ip</c>. With the wildcard
    /// address, clients are sent to the host name instead.
    /// </summary>
    /// <value>An IPv4 or IPv6 literal. Default <c>127.0.0.1</c>.</value>
    public string Ip { get; init; } = "127.0.0.1";

    /// <summary>Port that the master advertises. Mesos flag <c>--advertise_port</c>. The mock's
    /// server replaces 0 by its bound port before it creates the simulator.</summary>
    /// <value>0 to 65535. Default 5050.</value>
    public int Port { get; init; } = 5050;

    /// <summary>Ports of the second and all further masters, which start as followers. The mock's
    /// server replaces each 0 by a free port.</summary>
    /// <value>Fewer than <see cref="MastersMax"/>, each 0 to 65535. Default none.</value>
    public IReadOnlyList<int> FollowerPorts { get; init; } = [];

    /// <summary>Master flags that the mock's server implements and fills in, such as
    /// <c>credentials</c>. The simulator only reports them.</summary>
    /// <value>Default none.</value>
    [JsonInclude]
    internal IReadOnlyList<KeyValuePair<string, string>> HostFlags { get; init; } = [];

    /// <summary>Whether the mock's server uses TLS; set by the server.</summary>
    /// <value>Default false.</value>
    [JsonInclude]
    internal bool HasTls { get; init; }

    /// <summary>Port of 127.0.0.1 at which the mock's server passes connections on to its
    /// ZooKeeper, so that the fault <c>zookeeper.away</c> can cut them.</summary>
    /// <value>0 to 65535; 0 picks a free one. Default null: there is no relay.</value>
    public int? ZooKeeperRelayPort { get; init; }

    /// <summary>The access control lists, as JSON text. Mesos flag <c>--acls</c>.</summary>
    /// <value>Default null: everybody may do everything.</value>
    public string? Acls { get; init; }

    /// <summary>The only allowed roles, besides <c>*</c>. Mesos flag <c>--roles</c>.</summary>
    /// <value>Default none: every role is allowed.</value>
    public IReadOnlyList<string> Roles { get; init; } = [];

    /// <summary>
    /// Whether frameworks of the user root may subscribe. Mesos flag <c>--root_submissions</c>.
    /// </summary>
    /// <value>Default true.</value>
    public bool AllowRootSubmissions { get; init; } = true;

    /// <summary>Port of the first agent's own HTTP endpoints; each further agent has the next free
    /// one. The mock's server listens there and replaces 0 by a free port.</summary>
    /// <value>
    /// 0 to 65535. Default null: agents have addresses, but nobody listens there.
    /// </value>
    public int? AgentPort { get; init; }

    /// <summary>Address that agents listen on; the mock's server replaces it by its own.</summary>
    /// <value>An IPv4 or IPv6 literal. Default <c>127.0.0.1</c>.</value>
    public string AgentIp { get; init; } = "127.0.0.1";

    /// <summary>Address that agents advertise if they listen on all addresses; the mock's server
    /// detects it.</summary>
    /// <value>An IPv4 or IPv6 literal. Default null: <see cref="AgentIp"/>.</value>
    public string? AgentAdvertiseIp { get; init; }

    /// <summary>Version that <c>/version</c> and GET_VERSION report.</summary>
    /// <value>Numbers with dots. Default <c>1.11.0</c>.</value>
    public string Version { get; init; } = "1.11.0";

    /// <summary>Region of the master's fault domain. Mesos flag <c>--domain</c>.</summary>
    /// <value>Set together with <see cref="Zone"/>. Default null: no fault domain.</value>
    public string? Region { get; init; }

    /// <summary>Zone of the master's fault domain. Mesos flag <c>--domain</c>.</summary>
    /// <value>Set together with <see cref="Region"/>. Default null: no fault domain.</value>
    public string? Zone { get; init; }

    /// <summary>
    /// Time between two HEARTBEAT events; heartbeats follow real time, not simulated time.
    /// Mesos src/master/constants.hpp, DEFAULT_HEARTBEAT_INTERVAL.
    /// </summary>
    /// <value>1 ms to 1 h. Default 15 s.</value>
    public TimeSpan HeartbeatInterval { get; init; } = TimeSpan.FromSeconds(15);

    /// <summary>
    /// Time between two allocation rounds. Mesos flag <c>--allocation_interval</c>.
    /// </summary>
    /// <value>1 ms to 1 h. Default 1 s.</value>
    public TimeSpan AllocationInterval { get; init; } = TimeSpan.FromSeconds(1);

    /// <summary>
    /// Time after which an offer is rescinded. Mesos flag <c>--offer_timeout</c>.
    /// </summary>
    /// <value>1 ms and above; null means that offers do not time out. Default null.</value>
    public TimeSpan? OfferTimeout { get; init; }

    /// <summary>
    /// Whether agents with gpus are offered to frameworks with GPU_RESOURCES only. Mesos flag
    /// <c>--filter_gpu_resources</c>.
    /// </summary>
    /// <value>Default true.</value>
    public bool FilterGpuResources { get; init; } = true;

    /// <summary>Whether resources in use are subtracted from later offers.</summary>
    /// <value>Default <see cref="CapacityMode.Infinite"/>.</value>
    public CapacityMode Capacity
    {
        get;
        init
        {
            field = value;
            HasStatedCapacity = true;
        }
    } = CapacityMode.Infinite;

    /// <summary>Whether <see cref="Capacity"/> was set, even to its default.</summary>
    internal bool HasStatedCapacity { get; init; }

    /// <summary>The agents, in groups of identical agents, in the order of the file.</summary>
    /// <value>At least one group. Default one group of two agents.</value>
    public IReadOnlyList<AgentGroupOptions> Agents { get; init; } = [new() { Count = 2 }];

    /// <summary>
    /// Whether an update is held back until the one before it is acknowledged.
    /// Differs from Mesos when false: a real agent always waits.
    /// </summary>
    /// <value>Default true.</value>
    public bool RequireAcknowledgement { get; init; } = true;

    /// <summary>How tasks run and end.</summary>
    public TaskStateOptions TaskState { get; init; } = new();

    /// <summary>The settings for random agent failures.</summary>
    public AgentEmulationOptions Agent { get; init; } = new();

    /// <summary>Which resources vanish, and which background frameworks use them.</summary>
    public ResourceEmulationOptions Resources { get; init; } = new();

    /// <summary>Faults that are armed from the start.</summary>
    /// <value>Default none.</value>
    public IReadOnlyList<FaultOptions> Faults { get; init; } = [];

    /// <summary>Rules for how selected tasks run and end. The first match wins; other tasks follow
    /// the global settings.</summary>
    /// <value>Default none.</value>
    public IReadOnlyList<TaskRuleOptions> TaskRules { get; init; } = [];

    /// <summary>Rules for how selected executors behave. The first match wins; without one, the
    /// behaviour is inferred from the executor's id.</summary>
    /// <value>Default none.</value>
    public IReadOnlyList<ExecutorRuleOptions> ExecutorRules { get; init; } = [];

    /// <summary>
    /// Whether commands and custom executors run as processes of this computer, which lets every
    /// framework run programs. No file sets it, only the flag <c>--run-tasks</c> or code. Linux
    /// only.
    /// </summary>
    /// <value>Default false: all tasks are simulated.</value>
    public bool RunsTasks { get; init; }

    /// <summary>
    /// Whether <see cref="RunsTasks"/> also runs the command of a task that names an image, without
    /// that image, its networks and its mounts. Flag <c>--ignore-images</c>; no file sets it.
    /// </summary>
    /// <value>Default false: such tasks are simulated or refused.</value>
    public bool IgnoresImages { get; init; }

    /// <summary>Which tasks run as processes if <see cref="RunsTasks"/>, and their limits.
    /// </summary>
    public RealTaskOptions RealTasks { get; init; } = new();

    /// <summary>The directory with the sandboxes of real tasks; the mock's server fills it
    /// in.</summary>
    /// <value>A full path. Default null: there is none.</value>
    [JsonInclude]
    internal string? WorkDirectory { get; init; }

    /// <summary>Whether a task's <c>mesosmock.*</c> labels control the simulated lifecycle of the
    /// task and its executor.</summary>
    /// <value>Default false.</value>
    public bool AllowTaskDirectives { get; init; }

    /// <summary>The most open event streams of operators; one more ends the oldest. Mesos flag
    /// <c>--max_operator_event_stream_subscribers</c>.</summary>
    /// <value>1 and above. Default 1000.</value>
    public int OperatorStreamsMax { get; init; } = 1000;

    /// <summary>How many completed frameworks the master remembers. Mesos src/master/constants.hpp,
    /// DEFAULT_MAX_COMPLETED_FRAMEWORKS.</summary>
    /// <value>0 and above. Default 50.</value>
    public int CompletedFrameworksMax { get; init; } = 50;

    /// <summary>How many completed tasks the master remembers per framework. Mesos
    /// src/master/constants.hpp, DEFAULT_MAX_COMPLETED_TASKS_PER_FRAMEWORK.</summary>
    /// <value>0 and above. Default 1000.</value>
    public int CompletedTasksPerFrameworkMax { get; init; } = 1000;

    /// <summary>How many unreachable tasks the master remembers per framework. Mesos
    /// src/master/constants.hpp, DEFAULT_MAX_UNREACHABLE_TASKS_PER_FRAMEWORK.</summary>
    /// <value>0 and above. Default 1000.</value>
    public int UnreachableTasksPerFrameworkMax { get; init; } = 1000;

    /// <summary>The name that <c>/state</c> gives the cluster. Mesos flag <c>--cluster</c>.
    /// </summary>
    /// <value>Default null: none.</value>
    public string? Name { get; init; }

    /// <summary>The weights of roles in the beginning. Mesos flag <c>--weights</c>.</summary>
    /// <value>Each above 0. Default none.</value>
    public IReadOnlyList<KeyValuePair<string, double>> Weights { get; init; } = [];

    /// <summary>
    /// The host names of the only agents that are offered, with blanks between. Mesos flag
    /// <c>--whitelist</c> names a file of them.
    /// </summary>
    /// <value>Default null: all agents are offered.</value>
    public string? Whitelist { get; init; }

    /// <summary>
    /// The minimum resources in an offer, unless a framework says otherwise: sets such as
    /// <c>cpus:1;mem:32</c> separated by <c>|</c>, of which one is enough. Mesos flag
    /// <c>--min_allocatable_resources</c>.
    /// </summary>
    /// <value>Empty for no limit. Default <c>cpus:0.01|mem:32</c>.</value>
    public string MinAllocatableResources { get; init; } = MasterConstants.MinAllocatable;

    /// <summary>
    /// Resources that do not count for the share of a role or a framework. Mesos flag
    /// <c>--fair_sharing_excluded_resource_names</c>.
    /// </summary>
    /// <value>Default none.</value>
    public IReadOnlyList<string> FairSharingExcludedResourceNames { get; init; } = [];

    /// <summary>
    /// How long a master waits for an agent that is disconnected, or that a new leader has not
    /// heard of. Mesos flag <c>--agent_reregister_timeout</c>.
    /// </summary>
    /// <value>10 min and above. Default 10 min.</value>
    public TimeSpan AgentReregisterTimeout { get; init; } = MasterConstants.ReregisterTimeout;

    /// <summary>
    /// The fraction of the agents that a new leader waits for if there is a quota. Mesos flag
    /// <c>--allocator_agent_recovery_factor</c>.
    /// </summary>
    /// <value>0 to 1. Default 0.8.</value>
    public double AllocatorAgentRecoveryFactor { get; init; } = 0.8;

    /// <summary>The longest time that a new leader waits for agents if there is a quota. Mesos flag
    /// <c>--allocator_recovery_timeout</c>.</summary>
    /// <value>0 and above. Default 10 min.</value>
    public TimeSpan AllocatorRecoveryTimeout { get; init; } = TimeSpan.FromMinutes(10);

    /// <summary>
    /// The largest regular expression in offer constraints, in instructions of RE2. Mesos flag
    /// <c>--offer_constraints_re2_max_program_size</c>.
    /// </summary>
    /// <value>1 and above. Default 100.</value>
    public int RegexProgramSizeMax { get; init; } = MasterConstants.RegexProgramSizeMax;

    /// <summary>
    /// Whether each framework has metrics of its own. Mesos flag
    /// <c>--publish_per_framework_metrics</c>.
    /// </summary>
    /// <value>Default true.</value>
    public bool PublishPerFrameworkMetrics { get; init; } = true;

    /// <summary>A copy of these options in which tasks that match no task rule run for a
    /// year.</summary>
    public ClusterOptions KeepingTasksRunning() =>
        this with { TaskRules = [.. TaskRules, RunTimes.RuleOf(RunTimes.Endless)] };

    /// <summary>A copy of these options with other values of those that may change at runtime.
    /// </summary>
    internal ClusterOptions With(LiveOptions live) => Changes.After(live).ApplyTo(this with
    {
        TaskState = live.TaskState,
        Agent = live.Agent,
        Resources = live.Resources,
        Faults = live.Faults,
        TaskRules = live.TaskRules,
        ExecutorRules = live.ExecutorRules ?? [],
        RealTasks = live.RealTasks ?? RealTasks,
        Design = live.Design ?? Design,
    });

    /// <summary>A copy of these options that behaves like real Mesos wherever the mock's defaults
    /// differ.</summary>
    internal ClusterOptions AsRealistic() => this with
    {
        Capacity = CapacityMode.Finite,
        TaskState = TaskState with { SendTaskStaging = false, FollowCapabilities = true },
        Agents = [.. Agents.Select(group => group with { Hostname = AgentTexts.Loopback })],
    };

    /// <summary>A copy of these options in which tasks start in half a second.</summary>
    internal ClusterOptions StartingTasksQuickly()
    {
        var step = DurationDistribution.Constant(TimeSpan.FromMilliseconds(250));
        var tasks = TaskState with { DelayTaskStarting = step, DelayTaskNextState = step };
        return this with { TaskState = tasks };
    }
}

/// <summary>The options that may change while a cluster runs.</summary>
internal sealed record LiveOptions
{
    /// <summary>How tasks run and end: <c>[emulation.task_state]</c>.</summary>
    public required TaskStateOptions TaskState { get; init; }

    /// <summary>How agents fail by themselves: <c>[emulation.agent]</c>.</summary>
    public required AgentEmulationOptions Agent { get; init; }

    /// <summary>
    /// Which resources vanish: <c>[emulation.resources]</c>. Background frameworks do not change.
    /// </summary>
    public required ResourceEmulationOptions Resources { get; init; }

    /// <summary>The rules for faults: <c>[[fault]]</c>.</summary>
    public required IReadOnlyList<FaultOptions> Faults { get; init; }

    /// <summary>The rules for tasks: <c>[[task_rule]]</c>.</summary>
    public required IReadOnlyList<TaskRuleOptions> TaskRules { get; init; }

    /// <summary>The rules for executors: <c>[[executor_rule]]</c>.</summary>
    /// <value>Null for none, as in records of versions that had no such rules.</value>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<ExecutorRuleOptions>? ExecutorRules { get; init; }

    /// <summary>Which tasks run as processes: <c>[run_tasks]</c>.</summary>
    /// <value>Null if no task may run as a process, as in records of versions that ran
    /// none.</value>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public RealTaskOptions? RealTasks { get; init; }

    /// <summary>Replaces <c>[framework]</c>; null keeps it, as a reload does.</summary>
    internal FrameworkDesign? Design { get; init; }

    /// <summary>Extracts the cluster options that may change at runtime.</summary>
    public static LiveOptions Of(ClusterOptions options)
    {
        ArgumentNullException.ThrowIfNull(options);
        return new()
        {
            TaskState = options.TaskState,
            Agent = options.Agent,
            Resources = options.Resources,
            Faults = options.Faults,
            TaskRules = options.TaskRules,
            ExecutorRules = options.ExecutorRules.Count == 0 ? null : options.ExecutorRules,
            RealTasks = options.RunsTasks ? options.RealTasks : null,
        };
    }
}

/// <summary>Whether resources in use are subtracted from later offers.</summary>
public enum CapacityMode
{
    /// <summary>With infinite capacity, every framework is offered every agent's full unreserved
    /// amount as if it were alone.</summary>
    Infinite,

    /// <summary>Resources that are offered or in use are not offered again until released, as in a
    /// real cluster.</summary>
    Finite,
}

/// <summary>A group of equal agents: one <c>[[agents]]</c> table.</summary>
public sealed record AgentGroupOptions
{
    /// <summary>The default of Mesos flag <c>--port</c> (src/slave/main.cpp).</summary>
    public const int PortDefault = 5051;

    /// <summary>Number of agents in the group.</summary>
    /// <value>1 to 1000000. Default 1.</value>
    public int Count { get; init; } = 1;

    /// <summary>
    /// Host names: one for each agent, with blanks between, or one pattern for all, in which
    /// <c>{n}</c> stands for the agent's number, which counts through all groups.
    /// </summary>
    /// <value>Not empty. Default <c>mesos-agent-{n}</c>.</value>
    public string Hostname { get; init; } = "mesos-agent-{n}";

    /// <summary>Address that the agents listen on. Mesos flag <c>--ip</c>. Agents that share an
    /// address get consecutive ports.</summary>
    /// <value>An IPv4 or IPv6 literal, or <c>{loopback}</c> for a loopback address for each agent.
    /// Default null: each agent has an address of its own.</value>
    public string? Ip { get; init; }

    /// <summary>Port that the first agent listens on. Mesos flag <c>--port</c>.</summary>
    /// <value>1 to 65535. Default null: 5051.</value>
    public int? Port { get; init; }

    /// <summary>Address that the agents advertise, or one for each agent, separated by spaces.
    /// Mesos flag <c>--advertise_ip</c>.</summary>
    /// <value>IPv4 or IPv6 literals. Default null: the address that the agents listen on.</value>
    public string? AdvertiseIp { get; init; }

    /// <summary>Port that the first agent advertises. Mesos flag <c>--advertise_port</c>.</summary>
    /// <value>1 to 65535. Default null: the port that the agent listens on.</value>
    public int? AdvertisePort { get; init; }

    /// <summary>Ids that the agents keep from an earlier master, separated by spaces; the other
    /// agents get new ids.</summary>
    /// <value>Default empty.</value>
    public string Ids { get; init; } = "";

    /// <summary>
    /// Attributes in the text form of Mesos flag <c>--attributes</c>; see
    /// <see cref="AttributeText"/>.
    /// </summary>
    /// <value>Default empty: no attributes.</value>
    public string Attributes { get; init; } = "";

    /// <summary>
    /// Resources in the text form of Mesos flag <c>--resources</c>; see
    /// <see cref="ResourceText"/>.
    /// </summary>
    /// <value>Default <c>cpus:64;mem:65536;disk:100000;ports:[31000-32000]</c>.</value>
    public string Resources { get; init; } = "cpus:64;mem:65536;disk:100000;ports:[31000-32000]";

    /// <summary>Resources that name no role are reserved for this role. Mesos flag
    /// <c>--default_role</c>.</summary>
    /// <value>A role. Default <c>*</c>: the resources are unreserved.</value>
    public string DefaultRole { get; init; } = "*";

    /// <summary>
    /// Whether the executors of command tasks use the HTTP API. They then get the grace period of a
    /// KILL or a drain, exit at once after their task, and keep its result for a minute while their
    /// agent is down. Mesos flag <c>--http_command_executor</c>.
    /// </summary>
    /// <value>Default false.</value>
    public bool HasHttpCommandExecutor { get; init; }

    /// <summary>
    /// How long an executor may take to register. Mesos flag
    /// <c>--executor_registration_timeout</c>.
    /// </summary>
    /// <value>1 ms and above. Default 1 min.</value>
    public TimeSpan ExecutorRegistrationTimeout { get; init; } = TimeSpan.FromMinutes(1);

    /// <summary>
    /// How long a restarted agent waits for its real executors. Mesos flag
    /// <c>--executor_reregistration_timeout</c>.
    /// </summary>
    /// <value>1 ms to 15 s. Default 2 s.</value>
    public TimeSpan ExecutorReregistrationTimeout { get; init; } = TimeSpan.FromSeconds(2);

    /// <summary>
    /// How long an executor may take to shut down, unless it names its own time. Mesos flag
    /// <c>--executor_shutdown_grace_period</c>.
    /// </summary>
    /// <value>0 s and above. Default 5 s.</value>
    public TimeSpan ExecutorShutdownGracePeriod { get; init; } = TimeSpan.FromSeconds(5);

    /// <summary>
    /// How long executors wait for an agent whose process is down. Mesos flag
    /// <c>--recovery_timeout</c>.
    /// </summary>
    /// <value>0 s and above. Default 15 min.</value>
    public TimeSpan RecoveryTimeout { get; init; } = TimeSpan.FromMinutes(15);

    /// <summary>Resources that tasks may use until the agent revokes them, as its resource
    /// estimator reports them; in the form of <see cref="Resources"/>.</summary>
    /// <value>Default empty: none.</value>
    public string Revocable { get; init; } = "";

    /// <summary>Region of the agents' fault domain.</summary>
    /// <value>Set together with <see cref="Zone"/>; null means no fault domain.</value>
    public string? Region { get; init; }

    /// <summary>Zone of the agents' fault domain.</summary>
    /// <value>Set together with <see cref="Region"/>; null means no fault domain.</value>
    public string? Zone { get; init; }
}
