using System.Diagnostics.CodeAnalysis;
using MesosMock.Server.Loop;
using MesosMock.Simulation.Journal;

namespace MesosMock.Scenarios.Supervision;

/// <summary>Owns all that one mock runs for the framework under test: its process, its state
/// folder, its free port, its probe, and the commands of <c>--work</c> and
/// <c>--reset</c>.</summary>
internal sealed class Supervisor : ISchedulerHost, IAsyncDisposable
{
    /// <summary>How long <c>--supervise</c> waits before it starts the process again.</summary>
    public static readonly TimeSpan RestartDelay = TimeSpan.FromSeconds(1);

    private static readonly EnumerationOptions AllEntries =
        new() { AttributesToSkip = FileAttributes.None };

    private readonly Lock _lock = new();
    private readonly PrivateFolder _stateFolder = new();
    private readonly CancellationTokenSource _stop = new();
    private readonly List<Task> _jobs = [];
    private readonly TimeProvider _time;
    private readonly ShellCommands _shell;
    private readonly ProbeLoop? _probe;

    // Null if the mock runs no command.
    private readonly int? _freePort;

    // The framework process that this supervisor starts; null if a person or a test starts the
    // framework.
    private volatile SchedulerProcess? _own;
    private volatile FrameworkPlan _plan;
    private volatile PlayedScenario? _played;
    private volatile SchedulerProcess[] _processes = [];
    private Func<FrameworkSettings> _settings = null!; // set by Attach
    private Action _tick = () => { };
    private Func<ClusterMoment>? _findMoment;
    private Task? _disposal;

    // The process of a test that ran when a framework last subscribed.
    private SchedulerProcess? _subscriber;
    private bool _hadSubscriber;

    public Supervisor(FrameworkPlan plan, TimeProvider time)
    {
        _plan = plan;
        _time = time;
        _shell = new ShellCommands(CreateSettings, plan.FindSecrets(), time);
        _freePort = plan.Command is null && plan.Flags.IsEmpty ? null : FreePorts.Take();

        var probe = plan.RunProbe;
        if (plan.Flags.Probe is { } line)
        {
            probe = (output, token) => _shell.ProbeAsync(line, output, token);
        }

        _probe = probe is null ? null : new ProbeLoop(probe, time);

        if (plan.Command is not null || plan.Start is not null)
        {
            CreateProcess();
        }
    }

    public FrameworkFlags Flags => _plan.Flags;

    /// <summary>The flags that snapshots and exports get.</summary>
    FrameworkFlags ISchedulerHost.Flags => field ??= _plan.FindSecrets().MaskFlags(Flags);

    public bool HasWork => _plan.Work is not null || Flags.Work is not null;

    /// <summary>Null unless the framework is started by a command.</summary>
    public StartWatch? StartWatch { get; private set; }

    public ProbeResult? NewestProbe => _probe?.Newest;

    public PlayedScenario? Played => _played is { } played && Process is { IsExitSeen: true }
        ? played with { HasSeenExit = true }
        : _played;

    /// <summary>The process that actions target; null for none. Among the processes that a test has
    /// started, this is the oldest that has not ended.</summary>
    public SchedulerProcess? Process => _own
        ?? Array.Find(_processes, static one => one is { IsDisposed: false, View.ExitCode: null })
        ?? Array.FindLast(_processes, static one => !one.IsDisposed);

    /// <summary>
    /// Whether an exit code leads to a restart. A scenario sets this rule, since the scenario knows
    /// the kind of framework and may expect an exit. Null lets the flags decide.
    /// </summary>
    public Func<int, bool>? RestartRule { get; set; }

    /// <summary>Receives the latest output lines of the process, including old ones; null for no
    /// callback.</summary>
    public Action<IReadOnlyList<OutputLine>>? OnLines { get; set; }

    /// <param name="settings">The settings that the mock passes to its clients.</param>
    /// <param name="tick">Makes the mock take a turn.</param>
    /// <param name="findMoment">Tells the cluster's time on any thread.</param>
    public void Attach(
        Func<FrameworkSettings> settings, Action tick, Func<ClusterMoment>? findMoment = null)
    {
        _findMoment = findMoment;
        _settings = settings;
        _tick = tick;
    }

    /// <summary>Runs the <c>--reset</c> command, and starts the health probe. The framework starts
    /// only when a restart is first requested.</summary>
    /// <exception cref="IOException">The <c>--reset</c> command failed, or a file cannot be
    /// created.</exception>
    public async Task BeginAsync(CancellationToken cancellationToken)
    {
        if (_plan.Command is not null || !Flags.IsEmpty)
        {
            // Create the temporary files now, while a failure can still abort the start.
            CreateSettings();
        }

        if (Flags.Reset is { } line
            && await _shell.RunAsync("--reset", line, _plan.CommandTimeMax, cancellationToken)
                is { } failure)
        {
            throw new IOException(failure);
        }

        BeginProcess();
        if (_probe is not null)
        {
            RunInBackground(token => _probe.RunAsync(_tick, token));
        }
    }

