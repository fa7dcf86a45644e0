namespace MesosMock.Simulation.Agents;

/// <summary>Asks the server to start, signal and check the processes of real tasks, and handles its
/// answers.</summary>
internal sealed class HostProcesses(Simulator simulator)
{
    private const long NoCause = 0;

    private readonly Dictionary<long, RealProcess> _running = [];
    private readonly LinkedDictionary<long, RunningCheck> _checks = new();
    private long _lastNumber;

    public RealProcess Create(ClusterTask first)
    {
        _lastNumber++;
        return new RealProcess(_lastNumber, first);
    }

    /// <summary>Starts a process, or records on the process why it cannot start.</summary>
    public void Start(RealProcess process, IReadOnlyList<VolumeTarget> volumes)
    {
        var options = simulator.Options.RealTasks;
        var launch = new ProcessLaunch(process, simulator);
        process.Program = launch.Program;
        if (_running.Count >= options.ProcessesMax)
        {
            Fail(process, $"MesosMock runs at most {options.ProcessesMax} processes at once");
        }
        else if (launch.Problem is { } problem)
        {
            Fail(process, problem);
        }
        else
        {
            _running.Add(process.Number, process);
            var start = new Effect.StartProcess(
                process.Number, launch.Program, launch.Fetches, options.OutputBytesMax);
            simulator.Emit(start with { Volumes = volumes, Linger = launch.Linger });
        }

        process.Changed();
    }

    public void Signal(RealProcess process, ProcessSignal signal)
    {
        if (!process.IsRunning)
        {
            return;
        }

        var signalName = signal switch
        {
            ProcessSignal.Kill => "SIGKILL",
            ProcessSignal.Pause => "SIGSTOP",
            ProcessSignal.Resume => "SIGCONT",
            _ => "SIGTERM",
        };
        simulator.Journal.NoteProcess(process, $"{process.Name} gets {signalName}");
        process.Cause = signal == ProcessSignal.Resume ? NoCause : simulator.Timers.Cause;
        simulator.Emit(new Effect.SignalProcess(process.Number, signal));
        if (signal == ProcessSignal.Terminate && process.IsPaused)
        {
            simulator.Timers.Cancel(process.PauseEnd);
            process.PauseEnd = null;
            process.IsPaused = false;
            process.Changed();
        }
    }

    /// <summary>Sends SIGKILL after a grace period.</summary>
    public void KillAfter(RealProcess process, TimeSpan grace) =>
        SetRealTimer(new SignalTimer(() => Signal(process, ProcessSignal.Kill)), grace);

    /// <param name="process">A process that runs.</param>
    /// <param name="span">Time until the process is resumed; null for never.</param>
    public void Pause(RealProcess process, TimeSpan? span)
    {
        SetPaused(process, isPaused: true);
        if (span is { } time)
        {
            process.PauseEnd = new SignalTimer(() => Resume(process));
            simulator.Timers.Set(process.PauseEnd, simulator.Now + time);
        }
    }

    public void Resume(RealProcess process) => SetPaused(process, isPaused: false);

    public void ResumeAll()
    {
        var paused = _running.Values.Where(process => process.IsPaused)
            .OrderBy(process => process.Number).ToList();
        paused.ForEach(Resume);
    }

    /// <summary>Runs a real task's check or health check once.</summary>
    /// <param name="task">The checked task.</param>
    /// <param name="checker">The timer that repeats the check; one of the task's check
    /// timers.</param>
    /// <param name="target">The target that the check probes.</param>
    /// <param name="onResult">Gets the result, as in <see cref="Command.CheckDone"/>, if the task
    /// still runs then.</param>
    public void Check(ClusterTask task, Timer checker, CheckTarget target, Action<int?> onResult)
    {
        var number = ++_lastNumber;
        _checks.Add(number, new RunningCheck(number, task, checker, onResult));
        simulator.Emit(new Effect.RunCheck(number, target));
    }

