using System.ComponentModel;
using System.Diagnostics;
using MesosMock.Demo;
using MesosMock.Scenarios.Supervision;
using Microsoft.Extensions.Logging.Abstractions;

namespace MesosMock.Testing;

/// <summary>
/// A mock Mesos cluster for a test: in this process on a free port, or in another process. Tests
/// that run in parallel each have their own cluster.
/// </summary>
/// <example>
/// <code>
/// await using var cluster = await MockCluster.StartAsync(new() { LikeMesos = true });
/// cluster.StartDemoFramework();
/// await cluster.Tasks("web-*").ExpectAsync(TaskState.Running, count: 3);
/// await cluster.Agents("S0").KillAsync();
/// await cluster.Tasks("web-*", "agent=S1").ExpectAsync(TaskState.Running, count: 3);
/// </code>
/// </example>
public sealed class MockCluster : IAsyncDisposable
{
    internal static readonly TimeSpan DefaultTimeout = TimeSpan.FromSeconds(10);

    private readonly IMockHandle _handle;

    private MockCluster(
        Uri url, IMockHandle handle, ControlClient control, ClusterWaits expectations)
    {
        Url = url;
        MasterUrls = [url];
        Root = url;
        _handle = handle;
        Control = control;
        Waits = expectations;
        Faults = new(control);
        Ratios = new(control);
        Expectation = new(control);
        Time = new(control);
        Record = new(control);
        Messages = new(control);
    }

    /// <summary>Address of the master, such as <c>http://127.0.0.1:34567</c>.</summary>
    public Uri Url { get; }

    /// <summary>Addresses of all masters, beginning with <see cref="Url"/>. For a mock in another
    /// process, the list has only that address.</summary>
    public IReadOnlyList<Uri> MasterUrls { get; private init; }

    /// <summary>The PEM file of the certificate authority that clients must trust; null without
    /// TLS. For a cluster in this process, the file is deleted when the cluster ends.</summary>
    public string? CaFile => Access.CaFile;

    /// <summary>
    /// The client's access settings: the certificate authority, a client certificate, and the
    /// credential of <c>demo</c> or else the first credential.
    /// <see cref="ClientAccess.CreateClient"/> creates a client.
    /// </summary>
    public ClientAccess Access { get; private init; } = new();

    /// <summary>URL of the scheduler API.</summary>
    public Uri SchedulerUrl => MockAddress.Below(Root, "api/v1/scheduler");

    /// <summary>URL of the operator API.</summary>
    public Uri OperatorUrl => MockAddress.Below(Root, "api/v1");

    /// <summary>Client for the whole control API.</summary>
    public ControlClient Control { get; }

    /// <summary>The actions that add and control fault rules.</summary>
    public FaultActions Faults { get; }

    /// <summary>The actions that change how often tasks and agents fail by themselves.</summary>
    public RatioActions Ratios { get; }

    /// <summary>The actions that change what the mock expects of the framework.</summary>
    public ExpectationActions Expectation { get; }

    /// <summary>The actions that control simulated time.</summary>
    public TimeActions Time { get; }

    /// <summary>Records the journal to a file on demand.</summary>
    public RecordActions Record { get; }

    /// <summary>The actions on events and calls that a fault holds in transit.</summary>
    public MessageActions Messages { get; }

    internal ClusterWaits Waits { get; }

    /// <summary>The mock in this process; null for a mock in another process.</summary>
    internal SupervisedMock? Mock => (_handle as OwnMock)?.Current;

    /// <summary><see cref="Url"/> with the prefix of a proxy, but without a path of the mock.
    /// </summary>
    private Uri Root { get; init; }

    /// <summary>Starts a cluster in this process, on a free port of 127.0.0.1.</summary>
    /// <param name="options">Settings of the cluster; null for the defaults.</param>
    /// <param name="cancellationToken">Cancels the start.</param>
    /// <returns>The cluster. It accepts connections, and its agents are registered.</returns>
    /// <exception cref="ArgumentException">Resources or attributes of an agent, the selector of a
    /// task rule, the number of masters, a credential, the configuration file or
    /// <c>MESOSMOCK_SEED</c> are invalid.</exception>
    public static async Task<MockCluster> StartAsync(
        MockClusterOptions? options = null, CancellationToken cancellationToken = default)
    {
        options ??= new();
        cancellationToken.ThrowIfCancellationRequested();
        return await StartAsync(ServerOptions.Of(options), options, new(), TestRun.FindName())
            .ConfigureAwait(false);
    }

