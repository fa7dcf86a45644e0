namespace MesosMock.Simulation;

/// <summary>A program that the host starts for a task, an executor or a check.</summary>
/// <param name="File">The program's path, or a name that is looked up in the <c>PATH</c> of its
/// environment.</param>
/// <param name="Arguments">The program's arguments, with its own name first.</param>
/// <param name="Directory">The sandbox that the program starts in.</param>
/// <param name="Environment">The program's environment variables; if a name repeats, the later
/// value wins.</param>
internal sealed record ProgramLaunch(
    string File,
    IReadOnlyList<string> Arguments,
    string Directory,
    IReadOnlyList<KeyValuePair<string, string>> Environment);

/// <summary>A file that the host puts into a sandbox, as in <c>CommandInfo.URI</c>.</summary>
/// <param name="Uri">A path, or a URL of this computer.</param>
/// <param name="Name">The file's path in the sandbox; null for the last part of the URI.</param>
/// <param name="IsExecutable">Whether the file is made executable.</param>
/// <param name="IsExtracted">Whether the file is unpacked if it is an archive.</param>
internal sealed record FileFetch(string Uri, string? Name, bool IsExecutable, bool IsExtracted);

/// <summary>The target of a volume's symbolic link.</summary>
/// <param name="Path">The file or folder.</param>
/// <param name="IsOfHost">Whether the target belongs to the user, and is not created by the
/// agent.</param>
internal sealed record VolumeTarget(string Path, bool IsOfHost);

/// <summary>The target of a real task's check. Without a program and a URL the check connects to
/// the port.</summary>
/// <param name="Timeout">Real time until the check fails; zero for no limit.</param>
internal sealed record CheckTarget(TimeSpan Timeout)
{
    /// <summary>The program of a command check; null for others.</summary>
    public ProgramLaunch? Program { get; init; }

    /// <summary>The URL of an HTTP check; null for others.</summary>
    public string? Url { get; init; }

    public uint Port { get; init; }

    public bool IsIPv6 { get; init; }
}

internal enum ProcessSignal
{
    /// <summary>SIGTERM, then SIGCONT, for the process and all its descendants.</summary>
    Terminate,

    /// <summary>SIGTERM for the process alone.</summary>
    TerminateFirst,

    /// <summary>SIGKILL for the process and all its descendants. A process that has not started yet
    /// never does.</summary>
    Kill,

    /// <summary>SIGSTOP for the process and all its descendants.</summary>
    Pause,

    /// <summary>SIGCONT for the process and all its descendants.</summary>
    Resume,
}

/// <summary>Reads the status that <c>waitpid</c> gives.</summary>
internal static class WaitStatus
{
    public const int Killed = 9;

    /// <summary>The wait status is unknown, because something else has reaped the
    /// process.</summary>
    public const int Unknown = -1;

    private const int SignalMask = 0x7F;
    private const int CoreFlag = 0x80;
    private const int ExitCodeShift = 8;
    private const int ExitCodeMask = 0xFF;

    // What strsignal of the GNU C library calls the signals 1 to 31.
    private static readonly string[] Signals =
    [
        "Hangup", "Interrupt", "Quit", "Illegal instruction", "Trace/breakpoint trap", "Aborted",
        "Bus error", "Floating point exception", "Killed", "User defined signal 1",
        "Segmentation fault", "User defined signal 2", "Broken pipe", "Alarm clock", "Terminated",
        "Stack fault", "Child exited", "Continued", "Stopped (signal)", "Stopped",
        "Stopped (tty input)", "Stopped (tty output)", "Urgent I/O condition",
        "CPU time limit exceeded", "File size limit exceeded", "Virtual timer expired",
        "Profiling timer expired", "Window changed", "I/O possible", "Power failure",
        "Bad system call",
    ];

    public static int OfExitCode(int code) => code << ExitCodeShift;

    public static int OfSignal(int signal, bool hasDumpedCore) =>
        hasDumpedCore ? signal | CoreFlag : signal;

    /// <summary>The exit code; null if a signal ended the process.</summary>
    public static int? ExitCodeOf(int status) =>
        SignalOf(status) == 0 ? (status >> ExitCodeShift) & ExitCodeMask : null;

    /// <summary>Describes a process's wait status as Mesos does (src/common/status_utils.hpp,
    /// WSTRINGIFY).</summary>
    public static string Describe(int status)
    {
        if (status == Unknown)
        {
            return "ended with an unknown status";
        }

        if (ExitCodeOf(status) is { } code)
        {
            return $"exited with status {code}";
        }

        var signal = SignalOf(status);
        var name = Signals.ElementAtOrDefault(signal - 1) ?? $"{signal}";
        var coreDump = (status & CoreFlag) == 0 ? "" : " (core dumped)";
        return $"terminated with signal {name}{coreDump}";
    }

    private static int SignalOf(int status) => status & SignalMask;
}
