using System.Net;
using System.Net.Sockets;
using MesosMock.Server.ZooKeeper;
using Microsoft.Extensions.Logging;

namespace MesosMock.Server;

/// <summary>A running mock master: a cluster, its loop, and the web server in front.</summary>
internal sealed class MasterServer : IAsyncDisposable
{
    /// <summary>
    /// The maximum number of open connections; further connections are closed at once. Since a
    /// connection waits for the reply to its call, this also bounds the loop's mailbox.
    /// </summary>
    public const int ConnectionsMax = 65_536;

    // Another process may take a free port between its choice and the start of its agent.
    private const int StartsMax = 3;

    private readonly WebServers _web;
    private readonly EndpointServices _services;
    private readonly ClusterConsole _console;
    private readonly CommandLog? _log;
    private readonly CancellationTokenSource _stopping;
    private readonly ZooKeeperGroup? _zooKeeper;
    private readonly KeptSockets _keptSockets = new();
    private ZooKeeperRelay? _relay;
    private bool _isDisposed;

    private MasterServer(
        IReadOnlyList<IPEndPoint> endPoints,
        WebServers web,
        EndpointServices services,
        CommandLog? log,
        CancellationTokenSource stopping)
    {
        EndPoints = endPoints;
        _web = web;
        _services = services;
        _log = log;
        _stopping = stopping;
        _console = new ClusterConsole(services.Loop);
        if (services.Options.ZooKeeper is not null)
        {
            _zooKeeper = new(services.Options, services.Streams.Time, services.Logger);
            services.Notes.FindWithdrawal = () => _zooKeeper.Withdrawal;
        }

        services.Loop.Masters.Subscribe(OnMastersChanged);
    }

    /// <summary>The address and the port that the first master listens on.</summary>
    public IPEndPoint EndPoint => EndPoints[0];

    /// <summary>Where the masters listen, by their numbers. The first one leads at the start.
    /// </summary>
    public IReadOnlyList<IPEndPoint> EndPoints { get; }

    /// <summary>The scheme of the server's URLs: <c>http</c> or <c>https</c>.</summary>
    public string Scheme => _services.Options.Tls.Scheme;

    /// <summary>The CA certificate that the mock generated, as PEM; null if it generated
    /// none.</summary>
    public string? Authority => _web.Tls?.Authority;

    /// <summary>A client certificate that the server accepts; null if the server asks for
    /// none.</summary>
    public PemCertificate? ClientCertificate => _web.Tls?.ClientCertificate;

    /// <summary>Where the control API listens if it has its own listener; else null.</summary>
    public IPEndPoint? ControlEndPoint { get; private set; }

    /// <summary>
    /// Completes with the exception when an internal error makes the server unusable; otherwise
    /// never.
    /// </summary>
    public Task<Exception> Fault => _services.Streams.Fault.Task;

    /// <summary>Gives a console access to the cluster.</summary>
    public IClusterConsole Console => _console;

    /// <summary>The calls and events that went over the wire.</summary>
    public IClusterTraffic Traffic => _services.Traffic;

    /// <summary>What happened in the cluster, and why.</summary>
    public IClusterJournal Journal => _services.Journal;

    /// <summary>The cluster's totals since the server started; read them after
    /// <see cref="StopAsync"/>.</summary>
    public ClusterSummary Summary => _services.Loop.Summary;

    /// <summary>Whether other computers can use the control API without a token.</summary>
    public bool IsControlOpen { get; private set; }

    /// <summary>The directory with the sandboxes of real tasks; null if all are simulated.
    /// </summary>
    internal string? WorkDirectory => _services.Options.Cluster.WorkDirectory;

    internal RequestNotes Notes => _services.Notes;

    /// <inheritdoc cref="EndpointServices.ClusterId"/>
    internal string ClusterId => _services.ClusterId;

    /// <summary>How fast simulated time runs now, or would run without a pause.</summary>
    internal double Speed => _services.Loop.Speed;

    /// <summary>See <see cref="MasterServerOptions.SpareControlPort"/>; null for none.</summary>
    internal IPEndPoint? SpareControlEndPoint { get; private set; }

    /// <summary>The ZooKeeper URL that points at the mock's relay; null if there is no
    /// relay.</summary>
    internal ZooKeeperUrl? ZooKeeperRelayUrl => _relay?.Url;

