using System.Text.Json;
using MesosMock.Testing;

namespace MesosMock.Console.Remote;

/// <summary>A mock in another process, with the interface of a local one. Nothing here blocks.
/// After a connection error it reconnects with exponential backoff and keeps the last
/// snapshot.</summary>
internal sealed class RemoteCluster
    : IClusterConsole, ITaskOutputs, IOfferDescriptions, IAsyncDisposable
{
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan FreshClusterTime = TimeSpan.FromMilliseconds(300);
    private static readonly TimeSpan PauseMin = TimeSpan.FromSeconds(1);

    // The longest pause between reconnects is short, since a test suite may start a master for each
    // test that lives only seconds.
    private static readonly TimeSpan PauseMax = TimeSpan.FromSeconds(2);

    // A slow mock may still answer, so the request goes on while the picture is marked.
    private static readonly TimeSpan StaleTime = TimeSpan.FromSeconds(4);

    // The timeout is long, since an action may advance simulated time by a large amount.
    private static readonly TimeSpan ActionTimeout = TimeSpan.FromMinutes(2);

    private readonly Lock _lock = new();
    private readonly CancellationTokenSource _stop = new();
    private readonly ControlClient _snapshots;
    private readonly ControlClient _calls;
    private readonly RemoteAddress _address;
    private readonly RemoteActions _actions;
    private readonly RemoteChecks _checks;
    private readonly RemoteJournal _journal = new();
    private readonly RemoteTraffic _traffic = new();
    private readonly TimeProvider _time;
    private readonly List<Action<ObservedView>> _waiting = [];
    private ObservedView? _view;
    private Task _lastCall = Task.CompletedTask;
    private Task _run = Task.CompletedTask;
    private string _mockRun = "";
    private string _problem = "";

    /// <summary>Creates the proxy for a remote mock; <see cref="Start"/> opens the
    /// connection.</summary>
    /// <param name="url">Address of the mock or of its control API.</param>
    /// <param name="access">Token, credential and certificates.</param>
    /// <param name="time">Real time.</param>
    public RemoteCluster(Uri url, ClientAccess access, TimeProvider time)
    {
        _snapshots = new(url, access, handler => KeepOpen(handler, connectionsMax: 1));
        _calls = new(url, access, handler => KeepOpen(handler, connectionsMax: 4))
        {
            Timeout = ActionTimeout,
        };
        _address = new(url);
        _time = time;
        _actions = new(_calls, _address);
        _checks = new(_calls, _address, PostRequest);
    }

    /// <summary>Reports the current connection problem on any thread; empty text if there is
    /// none.</summary>
    public event Action<string>? ProblemChanged;

    /// <summary>The mock was restarted. Raised on any thread.</summary>
    public event Action? Restarted;

    public IClusterTraffic Traffic => _traffic;

    public IClusterJournal Journal => _journal;

    public ICheckRunner Checks => _checks;

    /// <summary>The newest snapshot; null before the first.</summary>
    public ObservedView? Newest => Volatile.Read(ref _view);

    public string? Described
    {
        get => Volatile.Read(ref field);
        set => Volatile.Write(ref field, value);
    }

    public void Start() => _run = Task.Run(RunAsync);

    public void TakeView(Action<ObservedView> take)
    {
        lock (_lock)
        {
            if (_view is not { } view)
            {
                _waiting.Add(take);
                return;
            }

            Answer(take, view);
        }
    }

    public void FindRefusals(
        IReadOnlyList<string> lines, Action<IReadOnlyList<ActionRefusal?>> take) =>
        Post(() => _actions.CheckAsync(lines, _stop.Token), all => take(all.Refusals));

    public void Forecast(IReadOnlyList<string> lines, Action<IReadOnlyList<string?>> take) =>
        Post(() => _actions.CheckAsync(lines, _stop.Token), all => take(all.Forecasts));

    public void Act(string line, Action<CallReply> take) =>
        Post(() => _actions.ActAsync(line, isTyped: true, _stop.Token), take);

    public void ActForKey(string line, Action<CallReply> take) =>
        Post(() => _actions.ActAsync(line, isTyped: false, _stop.Token), take);

    public void ReadOutput(TaskView task, Action<TaskOutput?> take) =>
        Post(() => _actions.ReadOutputAsync(task, _stop.Token), take);

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync().ConfigureAwait(false);
        await _run.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await _lastCall.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _snapshots.Dispose();
        _calls.Dispose();
        _stop.Dispose();
    }

    private static void KeepOpen(SocketsHttpHandler handler, int connectionsMax)
    {
        handler.MaxConnectionsPerServer = connectionsMax;
        handler.PooledConnectionIdleTimeout = Timeout.InfiniteTimeSpan;
    }

    private static void Answer<T>(Action<T> take, T answer) =>
        ThreadPool.UnsafeQueueUserWorkItem(_ => take(answer), null);

    private void PostRequest(Func<CancellationToken, Task> request) =>
        Enqueue(() => request(_stop.Token));

    private void Post<T>(Func<Task<T>> call, Action<T> take) =>
        Enqueue(async () =>
        {
            var answer = await call().ConfigureAwait(false);
            take(answer);
        });

    // Requests to the remote mock run one at a time, so that quick key presses are handled in
    // order.
    private void Enqueue(Func<Task> call)
    {
        lock (_lock)
        {
            _lastCall = RunAfterAsync(_lastCall, call);
        }
    }

    private static async Task RunAfterAsync(Task before, Func<Task> call)
    {
        await before.ConfigureAwait(
            ConfigureAwaitOptions.ForceYielding | ConfigureAwaitOptions.SuppressThrowing);
        await call().ConfigureAwait(false);
    }

    private async Task RunAsync()
    {
        var pause = PauseMin;
        while (!_stop.IsCancellationRequested)
        {
            var before = Newest;
            var feed = new SnapshotFeed(_snapshots, _address);
            var problem = await FollowAsync(feed).ConfigureAwait(false);
            var wasConnected = Newest != before;
            if (wasConnected)
            {
                // A mock that only replaces its cluster is back by then, which is no problem.
                pause = PauseMin;
                await Task.Delay(FreshClusterTime, _time, _stop.Token)
                    .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            }
            else if (!_stop.IsCancellationRequested)
            {
                ReportProblem($"{problem}; trying again in {pause.TotalSeconds:0} s");
                await Task.Delay(pause, _time, _stop.Token)
                    .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
                var doubled = pause * 2;
                pause = doubled < PauseMax ? doubled : PauseMax;
            }
        }
    }

    /// <summary>Reads snapshots until an error occurs, and returns its message.</summary>
    private async Task<string> FollowAsync(SnapshotFeed feed)
    {
        try
        {
            // Checking an empty list of action lines opens the connection for actions early. Over
            // that connection, the user can still end a later certificate fault.
            if (_address.IsHttps)
            {
                FindRefusals([], _ => { });
            }

            while (true)
            {
                feed.Described = Described;
                var next = feed.NextAsync(_stop.Token);
                await MarkIfStaleAsync(next).ConfigureAwait(false);
                var snapshot = await next.ConfigureAwait(false);
                ApplySnapshot(snapshot, feed.Run);
                ReportProblem("");
                var checks = _checks.RefreshAsync(_snapshots, _stop.Token);
                await MarkIfStaleAsync(checks).ConfigureAwait(false);
                await checks.ConfigureAwait(false);
                await Task.Delay(Interval, _time, _stop.Token).ConfigureAwait(false);
            }
        }
        catch (ConnectionProblemException error)
        {
            return error.Message;
        }
        catch (Exception error) when (error is HttpRequestException or IOException
            or FormatException or JsonException or InvalidOperationException
            or ArgumentException or KeyNotFoundException or OperationCanceledException)
        {
            // The mock has stopped, or is too slow to work with.
            return _address.Explain(error);
        }
    }

    /// <summary>A dead link gives no error, and the last picture would look live.</summary>
    private async Task MarkIfStaleAsync(Task request)
    {
        await request.WaitAsync(StaleTime, _time)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (!request.IsCompleted && Newest is not null)
        {
            ReportProblem($"this picture is stale: {_address.Text} does not answer");
        }
    }

    private void ApplySnapshot(ClusterSnapshot snapshot, string run)
    {
        if (run != _mockRun)
        {
            var isRestart = _mockRun.Length > 0;
            _mockRun = run;
            _journal.Clear();
            _traffic.BeginRun();
            _checks.BeginRun();
            if (isRestart)
            {
                Restarted?.Invoke();
            }
        }

        _journal.Add(snapshot.Journal);
        _traffic.Add(snapshot);
        lock (_lock)
        {
            _view = snapshot.View;
            foreach (var take in _waiting)
            {
                Answer(take, snapshot.View);
            }

            _waiting.Clear();
        }
    }

    private void ReportProblem(string problem)
    {
        if (problem != _problem)
        {
            _problem = problem;
            ProblemChanged?.Invoke(problem);
        }
    }
}
