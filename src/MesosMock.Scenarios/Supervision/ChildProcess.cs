using System.ComponentModel;
using System.Diagnostics;
using System.Runtime.InteropServices;

namespace MesosMock.Scenarios.Supervision;

/// <summary>The framework under test, as something that can exit and be killed.</summary>
internal interface IFrameworkProcess : IAsyncDisposable
{
    /// <summary>The exit code; null while the process runs.</summary>
    int? ExitCode { get; }

    /// <summary>The ID of the framework's first process; null if that process is not
    /// running.</summary>
    int? Id { get; }

    /// <summary>Whether the process has exited and its process group is empty.</summary>
    bool IsGone { get; }

    /// <summary>Suspends or resumes the process and its descendants.</summary>
    /// <returns>Whether suspending or resuming is possible.</returns>
    bool TrySuspend(bool isSuspended);

    /// <summary>Writes a line to the process's standard input, if it has one.</summary>
    Task TypeAsync(string line) => Task.CompletedTask;

    /// <summary>Kills the process and its descendants without warning, like a crash.</summary>
    ValueTask KillAsync();

    /// <summary>Asks the process and its descendants to exit, and kills them if they do not.
    /// </summary>
    ValueTask TerminateAsync() => DisposeAsync();
}

/// <summary>How a <see cref="ChildProcess"/> is started and observed.</summary>
internal sealed record ChildOptions
{
    /// <summary>Receives the process's output in chunks, and whether each chunk is from standard
    /// error. Its secrets are masked.</summary>
    public Action<string, bool>? OnOutput { get; init; }

    /// <summary>Receives the same output with its secrets, for a test that parses it.</summary>
    public Action<string, bool>? OnVerbatimOutput { get; init; }

    /// <summary>Secrets beyond those in the program's own arguments and variables.</summary>
    public Secrets? Secrets { get; init; }

    /// <summary>Whether the child may get its own process group. False acts as on macOS, which has
    /// no <c>setsid</c> and no <c>/proc</c>.</summary>
    public bool MayHaveGroup { get; init; } = true;

    /// <summary>Whether signals are handled here. False for a library, which must leave them to the
    /// program that uses it.</summary>
    public bool HandlesSignals { get; init; } = true;

    /// <summary>A guard for several programs; null to start one for this program alone.</summary>
    public ProcessGuard? SharedGuard { get; init; }

    /// <summary>Whether the user has set <c>no_proxy</c> for this program, so that it must stay as
    /// it is.</summary>
    public bool KeepsNoProxy { get; init; }
}

/// <summary>A program of the user, with all processes that it starts.</summary>
internal sealed class ChildProcess : IFrameworkProcess
{
    /// <summary>A variable with this prefix has the value for <c>--env NAME</c>. So a binding puts
    /// no value on a command line, and a variable such as PATH does not change the mock.</summary>
    public const string PassedPrefix = "MESOSMOCK_ENV_";

    // A daemon has left its parent and its session. Only this variable shows a guard where it came
    // from. All programs of a mock have the same value, so it is not the mark of a family.
    private const string MarkName = "MESOSMOCK_PARENT";

    // The exit code that shells use for a program that cannot be started.
    private const int NotFound = 127;

    private static readonly string MarkValue = $"{Guid.NewGuid():N}";
    private static readonly TimeSpan Grace = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan DrainTime = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(20);

    private static readonly PosixSignal[] Endings =
        [PosixSignal.SIGQUIT, PosixSignal.SIGINT, PosixSignal.SIGTERM];

    private readonly bool _hasGroup;
    private readonly bool _hasProc;
    private readonly Process? _process;
    private readonly ProcessGuard? _guard;

    // A started program has a family on Unix, and a job object on Windows.
    private readonly ProcessFamily? _family;
    private readonly JobObject? _job;
    private readonly Task _reading = Task.CompletedTask;
    private readonly TimeProvider _time;
    private readonly ChildOptions _options;
    private readonly PosixSignalRegistration[] _signals = [];

    // Guards disposal, since a signal's handler may still run after it was unregistered.
    private readonly Lock _disposal = new();
    private bool _isDisposed;
    private volatile bool _isEnding;

