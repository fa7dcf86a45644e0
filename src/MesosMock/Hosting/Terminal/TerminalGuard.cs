using System.ComponentModel;
using System.Diagnostics;
using System.Globalization;
using System.Runtime.InteropServices;
using System.Runtime.Versioning;
using System.Text;

namespace MesosMock.Hosting;

/// <summary>
/// A shell in the background that restores the terminal if this process is killed, for example by
/// SIGKILL. It waits for the end of a pipe that closes with this process.
/// </summary>
internal sealed class TerminalGuard : IDisposable
{
    // The shell script that restores the terminal if the mock dies. It ignores signals that end or
    // stop the whole job, and exits on a line of input. If the input ends without one, it prints
    // the escapes in $1 and restores the settings in $2.
    private const string Script =
        "trap '' HUP INT QUIT TERM TSTP TTIN TTOU; read -r word && exit 0; "
        + "printf '%b' \"$1\" >/dev/tty; stty \"$2\" </dev/tty || stty sane </dev/tty";

    private readonly Process _shell;

    private TerminalGuard(Process shell) => _shell = shell;

    /// <summary>Starts the shell that restores the terminal if this process is killed.</summary>
    /// <param name="settings">The settings to restore.</param>
    /// <returns>The guard; null if there is no shell.</returns>
    public static TerminalGuard? Start(TerminalSettings settings)
    {
        var start = new ProcessStartInfo("/bin/sh")
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            ArgumentList =
            {
                "-c", Script, "mesosmock-guard",
                TerminalModes.Off.Replace("\u001b", "\\033"), settings.ToSttyText(),
            },
        };
        try
        {
            return Process.Start(start) is { } shell ? new TerminalGuard(shell) : null;
        }
        catch (Win32Exception)
        {
            // The console works without the shell that restores the terminal; only SIGKILL then
            // leaves the terminal in a bad state.
            return null;
        }
    }

    /// <summary>Ends the guard shell without making it restore the terminal.</summary>
    public void Dispose()
    {
        try
        {
            _shell.StandardInput.Write("ok\n");
            _shell.StandardInput.Dispose();
        }
        catch (IOException)
        {
            // The shell that guards the terminal has already exited.
        }

        _shell.Dispose();
    }
}

/// <summary>
/// Terminal functions that the UI library lacks on Linux: restores the settings after a signal,
/// supports suspension, and copes with a terminal that does not read.
/// </summary>
[SupportedOSPlatform("linux")]
internal sealed class TerminalKeeper : ITerminalKeeper
{
    private const int StandardOutput = 1;
    private const int OwnProcessGroup = 0;
    private const int FlushesMax = 5;

    private static readonly TimeSpan WriteTimeMax = TimeSpan.FromMilliseconds(300);
    private static readonly TimeSpan LeaveTimeMax = TimeSpan.FromMilliseconds(100);

    private readonly Lock _lock = new();
    private readonly bool _isGuarded;
    private readonly int _file;
    private readonly TerminalSettings? _settings;
    private TerminalGuard? _guard;
    private bool _isTaken;

    /// <summary>Opens the terminal and saves its settings.</summary>
    /// <param name="isGuarded">Whether a guard restores the terminal after SIGKILL.</param>
    public TerminalKeeper(bool isGuarded)
    {
        _isGuarded = isGuarded;
        _file = NativeTerminal.Open(
            "/dev/tty",
            NativeTerminal.OpenReadWrite | NativeTerminal.OpenNoControl
                | NativeTerminal.OpenNonBlocking | NativeTerminal.OpenCloseOnExec);
        _settings = CanWrite ? TerminalSettings.Read(_file) : null;
        AppDomain.CurrentDomain.ProcessExit += OnExit;
        AppDomain.CurrentDomain.UnhandledException += OnExit;
    }

    public bool CanWrite => _file >= 0;

    public void Take()
    {
        lock (_lock)
        {
            _isTaken = true;
        }
    }

    public bool WaitForInput(TimeSpan timeout)
    {
        return NativeTerminal.Wait(
            _file, NativeTerminal.PollIn, (int)timeout.TotalMilliseconds) > 0;
    }

    public bool TryWrite(string text)
    {
        lock (_lock)
        {
            if (!_isTaken)
            {
                return false;
            }

            return WriteAll(Encoding.UTF8.GetBytes(text), WriteTimeMax);
        }
    }

