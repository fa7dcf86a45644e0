using System.Collections.Concurrent;
using System.Net;
using MesosMock.Simulation;

namespace MesosMock.Scenarios.Running;

/// <summary>One mock with its framework, on which scenarios are played one after the other.
/// Disposing ends all processes that were started.</summary>
internal interface IScenarioRunner : IAsyncDisposable
{
    /// <summary>Runs a scenario. The scenario's cluster is ignored, because the mock already has a
    /// cluster.</summary>
    /// <param name="scenario">The scenario.</param>
    /// <param name="cancellationToken">Ends the scenario early; the result has the steps so
    /// far.</param>
    Task<ScenarioResult> PlayAsync(Scenario scenario, CancellationToken cancellationToken);
}

/// <summary>Runs scenarios with a server and a real process. It prints nothing.</summary>
internal sealed class ScenarioRunner : IScenarioRunner, IScenarioHost
{
    // After each evaluation the scenario interpreter rests this many times as long, so that the
    // calls of a busy framework get most of the loop's time.
    private const int PauseFactor = 4;

    private static readonly TimeSpan TickInterval = TimeSpan.FromMilliseconds(50);
    private static readonly TimeSpan ProgressInterval = TimeSpan.FromMilliseconds(200);
    private static readonly TimeSpan SubscribeTime = TimeSpan.FromSeconds(60);

    private readonly MasterServer _server;
    private readonly Supervisor? _supervisor;
    private readonly RunPlan _plan;
    private readonly TimeProvider _time;
    private readonly TestedFramework _subject;
    private readonly long _start;

    private readonly TaskCompletionSource _subscribed =
        new(TaskCreationOptions.RunContinuationsAsynchronously);

    // Work that a turn of the loop defers until after the turn. A turn adds a few items, and each
    // tick runs them all.
    private readonly ConcurrentQueue<Action> _deferred = new();
    private volatile ScenarioInterpreter? _interpreter;
    private volatile ScenarioResult? _result;
    private volatile bool _isInterrupted;

    // A scenario has begun, or an action has its reply, so the next step must not wait for a pause.
    private volatile bool _hasNews;
    private TimeSpan _nextPollAt;
    private TimeSpan _nextProgressAt;

    /// <summary>Uses a mock that the caller has started, and that the caller ends.</summary>
    /// <param name="server">The mock.</param>
    /// <param name="supervisor">Null if the mock has no supervisor, or its supervisor runs another
    /// framework.</param>
    /// <param name="plan">The progress callbacks.</param>
    /// <param name="time">Real time.</param>
    public ScenarioRunner(
        MasterServer server, Supervisor? supervisor, RunPlan plan, TimeProvider time)
    {
        _supervisor = supervisor;
        _server = server;
        _plan = plan;
        _time = time;
        _start = time.GetTimestamp();
        _subject = new TestedFramework(this, server.Journal);
        supervisor?.RestartRule = _subject.IsRestartedAfter;
        server.Watch(AfterTurn);
    }

    public bool IsStarted { get; private set; }

    public bool IsStopped =>
        Process?.View is { IsStopped: true } or { State: SchedulerState.Starting };

    public bool IsWatched => _plan.OnProgress is not null;

    public int? ExitCode => Process?.ExitCode;

    /// <summary>Completes when the framework has subscribed, or this runner has ended.</summary>
    public Task Subscribed => _subscribed.Task;

    public TimeSpan? SubscribeTimeout => Process is null ? _plan.ManualStartTimeout : SubscribeTime;

    /// <summary>Completes when the newest action has its reply.</summary>
    public Task LastAction { get; private set; } = Task.CompletedTask;

    public IPEndPoint EndPoint => _server.EndPoint;

    public IEnumerable<int> FollowerPorts => _server.EndPoints.Skip(1).Select(point => point.Port);

    /// <summary>The mock that this runner must stop; null if the caller stops the mock.</summary>
    public SupervisedMock? OwnMock { get; private init; }

    private RefusalLog? Refusals { get; init; }

    private SchedulerProcess? Process => _supervisor?.Process;

    /// <summary>Starts a mock. The first scenario starts the framework.</summary>
    /// <param name="options">The mock.</param>
    /// <param name="plan">The programs and the progress callbacks.</param>
    /// <param name="time">Real time.</param>
    /// <param name="cancellationToken">Ends the command of <c>--reset</c>.</param>
    /// <exception cref="IOException">The command of <c>--reset</c> has failed.</exception>
    public static async Task<ScenarioRunner> StartAsync(
        MasterServerOptions options,
        RunPlan plan,
        TimeProvider time,
        CancellationToken cancellationToken = default)
    {
        var refusals = new RefusalLog();
        var mock = await SupervisedMock.StartAsync(
            plan.Complete(options), plan.Framework, refusals, time, cancellationToken);
        mock.Supervisor.StartWatch?.Refusals = refusals;
        return new ScenarioRunner(mock.Server, mock.Supervisor, plan, time)
        {
            Refusals = refusals,
            OwnMock = mock,
        };
    }