    /// <summary>Takes the framework's command and variables from another plan, from its next start
    /// on. The mock need not have had a command.</summary>
    public void Use(FrameworkPlan other)
    {
        _plan = _plan with { Command = other.Command, Variables = other.Variables };
        if (_own is null)
        {
            CreateProcess();
            BeginProcess();
        }

        _own.ShowCommand(other.CommandLine);
    }

    /// <summary>Runs another framework, which no action targets, until the mock ends.</summary>
    public void RunBeside(FrameworkPlan other) => RunInBackground(async token =>
    {
        await using var child = StartCommand(other, onOutput: (_, _) => { });
        await Task.Delay(Timeout.InfiniteTimeSpan, token);
    });

    /// <summary>Supervises a framework process that a test has started and will end
    /// itself.</summary>
    public void Supervise(SchedulerProcess process)
    {
        lock (_lock)
        {
            // Do not list a process that the test started if the supervisor has its own framework
            // process, as in a scenario: that entry already stands for it.
            if (_own is null)
            {
                _processes = [.. _processes.Where(other => !other.IsDisposed), process];
            }
        }

        process.Begin(OnChange, _findMoment);
    }

    /// <param name="played">The scenario for an export or a replay to use; null for none.</param>
    public void Keep(PlayedScenario? played)
    {
        Process?.SeeExit();
        _played = played is null ? null : played with { HasSeenExit = false };
    }

    public SchedulerView? BeginTurn(SchedulerWatch watch)
    {
        if (watch.Name is not null)
        {
            StartWatch?.NoteSubscription();
        }

        // The watch learns of an exit after this call, so the value from that moment stays.
        if (watch.View?.ExitCode is null)
        {
            StartWatch?.NoteStartingUpdate(watch.MayCrashAtStarting);
        }

        // Read the process's state before deciding on a restart, so that observers never see an
        // exit that is about to be followed by one.
        var current = Process;
        var view = current?.View;
        foreach (var process in _processes)
        {
            if (Flags.IsSupervised && process.ExitCode is { } code && IsRestarted(code, watch))
            {
                process.RestartAfter(RestartDelay);
                view = current?.View;
            }
        }

        return _own is null && !IsOfFramework(current, view, watch) ? null : view;
    }

    public TimeSpan TakeStarvedTime()
    {
        var starved = Process?.Starvation.Take() ?? TimeSpan.Zero;
        StartWatch?.NoteStarvation(starved);
        return starved;
    }

    public IReadOnlySet<string>? ListProcesses()
    {
        if (Process?.Id is not { } id || OperatingSystem.IsWindows())
        {
            return null;
        }

        var family = new ProcessFamily(id);
        ProcessFamily.Search(family);
        return family.Members.Select(process => $"{process.Id}").Append($"{id}").ToHashSet();
    }

    public string? Change(SchedulerChange change) =>
        Process is { } process ? process.Change(change) : SchedulerActions.NoProcess;

    public string? Replay(ObservedView view, long? story) =>
        _plan.ClusterHost is { } host
            ? host.Replay(view, story)
            : SchedulerActions.NoReplay;

    public string? Reset(bool keeps) =>
        _plan.ClusterHost is { } host ? host.Reset(keeps) : ClusterActions.NoReset;

    public async Task<string?> SettleAsync(ActionFacts action, CancellationToken cancellationToken)
    {
        if (action.ReplacesCluster && _plan.ClusterHost?.FreshCluster is { } freshCluster)
        {
            return await freshCluster.WaitAsync(cancellationToken);
        }

        if (Process is not { } process)
        {
            return null;
        }

        await process.SettleAsync().WaitAsync(cancellationToken);
        return process.Loop.Exception?.InnerException?.Message;
    }

    /// <summary>Submits work to the framework, as <c>--work</c> specifies.</summary>
    /// <returns>Why submitting the work failed; null on success.</returns>
    public async Task<string?> WorkAsync(CancellationToken cancellationToken)
    {
        if (_plan.Work is { } work)
        {
            return await Task.Run(work, cancellationToken).WaitAsync(cancellationToken);
        }

        return Flags.Work is { } line
            ? await _shell.RunAsync("--work", line, _plan.CommandTimeMax, cancellationToken)
            : "work needs --work CMD";
    }

    /// <summary>Runs a job on the thread pool. Disposing cancels and awaits the job.</summary>
    public void RunInBackground(Func<CancellationToken, Task> job)
    {
        lock (_lock)
        {
            if (_disposal is null)
            {
                _jobs.RemoveAll(earlier => earlier.IsCompleted);
                _jobs.Add(Task.Run(() => job(_stop.Token)));
            }
        }
    }

