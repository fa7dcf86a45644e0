using System.Net;

namespace MesosMock.Server.Options;

/// <summary>The options of a server.</summary>
internal sealed record MasterServerOptions
{
    /// <summary>The address to listen on.</summary>
    /// <value>Default 127.0.0.1.</value>
    public IPAddress Address { get; init; } = IPAddress.Loopback;

    /// <summary>The port to listen on.</summary>
    /// <value>0 to 65535; 0 picks a free one. Default 5050.</value>
    public int Port { get; init; } = 5050;

    /// <summary>Simulated seconds per real second.</summary>
    /// <value>Above 0. Default 1.</value>
    public double Speed { get; init; } = 1;

    /// <summary>
    /// Whether <c>Content-Type: application/json; charset=utf-8</c> is taken as JSON.
    /// Differs from Mesos when true: a master compares the header as a whole.
    /// </summary>
    /// <value>Default false.</value>
    public bool IsContentTypeLenient { get; init; }

    /// <summary>Longest body of a request, after decompression; a longer one gets 413.</summary>
    /// <value>Bytes, 1 to 1 GiB. Default 64 MiB.</value>
    public long BodyBytesMax { get; init; } = 64 << 20;

    /// <summary>Encoded bytes that may be queued for a slow client before it is disconnected. One
    /// record always fits.</summary>
    /// <value>Bytes, above 0. Default 256 MiB.</value>
    public long StreamBacklogBytesMax { get; init; } = 256L << 20;

    /// <summary>Bytes that the server may hold for all slow clients together.</summary>
    /// <value>By default 384 MiB, or one stream's backlog and two bodies if that is more.</value>
    public long TotalBacklogBytesMax
    {
        get => field > 0 ? field : Math.Max(384L << 20, StreamBacklogBytesMax + (2 * BodyBytesMax));
        init;
    }

    /// <summary>Whether there is a control API.</summary>
    /// <value>Default true.</value>
    public bool IsControlEnabled { get; init; } = true;

    /// <summary>The address of the control API; null for the same as the master's.</summary>
    /// <value>Default null.</value>
    public IPAddress? ControlAddress { get; init; }

    /// <summary>The port of the control API; null for the same as the master's.</summary>
    /// <value>0 to 65535; 0 picks a free one. Default null.</value>
    public int? ControlPort { get; init; }

    /// <summary>The bearer token that clients of the control API must send.</summary>
    /// <value>Default null: no token.</value>
    public string? ControlToken { get; init; }

    /// <summary>
    /// More names and addresses that the control API answers to without a token. It always answers
    /// to the loopback, to this computer's name and to the master's host name.
    /// </summary>
    /// <value>Default none.</value>
    public IReadOnlyList<string> ControlHosts { get; init; } = [];

    /// <summary>
    /// Whether actions and operators' changes over HTTP are refused. Schedulers are not affected.
    /// </summary>
    /// <value>Default false.</value>
    public bool IsControlReadOnly { get; init; }

    /// <summary>
    /// Whether web pages of other sites may read the endpoints by JSONP. The official web interface
    /// needs that. Other clients always may.
    /// </summary>
    /// <value>Default false.</value>
    public bool IsJsonpEnabled { get; init; }

    /// <summary>Who must authenticate.</summary>
    public AuthenticationOptions Authentication { get; init; } = new();

    /// <summary>The TLS settings.</summary>
    public TlsOptions Tls { get; init; } = new();

    /// <summary>The ZooKeeper URL at which the masters register. Mesos flag <c>--zk</c>.</summary>
    /// <value>A URL such as <c>zk://host:2181/mesos</c>. Default null: nowhere.</value>
    public string? ZooKeeper { get; init; }

    /// <summary>The <c>file://</c> URL from which <see cref="ZooKeeper"/> was read, relative to the
    /// working directory; null for none.</summary>
    internal string? ZooKeeperFile { get; init; }