    public void Guard()
    {
        lock (_lock)
        {
            if (_isGuarded && _settings is not null && _isTaken)
            {
                _guard ??= TerminalGuard.Start(_settings);
            }
        }
    }

    public void GiveBack()
    {
        lock (_lock)
        {
            if (_isTaken)
            {
                Restore();
            }
        }
    }

    public void Stop()
    {
        // SIGSTOP may stop another thread first. Without waiting for SIGCONT, this thread would
        // continue for a moment and take the terminal back from the shell.
        using var continued = new ManualResetEventSlim();
        using var registration = PosixSignalRegistration.Create(PosixSignal.SIGCONT, context =>
        {
            // On SIGCONT the .NET runtime would restore the terminal settings from its start.
            context.Cancel = true;
            continued.Set();
        });
        _ = NativeTerminal.Kill(OwnProcessGroup, NativeTerminal.SignalStop);
        continued.Wait();
    }

    public void Abandon()
    {
        // Discards the UI library's further output and the unsent data, which would block restoring
        // the terminal's settings.
        using var nowhere = File.OpenHandle("/dev/null", FileMode.Open, FileAccess.Write);
        _ = NativeTerminal.Duplicate((int)nowhere.DangerousGetHandle(), StandardOutput);
        for (var i = 0; i < FlushesMax; i++)
        {
            // A thread may be blocked in a terminal write while it holds the lock. A flush frees
            // buffer space, but the thread wakes only when the terminal's settings are set again.
            _ = NativeTerminal.Flush(_file, NativeTerminal.FlushOutput);
            _settings?.Restore(_file);
            Thread.Yield();
        }

        // The thread that was blocked may have given the terminal back between two flushes. The
        // later flush has then discarded its escape sequences, so they are written in any case.
        lock (_lock)
        {
            Restore();
        }
    }

    public void Dispose()
    {
        AppDomain.CurrentDomain.ProcessExit -= OnExit;
        AppDomain.CurrentDomain.UnhandledException -= OnExit;
        OnExit(sender: null, EventArgs.Empty);
    }

    private void OnExit(object? sender, EventArgs arguments)
    {
        GiveBack();
        Interlocked.Exchange(ref _guard, null)?.Dispose();
    }

    private void Restore()
    {
        _isTaken = false;
        TurnModesOff();
        _settings?.Restore(_file);
    }

    private void TurnModesOff()
    {
        var off = Encoding.ASCII.GetBytes(TerminalModes.Off);
        if (!WriteAll(off, LeaveTimeMax))
        {
            // The terminal is not reading its output. Unsent data would block the change of its
            // settings.
            _ = NativeTerminal.Flush(_file, NativeTerminal.FlushOutput);
            WriteAll(off, LeaveTimeMax);
        }
    }

    private bool WriteAll(ReadOnlySpan<byte> bytes, TimeSpan timeMax)
    {
        var start = Stopwatch.GetTimestamp();
        while (bytes.Length > 0)
        {
            var count = NativeTerminal.Write(
                _file, in MemoryMarshal.GetReference(bytes), bytes.Length);
            if (count > 0)
            {
                bytes = bytes[(int)count..];
                continue;
            }

            var error = Marshal.GetLastPInvokeError();
            var canRetry = error is NativeTerminal.Interrupted or NativeTerminal.TryAgain;
            var left = timeMax - Stopwatch.GetElapsedTime(start);
            if (!canRetry || left <= TimeSpan.Zero)
            {
                return false;
            }

            var millisecondsRoundedUp = (int)left.TotalMilliseconds + 1;
            NativeTerminal.Wait(_file, NativeTerminal.PollOut, millisecondsRoundedUp);
        }

        return true;
    }
}

/// <summary>Escape sequences that reset the terminal when the console closes.</summary>
internal static class TerminalModes
{
    /// <summary>
    /// Turns off everything that a console may have turned on: synchronized frames, bracketed
    /// paste, mouse, keyboard modes, colours, alternate screen, and application cursor keys.
    /// </summary>
    public const string Off =
        "\u001b[?2026l\u001b[?2004l\u001b[?1006l\u001b[?1015l\u001b[?1003l\u001b[?1002l\u001b[<u"
        + "\u001b[?7h\u001b[0m"
        + "\u001b[?25h\u001b[?1049l\u001b[?1l\u001b>";
}