    public async Task<ScenarioResult> PlayAsync(
        Scenario scenario, CancellationToken cancellationToken)
    {
        _result = null;
        _isInterrupted = cancellationToken.IsCancellationRequested;
        _interpreter = new ScenarioInterpreter(scenario, this, _server.Journal, _subject);
        _hasNews = true;
        using var ticks = new PeriodicTimer(TickInterval, _time);

        // On cancellation, cut time jumps short, since the scenario cannot end during one. A shared
        // mock is left running.
        await using var ending = cancellationToken.Register(() => OwnMock?.Server.EndJumps());
        while (_result is null && !_server.Fault.IsCompleted)
        {
            if (Process?.Loop is { IsFaulted: true } failed)
            {
                await failed;
            }

            _server.Tick();
            RunDeferred();
            await WaitForTickAsync(ticks, cancellationToken);
        }

        RunDeferred();
        await SettleAsync();
        var result = _result ?? new ScenarioResult(scenario, Steps: [])
        {
            AbortReason = $"stopped by an internal error: {await _server.Fault}",
            IsInternalError = true,
        };
        if (result.HasNoFramework && Refusals?.Last is { } refusal)
        {
            result = result with { AbortReason = $"{result.AbortReason}; {refusal}" };
        }

        var output = Process?.LastLines ?? [];
        return result with
        {
            Output = output,
            LikelyCause = _supervisor?.StartWatch?.Poll()?.LikelyCause ?? FindLackOfWork(result),
            LogFile = output.Count == 0 ? null : _plan.Framework.LogFile,
        };
    }

    public async ValueTask DisposeAsync()
    {
        _supervisor?.RestartRule = null;
        if (OwnMock is { } mock)
        {
            await mock.DisposeAsync();
        }

        _subscribed.TrySetResult();
    }

    public void StartFramework()
    {
        if (OwnMock is { } mock)
        {
            _deferred.Enqueue(() => _plan.OnListening(DescribeAddress(mock.Setup)));
        }

        _deferred.Enqueue(_plan.OnPrepared);
        IsStarted = Process is not null;
        if (Process is { View.State: SchedulerState.Killed or SchedulerState.Exited } process)
        {
            process.Change(SchedulerChange.Restart);
        }
    }

