using System.Globalization;

namespace MesosMock.Server.Security;

/// <summary>The user namespace of this process; see user_namespaces(7).</summary>
internal static class UserNamespace
{
    // Linux include/linux/highuid.h: DEFAULT_OVERFLOWUID.
    private const string OverflowIdDefault = "65534";

    /// <summary>Whether an id stands for many users. Linux shows the overflow id for each user whom
    /// the namespace does not map.</summary>
    /// <exception cref="IOException">A file of <c>/proc</c> cannot be read now.</exception>
    public static bool IsAmbiguous(string userId)
    {
        var overflowId = Read("/proc/sys/kernel/overflowuid")?.Trim() ?? OverflowIdDefault;
        return userId == overflowId && !MapsAllUsers();
    }

    /// <summary>Without the map, the kernel has no user namespaces.</summary>
    private static bool MapsAllUsers() =>
        Read("/proc/self/uid_map") is not { } map || CountIds(map) == uint.MaxValue;

    /// <summary>Each line of a map ends with the length of its range.</summary>
    private static long CountIds(string map) => map
        .Split('\n', StringSplitOptions.RemoveEmptyEntries)
        .Sum(line => long.Parse(line.Split(' ')[^1], CultureInfo.InvariantCulture));

    private static string? Read(string path)
    {
        try
        {
            return File.ReadAllText(path);
        }
        catch (Exception error) when (error is FileNotFoundException or DirectoryNotFoundException
            or UnauthorizedAccessException)
        {
            // A sandbox may hide the file.
            return null;
        }
    }
}
