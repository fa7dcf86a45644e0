using MesosMock.Observing.Lint;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Tests.Grading;

/// <summary>
/// A mock and a <see cref="FlawedFramework"/> without sockets, in virtual time. The runner does
/// what the server does: heartbeats, silence, refusals of incoming requests and the linter's ticks.
/// </summary>
internal sealed class SimulatedRunner : IScenarioRunner, IScenarioHost
{
    /// <summary>The cluster's time at the start, in seconds.</summary>
    public const long Epoch = 1_700_000_000;

    private static readonly TimeSpan Stride = TimeSpan.FromMilliseconds(250);

    private readonly KeptJournal _journal;
    private readonly Queue<Action> _unread = new();
    private readonly List<Effect> _effects = [];
    private readonly FrameworkStore _store;
    private readonly FrameworkTraits _traits;
    private readonly ObservedCluster _cluster;
    private readonly Linter _linter;
    private readonly TestedFramework _subject;
    private readonly TimeSpan _heartbeatInterval;
    private readonly SimulatedRunner? _neighbour;

    // The runner that moves the time: this one, or the one whose neighbour this is.
    private readonly SimulatedRunner _first;
    private FlawedClient? _framework;
    private StreamShape _shape = StreamShape.Usual;
    private string? _streamId;
    private ClientProcess? _process;
    private int _streams;
    private int _starts;
    private int _stops;
    private bool _asksAtTheDoor;
    private ScenarioInterpreter? _interpreter;
    private TimeSpan? _firstActionAt;
    private TimeSpan? _restartAt;
    private bool _isKilled;
    private bool _isTerminating;
    private bool _isPaused;
    private bool _hasStalled;

    public SimulatedRunner(MasterServerOptions options, FrameworkTraits traits)
    {
        _first = this;
        _journal = new();
        _traits = traits;
        _store = traits.SharedStore ?? new();
        _cluster = new(options.Cluster, new Instant(Epoch * TimeSpan.TicksPerSecond), _journal);
        _linter = _cluster.Observers.StartLinter(options.Lint);
        _subject = new(this, _journal);
        _heartbeatInterval = options.Cluster.HeartbeatInterval;
        _cluster.Observers.Probe = traits.Probe is null ? null : ProbeResult.Pending;
        _neighbour = traits.Neighbour is { } other ? new(this, other) : null;
    }

    private SimulatedRunner(SimulatedRunner first, FrameworkTraits traits)
    {
        _first = first;
        _journal = first._journal;
        _traits = traits with { IsByHand = true };
        _store = new();
        _cluster = first._cluster;
        _linter = first._linter;
        _subject = first._subject;
        _heartbeatInterval = first._heartbeatInterval;
        _streams = 1_000_000;
    }

    public TimeSpan Now
    {
        get => _first == this ? field : _first.Now;
        private set;
    }

    /// <summary>The seconds since the first action; null before it.</summary>
    public double? SinceFirstAction => (Now - _first._firstActionAt)?.TotalSeconds;

    public ObservedCluster Cluster => _cluster;

    public KeptJournal Journal => _journal;

    /// <summary>Whether other copies of the framework run.</summary>
    public bool HasNeighbours { get; init; }

    /// <summary>How long from its start the framework gets no processor.</summary>
    public TimeSpan StarvedUntil { get; set; }

    /// <summary>Whether the framework waits for a processor, and gets none.</summary>
    public bool IsStarved => StarvedUntil > Now
        || _firstActionAt + _traits.StarvedFor > Now
        || (_traits.Stall is { IsOfMock: false } stall
            && SinceFirstAction > stall.After && SinceFirstAction <= stall.After + stall.Lasts);

    /// <summary>Whether the framework is paused without the mock knowing.</summary>
    public bool IsInDebugger { get; set; }

    /// <summary>Runs before a call of the framework leaves its process; null for nothing.</summary>
    public Action? BeforeCall { get; set; }

    public bool RefusesConnections => _cluster.HttpFaults.PortOutages > 0;

    /// <summary>An observer that sees the scenario after each time step; null for none.</summary>
    public Action<ScenarioProgress>? Watcher { get; set; }

    /// <summary>Whether the stories see the framework's process, as after <c>mesosmock --</c>.
    /// </summary>
    public bool ShowsProcess { get; set; }

    public bool IsWatched => Watcher is not null;

    public bool IsStarted => _framework is not null && !_traits.IsByHand;

    public bool IsStopped => (_isKilled || _isPaused) && !_traits.IsByHand;

    public int? ExitCode => IsStarted && !_isKilled ? _framework!.ExitCode : null;

    public TimeSpan? SubscribeTimeout => TimeSpan.FromSeconds(60);

    private string? SentStreamId => _traits.KeepsFirstStreamId ? "stream-0" : _streamId;

    public Task<ScenarioResult> PlayAsync(Scenario scenario, CancellationToken cancellationToken)
    {
        var interpreter = new ScenarioInterpreter(scenario, this, _journal, _subject);
        _interpreter = interpreter;
        interpreter.Advance(_cluster);
        while (interpreter.Result is null)
        {
            Pass();
            interpreter.Advance(_cluster);
            Watcher?.Invoke(interpreter.Describe());
        }

        return Task.FromResult(interpreter.Result);
    }

