using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using System.Threading.Channels;
using MesosMock.Protocol.V1;
using Microsoft.Extensions.Logging;

namespace MesosMock.Server.ZooKeeper;

/// <summary>
/// Keeps the masters registered in ZooKeeper, whatever happens to it (src/zookeeper/group.cpp).
/// Differs from Mesos: all masters share one session, and ZooKeeper follows the election instead of
/// deciding it. The group leaves a path for good once it finds a real cluster there.
/// </summary>
internal sealed class ZooKeeperGroup : IAsyncDisposable
{
    private const int NamesShownMax = 5;

    public static readonly TimeSpan LeaderWaitMin = TimeSpan.FromSeconds(30);

    private static readonly TimeSpan RetryInterval = TimeSpan.FromMilliseconds(500);
    private static readonly TimeSpan ConnectTimeMax = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan CloseTimeMax = TimeSpan.FromSeconds(1);

    // The first node of a real cluster that this process has seen, by URL. It outlives the node and
    // the group: a restarting master has no node, and each reset or scenario has a new group.
    private static readonly ConcurrentDictionary<string, string> RealNodes = [];

    private readonly ZooKeeperUrl _url;
    private readonly TimeSpan _sessionTimeout;
    private readonly TimeProvider _time;
    private readonly ILogger _logger;

    // The IP address to advertise in ZooKeeper if the mock listens on all addresses; else null.
    private readonly IPAddress? _ip;

    // Signals that there may be work to do; a second pending signal is dropped.
    private readonly Channel<bool> _wakeUps = Channel.CreateBounded<bool>(
        new BoundedChannelOptions(1) { FullMode = BoundedChannelFullMode.DropWrite });

    // _stopping cancels waits and attempts to connect to ZooKeeper; _givingUp cancels calls in
    // progress, too.
    private readonly CancellationTokenSource _stopping = new();
    private readonly CancellationTokenSource _givingUp = new();
    private readonly Task _running;
    private volatile IReadOnlyList<MasterInfo> _masters = [];
    private volatile LeaderWait? _leaderWait;

    // The session timeout that ZooKeeper has granted last; 0 before its first answer.
    private volatile int _grantedMilliseconds;

    // Only the background task that talks to ZooKeeper uses these fields.
    private ZooKeeperSession _session;
    private HashSet<string> _lastForeignNodes = [];
    private LoggedState _logged;
    private int _triesUntilWarning;

    /// <summary>Starts connecting to ZooKeeper in the background.</summary>
    /// <exception cref="ArgumentException">The options have no valid URL.</exception>
    public ZooKeeperGroup(MasterServerOptions options, TimeProvider time, ILogger logger)
    {
        if (!ZooKeeperUrl.TryParse(options.ZooKeeper ?? "", out var url, out var problem))
        {
            throw new ArgumentException($"The URL of ZooKeeper {problem}.", nameof(options));
        }

        _url = url;
        _triesUntilWarning = url.Hosts.Count;
        _sessionTimeout = options.ZooKeeperSessionTimeout;
        _time = time;
        _logger = logger;
        _session = ZooKeeperSession.New(_sessionTimeout);
        _ip = AgentPorts.FindAdvertised(options.Address, options.Cluster.Hostname);
        if (_ip is not null && _ip.IsOnLoopback())
        {
            logger.ZooKeeperHasLoopback(_url, _ip);
        }

        _running = Task.Run(RunAsync);
    }

    /// <summary>The ZooKeeper connection state that was logged last.</summary>
    private enum LoggedState
    {
        Starting,
        Registered,
        Away,
        Refused,
    }

    /// <summary>Says why the masters have left ZooKeeper; null while they have not.</summary>
    public RequestNote? Withdrawal => RealNodes.TryGetValue($"{_url}", out var node)
        ? new(
            RequestNoteKind.Refused,
            SafeText.Of($"the mock stays out of {_url}: {node} shows that real masters use it"),
            "give --zk another path, or delete this one if its cluster is gone for good")
        : null;

    /// <summary>Sets the running masters to register in ZooKeeper. Never blocks; the latest list
    /// wins.</summary>
    /// <param name="masters">The leader, then the others; the list must not change later.</param>
    public void Update(IReadOnlyList<MasterInfo> masters)
    {
        _masters = _ip is null ? masters : [.. masters.Select(WithAddress)];
        _wakeUps.Writer.TryWrite(true);
    }

