using System.Diagnostics;
using System.Globalization;

namespace MesosMock.Scenarios.Processes;

/// <summary>Reads the processes of Linux or macOS.</summary>
internal static class ProcessTable
{
    private static readonly TimeSpan LookInterval = TimeSpan.FromSeconds(1);

    /// <param name="root">A process. After its end, only the members of its session are found.
    /// </param>
    /// <param name="hasProc">Whether <c>/proc</c> can tell; else <c>ps</c> does.</param>
    public static int[] FindDescendants(int root, bool hasProc)
    {
        var pairs = hasProc ? ReadProc(root) : RunPs();
        var children = pairs.ToLookup(pair => NumberOf(pair.Parent), pair => NumberOf(pair.Id));
        var found = children[root].ToList();
        for (var i = 0; i < found.Count; i++)
        {
            found.AddRange(children[found[i]].Where(child => child != root));
        }

        return [.. found];
    }

    /// <summary>On Linux it also ends if no parent reaps the process, as in a container.</summary>
    public static async Task WaitForEndAsync(Process process, CancellationToken cancellationToken)
    {
        var id = $"{process.Id}";
        var exit = process.WaitForExitAsync(cancellationToken);
        while (!exit.IsCompleted && OperatingSystem.IsLinux())
        {
            if (ReadStatus(id) is ["Z", ..])
            {
                return;
            }

            await Task.WhenAny(exit, Task.Delay(LookInterval, cancellationToken));
        }

        await exit;
    }

    private static int NumberOf(string text) => int.Parse(text, CultureInfo.InvariantCulture);

    /// <summary>Counts each member of the root's session as its child, which finds orphans.
    /// </summary>
    private static IEnumerable<(string Id, string Parent)> ReadProc(int root)
    {
        foreach (var folder in Directory.EnumerateDirectories("/proc"))
        {
            var id = Path.GetFileName(folder);
            if (char.IsAsciiDigit(id[0]) && ReadStatus(id) is [_, var parent, _, var session, ..])
            {
                var isMember = NumberOf(session) == root && id != session;
                yield return (id, isMember ? session : parent);
            }
        }
    }

    /// <returns>The fields after the name, which may have any character.</returns>
    private static string[] ReadStatus(string id)
    {
        try
        {
            var line = File.ReadAllText($"/proc/{id}/stat");
            return WordsOf(line[(line.LastIndexOf(')') + 1)..]);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            // It has just ended, or belongs to another user.
            return [];
        }
    }

    private static IEnumerable<(string Id, string Parent)> RunPs()
    {
        var start = new ProcessStartInfo("/bin/sh", ["-c", "ps -A -o pid= -o ppid="])
        {
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        using var search = Process.Start(start)!; // a program that cannot be started throws
        using var output = search.StandardOutput;
        while (output.ReadLine() is { } line)
        {
            if (WordsOf(line) is [var id, var parent])
            {
                yield return (id, parent);
            }
        }
    }

    private static string[] WordsOf(string line) =>
        line.Split(' ', StringSplitOptions.RemoveEmptyEntries);
}