    /// <summary>Lets time pass without a scenario, as a user at a console does.</summary>
    public void Wait(double seconds)
    {
        for (var end = Now + TimeSpan.FromSeconds(seconds); Now < end;)
        {
            Pass();
        }
    }

    /// <summary>Stops the framework as a debugger does, also in the middle of its work.</summary>
    public void StopInDebugger(double seconds)
    {
        IsInDebugger = true;
        Wait(seconds);
        IsInDebugger = false;
    }

    /// <summary>Lets the framework's timers fire before it has read its stream.</summary>
    public void RunTimers() => _framework?.Tick();

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;

    public void StartFramework()
    {
        _starts++;
        _framework = _traits.Create(this, _traits, _store);
        if (_starts == 1)
        {
            _neighbour?.StartFramework();
        }
    }

    public Task<LineOutcome> DoAsync(string line)
    {
        switch (line)
        {
            case Step.Work:
                ((FlawedFramework)_framework!).TakeWork();
                return Task.FromResult(new LineOutcome(null, null));
            default:
                var reply = _cluster.Apply(new Command.Act(line));
                return Task.FromResult(reply.Content is ReplyContent.Action { Result: var result }
                    ? new LineOutcome(result.Sequence, null)
                    : new LineOutcome(null, reply.Body));
        }
    }

    public Task ApplyAsync(Command command) => Task.FromResult(_cluster.Apply(command));

    public string? Stop(bool isPause, bool isGentle = false)
    {
        _isTerminating |= isGentle && !_isKilled && ExitCode is null;
        _restartAt = null;
        _isKilled |= !isPause;
        _isPaused = !_isKilled;
        if (!isPause)
        {
            _stops++;
            _cluster.Observers.ManualStops.Ended = _process;
        }

        return null;
    }

    public Task ContinueAsync()
    {
        if (_isKilled)
        {
            EndProcess();
            StartFramework();
        }

        _restartAt = null;
        _isPaused = false;
        _isKilled = false;
        return Task.CompletedTask;
    }

    public void Report(StepResult result)
    {
    }

    /// <returns>The status.</returns>
    public int Subscribe(Call call)
    {
        _first.TakeEffects();
        if (_asksAtTheDoor
            && _cluster.Apply(new Command.Knock(call)) is { Content: ReplyContent.Spoilt } refusal)
        {
            return refusal.Status;
        }

        _streamId = $"stream-{_streams}";
        _streams++;
        _shape = StreamShape.Usual;
        _process = _traits.IsProcessVisible ? new(_starts, Start: 0, "python3") : null;
        var subscribe = new Command.Subscribe(_streamId, call)
        {
            Process = _traits.Relay ?? _process,
        };
        ListProcessesIfNeeded(subscribe);
        Apply(subscribe);
        return 200;
    }

    /// <returns>The status; 0 if no answer came.</returns>
    public int Call(Call call)
    {
        BeforeCall?.Invoke();
        return Apply(new Command.Scheduler(SentStreamId, call)) switch
        {
            { Content: ReplyContent.Spoilt { Spoil: not ReplySpoil.None } } => 0,
            { Content: ReplyContent.Spoilt, Status: 202 } => 0,
            var reply => reply.Status,
        };
    }

    /// <summary>Closes the event stream from the framework's side.</summary>
    public void Close()
    {
        if (_streamId is { } id)
        {
            _streamId = null;
            _unread.Clear();
            _cluster.Apply(new Command.StreamClosed(id));
        }
    }

    /// <summary>Lets the framework give up its stream, and subscribe again.</summary>
    public void Reconnect()
    {
        Close();
        _framework?.Disconnect();
    }

    /// <summary>Applies a command to the cluster. As in the server, the scenario interpreter sees a
    /// call before the framework gets its reply.</summary>
    private CallReply Apply(Command command)
    {
        var reply = _cluster.Apply(command);
        var stops = _stops;
        ShowIfUrgent();
        if (stops != _stops)
        {
            throw new KilledException();
        }

        return reply;
    }

    private void ListProcessesIfNeeded(Command? next)
    {
        var takeover = _cluster.Observers.Takeover;
        if (takeover.NeedsProcesses(next))
        {
            takeover.OnProcesses(IsStarted ? new HashSet<string> { $"{_stops}" } : null);
        }
    }

    private void ShowIfUrgent()
    {
        if (_interpreter is { IsUrgent: true } interpreter)
        {
            interpreter.Advance(_cluster);
        }
    }

    private void EndProcess()
    {
        if (_isTerminating)
        {
            _isTerminating = false;

            // The scenario interpreter may be the caller, so it must not see these calls yet.
            var interpreter = _interpreter;
            _interpreter = null;
            _framework?.Terminate();
            _interpreter = interpreter;
        }

        Close();
    }

