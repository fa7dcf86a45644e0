using System.Collections.Concurrent;
using Terminal.Gui.App;

namespace MesosMock.Console.Shell;

/// <summary>The console thread: takes keys, snapshots and responses, and draws frames. The cluster
/// never waits for it.</summary>
internal sealed class ConsoleHost : IDisposable
{
    /// <summary>Maximum number of waiting log lines; further ones are dropped.</summary>
    public const int LogLinesWaitingMax = 10_000;

    private const int CopiedShownMax = 100;
    private const string NotStarted = "the server has not started yet";

    // Turns off the UI library's own wait, which is expensive; the console waits between loop
    // iterations itself.
    private const ushort TurnsPerSecond = ushort.MaxValue;

    private static readonly TimeSpan ThemeInterval = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan EndTimeMax = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan SlowEndTimeMax = TimeSpan.FromSeconds(10);

    // Without input or changes, only expiring messages and clocks need a new frame.
    private static readonly TimeSpan QuietInterval = TimeSpan.FromMilliseconds(500);

    // Take two snapshots after a change, since the first may have been requested before the change
    // and lack it.
    private const int ViewsAfterChange = 2;

    private readonly ConsoleOptions _options;
    private readonly ITerminalKeeper _terminal;
    private readonly TimeProvider _time;
    private readonly LoopPause _pause;
    private readonly ConcurrentQueue<Action> _calls = new();
    private readonly ConcurrentQueue<LogLine> _log = new();
    private readonly TaskCompletionSource _ended =
        new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly Thread _thread;
    private ConsoleApp _app;
    private volatile bool _isStopped;
    private volatile bool _hasStoppedItself;
    private bool _isSuspended;
    private bool _restartsLibrary;
    private bool _replacesScreen;
    private bool _hasNarrowedKeys;
    private bool _hasShapedCursor;
    private IApplication? _gui;
    private ConsoleScreen? _screen;
    private Look _look;
    private IClusterConsole? _cluster;
    private ViewFeed? _views;
    private (long? Journal, TrafficTotals? Traffic) _lastSeenActivity;
    private int _viewsWanted = ViewsAfterChange;
    private long _lastFrameAt;
    private long _lastThemeCheckAt;
    private long _frames;
    private TimeSpan _frameTime;

    public ConsoleHost(ConsoleOptions options, ITerminalKeeper terminal, TimeProvider time)
    {
        _options = options;
        _terminal = terminal;
        _time = time;
        _pause = new(terminal, time);
        _look = new Look(options.Theme, options.Colors, options.IsAscii);
        _app = new ConsoleApp(PaneTable.Create, time);
        _app.Context.Facts = options.Facts;
        _app.Context.IsReadOnly = options.Facts.IsReadOnly;
        _thread = new Thread(Run) { Name = "console", IsBackground = true };
    }

    /// <summary>Completes when the user quits or the terminal is gone; fails on an error in the
    /// console.</summary>
    public Task Ended => _ended.Task;

    /// <summary>Opens the console, even before the server runs.</summary>
    public void Start() => _thread.Start();

    /// <summary>Connects the console to its cluster; records traffic from now on.</summary>
    public void Attach(
        IClusterConsole cluster, IClusterTraffic traffic, IClusterJournal journal, string url) =>
        Post(() =>
    {
        // Start the guard that restores the terminal only now: it spawns a shell, which would delay
        // the first frame and the server.
        _terminal.Guard();
        _cluster = cluster;
        _views = new ViewFeed(cluster, _time);
        traffic.Watch();
        _app.Context.Sources.Traffic = traffic;
        _app.Context.Sources.Journal = journal;
        _app.Context.Sources.PreviewReplay = source => _options.Export(source).Scenario;
        _app.Context.Sources.Url = url;
    });

    /// <summary>Discards all cluster state, because a fresh cluster is about to start.</summary>
    public void Detach() => Post(() =>
    {
        _cluster = null;
        _views = null;
        _app = _app.CreateSuccessor(PaneTable.Create);

        // The widgets belong to the old panes. The UI library stays: each of its starts leaks an
        // open file and some memory, and makes the terminal flicker.
        _replacesScreen = true;
    });

    /// <summary>Enables the keyboard shortcuts for the demo framework.</summary>
    public void OfferDemo(IDemoControl demo) => Post(() => _app.Context.Sources.Demo = demo);

    /// <summary>Enables the keyboard shortcut that lists and runs the checks of
    /// <c>grade</c>.</summary>
    public void OfferChecks(ICheckRunner runner) =>
        Post(() => _app.Context.Sources.CheckRunner = runner);

