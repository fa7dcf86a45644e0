using System.Diagnostics;
using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;

namespace MesosMock.Scenarios.Supervision;

/// <summary>A job object of Windows. Its processes are killed when this handle is closed, which
/// the system also does when our own process is killed.</summary>
internal sealed partial class JobObject() : SafeHandleZeroOrMinusOneIsInvalid(ownsHandle: true)
{
    // winnt.h: JobObjectExtendedLimitInformation and JOB_OBJECT_LIMIT_KILL_ON_JOB_CLOSE.
    private const int ExtendedLimits = 9;
    private const uint KillOnClose = 0x2000;

    // winnt.h: JOBOBJECT_EXTENDED_LIMIT_INFORMATION, and its BasicLimitInformation.LimitFlags.
    private const int FlagsOffset = 16;
    private static readonly int LimitsBytes = Environment.Is64BitProcess ? 144 : 112;

    /// <summary>Puts a process, and all processes that it starts from now on, into a new Windows
    /// job object.</summary>
    /// <returns>Null on other systems, and if Windows refuses, as it does after an exit.</returns>
    public static JobObject? Enclose(Process process)
    {
        if (!OperatingSystem.IsWindows())
        {
            return null;
        }

        var limits = new byte[LimitsBytes];
        MemoryMarshal.Write(limits.AsSpan(FlagsOffset), KillOnClose);
        var job = CreateJobObjectW(attributes: 0, name: 0);
        if (SetInformationJobObject(job, ExtendedLimits, limits, limits.Length)
            && AssignProcessToJobObject(job, process.SafeHandle))
        {
            return job;
        }

        job.Dispose();
        return null;
    }

    protected override bool ReleaseHandle() => CloseHandle(handle);

    [LibraryImport("kernel32.dll")]
    private static partial JobObject CreateJobObjectW(nint attributes, nint name);

    [LibraryImport("kernel32.dll")]
    [return: MarshalAs(UnmanagedType.Bool)]
    private static partial bool SetInformationJobObject(
        JobObject job, int kind, ReadOnlySpan<byte> information, int length);

    [LibraryImport("kernel32.dll")]
    [return: MarshalAs(UnmanagedType.Bool)]
    private static partial bool AssignProcessToJobObject(JobObject job, SafeProcessHandle process);

    [LibraryImport("kernel32.dll")]
    [return: MarshalAs(UnmanagedType.Bool)]
    private static partial bool CloseHandle(nint job);
}
