using System.Runtime.InteropServices;

namespace MesosMock.Hosting;

/// <summary>System calls for terminals. The constants for opening, flushing and stopping are those
/// of Linux.</summary>
internal static partial class NativeTerminal
{
    public const int StandardInput = 0;
    public const int StandardOutput = 1;
    public const int OpenReadWrite = 2;
    public const int OpenNoControl = 0x100;
    public const int OpenNonBlocking = 0x800;
    public const int OpenCloseOnExec = 0x80000;
    public const short PollIn = 1;
    public const short PollOut = 4;
    public const int SetNow = 0;
    public const int FlushOutput = 1;
    public const int Interrupted = 4;
    public const int SignalStop = 19;

    /// <summary>Enough bytes for the terminal settings of any system; Linux uses 60
    /// bytes.</summary>
    public const int SettingsBytes = 256;

    /// <summary>Whether an error is EINTR or EAGAIN, which is 35 on macOS and the BSDs.</summary>
    public static bool CanRetry(int error) =>
        error == Interrupted || error == (OperatingSystem.IsLinux() ? 11 : 35);

    [LibraryImport("libc", EntryPoint = "isatty")]
    [return: MarshalAs(UnmanagedType.Bool)]
    public static partial bool IsTerminal(int file);

    /// <returns>The process group; -1 if this is not the controlling terminal.</returns>
    [LibraryImport("libc", EntryPoint = "tcgetpgrp")]
    public static partial int GetForegroundGroup(int file);

    [LibraryImport("libc", EntryPoint = "getpgrp")]
    public static partial int GetOwnGroup();

    [LibraryImport("libc", EntryPoint = "dup")]
    public static partial int Duplicate(int file);

    [LibraryImport("libc", EntryPoint = "close")]
    public static partial int Close(int file);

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

    [LibraryImport("libc", EntryPoint = "signal")]
    public static partial nint SetSignalHandler(int signal, nint handler);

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