    /// <summary>Starts a mock from the given server options; the cluster settings in the test's
    /// options are ignored.</summary>
    internal static async Task<MockCluster> StartAsync(
        MasterServerOptions settings, MockClusterOptions options, FrameworkPlan plan, string? test)
    {
        var started = new TaskCompletionSource<MockCluster>(
            TaskCreationOptions.RunContinuationsAsynchronously);
        var probe = options.Probe is null ? null : new ProbeFunction(options.Probe, started.Task);
        plan = plan with
        {
            Flags = new(IsSupervised: options.Supervise),
            RunProbe = probe is null ? null : probe.RunAsync,
        };
        Array.ForEach(ExpectationText.WarningsOf(settings.Cluster), System.Console.WriteLine);
        var loggers = options.Loggers ?? NullLoggerFactory.Instance;
        settings = settings with { SpareControlPort = 0 };
        var mock = await OwnMock.StartAsync(settings, plan, loggers).ConfigureAwait(false);
        try
        {
            var cluster = ForMock(mock, options, test);
            started.SetResult(cluster);
            return cluster;
        }
        catch
        {
            await mock.DisposeAsync().ConfigureAwait(false);
            throw;
        }
    }

    /// <summary>
    /// Connects to a mock in another process, such as <c>mesosmock --headless</c>. Expectations
    /// ignore what happened there before.
    /// </summary>
    /// <param name="url">Address of the master or of its control API. A path is kept as the prefix
    /// of a proxy.</param>
    /// <param name="options">Timeout, folder for journals, token and access; others are ignored.
    /// </param>
    /// <param name="cancellationToken">Cancels the request.</param>
    /// <returns>The cluster. Disposing it does not stop the mock.</returns>
    /// <exception cref="HttpRequestException">No server answers within 40 s.</exception>
    /// <exception cref="ControlException">The server is not a mock, or is older than this library.
    /// </exception>
    /// <exception cref="ArgumentException">The URL has no scheme, or the options set a probe or
    /// enable supervision.</exception>
    public static async Task<MockCluster> ConnectAsync(
        Uri url, MockClusterOptions? options = null, CancellationToken cancellationToken = default)
    {
        options ??= new();
        if (options.Probe is not null || options.Supervise)
        {
            throw new ArgumentException("Probe and Supervise need a cluster in this process; "
                + "start the other mock with --probe or --supervise");
        }

        var test = TestRun.FindName();
        var given = options.Access with { Token = options.Token ?? options.Access.Token };
        var access = given.WithEnvironment();
        var (control, master, root) =
            await RemoteMock.ConnectAsync(url, access, cancellationToken).ConfigureAwait(false);
        try
        {
            // This expression holds at once, so the wait returns the number of the newest journal
            // entry.
            var now = await control.WaitAsync(
                "count(agent(*)) >= 0", cancellationToken: cancellationToken).ConfigureAwait(false);
            var expectations = new ClusterWaits(control, master)
            {
                StatedTimeout = options.StatedTimeout,
                JournalFolder = options.JournalFolder,
                Start = now.Sequence ?? 0,
                Test = test,
            };
            return new(master, new RemoteMock(), control, expectations)
            {
                Access = access,
                Root = root,
            };
        }
        catch
        {
            control.Dispose();
            throw;
        }
    }

    /// <summary>
    /// Starts the framework of <c>mesosmock demo</c> in this process. It keeps the tasks
    /// <c>web-1</c>, <c>web-2</c> and <c>web-3</c> running, and is named <c>demo</c>.
    /// </summary>
    /// <returns>The framework. It ends with the cluster.</returns>
    public RunningFramework StartDemoFramework()
    {
        var options = new DemoOptions
        {
            Master = Root,
            OtherMasters = [.. MasterUrls.Skip(1)],
            RedirectHost = Url.Host,
            Access = Access,
            Services = ["web-1", "web-2", "web-3"],
            BatchSlots = 0,
            CurrentPace = () => Mock?.Server.Speed ?? 1,
        };
        return Keep(new RunningFramework(
            options.Name,
            (log, token) => new DemoFramework(options, log).RunAsync(token),
            isOwn: true));
    }

