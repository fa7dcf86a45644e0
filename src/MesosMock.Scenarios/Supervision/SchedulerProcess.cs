namespace MesosMock.Scenarios.Supervision;

/// <summary>Starts the framework once.</summary>
/// <param name="onOutput">Receives the framework's output in chunks, and whether each chunk is from
/// stderr.</param>
internal delegate IFrameworkProcess FrameworkStarter(Action<string, bool> onOutput);

/// <summary>The process of a framework, through all its restarts. Any thread may request a change.
/// <see cref="View"/> shows the change at once, and a single loop carries it out.</summary>
/// <param name="commandLine">The framework's shell command line, or its name.</param>
/// <param name="start">Starts the framework.</param>
/// <param name="time">Real time.</param>
internal sealed class SchedulerProcess(
    string commandLine, FrameworkStarter start, TimeProvider time) : IAsyncDisposable
{
    // A report includes at most this many of the framework's last output lines.
    private const int ReportedLinesMax = 20;

    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(100);

    private readonly Lock _lock = new();
    private readonly OutputLog _output = new();
    private readonly long _origin = time.GetTimestamp();
    private readonly TaskCompletionSource _firstStart = CreateSignal();
    private volatile SchedulerView _view = new(commandLine) { State = SchedulerState.Killed };
    private volatile bool _isExitSeen;
    private volatile bool _isDisposed;
    private TaskCompletionSource _wakeUp = CreateSignal();
    private TaskCompletionSource _nextRound = CreateSignal();
    private IFrameworkProcess? _child;
    private int? _lastExitCode;
    private TimeSpan _startAt;
    private TimeSpan _startedAt;

    // Whether the present process is to get SIGTERM. Later changes leave it its grace period.
    private volatile bool _isTerminating;

    // The number of the output line that reports the latest start.
    private long _startLine;

    public SchedulerView View => _view;

    /// <summary>Whether the process had exited at <see cref="SeeExit"/>, and has not been changed
    /// since.</summary>
    public bool IsExitSeen => _isExitSeen;

    /// <summary>Follows the command in the output line that reports a start.</summary>
    public string StartNote { get; init; } = "";

    public StarvationMeter Starvation { get; } = new();

    /// <summary>The loop that starts and stops the process. It fails if a start or a stop has
    /// thrown, as the code of a test may.</summary>
    public Task Loop { get; private set; } = Task.CompletedTask;

    public Task FirstStart => _firstStart.Task;

    public bool IsDisposed => _isDisposed;

    /// <summary>
    /// The exit code; null unless the command has exited by itself. The process's snapshot shows
    /// the exit later: once the output is read and, after exit code 0, once no child is left.
    /// </summary>
    public int? ExitCode
    {
        get
        {
            lock (_lock)
            {
                return MustEnd ? null : _child?.ExitCode ?? _lastExitCode;
            }
        }
    }

    /// <inheritdoc cref="IFrameworkProcess.Id"/>
    public int? Id
    {
        get
        {
            lock (_lock)
            {
                return _child?.Id;
            }
        }
    }

    public TimeSpan TimeSinceStart
    {
        get
        {
            lock (_lock)
            {
                return Now - _startedAt;
            }
        }
    }

    /// <summary>The process's last output lines since its latest start.</summary>
    public IReadOnlyList<string> LastLines =>
        [.. _output.WrittenAfter(_startLine).TakeLast(ReportedLinesMax).Select(line => line.Text)];

    private bool MustEnd => _view.State is SchedulerState.Starting or SchedulerState.Killed;

    private TimeSpan Now => time.GetElapsedTime(_origin);

    /// <summary>Starts the process on this thread. Call it before <see cref="Begin"/>.</summary>
    public void StartNow()
    {
        Change(SchedulerChange.Restart);
        StartIfDue();
    }

    /// <summary>Starts the supervision loop. The framework's process starts only when a restart is
    /// first requested.</summary>
    /// <param name="onChange">Gets the view whenever it has changed.</param>
    /// <param name="findMoment">Tells the cluster's time, for the output lines.</param>
    public void Begin(Action<SchedulerView> onChange, Func<ClusterMoment>? findMoment = null)
    {
        _output.FindMoment = findMoment ?? _output.FindMoment;
        Loop = Task.Run(() => RunAsync(onChange));
    }

    /// <returns>Why the change is not possible now; null if it has begun.</returns>
    public string? Change(SchedulerChange change)
    {
        lock (_lock)
        {
            if (FindRefusal(change) is { } refusal)
            {
                return refusal;
            }

            // Suspend a process that is to be killed, so that it does nothing until the supervision
            // loop kills it.
            _isTerminating |= change == SchedulerChange.GentleRestart && !MustEnd;
            var mayRun = change == SchedulerChange.Resume || _isTerminating;
            var hasSignals = _child?.TrySuspend(isSuspended: !mayRun);
            if (change == SchedulerChange.Pause && hasSignals == false)
            {
                return "pause needs a framework in a process of its own, and a system with signals";
            }

            _view = _view with { State = StateAfter(change), ExitCode = null, LastLines = [] };

            // The next exit will be that of a new framework process.
            _isExitSeen = false;
            _startAt = TimeSpan.Zero;
            _wakeUp.TrySetResult();
            return null;
        }
    }

    /// <summary>Kills the process if it runs, and starts it after a delay.</summary>
    public void RestartAfter(TimeSpan delay)
    {
        lock (_lock)
        {
            Change(SchedulerChange.Restart);
            _startAt = Now + delay;
        }
    }

    /// <summary>Kills the process. A process that has already exited then counts as killed,
    /// too.</summary>
    public void Kill(bool isGentle = false)
    {
        lock (_lock)
        {
            Change(isGentle ? SchedulerChange.GentleRestart : SchedulerChange.Restart);
            Change(SchedulerChange.Kill);
        }
    }

    /// <summary>Answers the debugger's prompt, and shows the line as a terminal would.</summary>
    public Task TypeAsync(string line)
    {
        IFrameworkProcess? child;
        lock (_lock)
        {
            child = _child;
        }

        _output.Append($"{line}\n", isError: false);
        return child?.TypeAsync(line) ?? Task.CompletedTask;
    }

    /// <summary>Completes when the supervision loop has carried out all requested process changes,
    /// or has ended.</summary>
    public Task SettleAsync()
    {
        lock (_lock)
        {
            _wakeUp.TrySetResult();
            return Task.WhenAny(_nextRound.Task, Loop);
        }
    }

    /// <summary>If the process has exited, notes that a scenario accounts for that.</summary>
    public void SeeExit()
    {
        lock (_lock)
        {
            _isExitSeen = _view.State == SchedulerState.Exited;
        }
    }

    public void ShowCommand(string line)
    {
        lock (_lock)
        {
            _view = _view with { Command = line };
        }
    }

    /// <inheritdoc cref="SchedulerView.LikelyCause"/>
    public void ShowCause(string? cause, bool isRefusal)
    {
        lock (_lock)
        {
            if (_view.LikelyCause != cause)
            {
                _view = _view with { LikelyCause = cause, IsCauseRefusal = isRefusal };
            }
        }
    }

    /// <summary>Ends the process and its children: by SIGTERM, unless it was stopped.</summary>
    public ValueTask DisposeAsync()
    {
        lock (_lock)
        {
            _isDisposed = true;
            _wakeUp.TrySetResult();
            return new ValueTask(Loop);
        }
    }

    private static TaskCompletionSource CreateSignal() =>
        new(TaskCreationOptions.RunContinuationsAsynchronously);

    private static SchedulerState StateAfter(SchedulerChange change) => change switch
    {
        SchedulerChange.Restart or SchedulerChange.GentleRestart => SchedulerState.Starting,
        SchedulerChange.Kill => SchedulerState.Killed,
        SchedulerChange.Pause => SchedulerState.Paused,
        _ => SchedulerState.Running,
    };

    private string? FindRefusal(SchedulerChange change) => (change, _view.State) switch
    {
        (SchedulerChange.Restart or SchedulerChange.GentleRestart, _) => null,
        (_, SchedulerState.Killed or SchedulerState.Exited) => "the process does not run",
        (SchedulerChange.Resume, not SchedulerState.Paused) => "the process is not paused",
        (SchedulerChange.Pause, SchedulerState.Paused) => "the process is paused already",
        (SchedulerChange.Pause, SchedulerState.Starting) => "the process has not started yet",
        _ => null,
    };

    private async Task RunAsync(Action<SchedulerView> onChange)
    {
        SchedulerView? published = null;
        while (BeginRound() is { } round)
        {
            if (MustEnd)
            {
                await EndChildAsync();
                StartIfDue();
            }
            else
            {
                await NoticeExitAsync();
            }

            Starvation.Sample(_view.State == SchedulerState.Paused ? null : Id, Now);
            var view = UpdateOutput();
            if (!ReferenceEquals(view, published))
            {
                published = view;
                onChange(view);
            }

            round.SetResult();
            await _wakeUp.Task.WaitAsync(Interval, time)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        if (_view.State == SchedulerState.Running && TakeChild() is { } running)
        {
            await running.DisposeAsync();
        }

        await EndChildAsync();
        onChange(UpdateOutput());
    }

    /// <returns>The signal for the end of this round; null if the loop is to end.</returns>
    private TaskCompletionSource? BeginRound()
    {
        lock (_lock)
        {
            var round = _nextRound;
            _nextRound = CreateSignal();
            _wakeUp = CreateSignal();
            return _isDisposed ? null : round;
        }
    }

    private IFrameworkProcess? TakeChild()
    {
        lock (_lock)
        {
            var child = _child;
            _child = null;
            _lastExitCode ??= child?.ExitCode;
            return child;
        }
    }

    /// <summary>Ends the process and its children, and reads the rest of the output.</summary>
    private async Task EndChildAsync()
    {
        if (TakeChild() is { } child)
        {
            var code = FindFinalExitCode(child);
            var how = _isTerminating ? "terminated" : "killed";
            await (_isTerminating ? child.TerminateAsync() : child.KillAsync());
            _output.Note(code is null ? how : $"exited with code {code}");
        }
    }

    /// <summary>The exit code; null after exit code 0 while children remain, since a script may
    /// have left the framework running in the background.</summary>
    private static int? FindFinalExitCode(IFrameworkProcess child)
    {
        var code = child.ExitCode;
        return code == 0 && !child.IsGone ? null : code;
    }

    private void StartIfDue()
    {
        lock (_lock)
        {
            if (_view.State != SchedulerState.Starting || Now < _startAt || _isDisposed)
            {
                return;
            }

            _view = _view with { State = SchedulerState.Running };
            _lastExitCode = null;
            _isTerminating = false;
            _startedAt = Now;
        }

        // Start the framework outside the lock: a test's start code may wait for the cluster's
        // loop, which may need the lock.
        _startLine = _output.Note($"started: {_view.Command}{StartNote}");
        var child = start(_output.Append);
        lock (_lock)
        {
            _child = child;
            if (_view.State != SchedulerState.Running && !_isTerminating)
            {
                child.TrySuspend(isSuspended: true);
            }
        }

        _firstStart.TrySetResult();
    }

    private async Task NoticeExitAsync()
    {
        if (_child is null || FindFinalExitCode(_child) is not { } code)
        {
            return;
        }

        await EndChildAsync();
        var lastLines = CrashLines.Choose(_output.WrittenAfter(_startLine));
        lock (_lock)
        {
            // Do not report the framework's process as exited if a restart was requested meanwhile.
            if (!MustEnd)
            {
                _view = _view with
                {
                    State = SchedulerState.Exited,
                    ExitCode = code,
                    LastLines = lastLines,
                };
            }
        }
    }

    private SchedulerView UpdateOutput()
    {
        var lines = _output.Lines;
        var prompt = _output.FindPrompt();
        var isSuspended = Starvation.IsSuspended;
        lock (_lock)
        {
            if (!ReferenceEquals(lines, _view.Output) || prompt != _view.Prompt
                || isSuspended != _view.IsSuspended)
            {
                _view = _view with { Output = lines, Prompt = prompt, IsSuspended = isSuspended };
            }

            return _view;
        }
    }
}