/// <summary>The saved settings of a terminal.</summary>
internal sealed class TerminalSettings
{
    // The layout of struct termios: four flag words, the line discipline, the control characters.
    private const int FlagBytes = 4 * sizeof(uint);
    private const int ControlCharacters = 32;
    private const int ControlCharactersStart = 17;

    private readonly byte[] _termios = new byte[NativeTerminal.SettingsBytes];

    private TerminalSettings()
    {
    }

    /// <summary>Reads the terminal's settings.</summary>
    /// <returns>The settings; null if the file is not a terminal.</returns>
    public static TerminalSettings? Read(int file)
    {
        var settings = new TerminalSettings();
        return NativeTerminal.GetSettings(file, settings._termios) == 0 ? settings : null;
    }

    /// <summary>Restores the terminal's saved settings.</summary>
    public void Restore(int file) =>
        _ = NativeTerminal.SetSettings(file, NativeTerminal.SetNow, _termios);

    /// <summary>The settings in the format of <c>stty -g</c> on Linux.</summary>
    public string ToSttyText()
    {
        var flags = MemoryMarshal.Cast<byte, uint>(_termios.AsSpan(0, FlagBytes));
        var text = new StringBuilder();
        foreach (var flag in flags)
        {
            text.Append(CultureInfo.InvariantCulture, $"{flag:x}:");
        }

        foreach (var character in _termios.AsSpan(ControlCharactersStart, ControlCharacters))
        {
            text.Append(CultureInfo.InvariantCulture, $"{character:x}:");
        }

        return text.ToString().TrimEnd(':');
    }
}

/// <summary>System calls for terminals, with the constants of Linux.</summary>
internal static partial class NativeTerminal
{
    public const int OpenReadWrite = 2;
    public const int OpenNoControl = 0x100;
    public const int OpenNonBlocking = 0x800;
    public const int OpenCloseOnExec = 0x80000;
    public const short PollIn = 1;
    public const short PollOut = 4;
    public const int SetNow = 0;
    public const int FlushOutput = 1;
    public const int Interrupted = 4;
    public const int TryAgain = 11;
    public const int SignalStop = 19;

    /// <summary>Enough bytes for the terminal settings of any system; Linux uses 60
    /// bytes.</summary>
    public const int SettingsBytes = 256;

    [LibraryImport("libc", EntryPoint = "open", SetLastError = true,
        StringMarshalling = StringMarshalling.Utf8)]
    public static partial int Open(string path, int flags);

    [LibraryImport("libc", EntryPoint = "dup2")]
    public static partial int Duplicate(int from, int to);

    [LibraryImport("libc", EntryPoint = "write", SetLastError = true)]
    public static partial nint Write(int file, ref readonly byte buffer, nint length);

    [LibraryImport("libc", EntryPoint = "tcgetattr", SetLastError = true)]
    public static partial int GetSettings(int file, Span<byte> settings);

    [LibraryImport("libc", EntryPoint = "tcsetattr", SetLastError = true)]
    public static partial int SetSettings(int file, int when, Span<byte> settings);

    [LibraryImport("libc", EntryPoint = "tcflush")]
    public static partial int Flush(int file, int queue);

    [LibraryImport("libc", EntryPoint = "kill", SetLastError = true)]
    public static partial int Kill(int process, int signal);

    /// <summary>Waits until a file can be read or written.</summary>
    /// <returns>Above 0 if the file is ready; 0 after the timeout; -1 for an error.</returns>
    public static int Wait(int file, short wanted, int milliseconds)
    {
        Span<PollEntry> entry = [new() { File = file, Wanted = wanted }];
        return Poll(entry, count: 1, milliseconds);
    }

    [LibraryImport("libc", EntryPoint = "poll", SetLastError = true)]
    private static partial int Poll(Span<PollEntry> entries, nuint count, int milliseconds);

    /// <summary>Input and output of <c>poll</c>.</summary>
    [StructLayout(LayoutKind.Sequential)]
    private struct PollEntry
    {
        public int File;
        public short Wanted;
        public short Found;
    }
}