    /// <summary>Starts a framework's program, in the folder of the test project.</summary>
    /// <param name="program">A name on the search path, or a path.</param>
    /// <param name="arguments"><c>{url}</c> in the arguments stands for the master's URL, such as
    /// <c>http://127.0.0.1:34567</c>. The environment variable <c>MESOSMOCK_URL</c> has the URL,
    /// too. Likewise there are <c>{masters}</c> (all URLs, comma-separated), <c>{ca_file}</c>,
    /// <c>{cert_file}</c> and <c>{key_file}</c>. In an argument without spaces, <c>{address}</c> is
    /// host and port, and <c>{port}</c> the port alone. <c>{state_dir}</c> is a folder that lasts
    /// as long as the cluster.</param>
    /// <returns>The framework. It is killed when the cluster ends.</returns>
    /// <exception cref="Win32Exception">The program cannot be started.</exception>
    public RunningFramework StartFramework(string program, params string[] arguments)
    {
        ArgumentException.ThrowIfNullOrEmpty(program);
        var folder = TestRun.ProjectFolder ?? Environment.CurrentDirectory;
        var isBareName = Path.GetFileName(program) == program;
        var path = isBareName ? program : Path.GetFullPath(program, folder);
        return StartFramework(new ProcessStartInfo(path, arguments) { WorkingDirectory = folder });
    }

    /// <summary>Starts a framework's program with a folder and an environment of its own.</summary>
    /// <param name="start">How to start the program. <c>{url}</c> in arguments and in the
    /// environment stands for the master's URL; the other placeholders are as for the other
    /// overload. This object is modified, so use it for one cluster only.</param>
    /// <returns>The framework. It is killed when the cluster ends.</returns>
    /// <exception cref="Win32Exception">The program cannot be started.</exception>
    public RunningFramework StartFramework(ProcessStartInfo start)
    {
        ArgumentNullException.ThrowIfNull(start);
        var masters = MasterUrls.Skip(1).Prepend(Root);
        var settings = new FrameworkSettings(
            [.. masters.Select(url => url.GetLeftPart(UriPartial.Path).TrimEnd('/'))],
            Access.CaFile,
            Access.CertFile,
            Access.KeyFile)
        {
            Hostname = Mock?.Options.Cluster.Hostname,
        };
        return Keep(RunningFramework.StartProgram(start, settings, _handle.Supervisor));
    }

    /// <summary>Selects agents.</summary>
    /// <param name="matches">
    /// IDs, short IDs such as <c>S1</c>, host names, or fields such as <c>rack=r1</c>. <c>*</c> and
    /// <c>?</c> are wildcards. Empty selects all agents.
    /// </param>
    public AgentSelection Agents(params string[] matches) => new(Control, matches);

    /// <summary>Selects tasks.</summary>
    /// <param name="matches">IDs, names, or fields such as <c>state=RUNNING</c>. <c>*</c> and
    /// <c>?</c> are wildcards. Empty selects all.</param>
    public TaskSelection Tasks(params string[] matches) => new(Control, Waits, matches);

    /// <summary>Selects outstanding offers.</summary>
    /// <param name="matches">IDs or fields such as <c>agent=S1</c>. <c>*</c> and <c>?</c> are
    /// wildcards. Empty selects all.</param>
    public OfferSelection Offers(params string[] matches) => new(Control, matches);

    /// <summary>Selects frameworks.</summary>
    /// <param name="matches">IDs, names, or fields such as <c>role=web</c>. <c>*</c> and <c>?</c>
    /// are wildcards. Empty selects all.</param>
    public FrameworkSelection Frameworks(params string[] matches) => new(Control, matches);

    /// <summary>Adds agents like those of the first configured agent group.</summary>
    /// <param name="count">Number of agents.</param>
    /// <param name="cancellationToken">Cancels the wait, not the action.</param>
    public Task<ActionReport> AddAgentsAsync(
        int count = 1, CancellationToken cancellationToken = default) =>
        Control.ActAsync("agents add", new() { { "n", count } }, cancellationToken);

