using System.Collections.Concurrent;
using System.Net;
using MesosMock.Simulation;

namespace MesosMock.Scenarios.Running;

/// <summary>One mock with its framework, on which scenarios are played one after the other.
/// Disposing ends all processes that were started.</summary>
internal interface IScenarioRunner : IAsyncDisposable
{
    /// <summary>Plays a scenario. Its cluster is ignored: the mock has one.</summary>
    /// <param name="scenario">The scenario.</param>
    /// <param name="cancellationToken">Ends it early; the result has the steps so far.</param>
    Task<ScenarioResult> PlayAsync(Scenario scenario, CancellationToken cancellationToken);
}

/// <summary>Runs scenarios with a server and a real process. It prints nothing.</summary>
internal sealed class ScenarioRunner : IScenarioRunner, IScenarioHost
{
    // The interpreter pauses this many times as long as it took, so that a large cluster can go on.
    private const int PauseFactor = 4;

    private static readonly TimeSpan TickInterval = TimeSpan.FromMilliseconds(50);
    private static readonly TimeSpan SubscribeTime = TimeSpan.FromSeconds(60);

    private readonly MasterServer _server;
    private readonly ClientSetup _setup;
    private readonly RunPlan _plan;
    private readonly TimeProvider _time;
    private readonly FrameworkUnderTest _subject;
    private readonly long _start;
    private readonly PrivateFolder _state = new();
    private readonly StarvationMeter _starvation = new();

    private readonly TaskCompletionSource _subscribed =
        new(TaskCreationOptions.RunContinuationsAsynchronously);

    // What a turn of the loop leaves to be done outside it. A turn adds a few, and each tick takes
    // all.
    private readonly ConcurrentQueue<Action> _deferred = new();
    private readonly ConcurrentDictionary<ChildProcess, bool> _workers = [];
    private volatile IFrameworkProcess? _framework;
    private volatile ScenarioInterpreter? _interpreter;
    private volatile ScenarioResult? _result;
    private Task _changes = Task.CompletedTask;

    // Kills after which the process has not been started again. Its exit is not its own then.
    private int _kills;
    private bool _isPaused;
    private volatile bool _isInterrupted;
    private TimeSpan _nextLookAt;

    /// <summary>Uses a mock that the caller has started, and that the caller ends.</summary>
    public ScenarioRunner(MasterServer server, ClientSetup setup, RunPlan plan, TimeProvider time)
    {
        _setup = setup;
        (_server, _plan, _time, _start) = (server, plan, time, time.GetTimestamp());
        _subject = new(this, server.Journal);
        server.Watch(AfterTurn);
    }

    public bool IsStarted { get; private set; }

    public int? ExitCode => Volatile.Read(ref _kills) > 0 ? null : _framework?.ExitCode;

    /// <summary>Completes when the framework has subscribed, or this runner has ended.</summary>
    public Task Subscribed => _subscribed.Task;

    public TimeSpan? Patience =>
        _plan is { Command: null, StartFramework: null } ? _plan.PatienceByHand : SubscribeTime;

    public IPEndPoint EndPoint => _server.EndPoint;

    public IEnumerable<int> FollowerPorts => _server.EndPoints.Skip(1).Select(point => point.Port);

    private RefusalLog? Refusals { get; init; }

    private bool OwnsServer { get; init; }

    private string? ZooKeeper { get; init; }

    private FrameworkSettings Settings => _setup.ForFrameworks() with
    {
        More = [("state_dir", FindStateFolder()), ("zk", ZooKeeper)],
    };

    /// <summary>Starts a mock. The first scenario starts the framework.</summary>
    /// <param name="options">The mock.</param>
    /// <param name="plan">The programs, and who hears of the progress.</param>
    /// <param name="time">Real time.</param>
    /// <param name="cancellationToken">Ends the command of <c>--reset</c>.</param>
    /// <exception cref="IOException">The command of <c>--reset</c> has failed.</exception>
    public static async Task<ScenarioRunner> StartAsync(
        MasterServerOptions options,
        RunPlan plan,
        TimeProvider time,
        CancellationToken cancellationToken = default)
    {
        options = options with
        {
            ControlToken = options.ControlToken ?? plan.Token,
            Tls = options.Tls with
            {
                AuthorityFile = options.Tls.IsEnabled ? plan.Folder?.PathOf("ca.pem") : null,
            },
        };
        var refusals = new RefusalLog();
        var server = await MasterServer.StartAsync(options, refusals, time);
        var runner = new ScenarioRunner(server, new(options, server), plan, time)
        {
            Refusals = refusals,
            OwnsServer = true,
            ZooKeeper = server.ZooKeeperRelayUrl?.Reveal() ?? options.ZooKeeper,
        };
        if (plan.Reset is { } reset
            && await runner.RunShellAsync("--reset", reset, cancellationToken) is { } failure)
        {
            await runner.DisposeAsync();
            cancellationToken.ThrowIfCancellationRequested();
            throw new IOException(failure);
        }

        return runner;
    }

