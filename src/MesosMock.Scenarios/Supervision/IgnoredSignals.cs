using System.Diagnostics;
using System.Runtime.InteropServices;

namespace MesosMock.Scenarios.Supervision;

/// <summary>Keeps child processes from inheriting ignored signals: .NET ignores SIGPIPE, a
/// background job SIGINT and SIGQUIT, and a mock in a terminal SIGTTOU. For a handled signal a
/// child gets the default.</summary>
internal static partial class IgnoredSignals
{
    private const nint Ignore = 1; // SIG_IGN
    private const int SigTtou = 22;

    // Larger than struct sigaction, whose first word is the handler on Linux and macOS.
    private const int ActionWords = 32;

    // SIGINT, SIGQUIT and SIGPIPE. SIGHUP stays ignored, since nohup is meant for children, too.
    private static readonly int[] Signals = [2, 3, 13];

    private static readonly Lock StartLock = new();

    /// <summary>Starts a process that inherits none of these ignored signals.</summary>
    public static Process? StartWithout(ProcessStartInfo start)
    {
        // Use getpid as the no-op handler: it is signal-safe, and managed code is not.
        var program = NativeLibrary.GetMainProgramHandle();
        if (OperatingSystem.IsWindows()
            || !NativeLibrary.TryGetExport(program, "getpid", out var emptyHandler))
        {
            return Process.Start(start);
        }

        lock (StartLock)
        {
            foreach (var signal in Signals.Where(IsIgnored))
            {
                SetHandler(signal, emptyHandler);
            }

            if (!IsIgnored(SigTtou))
            {
                return Process.Start(start);
            }

            // This handler must not stay: in the background, a call that raises SIGTTOU succeeds
            // only if the signal is ignored, and would otherwise be repeated for ever.
            SetHandler(SigTtou, emptyHandler);
            try
            {
                return Process.Start(start);
            }
            finally
            {
                SetHandler(SigTtou, Ignore);
            }
        }
    }

    private static bool IsIgnored(int signal)
    {
        Span<nint> action = stackalloc nint[ActionWords];
        return ReadAction(signal, newAction: 0, action) == 0 && action[0] == Ignore;
    }

    [LibraryImport("libc", EntryPoint = "sigaction")]
    private static partial int ReadAction(int signal, nint newAction, Span<nint> action);

    [LibraryImport("libc", EntryPoint = "signal")]
    private static partial nint SetHandler(int signal, nint handler);
}