    /// <summary>Starts a server.</summary>
    /// <param name="options">The server's options.</param>
    /// <param name="loggers">Creates the server's loggers.</param>
    /// <param name="time">Real time.</param>
    /// <returns>The server, which already listens.</returns>
    /// <exception cref="SocketException">The address or the port is not available.</exception>
    /// <exception cref="IOException">The record file cannot be written, or the address of the
    /// control API is not available, or real tasks are not safe with these options.</exception>
    public static async Task<MasterServer> StartAsync(
        MasterServerOptions options, ILoggerFactory loggers, TimeProvider time)
    {
        MasterServer? server = null;
        for (var i = 1; server is null; i++)
        {
            var mayRetry = i < StartsMax;
            server = await StartOnceAsync(options, loggers, time, mayRetry).ConfigureAwait(false);
        }

        return server;
    }

    /// <summary>Applies a changed configuration to the running cluster.</summary>
    /// <param name="options">The new configuration, validated as at startup.</param>
    /// <returns>A task that completes when the configuration is active.</returns>
    public async Task ReconfigureAsync(LiveOptions options) =>
        await _services.Loop.PostAsync(new Command.Reconfigure(options)).ConfigureAwait(false);

    /// <summary>Sets the one observer that is called after each turn of the loop.</summary>
    /// <param name="afterTurn">Called within the turn: it must be quick, and only read.</param>
    public void Watch(Action<ObservedCluster> afterTurn) => _services.Waits.Observer = afterTurn;

    /// <summary>Runs one turn of the cluster loop, which does the work that is due.</summary>
    public void Tick() => _services.Loop.Tick();

    /// <summary>Reads the cluster's state in a separate turn of the loop.</summary>
    /// <param name="read">Must be quick, and change nothing in the cluster.</param>
    internal ValueTask<T> ReadAsync<T>(Func<ObservedCluster, T> read) =>
        _services.Loop.ReadAsync(read);

    /// <summary>Applies a command in order with the actions of <see cref="Console"/>.</summary>
    internal Task ApplyAsync(Command command)
    {
        var done = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        _console.Apply(command, _ => done.SetResult());
        return done.Task;
    }

    /// <summary>Takes a snapshot of the cluster.</summary>
    internal ValueTask<ObservedView> TakeViewAsync() => _services.Loop.TakeViewAsync();

    /// <summary>Takes a snapshot of the cluster with its timeline.</summary>
    internal ValueTask<ObservedView> TakeConsoleViewAsync() =>
        _services.Loop.TakeConsoleViewAsync(described: null);

    /// <summary>The cluster's time and newest journal entry, without a turn of its loop.</summary>
    internal ClusterMoment FindMoment() => new(_services.Loop.Now, _services.Journal.Last);

    /// <summary>Ends all streams properly and closes all connections.</summary>
    public async Task StopAsync()
    {
        await ReleasePortsAsync().ConfigureAwait(false);
        await _web.StopAsync().ConfigureAwait(false);
    }

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        if (_isDisposed)
        {
            return;
        }