    /// <summary>Lets the user answer the prompt of the framework's debugger.</summary>
    public void OfferDebugger(Action<string> type) =>
        Post(() => _app.Context.Sources.TypeToDebugger = type);

    public void ShowSeed(ulong seed) =>
        Post(() => _app.Context.Facts = _app.Context.Facts with { Seed = seed });

    /// <summary>Shows a problem with the connection to a remote mock; empty for none.</summary>
    public void ShowConnection(string problem) =>
        Post(() => _app.Context.Sources.Problem = problem);

    public void BeginRun(ulong seed) => Post(() => _app.Context.BeginRun(seed));

    /// <summary>Adds a log line, from any thread.</summary>
    public void Log(LogLine line)
    {
        if (_log.Count < LogLinesWaitingMax)
        {
            _log.Enqueue(line);
        }
    }

    /// <summary>Shows a warning for some seconds.</summary>
    public void Warn(string text) => Post(() => _app.Context.Announce(text, Tone.Lost));

    /// <summary>Suspends the process, and redraws the screen afterwards.</summary>
    public void Suspend() => Post(() =>
    {
        if (_options.Facts.CanSuspend)
        {
            Leave(isSuspended: true);
        }
    });

    /// <summary>Writes the whole screen again.</summary>
    public void Repaint() => Post(() => _app.Context.Send(new Intent.Repaint()));

    /// <summary>Regains control of the terminal after a signal had stopped the process.</summary>
    public void Resume()
    {
        // Redraw on resume only if the process was suspended from outside. After a suspend from the
        // console, the screen is already redrawn.
        var hadStoppedItself = Interlocked.Exchange(ref _hasStoppedItself, false);
        if (!hadStoppedItself)
        {
            Post(() => Leave(isSuspended: false));
        }
    }

    public void Dispose()
    {
        _isStopped = true;
        if (_thread.IsAlive && !WaitForThread())
        {
            _terminal.Abandon();
        }

        _terminal.Dispose();
    }

    /// <summary>A thread that is only slow gets more time than one that the terminal blocks, since
    /// it would write after the terminal is restored.</summary>
    private bool WaitForThread() =>
        _thread.Join(EndTimeMax) || (_terminal.IsReading() && _thread.Join(SlowEndTimeMax));

    private void Run()
    {
        try
        {
            do
            {
                _restartsLibrary = false;
                RunLibrary();
                WaitForTerminal();
            }
            while (_restartsLibrary && !_isStopped);

            _ended.TrySetResult();
        }
        catch (Exception error)
        {
            // The executable reports the error after the terminal is restored.
            _ended.TrySetException(error);
        }
    }

    /// <summary>Runs the UI library's main loop once, until the library releases the
    /// terminal.</summary>
    private void RunLibrary()
    {
        Application.MaximumIterationsPerSecond = TurnsPerSecond;
        using var watch =
            _time.CreateTimer(_ => EndIfTerminalIsGone(), null, QuietInterval, QuietInterval);
        try
        {
            _terminal.Take();
            var gui = Application.Create()
                .Init(ConsoleDriver.Choose(OperatingSystem.IsWindows(), OperatingSystem.IsLinux()));
            _gui = gui;
            _hasNarrowedKeys = false;
            _hasShapedCursor = false;
            RunScreens(gui);
        }
        finally
        {
            CloseLibrary();
        }
    }

    /// <summary>Ends the console where SIGHUP is ignored, or has reached only sudo. A timer calls
    /// this, since .NET's driver reads endless keys from a closed terminal.</summary>
    private void EndIfTerminalIsGone()
    {
        if (_terminal.Access == TerminalAccess.Gone)
        {
            _isStopped = true;
            _terminal.Disconnect();
            _ended.TrySetResult();
        }
    }

    private void CloseLibrary()
    {
        EndIfTerminalIsGone();
        var areModesOff = false;
        try
        {
            var hasTerminal = _terminal.Access == TerminalAccess.Foreground;
            if (hasTerminal)
            {
                WatchCursor();
                var shape = _hasShapedCursor ? TerminalModes.ResetCursorShape : "";
                SetModes(shape + TerminalModes.Closing);
            }
            else
            {
                _terminal.Disconnect();
            }

            _gui?.Dispose();
            areModesOff = hasTerminal && _gui is not null;
        }
        finally
        {
            _gui = null;
            _terminal.GiveBack(areModesOff);
        }
    }

