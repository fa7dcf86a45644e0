namespace MesosMock.Demo;

/// <summary>Settings of the demo framework.</summary>
internal sealed record DemoOptions
{
    /// <summary>Default name of the framework.</summary>
    public const string NameDefault = "demo";

    /// <summary>The services that the demo framework runs by default.</summary>
    public static IReadOnlyList<string> ServicesDefault { get; } =
        ["web-1", "web-2", "web-3", "api", "db"];

    /// <summary>Where the master listens.</summary>
    public required Uri Master { get; init; }

    /// <summary>Where further masters of the cluster listen. Any of them may lead.</summary>
    /// <value>Default none.</value>
    public IReadOnlyList<Uri> OtherMasters { get; init; } = [];

    /// <summary>Replaces the host in redirects, for masters on one computer whose host name
    /// resolves elsewhere.</summary>
    /// <value>Default null: the host is unchanged.</value>
    public string? RedirectHost { get; init; }

    /// <summary>The framework's TLS trust settings and credentials.</summary>
    /// <value>Default: the system's authorities, and no credential.</value>
    public ClientAccess Access { get; init; } = new();

    /// <summary>The principal in the FrameworkInfo, which ACLs use to authorize the
    /// framework.</summary>
    /// <value>Default null: the credential's principal, or none.</value>
    public string? Principal { get; init; }

    /// <summary>Name of the framework.</summary>
    /// <value>Default <see cref="NameDefault"/>.</value>
    public string Name { get; init; } = NameDefault;

    /// <summary>The user that tasks run as.</summary>
    /// <value>Default <c>demo</c>.</value>
    public string User { get; init; } = "demo";

    /// <summary>Role whose resources the framework uses.</summary>
    /// <value>Default <c>*</c>.</value>
    public string Role { get; init; } = "*";

    /// <summary>Services that run all the time, with one task each.</summary>
    /// <value>Names. Default <see cref="ServicesDefault"/>.</value>
    public IReadOnlyList<string> Services { get; init; } = ServicesDefault;

    /// <summary>Number of batch jobs that run at the same time.</summary>
    /// <value>0 and above. Default 3.</value>
    public int BatchSlots { get; init; } = 3;

    /// <summary>
    /// Folder in which the framework keeps its ID, its launches and its pending kills, so that it
    /// survives a crash. The framework stops with an exception if it cannot read or write there.
    /// </summary>
    /// <value>Default null: nothing is stored, and each start is a new framework.</value>
    public string? StateDirectory { get; init; }

    /// <summary>How long the master keeps the tasks of the disconnected framework.</summary>
    /// <value>Default 1 h.</value>
    public TimeSpan FailoverTimeout { get; init; } = TimeSpan.FromHours(1);

    /// <summary>Time to wait for the first update of a task before it is reconciled.</summary>
    /// <value>Default 15 s.</value>
    public TimeSpan LaunchPatience { get; init; } = TimeSpan.FromSeconds(15);

    /// <summary>How long a task may take to start before it is killed.</summary>
    /// <value>Default 5 min.</value>
    public TimeSpan StartPatience { get; init; } = TimeSpan.FromMinutes(5);

    /// <summary>Time between two reconciliations of all tasks.</summary>
    /// <value>Default 1 min.</value>
    public TimeSpan ReconcileInterval { get; init; } = TimeSpan.FromMinutes(1);

    /// <summary>How long an unused offer is held.</summary>
    /// <value>Default 20 s: the mock does not report overdue answers that early.</value>
    public TimeSpan OfferPatience { get; init; } = TimeSpan.FromSeconds(20);

    /// <summary>Timeout of a call, in real time.</summary>
    /// <value>Default 10 s.</value>
    public TimeSpan CallTimeout { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>Number of missing heartbeats after which a stream counts as broken.</summary>
    /// <value>Above 0. Default 5.</value>
    public int HeartbeatsMissedMax { get; init; } = 5;

    /// <summary>
    /// Speed of the framework's clock, for clusters whose simulated time is faster than real time.
    /// Heartbeats and calls stay in real time.
    /// </summary>
    /// <value>Above 0. Default 1.</value>
    public double Pace { get; init; } = 1;

    /// <summary>Replaces <see cref="Pace"/> beside a mock, whose speed can change.</summary>
    internal Func<double>? CurrentPace { get; init; }

    /// <summary>A mistake that the framework makes on purpose; null for none.</summary>
    internal DemoBug? Bug { get; init; }
}