    /// <summary>
    /// Temporarily takes a share of each agent's unreserved resources. Tasks keep running, but
    /// resources that they free are taken, too. The cluster must have finite capacity.
    /// </summary>
    /// <param name="share">0 to 1; 0 ends a shortage.</param>
    /// <param name="lasting">Simulated time until the resources are back; null for 1 min.</param>
    /// <param name="cancellationToken">Cancels the wait, not the action.</param>
    public Task<ActionReport> CauseShortageAsync(
        double share = 1,
        TimeSpan? lasting = null,
        CancellationToken cancellationToken = default) => Control.ActAsync(
            "resources shortage",
            new() { { "share", share }, { "for", lasting } },
            cancellationToken);

    /// <summary>
    /// Lets the master fail over: event streams break, offers become invalid, and agents
    /// re-register one by one.
    /// </summary>
    /// <param name="gap">Time until the new master answers; null for 5 s.</param>
    /// <param name="agentsBack">Time from when the new master answers until each agent
    /// re-registers; null for up to 2 s.</param>
    /// <param name="cancellationToken">Cancels the wait, not the action.</param>
    public Task<ActionReport> FailOverMasterAsync(
        TimeSpan? gap = null,
        TimeSpan? agentsBack = null,
        CancellationToken cancellationToken = default) =>
        Control.ActAsync(
            "master failover",
            new() { { "gap", gap }, { "agents-back", agentsBack } },
            cancellationToken);

    /// <summary>Lets one of several masters take over from the leader.</summary>
    /// <param name="to">The number of a follower, from 1.</param>
    /// <param name="gap">Time until the new leader answers; null for 5 s.</param>
    /// <param name="down">Time until the old leader is back as a follower; null for 10 s.</param>
    /// <param name="cancellationToken">Cancels the wait, not the action.</param>
    public Task<ActionReport> FailOverToMasterAsync(
        int to,
        TimeSpan? gap = null,
        TimeSpan? down = null,
        CancellationToken cancellationToken = default) =>
        Control.ActAsync(
            "master failover",
            new() { { "to", to }, { "gap", gap }, { "down", down } },
            cancellationToken);

    /// <summary>Runs a line of the action language (docs/guides/CONTROL.md).</summary>
    /// <param name="line">For example <c>agents kill agent(S2) --detect 1s</c>.</param>
    /// <param name="cancellationToken">Cancels the wait, not the action.</param>
    /// <returns>What the action did.</returns>
    /// <exception cref="ControlException">The line is invalid or not possible now.</exception>
    public Task<ActionReport> ActAsync(
        string line, CancellationToken cancellationToken = default) =>
        ClusterReset.IsLine(line)
            ? _handle.ResetAsync(line, Control, Waits, cancellationToken)
            : Control.ActAsync(line, cancellationToken);

    /// <summary>
    /// Replaces the cluster by a fresh one at the same addresses. The frameworks that this object
    /// has started end with the old cluster. Expectations count from the start of the fresh one.
    /// </summary>
    /// <param name="cancellationToken">Cancels the wait, not the action.</param>
    /// <exception cref="ControlException">The mock is read-only. The frameworks have ended all the
    /// same.</exception>
    public Task<ActionReport> ResetAsync(CancellationToken cancellationToken = default) =>
        _handle.ResetAsync(ClusterReset.Line, Control, Waits, cancellationToken);

    /// <summary>Heals all faults, disarms rules, ends temporary ratios and resumes time.</summary>
    /// <param name="cancellationToken">Cancels the wait, not the action.</param>
    public Task<ActionReport> HealAsync(CancellationToken cancellationToken = default) =>
        Control.ActAsync("heal", cancellationToken);

    /// <summary>Undoes an action.</summary>
    /// <param name="sequence">Journal number of the action; null for the last one.</param>
    /// <param name="cancellationToken">Cancels the wait, not the action.</param>
    public Task<ActionReport> UndoAsync(
        long? sequence = null, CancellationToken cancellationToken = default) =>
        Control.ActAsync("undo", new() { { "seq", sequence } }, cancellationToken);

    /// <summary>Undoes an action, but only if it is the last one.</summary>
    /// <param name="sequence">Journal number of the action.</param>
    /// <param name="cancellationToken">Cancels the wait, not the action.</param>
    /// <exception cref="ControlException">Another action followed.</exception>
    public Task<ActionReport> UndoLastAsync(
        long sequence, CancellationToken cancellationToken = default) =>
        Control.ActAsync(
            "undo",
            new() { { "seq", sequence }, { "if-last", true } },
            cancellationToken);