    /// <summary>Suspends the process if that was asked for, and waits while it runs in the
    /// background. A shell's <c>fg</c> sends no signal to a running job, so this polls.</summary>
    private void WaitForTerminal()
    {
        while (!_isStopped)
        {
            if (_isSuspended)
            {
                _isSuspended = false;
                _hasStoppedItself = true;
                _terminal.Stop();
            }

            if (_terminal.Access == TerminalAccess.Foreground)
            {
                return;
            }

            Thread.Sleep(LoopPause.IdleTimeMax);
            RunPostedCalls();
        }
    }

    /// <summary>The UI library's loop ends with its window, so each new screen needs another.
    /// </summary>
    private void RunScreens(IApplication gui)
    {
        gui.Iteration += OnTurn;
        gui.LayoutAndDrawComplete += OnDrawn;
        try
        {
            OpenScreen(gui);
            while (_screen is { } screen && !_restartsLibrary && !_isStopped)
            {
                gui.Run(screen.Window);
            }
        }
        finally
        {
            _screen?.Dispose();
            _screen = null;
        }
    }

    private ConsoleScreen OpenScreen(IApplication gui)
    {
        _replacesScreen = false;
        _screen?.Dispose();
        _screen = new ConsoleScreen(
            gui, _app, _look, WriteFrameTimes, new TerminalOutput(_options.Colors, _terminal));
        UseMouse(_app.IsMouseOn);
        _screen.Open();
        return _screen;
    }

    private void Post(Action call) => _calls.Enqueue(call);

    /// <summary>Wraps a callback, so that any thread may call it.</summary>
    private Action<T> OnConsoleThread<T>(Action<T> use) => value => Post(() => use(value));

    /// <summary>Ends the UI library's main loop; it starts again after a suspension or at
    /// once.</summary>
    private void Leave(bool isSuspended)
    {
        _isSuspended = isSuspended;
        _restartsLibrary = true;
    }

    private void OnTurn(object? sender, EventArgs<IApplication?> turn)
    {
        if (_screen is not { } screen || _gui is not { } gui)
        {
            return;
        }

        WatchCursor();
        WaitForWork(screen);
        WatchTerminal(screen);
        RunPostedCalls();
        if (_replacesScreen)
        {
            // The UI library reads keys right after this call, so they must find the new screen.
            screen = OpenScreen(gui);
        }

        UpdateView(screen);
        ReloadTheme();
        RunIntents();
        if (_isStopped || _restartsLibrary)
        {
            gui.RequestStop(screen.Window);
            return;
        }

        if (screen.IsStale || _time.GetElapsedTime(_lastFrameAt) >= QuietInterval)
        {
            _lastFrameAt = _time.GetTimestamp();
            screen.Show();
        }
    }

    /// <summary>The UI library sets the cursor's shape whenever it shows the cursor.</summary>
    private void WatchCursor() => _hasShapedCursor |= _gui?.Driver?.GetCursor().IsVisible == true;

    private void WaitForWork(ConsoleScreen screen)
    {
        if (screen.IsStale || !_calls.IsEmpty)
        {
            return;
        }

        var awaitsView = _viewsWanted > 0 && _views?.RestsFor(LoopPause.IdleTimeMax) != true;
        _pause.Wait(awaitsView);
    }

    private void WatchTerminal(ConsoleScreen screen)
    {
        if (_terminal.Access == TerminalAccess.Background)
        {
            Leave(isSuspended: false);
        }
        else if (screen.HasKittyKeyboard && !_hasNarrowedKeys)
        {
            _hasNarrowedKeys = true;
            SetModes(TerminalModes.KeyPressesOnly);
        }
    }

    private void OnDrawn(object? sender, EventArgs arguments)
    {
        _frames++;
        _frameTime = _time.GetElapsedTime(_lastFrameAt);
    }

    private void WriteFrameTimes(TextLine line)
    {
        var heapMebibytes = GC.GetTotalMemory(forceFullCollection: false) / (1024 * 1024);
        line.Add(" frame ").Add(_frameTime.TotalMilliseconds, "0.00").Add(" ms; ");
        line.AddCount(_frames).Add(" frames; heap ").AddCount(heapMebibytes).Add(" MiB");
    }

    private void RunPostedCalls()
    {
        while (_calls.TryDequeue(out var call))
        {
            _screen?.IsStale = true;
            call();
        }

        while (_log.TryDequeue(out var line))
        {
            _app.Context.Log(line);
        }
    }

