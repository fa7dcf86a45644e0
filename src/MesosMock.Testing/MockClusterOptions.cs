using System.Collections.ObjectModel;
using Microsoft.Extensions.Logging;

namespace MesosMock.Testing;

/// <summary>Options of a cluster in a test.</summary>
public sealed record MockClusterOptions
{
    /// <summary>
    /// A configuration file, as for <c>mesosmock --config</c>. The options that a test sets
    /// here replace its keys. Its addresses, ports, output files, ZooKeeper and
    /// <c>[control]</c> are ignored, so that tests can run in parallel.
    /// </summary>
    /// <value>A path, relative to the folder of the test project. Default null: no file.</value>
    public string? ConfigFile { get; init; }

    /// <summary>Seed of all IDs, UUIDs and random draws.</summary>
    /// <value>
    /// 0 to 9223372036854775807. Default 1, so that a test does the same each time. The environment
    /// variable <c>MESOSMOCK_SEED</c> replaces it, to repeat a failure.
    /// </value>
    public ulong Seed { get => StatedSeed ?? 1; init => StatedSeed = value; }

    /// <summary>Number of agents. All are alike.</summary>
    /// <value>1 to 1000000. Default 2.</value>
    public int Agents { get => StatedAgents ?? 2; init => StatedAgents = value; }

    /// <summary>Number of masters. The first one leads in the beginning.</summary>
    /// <value>1 to 9. Default 1.</value>
    public int Masters { get => StatedMasters ?? 1; init => StatedMasters = value; }

    /// <summary>Principals with their secrets. If there are any, schedulers, operators and readers
    /// must authenticate with HTTP Basic.</summary>
    /// <value>Neither principal nor secret may contain a colon, as in Mesos. Default none.</value>
    public IReadOnlyDictionary<string, string> Credentials { get; init; } =
        ReadOnlyDictionary<string, string>.Empty;

    /// <summary>Whether the masters speak TLS; see <see cref="MockCluster.CaFile"/>.</summary>
    /// <value>Default false.</value>
    public bool Tls { get => StatedTls ?? false; init => StatedTls = value; }

    /// <summary>Whether clients must present a certificate. Implies <see cref="Tls"/>.</summary>
    /// <value>Default false.</value>
    public bool RequireClientCertificate
    {
        get => StatedClientCertificate ?? false;
        init => StatedClientCertificate = value;
    }

    /// <summary>Simulated seconds per real second.</summary>
    /// <value>Above 0. Default 1.</value>
    public double Speed { get => StatedSpeed ?? 1; init => StatedSpeed = value; }

    /// <summary>
    /// Whether the cluster behaves like a real one: resources run out, host names resolve, and
    /// tasks start in half a second, send the states that Mesos sends, and keep running.
    /// </summary>
    /// <value>Default false. <see cref="Configure"/> can override each implied setting.</value>
    public bool LikeMesos { get => StatedLikeMesos ?? false; init => StatedLikeMesos = value; }

    /// <summary>How long tasks run before they finish, as with <c>--run-for</c>. Task rules for
    /// some of the tasks come first.</summary>
    /// <value>0 and above. Default null: 5 s, or without an end with <see cref="LikeMesos"/>.
    /// </value>
    public TimeSpan? RunFor { get; init; }

    /// <summary>
    /// Whether commands and custom executors run as processes of this computer, without isolation.
    /// They end with the cluster. Linux only.
    /// </summary>
    /// <value>Default false: all tasks are simulated.</value>
    public bool RunTasks { get; init; }

    /// <summary>Whether <see cref="RunTasks"/> also runs the commands of tasks that name an image.
    /// </summary>
    /// <value>Default false: tasks that name an image are simulated.</value>
    public bool IgnoreImages { get; init; }

    /// <summary>Environment variables for real tasks, which inherit only <c>PATH</c>.</summary>
    /// <value>Default none.</value>
    public IReadOnlyDictionary<string, string> TaskEnvironment { get; init; } =
        ReadOnlyDictionary<string, string>.Empty;

    /// <summary>A callback that changes further cluster settings: delays, ratios, groups of agents,
    /// ACLs.</summary>
    /// <value>Gets the defaults with seed and agents set. Default null: no change.</value>
    public Func<ClusterOptions, ClusterOptions>? Configure { get; init; }

    /// <summary>
    /// Says whether the framework is healthy, as <c>--probe</c> does. It is called again and again
    /// from the cluster's start, one call at a time, and its token is cancelled after 10 s. An
    /// exception counts as unhealthy, and a failure shows its message.
    /// </summary>
    /// <value>Default null: no probe.</value>
    public Func<MockCluster, CancellationToken, Task<bool>>? Probe { get; init; }

    /// <summary>Whether a framework is started again 1 s after it has exited, as with
    /// <c>--supervise</c>.</summary>
    /// <value>Default false.</value>
    public bool Supervise { get; init; }

    /// <summary>Default timeout of waits and expectations, in real time.</summary>
    /// <value>Default 10 s.</value>
    public TimeSpan Timeout
    {
        get => StatedTimeout ?? MockCluster.DefaultTimeout;
        init => StatedTimeout = value;
    }

    /// <summary>Folder for the journals of failed expectations.</summary>
    /// <value>Default null: the system's temporary folder.</value>
    public string? JournalFolder { get; init; }

    /// <summary>The token for the control API of a mock in another process.</summary>
    /// <value>Default null: the environment variable <c>MESOSMOCK_TOKEN</c>, or nothing.</value>
    public string? Token { get; init; }

    /// <summary>Access settings for a mock in another process: certificate authority, credential
    /// and so on.</summary>
    /// <value>Missing settings come from environment variables such as
    /// <c>MESOSMOCK_CA_FILE</c>.</value>
    public ClientAccess Access { get; init; } = new();

    /// <summary>Logger factory for the mock.</summary>
    /// <value>Default null: no logs.</value>
    public ILoggerFactory? Loggers { get; init; }

    // These are null unless the test has set them, so that the file applies only then.
    internal ulong? StatedSeed { get; private init; }

    internal int? StatedAgents { get; private init; }

    internal int? StatedMasters { get; private init; }

    internal double? StatedSpeed { get; private init; }

    internal bool? StatedTls { get; private init; }

    internal bool? StatedClientCertificate { get; private init; }

    internal bool? StatedLikeMesos { get; private init; }

    internal TimeSpan? StatedTimeout { get; private init; }
}