    /// <summary>A snapshot of the cluster.</summary>
    /// <param name="cancellationToken">Cancels the request.</param>
    public Task<MockState> GetStateAsync(CancellationToken cancellationToken = default) =>
        Control.GetStateAsync(cancellationToken: cancellationToken);

    /// <summary>Waits until an expression holds, or fails with a report.</summary>
    /// <param name="expression">
    /// <c>count(SELECTOR) OP N</c>, <c>event(TYPE, field=glob…)</c> and
    /// <c>call(TYPE, field=glob…)</c>, joined by <c>and</c>, <c>or</c>, <c>not</c>.
    /// </param>
    /// <param name="within">Timeout in real time; null for the cluster's default.</param>
    /// <param name="after">
    /// Only calls and events after this journal entry count. Null counts all since the cluster
    /// started, so the wait misses none that came before it.
    /// </param>
    /// <param name="cancellationToken">Cancels the request.</param>
    /// <returns>Number of the newest journal entry when the expression held.</returns>
    /// <exception cref="ExpectationException">The expression did not hold in time.</exception>
    public Task<long> WaitForAsync(
        string expression,
        TimeSpan? within = null,
        long? after = null,
        CancellationToken cancellationToken = default) =>
        Waits.HoldsAsync(expression, within, after, cancellationToken);

    /// <summary>Waits for matching calls from a scheduler, and fails if they do not come.</summary>
    /// <param name="type">For example <c>ACKNOWLEDGE</c>.</param>
    /// <param name="task">Pattern for the task ID; null for any.</param>
    /// <param name="agent">Pattern for the agent ID; null for any.</param>
    /// <param name="framework">Pattern for the framework name; null for any.</param>
    /// <param name="count">Minimum number of calls.</param>
    /// <param name="within">Timeout in real time; null for the cluster's default.</param>
    /// <param name="after">As for <see cref="WaitForAsync"/>.</param>
    /// <param name="cancellationToken">Cancels the request.</param>
    /// <returns>Number of the newest journal entry when the calls had arrived.</returns>
    /// <exception cref="ExpectationException">The calls did not arrive in time.</exception>
    public Task<long> ExpectCallAsync(
        string type,
        string? task = null,
        string? agent = null,
        string? framework = null,
        int count = 1,
        TimeSpan? within = null,
        long? after = null,
        CancellationToken cancellationToken = default)
    {
        var fields = Fields(("task", task), ("agent", agent), ("framework", framework));
        return Waits.HoldsAsync(
            $"call({type}{fields}) >= {count}", within, after, cancellationToken);
    }

    /// <summary>Waits for matching events to a scheduler or an operator, and fails if they do not
    /// come.</summary>
    /// <param name="type">For example <c>UPDATE</c>.</param>
    /// <param name="task">Pattern for the task ID; null for any.</param>
    /// <param name="state">State of the task; null for any.</param>
    /// <param name="reason">Pattern for the reason; null for any.</param>
    /// <param name="framework">Pattern for the framework name; null for any.</param>
    /// <param name="count">Minimum number of events.</param>
    /// <param name="within">Timeout in real time; null for the cluster's default.</param>
    /// <param name="after">As for <see cref="WaitForAsync"/>.</param>
    /// <param name="cancellationToken">Cancels the request.</param>
    /// <returns>Number of the newest journal entry when the events had been sent.</returns>
    /// <exception cref="ExpectationException">The events were not sent in time.</exception>
    public Task<long> ExpectEventAsync(
        string type,
        string? task = null,
        TaskState? state = null,
        string? reason = null,
        string? framework = null,
        int count = 1,
        TimeSpan? within = null,
        long? after = null,
        CancellationToken cancellationToken = default)
    {
        var stateName = state is { } given ? EnumNames<TaskState>.Name(given) : null;
        var fields = Fields(
            ("task", task),
            ("state", stateName),
            ("reason", reason),
            ("framework", framework));
        return Waits.HoldsAsync(
            $"event({type}{fields}) >= {count}", within, after, cancellationToken);
    }

    /// <summary>Expects that a wait expression never holds during a given time. Passing takes that
    /// whole time, so keep it short, and advance simulated time instead of waiting.</summary>
    /// <param name="expression">As for <see cref="WaitForAsync"/>.</param>
    /// <param name="during">How long to wait, in real time.</param>
    /// <param name="after">As for <see cref="WaitForAsync"/>.</param>
    /// <param name="cancellationToken">Cancels the request.</param>
    /// <exception cref="ExpectationException">The expression held.</exception>
    public Task ExpectNeverAsync(
        string expression,
        TimeSpan during,
        long? after = null,
        CancellationToken cancellationToken = default) =>
        Waits.NeverHoldsAsync(expression, during, after, cancellationToken);