    public async Task<ScenarioResult> PlayAsync(
        Scenario scenario, CancellationToken cancellationToken)
    {
        _result = null;
        _isInterrupted = cancellationToken.IsCancellationRequested;
        _interpreter = new(scenario, this, _server.Journal, _subject);
        using var ticks = new PeriodicTimer(TickInterval, _time);
        while (_result is null && !_server.Fault.IsCompleted)
        {
            _starvation.Sample((_framework as ChildProcess)?.Id, _time.GetElapsedTime(_start));
            _server.Tick();
            RunDeferred();
            await WaitForTickAsync(ticks, cancellationToken);
        }

        RunDeferred();
        await _changes;
        var result = _result ?? new(scenario, [])
        {
            AbortReason = $"stopped by an internal error: {await _server.Fault}",
            IsInternalError = true,
        };
        if (_framework is { ExitCode: not null } ended && !_subject.IsDetached)
        {
            await ended.WaitAsync();
        }

        if (result.HasNoFramework && Refusals?.Last is { } refusal)
        {
            result = result with { AbortReason = $"{result.AbortReason}; {refusal}" };
        }

        return result with { Output = _framework?.LastLines ?? [] };
    }

    public async ValueTask DisposeAsync()
    {
        // While the mock is there, so that the framework can take its leave.
        IFrameworkProcess?[] children = [.. _workers.Keys.Where(TryTake), _framework];
        await Task.WhenAll(
            children.OfType<IFrameworkProcess>().Select(child => child.DisposeAsync().AsTask()));
        _state.Dispose();
        _subscribed.TrySetResult();
        if (OwnsServer)
        {
            await _server.DisposeAsync();
            _setup.Dispose();
        }
    }

    public void StartFramework() => _deferred.Enqueue(() =>
    {
        _plan.OnListening(DescribeAddress());
        StartProcess();
    });

    public Task<LineOutcome> DoAsync(string line)
    {
        if (line == Step.Work)
        {
            var started = new TaskCompletionSource<Task<LineOutcome>>();
            _deferred.Enqueue(() => started.SetResult(WorkAsync()));
            return started.Task.Unwrap();
        }

        var done = new TaskCompletionSource<LineOutcome>();
        _server.Console.Act(line, reply =>
        {
            done.SetResult(reply.Content is ReplyContent.Action { Result: var result }
                ? new(result.Sequence, null)
                : new(null, reply.Body));
            _server.Tick();
        });
        return done.Task;
    }

    public string? Stop(bool isPause)
    {
        // The kill comes later, outside the turn. A suspended process does nothing until then.
        var isSuspended = _framework?.TrySuspend(true);
        if (!IsStarted || (isPause && isSuspended == false))
        {
            return IsStarted
                ? "pause needs a framework in a process of its own, and a system with signals"
                : "restart, pause and crash need the framework's command after --";
        }

        // On a busy computer a kill takes seconds, in which the stream is still open.
        _isPaused = isPause;
        _server.PauseLinter(true);
        Interlocked.Add(ref _kills, isPause ? 0 : 1);
        _ = ChangeAsync(isPause ? () => Task.FromResult(_framework?.TrySuspend(true)) : KillAsync);
        return null;
    }

    public Task ContinueAsync()
    {
        return _isPaused
            ? ChangeAsync(() =>
            {
                _server.PauseLinter(false);
                return Task.FromResult(_framework?.TrySuspend(false));
            })
            : ChangeAsync(() =>
            {
                StartProcess();
                Interlocked.Decrement(ref _kills);
                return Task.CompletedTask;
            });
    }

    public void Report(StepResult result) => _deferred.Enqueue(() => _plan.OnStep(result));

    /// <returns>Null if it cannot be made, and no command has its placeholder.</returns>
    public string? FindStateFolder()
    {
        try
        {
            return _state.PathOf("");
        }
        catch (IOException) when (!_plan.Mentions("{state_dir}"))
        {
            // A read-only system can still run a framework that stores nothing.
            return null;
        }
    }

    private async Task WaitForTickAsync(PeriodicTimer ticks, CancellationToken cancellationToken)
    {
        try
        {
            await ticks.WaitForNextTickAsync(cancellationToken);
        }
        catch (OperationCanceledException)
        {
            // The next turn ends the scenario, unless the mock has failed.
            _isInterrupted = true;
            await Task.WhenAny(_server.ReadAsync(cluster => cluster.Now).AsTask(), _server.Fault);
        }
    }

    private void RunDeferred()
    {
        while (_deferred.TryDequeue(out var action))
        {
            action();
        }
    }

    private void AfterTurn(Cluster cluster)
    {
        if (_interpreter is not { } interpreter)
        {
            return;
        }

        cluster.Simulator.RealTime.Starved += _starvation.Take();
        var now = _time.GetElapsedTime(_start);
        if (now >= _nextLookAt || interpreter.IsUrgent || _isInterrupted)
        {
            interpreter.Advance(cluster, _isInterrupted);
            if (_subject.Name is not null)
            {
                _subscribed.TrySetResult();
            }

            if (interpreter.Result is { } result)
            {
                _interpreter = null;
                _result = result;
            }

            // One slow evaluation, as on a busy computer, must not cause a long pause.
            var end = _time.GetElapsedTime(_start);
            var rest = (end - now) * PauseFactor;
            _nextLookAt = end + (rest < TickInterval ? rest : TickInterval);
        }
    }