        _isDisposed = true;
        await StopAsync().ConfigureAwait(false);
        _keptSockets.Dispose();
        _web.Dispose();
        _services.Loop.Dispose();
        _log?.Dispose();
        _services.Journal.Dispose();
        _services.End.Dispose();
        _stopping.Dispose();
    }

    /// <inheritdoc cref="ClusterEnd.BeginAsync"/>
    internal Task EndWaitsAsync(string action) => _services.End.BeginAsync(action);

    /// <summary>Ends the cluster and its records, so that another one can take its ports. The
    /// request that has asked for that can be answered until <see cref="StopAsync"/>.</summary>
    /// <param name="given">The options of this server, with the changes that stay.</param>
    /// <param name="predecessor">What the caller passes on to the next server.</param>
    /// <returns>The options of the next server.</returns>
    internal async Task<MasterServerOptions> HandOverAsync(
        MasterServerOptions given, Predecessor predecessor)
    {
        await _web.KeepPortsAsync(_keptSockets).ConfigureAwait(false);
        await ReleasePortsAsync().ConfigureAwait(false);
        var ofJournal =
            await ReadAsync(cluster => cluster.Simulator.JournalRecord).ConfigureAwait(false);
        var last = _services.Journal.Last;
        _log?.Dispose();
        var journalFile = _services.Journal.HandOverFile();

        // The log has said already where a broken file ends.
        (RunFile, string?)[] records =
            [(RunFile.Record, given.RecordFile), (RunFile.Journal, ofJournal)];
        foreach (var (file, path) in records)
        {
            if (path is not null && !_services.WriteFailures.Has(file, path))
            {
                _services.Logger.RecordIsComplete(path, last);
            }
        }

        return given with
        {
            Predecessor = predecessor with
            {
                ClusterId = _services.NextClusterId,
                HasReferred = _services.Urls.HasReferred,
                Repeats = _services.Repeats,
                Sockets = _keptSockets,
                JournalFile = journalFile,
            },
            SubscribeGate = null,
            Port = EndPoint.Port,
            ControlPort = ControlEndPoint?.Port,
            SpareControlPort = SpareControlEndPoint?.Port,
            Cluster = given.Cluster with
            {
                FollowerPorts = [.. EndPoints.Skip(1).Select(endPoint => endPoint.Port)],
                AgentPort = _services.Options.Cluster.AgentPort,
                ZooKeeperRelayPort = _relay?.Port ?? given.Cluster.ZooKeeperRelayPort,
            },
            RecordFile = null,
            JournalFile = null,
        };
    }

    /// <inheritdoc cref="ZooKeeperGroup.AwaitLeaderAsync"/>
    internal Task AwaitZooKeeperAsync(bool isRequired, CancellationToken cancellationToken) =>
        _zooKeeper?.AwaitLeaderAsync(isRequired, cancellationToken) ?? Task.CompletedTask;

    /// <inheritdoc cref="ClusterLoop.EndJumps"/>
    internal void EndJumps() => _services.Loop.EndJumps();

    /// <summary>Starts the record file, overwriting an older one. Call this once startup can no
    /// longer fail.</summary>
    internal void BeginRecord() => _log?.Begin();

    /// <summary>Ends the cluster, and closes its ports. Open requests may still be answered.
    /// </summary>
    private async Task ReleasePortsAsync()
    {
        EndJumps();

        // The masters leave ZooKeeper before streams end, so frameworks do not find them again.
        if (_zooKeeper is not null)
        {
            await _zooKeeper.DisposeAsync().ConfigureAwait(false);
        }

        // End the processes before their agents stop; otherwise executors would report errors.
        if (_services.Loop.Processes is { } processes)
        {
            await processes.DisposeAsync().ConfigureAwait(false);
        }

        // Event streams are closed first, so that closing them does not use up the web servers'
        // half-second shutdown timeout.
        await _services.Hub.StopAsync().ConfigureAwait(false);
        await _stopping.CancelAsync().ConfigureAwait(false);
        await _web.ReleasePortsAsync().ConfigureAwait(false);
        if (_relay is not null)
        {
            await _relay.DisposeAsync().ConfigureAwait(false);
        }
    }

    /// <returns>Null if the start should be tried again with other ports for the agents.</returns>
    private static async Task<MasterServer?> StartOnceAsync(
        MasterServerOptions options, ILoggerFactory loggers, TimeProvider time, bool mayRetry)
    {
        var opened = new StartupResources();
        await using var closing = opened.ConfigureAwait(false);
        var sockets = BindMasters(options, opened);

        // A bound socket has an address.
        var endPoints = Array.ConvertAll(sockets, socket => (IPEndPoint)socket.LocalEndPoint!);
        if (options.Cluster.RunsTasks)
        {
            options = RealTaskSetup.Complete(options);
        }

        var picksAgentPorts = options.Cluster.AgentPort == 0;
        options = options with { Cluster = Complete(options, endPoints) };
        var stopping = opened.Add(new CancellationTokenSource());
        var (services, log) = Assemble(options, loggers, time, opened, stopping.Token);
        var loop = services.Loop;
        var agents = services.Loop.Agents;
        var web = opened.Add(new WebServers(services, loggers));

        // The cluster loop's first turn opens the agents' sockets.
        loop.Tick();
        if (agents?.Problem is { } problem)
        {
            return mayRetry && picksAgentPorts ? null : throw new IOException(problem);
        }

        foreach (var part in options.Inherited)
        {
            await loop.PostAsync(new Command.Inherit(part)).ConfigureAwait(false);
        }

        foreach (var expression in options.Predecessor?.Breakpoints ?? [])
        {
            await loop.PostAsync(new Command.Act($"{BreakActions.Noun} {expression}"))
                .ConfigureAwait(false);
        }

        foreach (var (index, socket) in sockets.Index())
        {
            var own = services.OfMaster(index + 1, endPoints[index].Port);
            var gate = new MasterGate(own);
            var application = new MasterApplication(EndpointTable.Create(own), own.Pages, gate);
            await web.StartMasterAsync(socket, application).ConfigureAwait(false);
        }

        // From here on the server owns the opened resources, and a failed start disposes the
        // server.
        opened.Release();
        var server = opened.Add(new MasterServer(endPoints, web, services, log, stopping));
        await server.StartOtherListenersAsync().ConfigureAwait(false);
        var controlEndPoint = server.ControlEndPoint ?? server.EndPoint;
        server.IsControlOpen = options.IsControlEnabled
            && !services.ControlAccess.IsRequired
            && !controlEndPoint.Address.IsOnLoopback();
        if (!options.BeginsRecordLater)
        {
            server.BeginRecord();
        }

        opened.Release();
        return server;
    }

    private static Socket[] BindMasters(MasterServerOptions options, StartupResources opened)
    {
        var first = opened.Add(Bind(new(options.Address, options.Port), options));
        List<Socket> sockets = [first];
        foreach (var port in options.Cluster.FollowerPorts)
        {
            var endPoint = new IPEndPoint(options.Address, port);
            var who = $"master {sockets.Count + 1}";
            var socket = BindOrExplain(who, endPoint, "[master] ports", options);
            opened.Add(socket);
            sockets.Add(socket);
        }

        return [.. sockets];
    }

    /// <summary>Completes the cluster's options with the values that only the server
    /// knows.</summary>
    private static ClusterOptions Complete(MasterServerOptions options, IPEndPoint[] endPoints)
    {
        var addressed = LoopbackNames.Complete(options.Cluster) with
        {
            Port = endPoints[0].Port,
            FollowerPorts = [.. endPoints.Skip(1).Select(endPoint => endPoint.Port)],
        };
        return AgentPorts.Complete(addressed, endPoints[0].Address) with
        {
            Speed = options.Speed,
            HasTls = options.Tls.IsEnabled,
            ZooKeeperRelayPort =
                options.ZooKeeper is null ? null : options.Cluster.ZooKeeperRelayPort,
            HasFile = options.SaveRatios is not null,
            HostFlags = [.. options.Cluster.HostFlags, .. options.Authentication.Flags()],
        };
    }

    /// <summary>Creates the cluster, its loop, and all else that endpoints need.</summary>
    private static (EndpointServices Services, CommandLog? Log) Assemble(
        MasterServerOptions options,
        ILoggerFactory loggers,
        TimeProvider time,
        StartupResources opened,
        CancellationToken stopping)
    {
        var start = new Instant(time.GetUtcNow().UtcTicks - DateTime.UnixEpoch.Ticks);
        var logger = loggers.CreateLogger(ServedLog.Category);
        var fault = new TaskCompletionSource<Exception>(
            TaskCreationOptions.RunContinuationsAsynchronously);
        var processes = options.Cluster.RunsTasks ? new ProcessHost(options, fault, logger) : null;
        opened.Add(processes);
        var hub = new StreamHub(logger);
        var notes = new RequestNotes(hub, logger, time);
        var clock = new SimulationClock(time, start, options.Speed);
        var failures = options.WriteFailures ?? new() { Logger = logger };
        var log = opened.Add(CommandLog.Create(options, start, failures));
        var journal = opened.Add(new JournalStore(
            options.JournalEntriesMax, options.JournalFile, time, failures.Add)
        {
            InheritedFile = options.Predecessor?.JournalFile,
        });
        var waits = new PendingWaits(journal);
        var cluster = CreateCluster(options, start, journal);
        var agents = options.Cluster.AgentPort is null ? null : new AgentListeners(logger);
        opened.Add(agents);
        var realTime = cluster.Observers.RealTime;
        var lint = options.Lint.IsEnabled
            ? new LintDriver(cluster.Observers.StartLinter(options.Lint), hub, realTime, logger)
            : null;
        var loop = new ClusterLoop(cluster, clock, hub, fault, log, waits)
        {
            Notes = notes,
            WriteFailures = failures,
            Agents = agents,
            Processes = processes,
            RealTime = new(realTime, time, detectsStalls: time == TimeProvider.System),
            Lint = lint,
            Client = new ClientDriver(cluster.Observers.ManualStops, realTime),
            Scheduler = options.Scheduler is { } scheduler
                ? new SchedulerDriver(scheduler, cluster, lint)
                : null,
            Files = new FileEffects(options.SaveRatios, options.SaveExpectation, journal, failures),
        };
        opened.Add(loop);
        var streams = new StreamContext(
            options.Cluster.HeartbeatInterval, options.StreamBacklogBytesMax, time, fault, logger)
        {
            Traffic = new TrafficLog(time),
        };
        var services = new EndpointServices
        {
            Loop = loop,
            Hub = hub,
            Streams = streams,
            Hosts = new HostCheck([options.Cluster.Hostname, .. options.ControlHosts]),
            Bodies = new RequestBodyReader(options.BodyBytesMax, logger)
            {
                AwaitEarlierCalls = () => loop.ReadAsync(_ => true).AsTask(),
            },
            Journal = journal,
            Notes = notes,
            WriteFailures = failures,
            Waits = waits,
            Stopping = stopping,
            Options = options,
            ClusterId = options.Predecessor?.ClusterId ?? Guid.NewGuid().ToString("N"),
            Urls = new(options),
            Repeats = options.Predecessor?.Repeats ?? new(),
            Logger = logger,
        };
        return (services, log);
    }

    private static ObservedCluster CreateCluster(
        MasterServerOptions options, Instant start, JournalStore journal)
    {
        var cluster = new ObservedCluster(options.Cluster, start, journal);
        var simulator = cluster.Simulator;
        if (options.IsDrivenByTest)
        {
            cluster.Observers.History = new CallHistory(simulator);
        }

        if (options.Predecessor is { } predecessor)
        {
            cluster.Observers.Scheduler.Origin = predecessor.Origin;
            simulator.Ids.NextFramework =
                Math.Max(simulator.Ids.NextFramework, predecessor.NextFramework);
        }

        return cluster;
    }

    private void OnMastersChanged(IReadOnlyList<MasterStatus> masters, HttpFaults faults)
    {
        _web.Tls?.Certificates.Flaw = faults.Certificates.LastOrDefault();
        Notes.OnFaultsChanged(faults);
        _web.SetMastersRefusing(faults.PortOutages > 0);
        _relay?.SetAway(faults.ZooKeeperOutages > 0);
        if (_zooKeeper is not null)
        {
            var candidates = masters
                .Where(master => master.Place is not null)
                .OrderBy(master => master.Place)
                .Select(master => master.Info);
            _zooKeeper.Update([.. candidates]);
        }
    }

    /// <summary>Starts the listeners of the agents, the control API and the relay, if any.
    /// </summary>
    private async Task StartOtherListenersAsync()
    {
        var options = _services.Options;
        if (_services.Loop.Agents is { } agents)
        {
            var application = new MasterApplication(
                AgentEndpointTable.Create(_services), _services.Pages, new AgentGate(_services));
            await _web.StartAsync(agents, application).ConfigureAwait(false);
        }

        if (options.HasControlListener)
        {
            var own = new IPEndPoint(
                options.ControlAddress ?? options.Address, options.ControlPort ?? options.Port);
            ControlEndPoint =
                await StartControlAsync(own, _web.Tls, options.ControlToken).ConfigureAwait(false);
            _services.Urls.ControlPort = ControlEndPoint.Port;
        }

        // With TLS the control API needs a spare port even if it has its own listener: no fault
        // closes that listener, but a fault can break its certificate.
        var needsSpare = !options.HasControlListener
            || options.Tls.IsEnabled
            || options.SpareControlToken is not null;
        if (needsSpare && options is { IsControlEnabled: true, SpareControlPort: { } sparePort })
        {
            var spare = new IPEndPoint(IPAddress.Loopback, sparePort);
            var tls = options.IsDrivenByTest ? null : _web.Tls;
            var token = options.SpareControlToken ?? options.ControlToken;
            SpareControlEndPoint = await StartControlAsync(spare, tls, token).ConfigureAwait(false);
        }

        if (options.Cluster.ZooKeeperRelayPort is { } port
            && ZooKeeperUrl.TryParse(options.ZooKeeper ?? "", out var url, out _))
        {
            _relay = new(url, port, _services.Logger);
            _relay.SetAway(_services.Loop.Masters.Faults.ZooKeeperOutages > 0);
        }
    }

    private async Task<IPEndPoint> StartControlAsync(
        IPEndPoint endPoint, TlsServer? tls, string? token)
    {
        var socket = BindOrExplain("the control API", endPoint, "[control]", _services.Options);
        var bound = (IPEndPoint)socket.LocalEndPoint!; // A bound socket has one.
        var services = _services.OfControlListener(token);
        var application =
            new MasterApplication(EndpointTable.CreateControl(services), services.Pages);
        await _web.StartAsync(socket, application, tls).ConfigureAwait(false);
        return bound;
    }

    private static Socket Bind(IPEndPoint endPoint, MasterServerOptions options) =>
        options.Predecessor?.Sockets?.Take(endPoint)
        ?? PortListener.Bind(endPoint.Address, endPoint.Port);

    private static Socket BindOrExplain(
        string who, IPEndPoint endPoint, string setting, MasterServerOptions options)
    {
        try
        {
            return Bind(endPoint, options);
        }
        catch (SocketException error)
        {
            throw new IOException(
                $"{who} cannot listen on {endPoint}: {error.Message}; see {setting}", error);
        }
    }
}