    /// <summary>Kills the running checks of real tasks that no longer need checking, since a check
    /// may hang forever.</summary>
    public void StopUnwantedChecks()
    {
        foreach (var check in _checks)
        {
            if (!check.Task.CheckTimers.Contains(check.Checker))
            {
                _checks.Remove(check.Number);
                simulator.Emit(new Effect.SignalProcess(check.Number, ProcessSignal.Kill));
            }
        }
    }

    /// <summary>Converts a process's real time span to simulated time. A process does not run
    /// faster when simulated time does.</summary>
    public static TimeSpan AsSimulated(TimeSpan real, Simulator simulator) =>
        TaskChecks.Span(real.TotalSeconds * simulator.Clock.Speed);

    /// <summary>Sets a timeout for a process; the span is in real time.</summary>
    public void SetRealTimer(Timer timer, TimeSpan span) =>
        simulator.Timers.Set(timer, simulator.Now + AsSimulated(span, simulator));

    public void Apply(Command command)
    {
        switch (command)
        {
            case Command.ProcessStarted started
                when _running.TryGetValue(started.Process, out var process):
                process.Id = started.Id;
                process.Changed();
                break;
            case Command.ProcessEnded ended
                when _running.TryGetValue(ended.Process, out var process):
                _running.Remove(ended.Process);
                OnEnded(process, ended);
                break;
            case Command.CheckDone done when _checks.TryGet(done.Number, out var check):
                _checks.Remove(done.Number);
                if (check.Task.Stage == TaskStage.Running
                    && !TaskChecks.AwaitsAgent(check.Task))
                {
                    check.OnResult(done.Result);
                }

                break;
        }
    }

    /// <summary>The process with the number that a simulator command names; null if it is
    /// unknown.</summary>
    public RealProcess? Find(long number) => _running.GetValueOrDefault(number);

    /// <summary>The task to which a running check belongs; null if the check is unknown.</summary>
    public ClusterTask? FindChecked(long number) =>
        _checks.TryGet(number, out var check) ? check.Task : null;

    private void OnEnded(RealProcess process, Command.ProcessEnded ended)
    {
        simulator.Timers.Cancel(process.PauseEnd);
        simulator.Timers.Cancel(process.StartTimeout);
        if (ended.Failure is not { } failure)
        {
            process.Status = ended.Status;
            if (WaitStatus.ExitCodeOf(ended.Status) > 0)
            {
                // Log a warning, since the status update does not say why the process ended, and
                // the sandbox may be gone after the mock stops.
                var who = $"The process of {process.Name}";
                var publicText = $"{who} {ended.DescribeWithoutOutput()}";
                Warn(process, $"{who} {ended.Describe()}", publicText);
            }
        }
        else if (ended.IsOfFetch)
        {
            // The warning has the cause, but the status update gets Mesos's general message
            // (src/slave/containerizer/fetcher.cpp, FetcherProcess::run).
            Fail(process, failure);
            process.Failure = "Failed to fetch all URIs for container "
                + $"'{process.First.Container?.ContainerId?.Value}': exited with status 1";
        }
        else
        {
            Fail(process, failure);
        }

        process.Changed();
    }

    private void Fail(RealProcess process, string cause)
    {
        process.Failure = cause;
        var publicText = $"Cannot start {process.Name}";
        Warn(process, $"{publicText}: {cause}", publicText);
    }

    /// <summary>Logs a warning about a real process and names its framework, since reports show
    /// only warnings with a framework.</summary>
    private void Warn(RealProcess process, string text, string publicText) =>
        simulator.Emit(new Effect.Note(NoteLevel.Warning, text)
        {
            Framework = process.First.Framework.Info.Name,
            PublicText = publicText,
        });

    private void SetPaused(RealProcess process, bool isPaused)
    {
        simulator.Timers.Cancel(process.PauseEnd);
        Signal(process, isPaused ? ProcessSignal.Pause : ProcessSignal.Resume);
        process.IsPaused = isPaused;
        process.Changed();
    }

    private sealed record RunningCheck(
        long Number, ClusterTask Task, Timer Checker, Action<int?> OnResult);

    private sealed class SignalTimer(Action send) : Timer
    {
        public override void Fire(Simulator simulator) => send();
    }
}