    /// <summary>
    /// How long ZooKeeper keeps a silent session. Mesos flag <c>--zk_session_timeout</c>.
    /// </summary>
    /// <value>Above 0. Default 10 s.</value>
    public TimeSpan ZooKeeperSessionTimeout { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>The settings of the linter.</summary>
    public LintOptions Lint { get; init; } = new();

    /// <summary>File that entries of the journal are appended to.</summary>
    /// <value>A path. Default null: none.</value>
    public string? JournalFile { get; init; }

    /// <summary>How many journal entries are kept in memory.</summary>
    /// <value>Above 0. Default 100000.</value>
    public int JournalEntriesMax { get; init; } = 100_000;

    /// <summary>Writes settings into the configuration file.</summary>
    /// <value>Default null: there is no configuration file.</value>
    public Action<IReadOnlyList<SavedRatio>>? SaveRatios { get; init; }

    /// <summary>Like <see cref="SaveRatios"/>, for the values of <c>expect set</c>.</summary>
    internal Action<ExpectationChanges>? SaveExpectation { get; init; }

    /// <summary>Whether the hosting program calls <see cref="MasterServer.BeginRecord"/>
    /// itself.</summary>
    internal bool BeginsRecordLater { get; init; }

    /// <summary>Completes when the hosting program can run the checks of <c>grade</c>; null if it
    /// runs none.</summary>
    internal Task<ICheckHost>? Checks { get; init; }

    /// <summary>Completes when the hosting program can run grading checks and scenarios for a
    /// user's test; null if it cannot.</summary>
    internal Task<ITestHost>? Tests { get; init; }

    /// <summary>
    /// Whether a test in another process has started the mock. The mock then keeps calls, saves its
    /// journal after a failure, and has no TLS at <see cref="SpareControlPort"/>.
    /// </summary>
    internal bool IsDrivenByTest { get; init; }

    /// <summary>Asks the hosting program to stop the mock; null if no test may do that.</summary>
    internal Action? RequestStop { get; init; }

    /// <summary>Runs and probes the framework's process; null if the server supervises no
    /// framework.</summary>
    internal ISchedulerHost? Scheduler { get; init; }

    /// <summary>Parses the flags of a stand-in for <c>mesos-agent</c>; null if no stand-in may
    /// register.</summary>
    internal Func<IReadOnlyDictionary<string, string?>, StandInFlags>? ReadAgentFlags { get; init; }

    /// <summary>Null unless the server takes over the ports of one that has just stopped.</summary>
    internal Predecessor? Predecessor { get; init; }

    /// <summary>How long a reset waits for a client that has connected, and sent nothing yet. Then
    /// it closes the connection like an idle one. A browser keeps such connections open.</summary>
    internal TimeSpan FirstRequestWait { get; init; } = TimeSpan.FromMilliseconds(40);

    /// <summary>How the mock's defaults differ from Mesos, for a test that connects.</summary>
    internal IReadOnlyList<string> Differences { get; init; } = [];

    /// <summary>Null if every SUBSCRIBE reaches the cluster at once.</summary>
    internal SubscribeGate? SubscribeGate { get; init; }

    /// <summary>Whether the user starts the framework, so that only a look at its process tells a
    /// restart from a reconnect.</summary>
    internal bool FindsFrameworkProcess { get; init; }

    /// <summary>An extra port on 127.0.0.1 for the control API, which stays open when a fault
    /// closes the master's port. 0 picks a free one; null for none.</summary>
    internal int? SpareControlPort { get; init; }

    /// <summary>The token for the spare control port alone; null for
    /// <see cref="ControlToken"/>.</summary>
    internal string? SpareControlToken { get; init; }

    /// <summary>Whether the control API is at the master's own listener.</summary>
    internal bool IsControlHere => IsControlEnabled && !HasControlListener;

    /// <summary>Whether the control API has a listener of its own.</summary>
    internal bool HasControlListener
    {
        get
        {
            var hasOtherAddress = ControlAddress is not null && !ControlAddress.Equals(Address);
            var hasOtherPort = ControlPort is { } port && port != Port;
            var picksFreePort = ControlPort == 0;
            return IsControlEnabled && (hasOtherAddress || hasOtherPort || picksFreePort);
        }
    }

    /// <summary>The record file, to which every simulator command is written as a JSON
    /// line.</summary>
    /// <value>A path. Default null: nothing is recorded.</value>
    public string? RecordFile { get; init; }

    /// <summary>
    /// File that the host logs to; <c>/files/read?path=/master/log</c> shows its newest part.
    /// </summary>
    /// <value>A path. Default null: there is no log file.</value>
    public string? LogFile { get; init; }

    /// <summary>The log that is served instead of <see cref="LogFile"/>; null to serve that
    /// file.</summary>
    internal ServedLog? ServedLog { get; init; }

    /// <summary>The run's list of the files that cannot be written; null if the server keeps its
    /// own.</summary>
    internal WriteFailures? WriteFailures { get; init; }

    /// <summary>Frameworks and tasks of an earlier master, in parts: they are already running when
    /// this master starts.</summary>
    /// <value>Default none.</value>
    public IReadOnlyList<Protocol.V1.Master.GetStateResponse> Inherited { get; init; } = [];

    /// <summary>
    /// Variables for all real tasks, which inherit only <c>PATH</c>. Flag <c>--task-env</c>.
    /// </summary>
    internal IReadOnlyList<KeyValuePair<string, string>> TaskEnvironment { get; init; } = [];

    /// <summary>
    /// The folder in which the sandboxes of real tasks are kept; null for a temporary one that is
    /// deleted. Flag <c>--sandboxes</c>.
    /// </summary>
    internal string? SandboxFolder { get; init; }

    /// <summary>The cluster's options. Their port is replaced by the one that the server has
    /// bound.</summary>
    public ClusterOptions Cluster { get; init; } = new();

    /// <summary>Gives the mock its own node below the path of <see cref="ZooKeeper"/>, so that
    /// parallel mocks do not join one election. Masters and clients would take a node whose name is
    /// a number for a member of the election above.</summary>
    internal MasterServerOptions WithZooKeeperNode(int number) =>
        this with { ZooKeeper = ZooKeeper is { } url ? $"{url.TrimEnd('/')}/mock{number}" : null };
}