    /// <summary>
    /// Expects the framework that subscribed first to be <c>steady</c>, as scenarios define it
    /// (docs/reference/VERDICTS.md), after the planned end of any failure. What a pass has not
    /// verified is written to standard output.
    /// </summary>
    /// <param name="within">The framework's own real time, without the mock's delays. Null for a
    /// changed <see cref="MockClusterOptions.Timeout"/>, else <c>[framework] timeout</c>, else a
    /// minute.</param>
    /// <param name="cancellationToken">Cancels the wait.</param>
    /// <exception cref="ExpectationException">The framework was not steady in time.</exception>
    public Task ExpectSteadyAsync(
        TimeSpan? within = null, CancellationToken cancellationToken = default) =>
        Waits.IsSteadyAsync(within, cancellationToken);

    /// <summary>
    /// Expects that the linter has found nothing so far (docs/reference/catalogues/LINT.md).
    /// Findings of ignored rules do not count.
    /// </summary>
    /// <param name="severity">The lowest severity that counts: hint, warning or error.</param>
    /// <param name="cancellationToken">Cancels the request.</param>
    /// <exception cref="ExpectationException">The linter has a finding of the given severity or
    /// worse.</exception>
    /// <exception cref="ControlException">The severity is unknown, or the linter is off.
    /// </exception>
    public Task ExpectNoFindingsAsync(
        string severity = "warning", CancellationToken cancellationToken = default) =>
        Waits.HasNoFindingsAsync(severity, cancellationToken);

    /// <summary>
    /// Expects a steady framework before an action and after the end of its failure, and no error
    /// of the linter. What a pass has not verified is written to standard output.
    /// </summary>
    /// <param name="action">A line of the action language, such as <c>master failover</c>.</param>
    /// <param name="within">The framework's own real time, without the mock's delays. Null for
    /// <c>[framework] timeout</c>, else a minute.</param>
    /// <param name="cancellationToken">Cancels the waits.</param>
    /// <exception cref="ExpectationException">The framework has not recovered, or the action hit no
    /// target.</exception>
    /// <exception cref="ControlException">The action is invalid, or not possible now.</exception>
    public Task ExpectRecoveryAsync(
        string action, TimeSpan? within = null, CancellationToken cancellationToken = default) =>
        Waits.RecoversAsync(action, within, cancellationToken);

    /// <summary>Creates a cluster that uses the given client.</summary>
    internal static MockCluster Over(ControlClient control, Uri url)
    {
        var expectations = new ClusterWaits(control, url);
        return new MockCluster(url, new RemoteMock(), control, expectations);
    }

    /// <summary>Stops the frameworks that the cluster started. Then stops the cluster, or
    /// disconnects from a mock in another process.</summary>
    public async ValueTask DisposeAsync()
    {
        try
        {
            await Waits.EndFrameworksAsync().ConfigureAwait(false);
        }
        finally
        {
            using (Control)
            {
                await _handle.DisposeAsync().ConfigureAwait(false);
            }
        }
    }

    private static MockCluster ForMock(OwnMock mock, MockClusterOptions options, string? test)
    {
        var access = mock.CreateAccess();
        var control = mock.CreateControl(access);
        var url = mock.MasterUrls[0];
        var expectations = new ClusterWaits(control, url)
        {
            StatedTimeout = options.StatedTimeout,
            JournalFolder = options.JournalFolder,
            FindInternalError = () => mock.Current.Server.Fault,
            Test = test,
        };
        mock.Serve(expectations.EndClusterAsync);
        return new(url, mock, control, expectations)
        {
            Access = access,
            MasterUrls = mock.MasterUrls,
        };
    }

    internal RunningFramework Keep(RunningFramework framework)
    {
        _handle.Supervisor.Supervise(framework.Process);
        Waits.Frameworks.Enqueue(framework);
        return framework;
    }

    private static string Fields(params (string Name, string? Glob)[] fields) => string.Concat(
        fields.Where(field => field.Glob is not null)
            .Select(field => $", {field.Name}={field.Glob}"));
}