    private void RunFramework()
    {
        try
        {
            while (!_shape.IsSilent && _unread.TryDequeue(out var read))
            {
                read();
            }

            _framework?.Tick();
        }
        catch (KilledException)
        {
            // The simulated framework's process has ended in the middle of a call.
        }
    }

    private void Pass()
    {
        if (!_cluster.Observers.Stories.IsEmpty)
        {
            _firstActionAt ??= Now;
        }

        Now += Stride;
        _cluster.Observers.RealTime.Now = Now;
        if (IsStarved)
        {
            _cluster.Observers.RealTime.Starved += Stride;
        }
        else if (!_isPaused)
        {
            _linter.Now += Stride;
        }

        StallIfDue();
        RunProbe();
        var isStopped = _cluster.Simulator.Breakpoints.IsStopped;
        _cluster.AdvanceTo(isStopped ? _cluster.Now : _cluster.Now + Stride);
        ShowIfUrgent();
        ListProcessesIfNeeded(next: null);
        TakeEffects();
        SendHeartbeatIfDue();
        if (_isKilled)
        {
            EndProcess();
        }
        else if (!_isPaused && !IsStarved && !IsInDebugger)
        {
            RunFramework();
        }

        _neighbour?.SendHeartbeatIfDue();
        _neighbour?.RunFramework();
        Supervise();
        if (ShowsProcess)
        {
            var state = ExitCode is null ? SchedulerState.Running : SchedulerState.Exited;
            _cluster.Observers.Scheduler.Update(
                new("flawed") { State = state, ExitCode = ExitCode });
        }

        if (Now.Ticks % Linter.TickInterval.Ticks == 0)
        {
            _linter.Tick(_ => false);
        }

        foreach (var (finding, _) in _linter.TakeNews().Where(news => !news.IsRepetition))
        {
            _cluster.Apply(new Command.Report(
                finding.Rule, finding.Severity, finding.Framework, finding.Message, 0));
        }
    }

    private void SendHeartbeatIfDue()
    {
        if (Now.Ticks % _heartbeatInterval.Ticks == 0 && _streamId is not null
            && _cluster.Simulator.FrameworkTable.FindByStream(_streamId) is not null)
        {
            _unread.Enqueue(() => Receive(new() { Type = EventType.Heartbeat }, null));
        }
    }

    /// <summary>Lets the cluster's time jump, as it does when a suspended mock continues.</summary>
    private void StallIfDue()
    {
        if (!_hasStalled && _traits.Stall is { IsOfMock: true } stall
            && SinceFirstAction > stall.After)
        {
            _hasStalled = true;
            var length = TimeSpan.FromSeconds(stall.Lasts);
            _cluster.Observers.RealTime.OnStall(length, unknown: Stride);
            _cluster.AdvanceTo(_cluster.Now + length);
        }
    }

    private void Supervise()
    {
        if (_restartAt <= Now)
        {
            _ = ContinueAsync(); // it completes at once
        }
        else if (ExitCode is { } code && _subject.IsRestartedAfter(code))
        {
            Stop(isPause: false);
            _restartAt = Now + Supervisor.RestartDelay;
        }
    }

    private void RunProbe()
    {
        var observers = _cluster.Observers;
        if (observers.Probe is { } last && _traits.Probe!(this) is { } state)
        {
            observers.Probe = new(last.Number + 1, state) { ExitCode = 22, Output = ["degraded"] };
        }
    }

    private void TakeEffects()
    {
        _cluster.TakeEffects(_effects);
        foreach (var effect in _effects)
        {
            if (effect is Effect.SkipTime skip)
            {
                _cluster.AdvanceTo(_cluster.Now + skip.Span);
            }

            Take(effect);
            _neighbour?.Take(effect);
        }

        _effects.Clear();
    }

    private void Take(Effect effect)
    {
        switch (effect)
        {
            case Effect.AskBeforeSubscribe ask:
                _asksAtTheDoor = ask.IsWanted;
                break;
            case Effect.Shape shape when shape.StreamId == _streamId:
                _shape = shape.Form;
                break;
            case Effect.Send send when send.StreamId == _streamId && !_shape.Discards:
                _unread.Enqueue(() => Receive(send.Event, null));
                break;
            case Effect.SendDamaged { Damage.Kind: RecordDamageKind.Truncated } part
                when part.StreamId == _streamId:
            case Effect.Cut(var id, StreamCut.MidRecord) when id == _streamId:
                _shape = StreamShape.Usual;
                _unread.Enqueue(() => _framework!.DisconnectInsideRecord());
                break;
            case Effect.SendDamaged send when send.StreamId == _streamId:
                _unread.Enqueue(() => Receive(send.Event, send.Damage.Kind));
                break;
            case Effect.Cut cut when cut.StreamId == _streamId:
            case Effect.EndStream end when end.StreamId == _streamId:
                _shape = StreamShape.Usual;
                _unread.Enqueue(() => _framework!.Disconnect());
                break;
        }
    }

    private void Receive(Event message, RecordDamageKind? damage) => _framework!.Receive(
        message, isUnknown: damage is not null, isSplit: _shape.Split != StreamSplit.None);

    private sealed class KilledException : Exception;
}
