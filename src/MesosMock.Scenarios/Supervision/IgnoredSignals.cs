using System.Runtime.InteropServices;

namespace MesosMock.Scenarios.Supervision;

/// <summary>Keeps child processes from inheriting ignored signals: .NET ignores SIGPIPE, and a
/// background job SIGINT and SIGQUIT. For a handled signal a child gets the default.</summary>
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
        // Use getpid as the no-op handler: it is signal-safe, and managed code is not.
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