    /// <returns>Null if the state folder cannot be created and no command uses its
    /// placeholder.</returns>
    public string? FindStateFolder()
    {
        try
        {
            return _stateFolder.PathOf("");
        }
        catch (IOException) when (!_plan.MentionsStateFolder)
        {
            // Go on without a state folder: a read-only file system can still run a framework that
            // stores nothing.
            return null;
        }
    }

    /// <summary>Whether there is a <c>--reset</c>, or the framework uses its state folder.
    /// </summary>
    public bool HasStatePerMock()
    {
        if (_plan.NamesStatePerMock)
        {
            return true;
        }

        var folder = FindStateFolder();
        return Directory.Exists(folder)
            && Directory.EnumerateFileSystemEntries(folder, "*", AllEntries).Any();
    }

    public ValueTask DisposeAsync()
    {
        lock (_lock)
        {
            _disposal ??= Task.Run(EndAsync);
            return new ValueTask(_disposal);
        }
    }

    /// <summary>
    /// Whether the state of a process that a test has started says something about the framework.
    /// The process may be only a helper or a launcher, so its exit counts only if a framework
    /// subscribed while it ran, and has lost its stream when the process fails.
    /// </summary>
    private bool IsOfFramework(SchedulerProcess? process, SchedulerView? view, SchedulerWatch watch)
    {
        var hasSubscriber = watch.HasSubscriber;
        if (hasSubscriber && !_hadSubscriber)
        {
            _subscriber = view?.ExitCode is null ? process : null;
        }

        _hadSubscriber = hasSubscriber;
        return view?.ExitCode is not { } code
            || (code != 0 && process == _subscriber && !hasSubscriber);
    }

    private FrameworkSettings CreateSettings()
    {
        var settings = _settings();
        return settings with
        {
            More =
                [("state_dir", FindStateFolder()), ("free_port", $"{_freePort}"), .. settings.More],
        };
    }

    [MemberNotNull(nameof(_own))]
    private void CreateProcess()
    {
        var start = _plan.Command is null ? _plan.Start : null;
        var note = _plan.Mentions(FreePorts.Placeholder)
            ? $" ({FreePorts.Placeholder} is {_freePort})"
            : "";
        _own = new(_plan.CommandLine, start ?? (onOutput => StartCommand(_plan, onOutput)), _time)
        {
            StartNote = note,
        };
        _processes = [_own];
        StartWatch = start is null ? new StartWatch(_plan, _own, _time) : null;
    }

    private void BeginProcess()
    {
        _own?.Begin(OnChange, _findMoment);
        if (StartWatch is not null)
        {
            RunInBackground(StartWatch.RunAsync);
        }
    }

    private ChildProcess StartCommand(FrameworkPlan plan, Action<string, bool> onOutput)
    {
        var settings = CreateSettings();
        var words = (plan.Command ?? []).Select(settings.FillArgument);
        var start = ProgramStart.Of([.. words], plan.Flags.Folder);
        foreach (var (name, value) in plan.Variables)
        {
            start.Environment[name] = settings.FillWithAddress(value);
        }

        // The user may name a folder for state in place of the mock's.
        var more = settings.More.ExceptBy(
            plan.Variables.Select(variable => variable.Key),
            setting => $"MESOSMOCK_{setting.Name.ToUpperInvariant()}");
        settings = settings with { More = [.. more] };
        onOutput += (text, _) => plan.OnOutput?.Invoke(text);
        var keepsNoProxy = plan.Variables.Any(variable => ProxyVariables.IsNoProxy(variable.Key));
        var options = new ChildOptions
        {
            OnOutput = onOutput,
            Secrets = plan.FindSecrets(),
            KeepsNoProxy = keepsNoProxy,
        };
        var child = new ChildProcess(start, settings, _time, options);
        if (StartWatch is { } watch && ReferenceEquals(plan, _plan))
        {
            watch.Diversion = ProxyVariables.FindDiversion(
                ProxyVariables.ReaderOf(start), new Uri(settings.Masters[0]));
        }

        return child;
    }

    private void OnChange(SchedulerView view)
    {
        _tick();
        OnLines?.Invoke(view.Output);
    }

    /// <summary>Whether an exited command is restarted. One that never subscribed is broken, and a
    /// batch framework may be done.</summary>
    private bool IsRestarted(int code, SchedulerWatch watch)
    {
        if (RestartRule is { } rule)
        {
            return rule(code);
        }

        return watch.Name is not null && !watch.MayBeDone(code);
    }

    private async Task EndAsync()
    {
        using (_stateFolder)
        using (_stop)
        {
            await _stop.CancelAsync().ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            await Task.WhenAll(_jobs).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            var framework = _own?.DisposeAsync().AsTask() ?? Task.CompletedTask;
            await Task.WhenAll(framework, _shell.DisposeAsync().AsTask());
        }
    }
}
