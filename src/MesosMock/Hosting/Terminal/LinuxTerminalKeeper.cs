using System.Diagnostics;
using System.Runtime.InteropServices;
using System.Runtime.Versioning;
using System.Text;

namespace MesosMock.Hosting;

/// <summary>
/// Terminal functions that the UI library lacks on Linux: restores the settings after a signal,
/// supports suspension, and copes with a terminal that does not read.
/// </summary>
/// <remarks>The interface is named again, so that these methods replace its defaults.</remarks>
[SupportedOSPlatform("linux")]
internal sealed class LinuxTerminalKeeper : TerminalKeeper, ITerminalKeeper
{
    private const int OwnProcessGroup = 0;
    private const int FlushesMax = 5;

    private static readonly TimeSpan WriteTimeMax = TimeSpan.FromMilliseconds(300);
    private static readonly TimeSpan LeaveTimeMax = TimeSpan.FromMilliseconds(100);

    private readonly int _file;
    private readonly TerminalSettings? _settings;

    /// <summary>Opens the terminal and saves its settings.</summary>
    /// <param name="isGuarded">Whether a guard restores the terminal after SIGKILL.</param>
    public LinuxTerminalKeeper(bool isGuarded)
    {
        _file = NativeTerminal.Open(
            "/dev/tty",
            NativeTerminal.OpenReadWrite | NativeTerminal.OpenNoControl
                | NativeTerminal.OpenNonBlocking | NativeTerminal.OpenCloseOnExec);
        _settings = CanWrite ? TerminalSettings.Read(_file) : null;
        GuardedSettings = isGuarded ? _settings?.ToSttyText() : null;
    }

    public bool CanWrite => _file >= 0;

    public bool WaitForInput(TimeSpan timeout)
    {
        return NativeTerminal.Wait(
            _file, NativeTerminal.PollIn, (int)timeout.TotalMilliseconds) > 0;
    }

    public bool TryWrite(string text)
    {
        lock (StateLock)
        {
            if (!IsTaken || Access != TerminalAccess.Foreground)
            {
                return false;
            }

            return WriteAll(Encoding.UTF8.GetBytes(text), WriteTimeMax);
        }
    }

    public void Stop()
    {
        // SIGSTOP may stop another thread first. Without waiting for SIGCONT, this thread would
        // continue for a moment and take the terminal back from the shell.
        using var continued = new ManualResetEventSlim();
        using var registration =
            PosixSignalRegistration.Create(PosixSignal.SIGCONT, _ => continued.Set());
        _ = NativeTerminal.Kill(OwnProcessGroup, NativeTerminal.SignalStop);
        continued.Wait();
    }

    public void Abandon()
    {
        if (Access != TerminalAccess.Foreground)
        {
            return;
        }

        // Discards the UI library's further output and the unsent data, which would block restoring
        // the terminal's settings.
        using var nowhere = File.OpenHandle("/dev/null", FileMode.Open, FileAccess.Write);
        _ = NativeTerminal.Duplicate(
            (int)nowhere.DangerousGetHandle(), NativeTerminal.StandardOutput);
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
        lock (StateLock)
        {
            Release(areModesOff: false);
        }
    }

    protected override void Restore(bool areModesOff)
    {
        if (!areModesOff)
        {
            TurnModesOff();
        }

        // A shell that has taken the terminal has its own settings.
        if (Access == TerminalAccess.Foreground)
        {
            _settings?.Restore(_file);
        }
    }

    private void TurnModesOff()
    {
        var off = Encoding.ASCII.GetBytes(TerminalModes.AllOff);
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
            var canRetry = NativeTerminal.CanRetry(error);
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