    private void UpdateView(ConsoleScreen screen)
    {
        if (_views?.Take() is { } view)
        {
            var start = _time.GetTimestamp();
            var backgroundCost = _app.Update(view);
            _views.Rest(backgroundCost + _time.GetElapsedTime(start));
            screen.IsStale = true;
            _viewsWanted = Math.Max(0, _viewsWanted - 1);
        }

        var sources = _app.Context.Sources;
        var activity = (sources.Journal?.Last, sources.Traffic?.Totals);
        if (activity != _lastSeenActivity)
        {
            _lastSeenActivity = activity;
            _viewsWanted = ViewsAfterChange;
        }

        var described = DescriptionPage.FindQuestion(_app.Context);
        var interval = _viewsWanted > 0 || described is not null
            ? TimeSpan.FromSeconds(1.0 / _options.FramesPerSecondMax)
            : QuietInterval;
        _views?.Ask(interval, described);
    }

    private void ReloadTheme()
    {
        if (_time.GetElapsedTime(_lastThemeCheckAt) >= ThemeInterval)
        {
            _lastThemeCheckAt = _time.GetTimestamp();
            if (_options.ReloadTheme() is { } found)
            {
                UseTheme(found);
            }
        }
    }

    private void UseTheme((Theme? Theme, string Problem) found)
    {
        var (theme, problem) = found;
        if (theme is not null)
        {
            _look = new Look(theme, _options.Colors, _options.IsAscii);
            _screen?.UseLook(_look);
        }

        if (problem.Length > 0)
        {
            _app.Context.Announce(problem, Tone.Failed);
        }
        else if (theme is not null)
        {
            _app.Context.Notify($"theme {theme.Name}");
        }
    }

    private void RunIntents()
    {
        foreach (var intent in _app.Context.TakeIntents())
        {
            switch (intent)
            {
                case Intent.Act act:
                    Act(act);
                    break;
                case Intent.Check check:
                    Check(check);
                    break;
                case Intent.ReadOutput(var task, var onOutput)
                    when _cluster is ITaskOutputs outputs:
                    outputs.ReadOutput(task, OnConsoleThread(onOutput));
                    break;
                case Intent.Quit:
                    _isStopped = true;
                    break;
                case Intent.Suspend:
                    Leave(isSuspended: true);
                    break;
                case Intent.Repaint when _gui is { } gui:
                    gui.ClearScreenNextIteration = true;
                    break;
                case Intent.UseMouse use:
                    UseMouse(use.IsOn);
                    break;
                case Intent.Copy copy:
                    Copy(copy.Text);
                    break;
                case Intent.Write write:
                    ConsoleFiles.Write(write, _app);
                    break;
                case Intent.Export export:
                    ConsoleFiles.Export(export.Source, _options, _app);
                    break;
                case Intent.UseTheme use:
                    UseTheme(_options.FindTheme(use.Name));
                    break;
            }
        }
    }

    private void UseMouse(bool isOn) =>
        SetModes(isOn ? TerminalModes.MouseOn : TerminalModes.MouseOff);

    private void SetModes(string sequences)
    {
        if (_gui?.Driver is { IsLegacyConsole: false } driver)
        {
            driver.WriteRaw(sequences);
        }
    }

    private void Copy(string text)
    {
        var sequence = ClipboardSequence.Find(text);
        if (sequence is not null)
        {
            _gui?.Driver?.WriteRaw(sequence);
        }

        var (place, problem) = _options.Copy(text);
        if (place is null)
        {
            var outcome = sequence is null ? "not copied" : "copied only if the terminal allows it";
            _app.Context.Refuse($"{outcome}: {problem}");
            return;
        }

        var start = text[..Math.Min(text.Length, CopiedShownMax)];
        var line = start.Split('\n')[0];
        if (line.Length < text.Length)
        {
            line += "…";
        }

        _app.Context.Notify($"copied {place}: {line}");
    }

    private void Check(Intent.Check check)
    {
        if (_cluster is null)
        {
            var refusal = ActionRefusal.Impossible(NotStarted);
            check.TakeRefusals([.. check.Lines.Select(_ => refusal)]);
            return;
        }

        _cluster.FindRefusals(check.Lines, OnConsoleThread(check.TakeRefusals));
        if (check.TakeEffects is { } take)
        {
            _cluster.Forecast(check.Lines, OnConsoleThread(take));
        }
    }

    private void Act(Intent.Act act)
    {
        if (_cluster is null)
        {
            _app.Context.Refuse(NotStarted);
            return;
        }

        var take = OnConsoleThread<CallReply>(ShowReply);
        if (act.IsTyped)
        {
            _cluster.Act(act.Line, take);
        }
        else
        {
            _cluster.ActForKey(act.Line, take);
        }

        void ShowReply(CallReply reply)
        {
            _app.Complete(act, reply);
            _views?.EndPause();
        }
    }
}
