using System.Text.Json;

namespace MesosMock.Demo;

/// <summary>
/// Keeps the framework subscribed: opens an event stream and watches its heartbeats. When the
/// stream ends it subscribes again under the same ID, with exponential backoff.
/// </summary>
internal sealed class Subscription : IDisposable
{
    private static readonly TimeSpan PauseMin = TimeSpan.FromSeconds(0.5);
    private static readonly TimeSpan PauseMax = TimeSpan.FromSeconds(15);
    private static readonly TimeSpan TakeoverPause = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan StableTime = TimeSpan.FromSeconds(10);

    // A slow master may yet carry out a SUBSCRIBE without an id, and a second one would then
    // register a second framework. docs/scheduler-http-api.md recommends this timeout.
    private static readonly TimeSpan RegistrationTimeout = TimeSpan.FromSeconds(75);

    // The default heartbeat interval of Mesos.
    private static readonly TimeSpan HeartbeatIntervalDefault = TimeSpan.FromSeconds(15);

    private readonly DemoOptions _options;
    private readonly MasterClient _master;
    private readonly LeaderWatch _leader;
    private readonly EventLoop _loop;
    private readonly Action<string, JsonElement, Outbox> _onEvent;
    private readonly Action<string> _log;
    private readonly Backoff _pauses = new(PauseMin, PauseMax);
    private Connection? _connection;
    private TimeSpan _heartbeatInterval;
    private TimeSpan _subscribedAt;
    private TimeSpan _nextAttempt;

    // Whether another scheduler has taken our ID over, and whether we are checking that now.
    private bool _isTakenOver;
    private bool _isAsking;

    /// <summary>Creates the subscription; the first tick subscribes.</summary>
    /// <param name="options">Settings of the framework.</param>
    /// <param name="http">Sends the requests.</param>
    /// <param name="loop">Runs everything in order.</param>
    /// <param name="received">Gets each event: type, content, and the outbox for calls.</param>
    /// <param name="log">Gets a line for each change.</param>
    public Subscription(
        DemoOptions options,
        HttpClient http,
        EventLoop loop,
        Action<string, JsonElement, Outbox> received,
        Action<string> log)
    {
        _options = options;
        _loop = loop;
        _onEvent = received;
        _log = log;
        _master = new MasterClient(http, options);
        _leader = new LeaderWatch(_master, loop);
    }

    /// <summary>The ID to subscribe with; null for a new framework.</summary>
    public string? FrameworkId { get; set; }

    /// <summary>Sends calls to the master; null while the framework is not subscribed.</summary>
    public Outbox? Outbox { get; private set; }

    /// <summary>Subscribes when it is due, and closes a broken stream.</summary>
    public void Tick()
    {
        if (_connection is { } connection)
        {
            CheckHeartbeats(connection);
        }
        else if (_loop.Now >= _nextAttempt && !_isAsking)
        {
            if (_isTakenOver)
            {
                _ = AskForOthersAsync();
            }
            else
            {
                _ = SubscribeAsync();
            }
        }

        if (Outbox is { } outbox)
        {
            LeaveDeposedMaster(outbox);
        }

        if (Outbox is not null && _loop.Now > _subscribedAt + StableTime)
        {
            _pauses.Reset();
        }
    }

    public void Dispose()
    {
        _connection?.Close();
        Outbox?.Dispose();
    }

    private void LeaveDeposedMaster(Outbox outbox)
    {
        var successor = _leader.PollForSuccessor(outbox);
        if (successor is not null)
        {
            _master.Masters.Prefer(successor);
            Disconnect($"{_master.Masters.Leader.Authority} sends only heartbeats, and the other "
                + $"masters say that {successor.Authority} leads");
        }
    }

    /// <summary>Opens a stream and reads it until it ends.</summary>
    private async Task SubscribeAsync()
    {
        var connection = new Connection(_master, _loop.Time);
        _connection = connection;
        var (reason, retryAfter) = await connection.RunAsync(FrameworkId, PostEventsAsync)
            .ConfigureAwait(false);
        _loop.Post(() =>
        {
            if (_connection == connection)
            {
                Disconnect(reason, retryAfter);
            }

            connection.Dispose();
        });

        Task PostEventsAsync(List<JsonElement> messages) => _loop.PostAsync(() =>
        {
            // Events of a closed stream are out of date.
            foreach (var message in messages.TakeWhile(_ => _connection == connection))
            {
                OnEvent(message, connection);
            }
        });
    }