    private void StartProcess()
    {
        _framework = _plan.Command is { } words
            ? new ChildProcess(
                ProgramStart.Of([.. words.Select(Settings.FillWithAddress)]),
                Settings,
                _time,
                new() { OnOutput = (text, _) => _plan.OnOutput?.Invoke(text) })
            : _plan.StartFramework?.Invoke();
        IsStarted |= _framework is not null;
    }

    /// <summary>Changes the process outside the turn, after the changes before.</summary>
    private Task ChangeAsync(Func<Task> change)
    {
        var started = new TaskCompletionSource<Task>();
        _deferred.Enqueue(() => started.SetResult(_changes = RunAsync(_changes)));
        return started.Task.Unwrap();

        async Task RunAsync(Task earlier)
        {
            await earlier;
            await change();
        }
    }

    private async Task KillAsync()
    {
        var old = _framework;
        _framework = null;
        await (old?.KillAsync() ?? ValueTask.CompletedTask);
        _server.PauseLinter(_isPaused);
    }

    private async Task<LineOutcome> WorkAsync() => new(
        null,
        _plan.GiveWork is { } give ? await give()
        : _plan.Work is { } line ? await RunShellAsync("--work", line, CancellationToken.None)
        : "work needs --work CMD");

    /// <returns>Why the command of an option has failed; null if it has not.</returns>
    private async Task<string?> RunShellAsync(
        string option, string line, CancellationToken cancellationToken)
    {
        var start = ProgramStart.OfShell(line, Settings.FillWithAddress);
        var worker = new ChildProcess(start, Settings, _time, new());
        _workers[worker] = true;
        await worker.WaitAsync().WaitAsync(_plan.WorkTimeMax, _time, cancellationToken)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (worker.ExitCode is null)
        {
            return $"the command of {option} has not exited in "
                + $"{DurationText.Format(_plan.WorkTimeMax)}; it must do its job and exit";
        }

        var failure = worker.ExitCode is not 0 and var code
            ? $"the command of {option} exited with code {code}"
                + (worker.LastLines is [.., var last] ? $": {last}" : "")
            : null;
        if (worker.IsGone && TryTake(worker))
        {
            await worker.DisposeAsync();
        }

        return failure;
    }

    /// <summary>Who takes a worker ends it.</summary>
    private bool TryTake(ChildProcess worker) => _workers.TryRemove(worker, out _);

    private string DescribeAddress() => string.Join(", ", _setup.Masters)
        + (_setup.CaFile is { } authority ? $" with the authority in {authority}" : "")
        + (_setup.CertFile is { } client ? $" and a client's certificate in {client}" : "");
}

/// <summary>The programs of a run, and who hears of its progress.</summary>
/// <param name="Command">The framework's program and arguments; null if it is started by hand.
/// </param>
/// <param name="Work">The shell command for <c>do = "work"</c>; null for none.</param>
internal sealed record RunPlan(IReadOnlyList<string>? Command, string? Work)
{
    /// <summary>Starts the framework where there is no command; null if a person does.</summary>
    public Func<IFrameworkProcess>? StartFramework { get; init; }

    /// <summary>A shell command that deletes the framework's state before each new mock is used;
    /// null for none.</summary>
    public string? Reset { get; init; }

    /// <summary>Replaces <see cref="Work"/>. It returns why it failed, or null.</summary>
    public Func<Task<string?>>? GiveWork { get; init; }

    /// <summary>How long somebody may take to start the framework; null for no limit.</summary>
    public TimeSpan? PatienceByHand { get; init; }

    /// <summary>How long the commands of <c>--work</c> and <c>--reset</c> may run.</summary>
    public TimeSpan WorkTimeMax { get; init; } = Timeout.InfiniteTimeSpan;

    /// <summary>
    /// Keeps one authority for all mocks of the run, since a framework that is started by hand is
    /// told only once; null for a new one each time.
    /// </summary>
    public PrivateFolder? Folder { get; init; }

    /// <summary>The token of the control API, unless the mock has one; null for none.</summary>
    public string? Token { get; init; }

    /// <summary>Gets the mock's URLs when it is ready for the framework.</summary>
    public Action<string> OnListening { get; init; } = _ => { };

    /// <summary>Gets what the framework writes, piece by piece; null for nobody.</summary>
    public Action<string>? OnOutput { get; init; }

    /// <summary>Gets each verdict of a step as it comes.</summary>
    public Action<StepResult> OnStep { get; init; } = _ => { };

    public bool Mentions(string placeholder) => string.Concat([.. Command ?? [], Work, Reset])
        .Contains(placeholder, StringComparison.Ordinal);
}