    /// <summary>Waits until a client of ZooKeeper would find the mock's leader. The nodes are read
    /// anew, since another client may have deleted them.</summary>
    /// <param name="isRequired">False ends the wait at the first obstacle, without an error.
    /// </param>
    /// <param name="cancellationToken">Ends the wait.</param>
    /// <exception cref="IOException">A real cluster uses the path. Or the leader is required, and
    /// was not there in time.</exception>
    public async Task AwaitLeaderAsync(bool isRequired, CancellationToken cancellationToken)
    {
        var wait = new LeaderWait(isRequired);
        _leaderWait = wait;
        _wakeUps.Writer.TryWrite(true);
        if (Withdrawal is null)
        {
            await AwaitEndAsync(wait, isRequired, cancellationToken).ConfigureAwait(false);
            wait.End();
        }

        if (Withdrawal is { } withdrawal)
        {
            throw new IOException(withdrawal.FullText);
        }
    }

    /// <summary>Closes the ZooKeeper session, so that the masters' nodes vanish at once. Takes a
    /// second at most.</summary>
    public async ValueTask DisposeAsync()
    {
        if (_stopping.IsCancellationRequested)
        {
            return;
        }

        _givingUp.CancelAfter(CloseTimeMax);
        await _stopping.CancelAsync().ConfigureAwait(false);
        _wakeUps.Writer.TryComplete();
        await _running.ConfigureAwait(false);
        _stopping.Dispose();
        _givingUp.Dispose();
    }

    private async Task AwaitEndAsync(
        LeaderWait wait, bool isRequired, CancellationToken cancellationToken)
    {
        if (await EndsWithinAsync(LeaderWaitMin).ConfigureAwait(false) || !isRequired)
        {
            return;
        }

        // The nodes of a killed run stay for a session timeout and a tick, which is at most half as
        // long. They are read again after a third of the timeout.
        var expiry = TimeSpan.FromMilliseconds(_grantedMilliseconds) * 2;
        var total = expiry > LeaderWaitMin ? expiry : LeaderWaitMin;
        if (!await EndsWithinAsync(total - LeaderWaitMin).ConfigureAwait(false))
        {
            throw new IOException(
                $"the framework was not started: after {total.TotalSeconds:0} s, "
                    + $"ZooKeeper at {_url} {wait.Obstacle}");
        }

        async Task<bool> EndsWithinAsync(TimeSpan limit)
        {
            await wait.Ended.WaitAsync(limit, _time, cancellationToken)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            cancellationToken.ThrowIfCancellationRequested();
            return wait.Ended.IsCompleted;
        }
    }

    /// <summary>Sets the numeric address as a master does; some clients read only that.</summary>
    private MasterInfo WithAddress(MasterInfo master) =>
        MasterInfos.At(master, master.Hostname ?? "", $"{_ip}", (int)master.Port) with
        {
            Pid = $"master@{_ip}:{master.Port}",
        };

    private async Task RunAsync()
    {
        var hosts = _url.Hosts;
        var nextHostIndex = 0;

        // A session that may still have nodes must be closed, or must expire.
        while (!_stopping.IsCancellationRequested && (Withdrawal is null || _session.Id != 0))
        {
            var host = hosts[nextHostIndex];
            nextHostIndex = (nextHostIndex + 1) % hosts.Count;
            try
            {
                await ServeHostAsync(host).ConfigureAwait(false);
            }
            catch (OperationCanceledException)
            {
                // The mock stops, and ZooKeeper lets the session expire.
                return;
            }
            catch (Exception error) when (
                error is IOException or SocketException or ArgumentException)
            {
                // An address such as 0.0.0.0 causes ArgumentException. A failure is logged only
                // when all servers have failed.
                _triesUntilWarning--;
                if (_triesUntilWarning <= 0)
                {
                    _triesUntilWarning = hosts.Count;
                    LogFailure(error);
                    _leaderWait?.OnFailure(error);
                    await WaitAsync(RetryInterval).ConfigureAwait(false);
                }
            }
        }

        _leaderWait?.End();
    }

    /// <summary>Tries each address of a name, since a server without a quorum accepts a connection
    /// and closes it.</summary>
    private async Task ServeHostAsync(DnsEndPoint host)
    {
        var addresses = await Dns.GetHostAddressesAsync(host.Host, _stopping.Token)
            .ConfigureAwait(false);
        foreach (var address in addresses.SkipLast(1))
        {
            try
            {
                await ServeAddressAsync(new IPEndPoint(address, host.Port)).ConfigureAwait(false);
                return;
            }
            catch (Exception error) when (IsConnectionFailure(error))
            {
                // Try the ZooKeeper server's next address. Only the failure of its last address is
                // reported.
            }
        }

        var last = addresses.LastOrDefault() ?? throw new IOException("its name has no address");
        await ServeAddressAsync(new IPEndPoint(last, host.Port)).ConfigureAwait(false);
    }

    private static bool IsConnectionFailure(Exception error) => error switch
    {
        ZooKeeperRefusalException => false,
        SocketException or IOException => true,
        _ => false,
    };