    /// <summary>Starts a program. A program that cannot be started appears to exit at
    /// once.</summary>
    /// <param name="start">The program and its arguments.</param>
    /// <param name="settings">The settings passed in the program's environment.</param>
    /// <param name="time">Real time.</param>
    /// <param name="options">Where the program's output goes, and how the program is ended.</param>
    public ChildProcess(
        ProcessStartInfo start, FrameworkSettings settings, TimeProvider time, ChildOptions options)
    {
        _time = time;
        _options = options;
        _hasProc = OperatingSystem.IsLinux() && options.MayHaveGroup;
        _hasGroup = options.MayHaveGroup && ProcessGuard.SetsidPath is not null;

        var program = start.FileName;
        var line = start.Arguments;
        if (_hasGroup)
        {
            PrependSetsid(start);
        }

        // The input stays open, since some programs exit when it is closed.
        start.RedirectStandardInput = true;
        start.RedirectStandardOutput = true;
        start.RedirectStandardError = true;

        AddVariables(start, settings, options);
        Secrets = FindSecrets(start, options);
        try
        {
            // The guard starts first, so that the program never runs for long without it.
            _guard = options.MayHaveGroup ? options.SharedGuard ?? StartGuard() : null;
            var process =
                options.HandlesSignals ? IgnoredSignals.StartWithout(start) : Process.Start(start);
            _process = process!; // a program that cannot be started throws
            _guard?.TryAdd(_process.Id);
            _family = FamilyOf(_process);
            StoppedChildren.TakeReports();
            _job = JobObject.Enclose(_process);
            WarnOfOrphans(_process);
            _reading = Task.WhenAll(
                ReadAsync(_process.StandardOutput, isError: false),
                ReadAsync(_process.StandardError, isError: true));
            _signals = options.HandlesSignals
                ? [.. Endings.Select(signal => PosixSignalRegistration.Create(signal, OnSignal))]
                : [];
        }
        catch (Win32Exception error)
        {
            // The report shows the error as the program's output.
            Tell(error.Message);
            StartError = error;
            EndGuard();
        }

        if (_hasGroup)
        {
            // Remove setsid from the start info: the caller may reuse it, and a second setsid would
            // fork and exit.
            start.FileName = program;
            start.Arguments = line;
            start.ArgumentList.Remove("--");
            start.ArgumentList.Remove(program);
        }
    }

    public Secrets Secrets { get; }

    /// <summary>Why the program could not be started; null if it was.</summary>
    public Win32Exception? StartError { get; }

    /// <summary>Whether the process or one of its descendants can still write output.</summary>
    public bool IsOutputOpen => !_reading.IsCompleted;

    public int? ExitCode => _process switch
    {
        null => NotFound,
        { HasExited: true } => _process.ExitCode,
        _ => null,
    };

    public int? Id => ExitCode is null ? _process?.Id : null;

    public bool IsGone => _process is null || (_process.HasExited && !HasOrphans());

    /// <returns>Null on a system with neither <c>/proc</c> nor <c>setsid</c>.</returns>
    public static ProcessGuard? StartGuard() =>
        OperatingSystem.IsLinux() || ProcessGuard.SetsidPath is not null
            ? new($"{MarkName}={MarkValue}")
            : null;

