using System.Runtime.InteropServices;

namespace MesosMock.Scenarios.Supervision;

/// <summary>Takes the system's report of each child that a signal has stopped.</summary>
/// <remarks>
/// macOS gives that report also to a caller that asks only for exits, until somebody takes it (XNU
/// bsd/kern/kern_exit.c, waitid_nocancel). .NET 10 never takes it: it asks again without end, and
/// holds the lock that each start of a process needs (dotnet/runtime #131944). Linux lacks that
/// fault, but runs this code too, so that every Unix has one way.
/// </remarks>
internal static partial class StoppedChildren
{
    private const int AnyChild = 0; // P_ALL
    private const int Interrupted = 4; // EINTR
    private const int ReportWords = 32; // larger than siginfo_t

    // The default stack would take 8 MB of an address space that may be limited.
    private const int StackBytes = 256 * 1024;

    // WSTOPPED. Without WEXITED, the exit codes are left for .NET.
    private static readonly int OnlyStopped = OperatingSystem.IsMacOS() ? 8 : 2;

    private static readonly AutoResetEvent NewChild = new(initialState: false);
    private static bool _hasThread;

    /// <summary>Takes the reports for as long as there is a child. Call it after each start of a
    /// process that may be stopped.</summary>
    public static void TakeReports()
    {
        if (OperatingSystem.IsWindows())
        {
            return;
        }

        NewChild.Set();
        var hadThread = Interlocked.Exchange(ref _hasThread, true);
        if (!hadThread)
        {
            // All threads of the pool may be waiting for .NET's lock.
            var thread = new Thread(Run, StackBytes) { Name = "stops", IsBackground = true };
            thread.UnsafeStart();
        }
    }

    private static void Run()
    {
        Span<long> report = stackalloc long[ReportWords];
        while (true)
        {
            var hasFailed = Wait(AnyChild, id: 0, report, OnlyStopped) != 0;
            if (hasFailed && Marshal.GetLastPInvokeError() != Interrupted)
            {
                // No child is left.
                NewChild.WaitOne();
            }
        }
    }

    [LibraryImport("libc", EntryPoint = "waitid", SetLastError = true)]
    private static partial int Wait(int kind, int id, Span<long> report, int options);
}
