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
    private readonly PrivateFolder _stateFolder = new();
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
    private Task _lastProcessChange = Task.CompletedTask;

    // Kills after which the process has not been started again. They hide its exit code.
    private int _killsAwaitingRestart;
    private bool _isPaused;
    private volatile bool _isInterrupted;
    private TimeSpan _nextLookAt;

    /// <summary>Uses a mock that the caller has started, and that the caller ends.</summary>
    public ScenarioRunner(MasterServer server, ClientSetup setup, RunPlan plan, TimeProvider time)
    {
        _setup = setup;
        _server = server;
        _plan = plan;
        _time = time;
        _start = time.GetTimestamp();
        _subject = new FrameworkUnderTest(this, server.Journal);
        server.Watch(AfterTurn);
    }

    public bool IsStarted { get; private set; }

    public int? ExitCode =>
        Volatile.Read(ref _killsAwaitingRestart) > 0 ? null : _framework?.ExitCode;

    /// <summary>Completes when the framework has subscribed, or this runner has ended.</summary>
    public Task Subscribed => _subscribed.Task;

    public TimeSpan? SubscribeTimeout =>
        _plan is { Command: null, StartFramework: null } ? _plan.ManualStartTimeout : SubscribeTime;

    /// <summary>Completes when the newest action has its reply.</summary>
    public Task LastAction { get; private set; } = Task.CompletedTask;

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
        var setup = new ClientSetup(options, server);
        var runner = new ScenarioRunner(server, setup, plan, time)
        {
            Refusals = refusals,
            OwnsServer = true,
            ZooKeeper = server.ZooKeeperRelayUrl?.Reveal() ?? options.ZooKeeper,
        };
        if (plan.Reset is null)
        {
            return runner;
        }

        var failure = await runner.RunShellAsync("--reset", plan.Reset, cancellationToken);
        if (failure is not null)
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
        _interpreter = new ScenarioInterpreter(scenario, this, _server.Journal, _subject);
        using var ticks = new PeriodicTimer(TickInterval, _time);
        while (_result is null && !_server.Fault.IsCompleted)
        {
            _starvation.Sample((_framework as ChildProcess)?.Id, _time.GetElapsedTime(_start));
            _server.Tick();
            RunDeferred();
            await WaitForTickAsync(ticks, cancellationToken);
        }

        RunDeferred();
        await _lastProcessChange;
        var result = _result ?? new ScenarioResult(scenario, Steps: [])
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
        // The processes end before the mock does, so that the framework can unsubscribe.
        var children = new List<IFrameworkProcess>();
        foreach (var worker in _workers.Keys)
        {
            if (TryRemoveWorker(worker))
            {
                children.Add(worker);
            }
        }

        if (_framework is { } framework)
        {
            children.Add(framework);
        }

        await Task.WhenAll(children.Select(child => child.DisposeAsync().AsTask()));
        _stateFolder.Dispose();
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
            return StartOutsideTurnAsync(WorkAsync).Unwrap();
        }

        var done = new TaskCompletionSource<LineOutcome>();
        LastAction = done.Task;
        _server.Console.Act(line, reply =>
        {
            if (reply.Content is ReplyContent.Action { Result: var result })
            {
                _plan.OnAction?.Invoke(result.Sequence, line);
                done.SetResult(new LineOutcome(result.Sequence, Refusal: null));
            }
            else
            {
                done.SetResult(new LineOutcome(Sequence: null, reply.Body));
            }

            _server.Tick();
        });
        return done.Task;
    }

    public string? Stop(bool isPause)
    {
        // The kill comes later, outside the turn. A suspended process does nothing until then.
        var canSuspend = true;
        if (_framework is { } framework)
        {
            canSuspend = framework.TrySuspend(isSuspended: true);
        }

        if (!IsStarted)
        {
            return "restart, pause and crash need the framework's command after --";
        }

        if (isPause && !canSuspend)
        {
            return "pause needs a framework in a process of its own, and a system with signals";
        }

        _isPaused = isPause;

        // The linter pauses for a kill, too: on a busy computer the stream stays open for seconds.
        _server.PauseLinter(isPaused: true);

        // PlayAsync awaits these changes at its end.
        if (isPause)
        {
            _ = ChangeAsync(SuspendAsync);
        }
        else
        {
            Interlocked.Increment(ref _killsAwaitingRestart);
            _ = ChangeAsync(KillAsync);
        }

        return null;
    }

    public Task ContinueAsync() => ChangeAsync(_isPaused ? ResumeAsync : RestartAsync);

    public void Report(StepResult result) => _deferred.Enqueue(() => _plan.OnStep(result));

    /// <returns>Null if it cannot be made, and no command has its placeholder.</returns>
    public string? FindStateFolder()
    {
        try
        {
            return _stateFolder.PathOf("");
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
            var nextTurn = _server.ReadAsync(cluster => cluster.Now).AsTask();
            await Task.WhenAny(nextTurn, _server.Fault);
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

        cluster.Simulator.Observers.RealTime.Starved += _starvation.Take();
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
            var evaluationTime = end - now;
            var pause = evaluationTime * PauseFactor;
            _nextLookAt = end + Durations.Min(pause, TickInterval);
        }
    }

    private void StartProcess()
    {
        if (_plan.Command is { } words)
        {
            var start = ProgramStart.Of([.. words.Select(Settings.FillWithAddress)]);
            var options = new ChildOptions { OnOutput = (text, _) => _plan.OnOutput?.Invoke(text) };
            _framework = new ChildProcess(start, Settings, _time, options);
        }
        else
        {
            _framework = _plan.StartFramework?.Invoke();
        }

        IsStarted |= _framework is not null;
    }

    /// <summary>Changes the process outside the turn, after the changes before.</summary>
    private Task ChangeAsync(Func<Task> change)
    {
        return StartOutsideTurnAsync(AppendChangeAsync).Unwrap();

        Task AppendChangeAsync()
        {
            _lastProcessChange = RunAfterAsync(_lastProcessChange);
            return _lastProcessChange;
        }

        async Task RunAfterAsync(Task earlier)
        {
            await earlier;
            await change();
        }
    }

    /// <summary>Has the next tick start a task, and completes with that task.</summary>
    private Task<TTask> StartOutsideTurnAsync<TTask>(Func<TTask> start)
        where TTask : Task
    {
        var started = new TaskCompletionSource<TTask>();
        _deferred.Enqueue(() => started.SetResult(start()));
        return started.Task;
    }

    private Task SuspendAsync()
    {
        _framework?.TrySuspend(isSuspended: true);
        return Task.CompletedTask;
    }

    private Task ResumeAsync()
    {
        _server.PauseLinter(isPaused: false);
        _framework?.TrySuspend(isSuspended: false);
        return Task.CompletedTask;
    }

    private Task RestartAsync()
    {
        StartProcess();
        Interlocked.Decrement(ref _killsAwaitingRestart);
        return Task.CompletedTask;
    }

    private async Task KillAsync()
    {
        var killed = _framework;
        _framework = null;
        if (killed is not null)
        {
            await killed.KillAsync();
        }

        _server.PauseLinter(_isPaused);
    }

    private async Task<LineOutcome> WorkAsync()
    {
        if (_plan.GiveWork is { } giveWork)
        {
            return new LineOutcome(Sequence: null, Refusal: await giveWork());
        }

        if (_plan.Work is null)
        {
            return LineOutcome.Refused("work needs --work CMD");
        }

        var failure = await RunShellAsync("--work", _plan.Work, CancellationToken.None);
        return new LineOutcome(Sequence: null, failure);
    }

    /// <returns>Why the command of an option has failed; null if it has not.</returns>
    private async Task<string?> RunShellAsync(
        string option, string line, CancellationToken cancellationToken)
    {
        var start = ProgramStart.OfShell(line, Settings.FillWithAddress);
        var worker = new ChildProcess(start, Settings, _time, new ChildOptions());
        _workers[worker] = true;
        var exit = worker.WaitAsync();
        var exitOrTimeout = exit.WaitAsync(_plan.WorkTimeMax, _time, cancellationToken);
        await exitOrTimeout.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (worker.ExitCode is null)
        {
            return $"the command of {option} has not exited in "
                + $"{DurationText.Format(_plan.WorkTimeMax)}; it must do its job and exit";
        }

        var code = worker.ExitCode;
        string? failure = null;
        if (code != 0)
        {
            var output = worker.LastLines is [.., var last] ? $": {last}" : "";
            failure = $"the command of {option} exited with code {code}{output}";
        }

        if (worker.IsGone && TryRemoveWorker(worker))
        {
            await worker.DisposeAsync();
        }

        return failure;
    }

    /// <summary>Removes a worker from the list. The caller that gets true must end it.</summary>
    private bool TryRemoveWorker(ChildProcess worker) => _workers.TryRemove(worker, out _);

    private string DescribeAddress()
    {
        var text = string.Join(", ", _setup.Masters);
        if (_setup.CaFile is { } authority)
        {
            text += $" with the authority in {authority}";
        }

        if (_setup.CertFile is { } client)
        {
            text += $" and a client's certificate in {client}";
        }

        return text;
    }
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
    public TimeSpan? ManualStartTimeout { get; init; }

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

    /// <summary>Gets the sequence number and the line of each action that was done, on any thread;
    /// null for nobody.</summary>
    public Action<long, string>? OnAction { get; init; }

    public bool Mentions(string placeholder)
    {
        var allCommands = string.Concat(Command ?? []) + Work + Reset;
        return allCommands.Contains(placeholder, StringComparison.Ordinal);
    }
}