    /// <summary>Completes when the process has exited and, unless another process holds the pipes
    /// open, its output has been read.</summary>
    public async Task WaitAsync()
    {
        if (_process is not null)
        {
            await _process.WaitForExitAsync();
        }

        await _reading.WaitAsync(DrainTime, _time)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    public bool TrySuspend(bool isSuspended)
    {
        if (OperatingSystem.IsWindows())
        {
            return false;
        }

        lock (_disposal)
        {
            if (!_isDisposed)
            {
                Signal(isSuspended ? Posix.SignalStop : Posix.SignalContinue);
            }
        }

        return true;
    }

    public async Task TypeAsync(string line)
    {
        try
        {
            if (_process is not null)
            {
                await _process.StandardInput.WriteLineAsync(line);
            }
        }
        catch (Exception error) when (error is IOException or InvalidOperationException)
        {
            // The process has ended or is not reading, which its output shows.
        }
    }

    public ValueTask KillAsync()
    {
        if (_process is not null)
        {
            Kill(_process);
        }

        return DisposeAsync();
    }

    /// <summary>Ends the process and its descendants: with SIGTERM, and after 10 s with
    /// SIGKILL.</summary>
    public async ValueTask DisposeAsync()
    {
        if (_process is null)
        {
            return;
        }

        _isEnding = true;
        Signal(Posix.SignalTerminate);
        var start = _time.GetTimestamp();
        while (_family is { Exists: true } && _time.GetElapsedTime(start) < Grace)
        {
            await Task.Delay(Interval, _time);
        }

        Kill(_process);
        EndGuard();
        Array.ForEach(_signals, signal => signal.Dispose());
        await WaitAsync();
        lock (_disposal)
        {
            _isDisposed = true;
            _process.Dispose();
        }
    }

    private static void PrependSetsid(ProcessStartInfo start)
    {
        // Arguments in a single string cannot be combined with an argument list.
        if (start.Arguments.Length > 0)
        {
            var escaped = start.FileName.Replace("\"", "\\\"", StringComparison.Ordinal);
            start.Arguments = $"-- \"{escaped}\" {start.Arguments}";
        }
        else
        {
            start.ArgumentList.Insert(0, "--");
            start.ArgumentList.Insert(1, start.FileName);
        }

        start.FileName = ProcessGuard.SetsidPath;
    }

    private static void AddVariables(
        ProcessStartInfo start, FrameworkSettings settings, ChildOptions options)
    {
        // Python would buffer its output, since it goes to a pipe.
        start.Environment.TryAdd("PYTHONUNBUFFERED", "1");
        start.Environment[MarkName] = MarkValue;
        foreach (var name in start.Environment.Keys.ToArray())
        {
            if (name.StartsWith(PassedPrefix, StringComparison.Ordinal))
            {
                start.Environment.Remove(name);
            }
        }

        var exemptions = options.KeepsNoProxy
            ? []
            : ProxyVariables.Exempt(ProxyVariables.ReaderOf(start), settings.Hosts);
        foreach (var (name, value) in settings.Variables.Concat(exemptions))
        {
            start.Environment[name] = value;
        }
    }

    private static Secrets FindSecrets(ProcessStartInfo start, ChildOptions options)
    {
        var variables =
            start.Environment.Select(one => KeyValuePair.Create(one.Key, $"{one.Value}"));
        var secrets = new Secrets(variables, [start.Arguments, .. start.ArgumentList]);
        if (options.Secrets is { } more)
        {
            secrets.Include(more);
        }

        return secrets;
    }

    private ProcessFamily? FamilyOf(Process process) => OperatingSystem.IsWindows()
        ? null
        : new(process.Id) { UsesProc = _hasProc, IsLeaderReaped = () => process.HasExited };

    private void WarnOfOrphans(Process process)
    {
        var isRefused = OperatingSystem.IsWindows() && _job is null && !process.HasExited;
        if (isRefused || (_hasProc && !_hasGroup))
        {
            var cause = isRefused ? "Windows has refused a job object" : "install setsid";
            Tell($"mesosmock: this program's orphans may outlive it; {cause}");
        }
    }

    private void Tell(string line)
    {
        _options.OnVerbatimOutput?.Invoke($"{line}\n", true);
        _options.OnOutput?.Invoke(Secrets.MaskOutput($"{line}\n"), true);
    }

    private void EndGuard()
    {
        if (_options.SharedGuard is null)
        {
            _guard?.Dismiss();
        }
        else if (_process is not null)
        {
            _guard?.Remove(_process.Id);
        }
    }

    private void Signal(int signal)
    {
        if (_family is not null)
        {
            ProcessFamily.Signal(signal, _family);
        }
    }

    private void Kill(Process process)
    {
        if (OperatingSystem.IsWindows())
        {
            KillOnWindows(process);
        }
        else
        {
            Signal(Posix.SignalKill);
        }
    }

    private void KillOnWindows(Process process)
    {
        try
        {
            // An ended process has no tree, but .NET would still read all processes.
            if (!process.HasExited)
            {
                process.Kill(entireProcessTree: true);
            }
        }
        catch (Exception error) when (error is AggregateException or Win32Exception)
        {
            // One of the processes belongs to another user. The others must still end.
        }

        _job?.Dispose();
    }

    private bool HasOrphans()
    {
        if (_family is { Exists: false })
        {
            ProcessFamily.Search(_family);
        }

        return _family is { Exists: true };
    }

    /// <summary>The terminal's signals do not reach another session. This forwards SIGQUIT, which
    /// ends this program at once, and Ctrl-C from a user who does not want to wait.</summary>
    private void OnSignal(PosixSignalContext context)
    {
        lock (_disposal)
        {
            var mustKill = _isEnding || context.Signal == PosixSignal.SIGQUIT;
            if (mustKill && _process is not null && !_isDisposed)
            {
                Kill(_process);
            }
        }
    }

    private async Task ReadAsync(StreamReader reader, bool isError)
    {
        var buffer = new char[4096];

        // The end of the output so far, if a secret may begin there.
        var held = "";
        while (true)
        {
            var count = await reader.ReadAsync(buffer).ConfigureAwait(false);
            if (count == 0)
            {
                // The Process class does not close a pipe that was read, and a probe opens two
                // pipes in each run.
                reader.Dispose();
                Pass(held);
                return;
            }

            var piece = new string(buffer, 0, count);
            _options.OnVerbatimOutput?.Invoke(piece, isError);
            var text = held + piece;

            // A full buffer may end inside a URL or a named value, and the rest comes at once.
            var lines = count == buffer.Length ? text.LastIndexOf('\n') + 1 : 0;
            var complete = Secrets.CountComplete(lines > 0 ? text[..lines] : text);
            held = text[complete..];
            Pass(text[..complete]);
        }

        void Pass(string text)
        {
            if (text is not "")
            {
                _options.OnOutput?.Invoke(Secrets.MaskOutput(text), isError);
            }
        }
    }
}
