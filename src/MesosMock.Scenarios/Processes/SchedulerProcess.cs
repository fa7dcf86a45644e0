namespace MesosMock.Scenarios.Processes;

/// <summary>
/// The framework that <c>mesosmock -- COMMAND</c> runs on one cluster, through all its restarts.
/// Any thread may ask for a change. <see cref="View"/> shows it at once, and one loop makes it.
/// </summary>
/// <param name="words">The program and its arguments, with their placeholders.</param>
/// <param name="commandLine">The same as a line of a shell.</param>
/// <param name="time">Real time.</param>
internal sealed class SchedulerProcess(
    IReadOnlyList<string> words, string commandLine, TimeProvider time) : IAsyncDisposable
{
    // A story gets so many of the lines before an exit.
    private const int LastLinesMax = 12;

    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(100);

    private readonly Lock _lock = new();
    private readonly OutputLog _output = new();
    private readonly PeriodicTimer _ticks = new(Interval, time);
    private volatile SchedulerView _view = new(commandLine) { State = SchedulerState.Killed };
    private ChildProcess? _child;
    private Task _loop = Task.CompletedTask;

    public SchedulerView View => _view;

    /// <summary>Begins the loop. The process starts with the first restart.</summary>
    /// <param name="settings">What the process is told.</param>
    /// <param name="onOutput">Gets the newest lines whenever there are more.</param>
    public void Begin(FrameworkSettings settings, Action<IReadOnlyList<OutputLine>> onOutput) =>
        _loop = RunAsync(settings, onOutput);

    /// <returns>Why that is not possible now; null if it has begun.</returns>
    public string? Change(SchedulerChange change)
    {
        lock (_lock)
        {
            if (FindRefusal(change) is { } refusal)
            {
                return refusal;
            }

            // A process that is to be killed must do nothing until the loop gets to it.
            _child?.TrySuspend(isSuspended: change != SchedulerChange.Resume);
            _view = _view with { State = StateAfter(change), ExitCode = null, LastLines = [] };
            if (_view.Played is { } played)
            {
                // The next exit is that of another process.
                _view = _view with { Played = played with { HasSeenExit = false } };
            }

            return null;
        }
    }

    /// <param name="played">What an export and a replay are to take; null for nothing.</param>
    public void Keep(PlayedScenario? played)
    {
        lock (_lock)
        {
            var hasExited = _view.State == SchedulerState.Exited;
            var kept = played is null ? null : played with { HasSeenExit = hasExited };
            _view = _view with { Played = kept };
        }
    }

    /// <summary>Ends the process and its children: by SIGTERM, unless it was stopped.</summary>
    public async ValueTask DisposeAsync()
    {
        _ticks.Dispose();
        await _loop;
    }

    private static SchedulerState StateAfter(SchedulerChange change) => change switch
    {
        SchedulerChange.Restart => SchedulerState.Starting,
        SchedulerChange.Kill => SchedulerState.Killed,
        SchedulerChange.Pause => SchedulerState.Paused,
        _ => SchedulerState.Running,
    };

    private string? FindRefusal(SchedulerChange change) => (change, _view.State) switch
    {
        (SchedulerChange.Restart, _) => null,
        (_, SchedulerState.Killed or SchedulerState.Exited) => "the process does not run",
        (SchedulerChange.Resume, not SchedulerState.Paused) => "the process is not paused",
        (SchedulerChange.Pause, SchedulerState.Paused) => "the process is paused already",
        (SchedulerChange.Pause, SchedulerState.Starting) => "the process has not started yet",
        (SchedulerChange.Pause, _) when OperatingSystem.IsWindows() =>
            "Windows cannot suspend a process",
        _ => null,
    };

    private async Task RunAsync(
        FrameworkSettings settings, Action<IReadOnlyList<OutputLine>> onOutput)
    {
        while (await _ticks.WaitForNextTickAsync())
        {
            if (_view.State is SchedulerState.Starting or SchedulerState.Killed)
            {
                await KillAsync();
                StartIfWanted(settings);
            }
            else
            {
                await NoticeExitAsync();
            }

            PublishOutput(onOutput);
        }

        if (_view.State == SchedulerState.Running && TakeChild() is { } running)
        {
            await running.DisposeAsync();
        }

        await KillAsync();
        PublishOutput(onOutput);
    }

    private ChildProcess? TakeChild()
    {
        lock (_lock)
        {
            var child = _child;
            _child = null;
            return child;
        }
    }

    private async Task KillAsync()
    {
        if (TakeChild() is { } child)
        {
            await child.KillAsync();
            _output.Note("killed");
        }
    }

    private void StartIfWanted(FrameworkSettings settings)
    {
        lock (_lock)
        {
            if (_view.State != SchedulerState.Starting)
            {
                return;
            }

            // Python would keep its output back, since that goes to a pipe.
            var start = ProgramStart.Of([.. words.Select(settings.FillWithAddress)]);
            start.Environment.TryAdd("PYTHONUNBUFFERED", "1");
            _output.Note($"started: {commandLine}");
            var options = new ChildOptions { OnOutput = _output.Append };
            _child = new ChildProcess(start, settings, time, options);
            _view = _view with { State = SchedulerState.Running };
        }
    }

    private async Task NoticeExitAsync()
    {
        if (_child is not { ExitCode: { } code } child)
        {
            return;
        }

        // A script that ends well may have left the framework running in the background.
        if (code == 0 && !child.IsGone)
        {
            return;
        }

        // This ends its children, and reads the rest of its output.
        TakeChild();
        await child.KillAsync();
        if (child.StartError is { } error)
        {
            _output.Append(error.Message, isError: true);
        }

        _output.Flush();
        var lastLines = FindLastLines();
        _output.Note($"exited with code {code}");
        lock (_lock)
        {
            // Somebody may have asked for a restart meanwhile.
            if (_view.State is SchedulerState.Running or SchedulerState.Paused)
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

    /// <summary>Leaves out lines such as Python's <c>^^^^</c>, since a story has little room.
    /// </summary>
    private string[] FindLastLines()
    {
        var newestFirst = _output.Lines.Reverse()
            .TakeWhile(line => line.Source != OutputSource.Mock)
            .Where(line => line.Text.Any(char.IsLetterOrDigit));
        var last = newestFirst.Take(LastLinesMax).Reverse();

        // Two pipes have no common order, so the stack trace on stderr is put last.
        return [.. last.OrderBy(line => line.Source).Select(line => line.Text)];
    }

    private void PublishOutput(Action<IReadOnlyList<OutputLine>> onOutput)
    {
        var lines = _output.Lines;
        if (ReferenceEquals(lines, _view.Output))
        {
            return;
        }

        lock (_lock)
        {
            _view = _view with { Output = lines };
        }

        onOutput(lines);
    }
}