    /// <summary>Keeps the masters registered through one ZooKeeper server until the mock stops,
    /// the session expires or a real cluster shows.</summary>
    private async Task ServeAddressAsync(IPEndPoint host)
    {
        // Each server gets a share of the session timeout, so that all can be tried within it.
        var share = _sessionTimeout / _url.Hosts.Count;
        var ticks = Math.Clamp(share.Ticks, TimeSpan.TicksPerSecond, ConnectTimeMax.Ticks);
        using var connection = new ZooKeeperConnection(_time, TimeSpan.FromTicks(ticks));
        var granted = await connection.OpenAsync(host, _session, _stopping.Token)
            .ConfigureAwait(false);
        if (granted is null)
        {
            _session = ZooKeeperSession.New(_sessionTimeout);
            if (Withdrawal is null)
            {
                _logger.ZooKeeperExpired(_url);
            }

            return;
        }

        _session = granted;
        _grantedMilliseconds = (int)granted.Timeout.TotalMilliseconds;
        var cancellation = _givingUp.Token;
        if (_url.Credentials is { } credentials)
        {
            await connection.AuthenticateAsync(credentials, cancellation).ConfigureAwait(false);
        }

        await connection.SyncAsync(_url.Path, cancellation).ConfigureAwait(false);
        var nodes = new MasterNodes(connection, _url.Path, _session.Id);
        while (!_stopping.IsCancellationRequested && Withdrawal is null)
        {
            // A wait that begins during this round needs the next one.
            var wait = _leaderWait;

            // Reading the nodes also keeps the ZooKeeper session alive, as a ping would.
            string[] masters = [.. _masters.Select(MasterNodes.DataOf)];
            if (await nodes.RegisterAsync(masters, cancellation).ConfigureAwait(false) is { } node)
            {
                Withdraw(node);
            }
            else if (!connection.HasNotification)
            {
                OnRegistered(nodes);
                wait?.OnRegistered(nodes);
                await WaitForChangeAsync(connection).ConfigureAwait(false);
            }
        }

        await connection.CloseAsync(cancellation).ConfigureAwait(false);
        _session = ZooKeeperSession.New(_sessionTimeout);
    }

    private void Withdraw(string realNode)
    {
        RealNodes.TryAdd($"{_url}", realNode);

        // Before the first registration, the start ends with this text instead.
        var isStarting = _logged == LoggedState.Starting && _leaderWait is not { HasEnded: true };
        if (!isStarting && Withdrawal is { } withdrawal)
        {
            _logger.ZooKeeperLeft(withdrawal.FullText);
        }
    }

    private async Task WaitForChangeAsync(ZooKeeperConnection connection)
    {
        using var end = new CancellationTokenSource();
        var watching = WakeUpAsync();
        await WaitAsync(_session.Timeout / 3).ConfigureAwait(false);
        await end.CancelAsync().ConfigureAwait(false);
        await watching.ConfigureAwait(false);

        async Task WakeUpAsync()
        {
            // The next call reports a broken connection.
            await connection.AwaitNotificationAsync(end.Token)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (!end.IsCancellationRequested)
            {
                _wakeUps.Writer.TryWrite(true);
            }
        }
    }

    /// <summary>Waits for a new list of masters or for shutdown, but no longer than the given
    /// time.</summary>
    private async Task WaitAsync(TimeSpan timeMax)
    {
        using var timer = _time.CreateTimer(
            _ => _wakeUps.Writer.TryWrite(true), null, timeMax, Timeout.InfiniteTimeSpan);
        await _wakeUps.Reader.WaitToReadAsync().ConfigureAwait(false);
        _wakeUps.Reader.TryRead(out _);
    }

    private void OnRegistered(MasterNodes nodes)
    {
        // The server that has just worked gets a second try before a failure is logged.
        _triesUntilWarning = _url.Hosts.Count + 1;
        if (_logged == LoggedState.Starting)
        {
            _logger.ZooKeeperRegistered(_url);
        }
        else if (_logged != LoggedState.Registered)
        {
            _logger.ZooKeeperBack(_url);
        }

        _logged = LoggedState.Registered;
        string[] foreign = [.. nodes.Foreign];
        var hasNewForeignNodes = !_lastForeignNodes.IsSupersetOf(foreign);
        if (hasNewForeignNodes)
        {
            var names = string.Join(", ", foreign.Take(NamesShownMax));
            _logger.ZooKeeperShared(_url, foreign.Length > NamesShownMax ? $"{names}, ..." : names);
        }

        _lastForeignNodes = [.. foreign];
    }

    private void LogFailure(Exception error)
    {
        var state = error is ZooKeeperRefusalException ? LoggedState.Refused : LoggedState.Away;
        if (state == _logged || _stopping.IsCancellationRequested)
        {
            return;
        }

        _logged = state;
        if (state == LoggedState.Refused)
        {
            _logger.ZooKeeperRefuses(_url, error.Message);
        }
        else
        {
            _logger.ZooKeeperAway(_url, error.Message);
        }
    }
}
