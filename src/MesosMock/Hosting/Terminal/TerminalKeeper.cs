namespace MesosMock.Hosting;

/// <summary>Knows whether the console holds the terminal, and restores it however the console ends.
/// </summary>
internal abstract class TerminalKeeper : ITerminalKeeper
{
    private const int StallMilliseconds = 300;

    // Unlike StateLock, this one is never held during a write, which may block.
    private readonly Lock _inputLock = new();
    private TerminalGuard? _guard;
    private bool _wantsGuard;
    private Redirection? _input;
    private Redirection? _output;

    protected TerminalKeeper()
    {
        AppDomain.CurrentDomain.ProcessExit += OnExit;
        AppDomain.CurrentDomain.UnhandledException += OnExit;
    }

    public TerminalAccess Access
    {
        get
        {
            // Halfway through a redirection, the terminal would seem to be gone.
            lock (_inputLock)
            {
                return JobControl.AccessTo(_input?.Original ?? NativeTerminal.StandardInput);
            }
        }
    }

    protected Lock StateLock { get; } = new();

    protected bool IsTaken { get; private set; }

    /// <summary>What the guard gives to <c>stty</c>; null for no guard.</summary>
    protected string? GuardedSettings { get; init; }

    public bool IsReading()
    {
        if (OperatingSystem.IsWindows())
        {
            return true;
        }

        var ready = NativeTerminal.Wait(
            NativeTerminal.StandardOutput, NativeTerminal.PollOut, StallMilliseconds);
        return ready != 0 && Access != TerminalAccess.Gone;
    }

    public virtual void Take()
    {
        lock (_inputLock)
        {
            // The input returns only now, so that .NET cannot change the terminal's settings if
            // the process exits in the background.
            _input?.Dispose();
            _input = null;
        }

        lock (StateLock)
        {
            IsTaken = true;
            StartGuard();
        }
    }

    public void Guard()
    {
        lock (StateLock)
        {
            _wantsGuard = true;
            StartGuard();
        }
    }

    public void Disconnect()
    {
        lock (_inputLock)
        {
            _input ??= Redirection.OfInput();
        }

        lock (StateLock)
        {
            _output ??= Redirection.OfOutput();
        }
    }

    public void GiveBack(bool areModesOff)
    {
        lock (StateLock)
        {
            _output?.Dispose();
            _output = null;
            if (IsTaken)
            {
                Release(areModesOff);
            }
        }
    }

    public void Dispose()
    {
        AppDomain.CurrentDomain.ProcessExit -= OnExit;
        AppDomain.CurrentDomain.UnhandledException -= OnExit;
        GiveBack(areModesOff: false);
    }

    /// <summary>Restores the terminal. The caller holds <see cref="StateLock"/>.</summary>
    protected void Release(bool areModesOff)
    {
        IsTaken = false;
        Restore(areModesOff);

        // If the process is killed from now on, the terminal is another program's.
        _guard?.Dispose();
        _guard = null;
    }

    protected abstract void Restore(bool areModesOff);

    private void StartGuard()
    {
        if (_wantsGuard && IsTaken && GuardedSettings is { } settings)
        {
            _guard ??= TerminalGuard.Start(settings);
        }
    }

    private void OnExit(object? sender, EventArgs arguments) => GiveBack(areModesOff: false);
}

/// <summary>The keeper outside Linux, where .NET or the UI library owns the terminal's settings.
/// </summary>
internal sealed class PortableTerminalKeeper : TerminalKeeper
{
    private const int WriteTimeoutMilliseconds = 100;

    /// <param name="isGuarded">Whether a guard restores the terminal after SIGKILL.</param>
    public PortableTerminalKeeper(bool isGuarded)
    {
        if (isGuarded && !OperatingSystem.IsWindows())
        {
            GuardedSettings = TerminalGuard.ReadSettings();
        }
    }

    public override void Take()
    {
        base.Take();

        // The shell has changed the settings if the process was stopped, but .NET sets them only
        // when they differ from its last ones. Now they do, since the UI library asks for true.
        AllowCtrlC();
    }

    protected override void Restore(bool areModesOff)
    {
        if (areModesOff)
        {
            AllowCtrlC();
            return;
        }

        using var output = StandardStream.Output(WriteTimeoutMilliseconds);
        output.Write(TerminalModes.AllOff);
    }

    private static void AllowCtrlC()
    {
        if (OperatingSystem.IsWindows())
        {
            return;
        }

        try
        {
            System.Console.TreatControlCAsInput = false;
        }
        catch (IOException)
        {
            // The terminal has just gone, so its settings no longer matter.
        }
    }
}