    public Task<LineOutcome> DoAsync(string line)
    {
        if (line == Step.Work)
        {
            return WorkAsync();
        }

        if (!IsStarted)
        {
            _supervisor?.StartWatch?.NoteEarlyAction();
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

            _hasNews = true;
            _server.Tick();
        });
        return ActionLines.ChangesProcess(line) ? SettleAfterAsync(done.Task) : done.Task;
    }

    public Task ApplyAsync(Command command) => _server.ApplyAsync(command);

    public string? Stop(bool isPause, bool isGentle)
    {
        if (Process is not { } process)
        {
            return "restart, pause and crash need the framework's command after --";
        }

        // A process that has yet to start cannot be paused, so it is kept down for the pause
        // instead.
        if (!isPause || process.View.State == SchedulerState.Starting)
        {
            process.Kill(isGentle);
            return null;
        }

        // If the process has already exited, report no refusal, so that the next "expect" step
        // reports the exit.
        var refusal = process.Change(SchedulerChange.Pause);
        return IsStopped || ExitCode is not null ? null : refusal;
    }

    public Task ContinueAsync()
    {
        if (Process is { View: { IsStopped: true, State: var state } } process)
        {
            var isPaused = state == SchedulerState.Paused;
            process.Change(isPaused ? SchedulerChange.Resume : SchedulerChange.Restart);
        }

        return SettleAsync();
    }

    public void Report(StepResult result) => _deferred.Enqueue(() => _plan.OnStep(result));

    /// <summary>The end of a sentence, which says how to give the framework work; null unless a
    /// lack of work may explain the result.</summary>
    public string? FindWorkAdvice(ScenarioResult result) =>
        result.MayNeedWork && _supervisor is { HasWork: false }
            ? $"; if it needs work, {_plan.WorkAdvice}"
            : null;

    private string? FindLackOfWork(ScenarioResult result) =>
        FindWorkAdvice(result) is { } advice ? $"it has launched no task{advice}" : null;

    private async Task WaitForTickAsync(PeriodicTimer ticks, CancellationToken cancellationToken)
    {
        try
        {
            await ticks.WaitForNextTickAsync(cancellationToken);
        }
        catch (OperationCanceledException)
        {
            // Flag the interruption, so that the next turn of the cluster's loop ends the scenario,
            // unless the mock has failed.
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

    private void AfterTurn(ObservedCluster cluster)
    {
        if (_interpreter is not { } interpreter)
        {
            return;
        }

        var now = _time.GetElapsedTime(_start);
        if (now >= _nextPollAt || interpreter.IsUrgent || _isInterrupted || _hasNews)
        {
            _hasNews = false;
            interpreter.Advance(cluster, _isInterrupted);
            if (_subject.Name is not null)
            {
                _subscribed.TrySetResult();
            }

            ReportProgress(interpreter, now);
            if (interpreter.Result is { } result)
            {
                _interpreter = null;
                _result = result;
            }

            // One slow evaluation, as on a busy computer, must not delay the next one for long.
            var end = _time.GetElapsedTime(_start);
            var rest = Durations.Min((end - now) * PauseFactor, TickInterval);
            var ofSize = cluster.Observers.Pauses.OfConditions;
            _nextPollAt = end + Durations.Max(rest, ofSize);
        }
    }

    private void ReportProgress(ScenarioInterpreter interpreter, TimeSpan now)
    {
        var isDue = now >= _nextProgressAt || interpreter.Result is not null;
        if (isDue && _plan.OnProgress is { } report)
        {
            _nextProgressAt = now + ProgressInterval;
            var progress = interpreter.Describe();
            _deferred.Enqueue(() => report(progress));
        }
    }

    private Task SettleAsync() => Process?.SettleAsync() ?? Task.CompletedTask;

    private async Task<LineOutcome> SettleAfterAsync(Task<LineOutcome> action)
    {
        var outcome = await action.ConfigureAwait(false);
        await SettleAsync().ConfigureAwait(false);
        return outcome;
    }

    private Task<LineOutcome> WorkAsync()
    {
        var supervisor = _supervisor!; // only a live check has none, and that gives no work
        var done = new TaskCompletionSource<LineOutcome>();
        supervisor.RunInBackground(async token =>
        {
            var failure = await supervisor.WorkAsync(token);
            done.SetResult(new LineOutcome(Sequence: null, failure));
        });
        return done.Task;
    }

    public static string DescribeAddress(ClientSetup setup)
    {
        var text = string.Join(", ", setup.Masters);
        if (setup.CaFile is { } authority)
        {
            text += $" with the authority in {authority}";
        }

        if (setup.CertFile is { } client)
        {
            text += $" and a client's certificate in {client}";
        }

        return text;
    }
}

/// <summary>The programs to start when scenarios are run, and the progress callbacks.</summary>
internal sealed record RunPlan
{
    /// <summary>The <see cref="WorkAdvice"/> for a scenario file of the user.</summary>
    public const string WorkAdviceForFile = "give --work CMD, and add the step { do = \"work\" }";

    /// <summary>The framework that each new mock runs.</summary>
    public FrameworkPlan Framework { get; init; } = new();

    /// <summary>How long the user may take to start the framework manually; null for no
    /// limit.</summary>
    public TimeSpan? ManualStartTimeout { get; init; }

    /// <summary>Keeps one certificate authority for all mocks of the run, since a manually started
    /// framework is configured only once; null for a new authority each time.</summary>
    public PrivateFolder? Folder { get; init; }

    /// <summary>The token of the control API, unless the mock has one; null for none.</summary>
    public string? Token { get; init; }

    /// <summary>Tells the user how to give work to a framework that has launched nothing.</summary>
    public string WorkAdvice { get; init; } = "give --work CMD";

    /// <summary>Called with the mock's URLs when it is ready for the framework.</summary>
    public Action<string> OnListening { get; init; } = _ => { };

    /// <summary>Called when the scenario's first steps have prepared the cluster for the
    /// framework, also on a mock that the caller has started.</summary>
    public Action OnPrepared { get; init; } = () => { };

    /// <summary>Called with each scenario step's verdict as soon as it is known.</summary>
    public Action<StepResult> OnStep { get; init; } = _ => { };

    /// <summary>Receives the sequence number and the line of each action that was run, on any
    /// thread; null for no callback.</summary>
    public Action<long, string>? OnAction { get; init; }

    /// <summary>Called with the scenario's progress, to show it to a watching user; null if nobody
    /// watches.</summary>
    public Action<ScenarioProgress>? OnProgress { get; init; }

    /// <summary>Adds the run's control API token and CA file to a mock's options.</summary>
    public MasterServerOptions Complete(MasterServerOptions options) => options with
    {
        ControlToken = options.ControlToken ?? Token,
        Tls = options.Tls with
        {
            AuthorityFile = options.Tls.IsEnabled ? Folder?.PathOf("ca.pem") : null,
        },
    };
}
