using System.Globalization;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Text;

namespace MesosMock.Hosting;

/// <summary>
/// Checks the limit of <c>ulimit -v</c>. If it is too low, a new thread sooner or later cannot
/// start, and the runtime then waits forever instead of failing.
/// </summary>
internal static partial class AddressSpace
{
    /// <summary>The minimum address space limit, with which the program started in all trials.
    /// Threads reserve much more than they use.</summary>
    private const long MegabytesMin = 1500;

    // The address space needed per parallel mock: each has a thread with a stack of 8 MB, and the
    // .NET runtime takes half of the limit.
    private const long MegabytesPerJob = 24;
    private const long MegabytesWithoutJobs = 1000;

    // The address space needed per parallel mock on the shared .NET runtime, which takes 70 % of
    // the limit and aborts if it cannot load a library.
    private const long SharedMegabytesPerJob = 40;
    private const long SharedMegabytesWithoutJobs = 2600;

    // M_ARENA_MAX of mallopt(3).
    private const int ArenasOption = -8;
    private const int ArenasMax = 2;

    private const long BytesPerMegabyte = 1024 * 1024;

    /// <summary>The Linux file that lists this process's resource limits.</summary>
    public const string Limits = "/proc/self/limits";

    private const string Row = "Max address space";

    /// <summary>Why the address space limit keeps the mock from starting; null if it does not, or
    /// if there is no such limit.</summary>
    public static string? FindProblem(int jobs = 1) =>
        FindProblem(ReadLimits(), jobs, isNative: !RuntimeFeature.IsDynamicCodeSupported);

    /// <summary>Checks the address space limit in the given lines of
    /// <c>/proc/self/limits</c>.</summary>
    public static string? FindProblem(
        IEnumerable<string> limits, int jobs = 1, bool isNative = true)
    {
        if (!long.TryParse(SoftLimit(limits, Row), CultureInfo.InvariantCulture, out var bytes))
        {
            return null;
        }

        var megabytes = bytes / BytesPerMegabyte;
        var needed = isNative
            ? Math.Max(MegabytesMin, MegabytesWithoutJobs + (jobs * MegabytesPerJob))
            : SharedMegabytesWithoutJobs + (jobs * SharedMegabytesPerJob);
        if (megabytes >= needed)
        {
            return null;
        }

        return $"the address space is limited to {megabytes} MB (ulimit -v), and the program "
            + $"needs {needed} MB; raise that limit, or limit memory by a container";
    }

    /// <summary>Under an address space limit, keeps glibc from reserving 64 MB for each new
    /// thread.</summary>
    public static void LimitMallocArenas()
    {
        if (SoftLimit(ReadLimits(), Row) is null or "unlimited")
        {
            return;
        }

        try
        {
            SetAllocatorOption(ArenasOption, ArenasMax);
        }
        catch (EntryPointNotFoundException)
        {
            // musl has no mallopt, and reserves no malloc arenas.
        }
    }

    /// <summary>Writes a line without <c>Console</c>, which needs address space for a
    /// thread.</summary>
    public static void WriteError(string line)
    {
        const int StandardError = 2;
        var bytes = Encoding.UTF8.GetBytes(line + '\n');
        Write(StandardError, bytes, bytes.Length);
    }

    /// <summary>The soft limit in a row of <c>/proc/self/limits</c>, such as <c>Max open files
    /// 1024  524288</c>.</summary>
    public static string? SoftLimit(IEnumerable<string> limits, string row)
    {
        var line = limits.FirstOrDefault(limit => limit.StartsWith(row, StringComparison.Ordinal));
        if (line is null)
        {
            return null;
        }

        var values = line[row.Length..].Split(' ', StringSplitOptions.RemoveEmptyEntries);
        return values.FirstOrDefault();
    }

    private static string[] ReadLimits() => File.Exists(Limits) ? File.ReadAllLines(Limits) : [];

    [LibraryImport("libc", EntryPoint = "write")]
    private static partial void Write(int descriptor, byte[] bytes, nint count);

    [LibraryImport("libc", EntryPoint = "mallopt")]
    private static partial void SetAllocatorOption(int option, int value);
}
