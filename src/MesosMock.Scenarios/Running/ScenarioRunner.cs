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
    // After a look the story rests so many times as long, so that a large cluster can go on.
    private const int RestShare = 4;

    private static readonly TimeSpan TickInterval = TimeSpan.FromMilliseconds(50);
    private static readonly TimeSpan SubscribeTime = TimeSpan.FromSeconds(60);

    // A longer gap between two turns counts towards no limit.
    private static readonly TimeSpan GapMin = TimeSpan.FromSeconds(2);

    // After so long a gap, heartbeats are missing and the cluster's own limits run out. A busy
    // computer has shorter ones, which must not change a verdict.
    private static readonly TimeSpan StandstillMin = TimeSpan.FromSeconds(15);

    private readonly MasterServer _server;
    private readonly ClientSetup _setup;
    private readonly RunPlan _plan;
    private readonly TimeProvider _time;
    private readonly FrameworkUnderTest _subject;
    private readonly long _start;

    // What a turn of the loop leaves to be done outside it. A turn adds a few, and each tick takes
    // all.
    private readonly ConcurrentQueue<Action> _deferred = new();
    private readonly ConcurrentDictionary<ChildProcess, bool> _workers = [];
    private volatile IFrameworkProcess? _framework;
    private volatile ScenarioInterpreter? _interpreter;
    private volatile ScenarioResult? _result;
    private Task _restart = Task.CompletedTask;
    private volatile bool _isInterrupted;
    private TimeSpan _restUntil;
    private TimeSpan _lastTurn;

    // The time in which the process did not run, as after Ctrl-Z: all gaps, and the long ones of
    // this scenario.
    private TimeSpan _gaps;
    private TimeSpan _standstill;
    private HashSet<string> _failedBeforeStandstill = [];

    /// <summary>Uses a mock that the caller has started, and that the caller ends.</summary>
    public ScenarioRunner(MasterServer server, ClientSetup setup, RunPlan plan, TimeProvider time)
    {
        _setup = setup;
        (_server, _plan, _time, _start) = (server, plan, time, time.GetTimestamp());
        _subject = new(this, server.Journal);
        server.Watch(AfterTurn);
    }

    public bool IsStarted { get; private set; }

    public int? ExitCode => _framework?.ExitCode;

    public TimeSpan? Patience =>
        _plan is { Command: null, StartFramework: null } ? _plan.PatienceByHand : SubscribeTime;

    public IPEndPoint EndPoint => _server.EndPoint;

    public IEnumerable<int> FollowerPorts => _server.EndPoints.Skip(1).Select(point => point.Port);

    private RefusalLog? Refusals { get; init; }

    private bool OwnsServer { get; init; }

    private FrameworkSettings Told => _setup.ForFrameworks();

    /// <summary>Starts a mock. The first scenario starts the framework.</summary>
    /// <param name="options">The mock.</param>
    /// <param name="plan">The programs, and who hears of the progress.</param>
    /// <param name="time">Real time.</param>
    public static async Task<ScenarioRunner> StartAsync(
        MasterServerOptions options, RunPlan plan, TimeProvider time)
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
        return new(server, new(options, server), plan, time)
        {
            Refusals = refusals,
            OwnsServer = true,
        };
    }

    public async Task<ScenarioResult> PlayAsync(
        Scenario scenario, CancellationToken cancellationToken)
    {
        (_result, _standstill, _lastTurn) = (null, TimeSpan.Zero, _time.GetElapsedTime(_start));
        (_failedBeforeStandstill, _isInterrupted) = ([], cancellationToken.IsCancellationRequested);
        _interpreter = new(scenario, this, _server.Journal, _subject);
        using var ticks = new PeriodicTimer(TickInterval, _time);
        while (_result is null && !_server.Fault.IsCompleted)
        {
            _isInterrupted = cancellationToken.IsCancellationRequested;
            _server.Tick();
            RunDeferred();
            await ticks.WaitForNextTickAsync(CancellationToken.None);
        }

        RunDeferred();
        await _restart;
        var result = _result ?? new(scenario, [])
        {
            AbortReason = $"stopped by an internal error: {await _server.Fault}",
            IsOwnFault = true,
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
        if (line is Step.Work or Step.Restart)
        {
            var started = new TaskCompletionSource<Task<LineOutcome>>();
            _deferred.Enqueue(() => started.SetResult(line == Step.Work ? WorkAsync() : Restart()));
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

    public void Report(StepResult result)
    {
        if (_standstill == TimeSpan.Zero && result.Verdict > Verdict.Pass)
        {
            _failedBeforeStandstill.Add(result.Step.Number);
        }

        var isInDoubt =
            _standstill > TimeSpan.Zero && result.Verdict is Verdict.Weak or Verdict.Fail;
        var shown = isInDoubt ? result with { Verdict = Verdict.Broken } : result;
        _deferred.Enqueue(() => _plan.OnStep(shown));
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

        // A turn comes with each tick, so a long gap is no time that the framework could use.
        var now = _time.GetElapsedTime(_start);
        var gap = now - _lastTurn;
        _lastTurn = now;
        _gaps += gap >= GapMin ? gap : TimeSpan.Zero;
        _standstill += gap >= StandstillMin ? gap : TimeSpan.Zero;
        if (now >= _restUntil)
        {
            interpreter.Advance(cluster, now - _gaps, _isInterrupted);
            if (interpreter.Result is { } result)
            {
                _interpreter = null;
                _result = _standstill > TimeSpan.Zero && !_isInterrupted
                    ? result.AfterStandstill(_standstill, _failedBeforeStandstill)
                    : result;
            }

            // One slow look, as on a busy computer, must not make it blind for long.
            var end = _time.GetElapsedTime(_start);
            var rest = (end - now) * RestShare;
            _restUntil = end + (rest < TickInterval ? rest : TickInterval);
        }
    }

    private void StartProcess()
    {
        _framework = _plan.Command is { } words
            ? new ChildProcess(
                ProgramStart.Of([.. words.Select(Told.FillWithAddress)]),
                Told,
                _time,
                new() { OnOutput = (text, _) => _plan.OnOutput?.Invoke(text) })
            : _plan.StartFramework?.Invoke();
        IsStarted |= _framework is not null;
    }

    private Task<LineOutcome> Restart()
    {
        var restart = RestartAsync(_restart);
        _restart = restart;
        return restart;
    }

    private async Task<LineOutcome> RestartAsync(Task earlier)
    {
        await earlier;

        // Its exit is not its own doing, so nobody is to see it.
        var old = _framework;
        _framework = null;
        if (old is null)
        {
            return new(null, "restart needs the framework's command after --");
        }

        await old.KillAsync();
        StartProcess();
        return new(null, null);
    }

    private async Task<LineOutcome> WorkAsync()
    {
        if (_plan.GiveWork is { } give)
        {
            return new(null, await give());
        }

        if (_plan.Work is not { } line)
        {
            return new(null, "work needs --work CMD");
        }

        var start = ProgramStart.OfShell(line, Told.FillWithAddress);
        var worker = new ChildProcess(start, Told, _time, new());
        _workers[worker] = true;
        await worker.WaitAsync().WaitAsync(_plan.WorkTimeMax, _time)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (worker.ExitCode is null)
        {
            return new(null, "the command of --work has not exited in "
                + $"{DurationText.Format(_plan.WorkTimeMax)}; it must submit the work and exit");
        }

        var outcome = new LineOutcome(null, worker.ExitCode is not 0 and var code
            ? $"the command of --work exited with code {code}"
                + (worker.LastLines is [.., var last] ? $": {last}" : "")
            : null);
        if (worker.IsGone && TryTake(worker))
        {
            await worker.DisposeAsync();
        }

        return outcome;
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

    /// <summary>Replaces <see cref="Work"/>. It returns why it failed, or null.</summary>
    public Func<Task<string?>>? GiveWork { get; init; }

    /// <summary>How long somebody may take to start the framework; null for no limit.</summary>
    public TimeSpan? PatienceByHand { get; init; }

    /// <summary>How long the command of <c>--work</c> may run.</summary>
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
}