    private void OnEvent(JsonElement message, Connection connection)
    {
        var type = message.Text("type") ?? "";
        if (type != "HEARTBEAT")
        {
            _leader.OnEvent();
        }

        if (type == "SUBSCRIBED")
        {
            OnSubscribed(message.At("subscribed"), connection);
        }
        else if (type == "ERROR")
        {
            OnError(message.Text("error", "message") ?? "");
        }

        if (Outbox is { } outbox)
        {
            _onEvent(type, message, outbox);
        }
    }

    private void OnSubscribed(JsonElement subscribed, Connection connection)
    {
        if (subscribed.Text("framework_id", "value") is not { } frameworkId)
        {
            Disconnect("SUBSCRIBED without an id");
            return;
        }

        // Store the framework ID before any launch, to re-register under it.
        FrameworkId = frameworkId;
        connection.IsSubscribed = true;
        var seconds = subscribed.Number("heartbeat_interval_seconds");
        _heartbeatInterval = seconds > 0
            ? TimeSpan.FromSeconds(seconds)
            : HeartbeatIntervalDefault;
        _subscribedAt = _loop.Now;
        Outbox?.Dispose();
        Outbox = new Outbox(
            (call, stop) => _master.CallAsync(call, frameworkId, connection.StreamId, stop),
            post: _loop.Post,
            clock: () => _loop.Now,
            failed: (result, type) => OnCallFailed(result, type, connection));
        var where = _options.OtherMasters.Count > 0
            ? $" at {_master.Masters.Leader.Authority}"
            : "";
        _log($"subscribed as {frameworkId}{where}");
    }

    /// <summary>Handles an ERROR event, after which the master closes the stream.</summary>
    private void OnError(string message)
    {
        if (message.Contains("failed over", StringComparison.OrdinalIgnoreCase))
        {
            _isTakenOver = true;
        }
        else if (message.Contains("removed", StringComparison.OrdinalIgnoreCase))
        {
            _log($"{FrameworkId} was removed: all tasks are launched again");
            FrameworkId = null;
        }

        Disconnect($"the master says \"{message}\"");
    }

    private void OnCallFailed(CallResult result, string type, Connection connection)
    {
        _log($"{type}: {result.Text}");
        if (result.Outcome == CallOutcome.NotSubscribed && _connection == connection)
        {
            Disconnect("the master does not know this stream");
        }
    }

    /// <summary>Treats the connection as lost if heartbeats stop (docs/scheduler-http-api.md,
    /// Network partitions).</summary>
    private void CheckHeartbeats(Connection connection)
    {
        var mayRegisterTwice = FrameworkId is null && connection.Age <= RegistrationTimeout;
        if (!connection.IsSubscribed && connection.Age > _options.CallTimeout && !mayRegisterTwice)
        {
            Disconnect("no SUBSCRIBED came");
        }
        else if (connection.IsSubscribed
            && connection.Silence > _heartbeatInterval * _options.HeartbeatsMissedMax)
        {
            Disconnect($"{_options.HeartbeatsMissedMax} heartbeats are missing");
        }
    }

    /// <summary>Closes the stream; the next one is opened after a pause.</summary>
    private void Disconnect(string reason, TimeSpan? retryAfter = null)
    {
        _connection?.Close();
        Outbox?.Dispose();
        _connection = null;
        Outbox = null;
        var pause = _isTakenOver ? TakeoverPause : _pauses.Next();
        if (retryAfter is { } requested && requested > pause)
        {
            pause = requested;
        }

        // Add jitter, so that many frameworks do not resubscribe at the same moment.
        var jitter = 0.5 + (Random.Shared.NextDouble() / 2);
        _nextAttempt = _loop.Now + (pause * jitter);
        _log($"disconnected: {reason}");
    }

    /// <summary>Waits while another scheduler uses our framework ID, instead of subscribing and
    /// disconnecting it.</summary>
    private async Task AskForOthersAsync()
    {
        _isAsking = true;
        var isIdFree = true;
        if (FrameworkId is { } id)
        {
            isIdFree = await _master.IsFrameworkIdFreeAsync(id).ConfigureAwait(false);
        }

        _loop.Post(() =>
        {
            _isAsking = false;
            _isTakenOver = !isIdFree;
            _nextAttempt = _isTakenOver ? _loop.Now + TakeoverPause : _loop.Now;
        });
    }
}
