using System.Runtime.InteropServices;

namespace MesosMock.Scenarios.Processes;

/// <summary>.NET ignores SIGPIPE, and a shell makes a job in the background ignore SIGINT and
/// SIGQUIT. A child inherits an ignored signal, but gets the default for a handled one.</summary>
internal static partial class IgnoredSignals
{
    private const nint Ignore = 1; // SIG_IGN

    // Larger than struct sigaction, whose first word is the handler on Linux and macOS.
    private const int ActionWords = 32;

    // SIGINT, SIGQUIT and SIGPIPE. SIGHUP stays ignored, since nohup is meant for children, too.
    private static readonly int[] Signals = [2, 3, 13];

    /// <summary>Gives each ignored signal a handler that does nothing.</summary>
    public static void HideFromChildren()
    {
        // Managed code must not run in a signal handler, and getpid is safe there.
        var program = NativeLibrary.GetMainProgramHandle();
        if (OperatingSystem.IsWindows()
            || !NativeLibrary.TryGetExport(program, "getpid", out var emptyHandler))
        {
            return;
        }

        Span<nint> action = stackalloc nint[ActionWords];
        foreach (var signal in Signals)
        {
            if (ReadAction(signal, newAction: 0, action) == 0 && action[0] == Ignore)
            {
                SetHandler(signal, emptyHandler);
            }
        }
    }

    [LibraryImport("libc", EntryPoint = "sigaction")]
    private static partial int ReadAction(int signal, nint newAction, Span<nint> action);

    [LibraryImport("libc", EntryPoint = "signal")]
    private static partial nint SetHandler(int signal, nint handler);
}
