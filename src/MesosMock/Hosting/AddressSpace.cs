using System.Globalization;

namespace MesosMock.Hosting;

/// <summary>
/// Checks the limit of <c>ulimit -v</c>. If it is too low, a new thread sooner or later cannot
/// start, and the runtime then waits forever instead of failing.
/// </summary>
internal static class AddressSpace
{
    /// <summary>With this limit the program started in all trials. Threads reserve much more than
    /// they use.</summary>
    private const long MegabytesMin = 1500;

    private const long BytesPerMegabyte = 1024 * 1024;

    /// <summary>The limits of this process on Linux.</summary>
    public const string Limits = "/proc/self/limits";

    private const string Row = "Max address space";

    /// <summary>Why no run can start; null if one can, or if there is no such limit.</summary>
    public static string? FindProblem() =>
        File.Exists(Limits) ? FindProblem(File.ReadAllLines(Limits)) : null;

    /// <summary>The same for the lines of <c>/proc/self/limits</c>.</summary>
    public static string? FindProblem(IEnumerable<string> limits)
    {
        if (!long.TryParse(SoftLimit(limits, Row), CultureInfo.InvariantCulture, out var bytes))
        {
            return null;
        }

        var megabytes = bytes / BytesPerMegabyte;
        if (megabytes >= MegabytesMin)
        {
            return null;
        }

        return $"the address space is limited to {megabytes} MB (ulimit -v), and the program "
            + $"needs {MegabytesMin} MB; raise that limit, or limit memory by a container";
    }

    /// <summary>The first number of a row such as <c>Max open files  1024  524288</c>.</summary>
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
}
