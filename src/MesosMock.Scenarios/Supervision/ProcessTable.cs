using System.ComponentModel;
using System.Diagnostics;
using System.Globalization;
using System.Runtime.InteropServices;

namespace MesosMock.Scenarios.Supervision;

/// <summary>Lists the running processes on Linux or macOS.</summary>
internal static partial class ProcessTable
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(1);

    /// <summary>Finds the descendants of a process, and the orphans in its session.</summary>
    /// <param name="root">The process; null if its ID may have been reused by now.</param>
    /// <param name="known">Descendants of an earlier search, which may be orphans by now.</param>
    /// <param name="hasProc">Whether <c>/proc</c> is available; otherwise <c>ps</c> is
    /// used.</param>
    public static ProcessIdentity[] FindDescendants(
        int? root, ProcessIdentity[] known, bool hasProc)
    {
        var rows = (hasProc ? ReadProc() : RunPs()).Where(row => row.Process.Id != root).ToList();
        if (rows is [])
        {
            // ps has failed, as at Ctrl-C. A stopped descendant must still get its next signal.
            return known;
        }

        var children = rows.ToLookup(row => row.Parent, row => row.Process);
        var found = rows.Where(row => row.IsBelow(root) || known.Contains(row.Process))
            .Select(row => row.Process)
            .ToList();
        var seen = found.ToHashSet();
        for (var i = 0; i < found.Count; i++)
        {
            found.AddRange(children[found[i].Id].Where(seen.Add));
        }

        return [.. found];
    }

    /// <summary>Whether a session has a process, on Linux. This reads no file of a process, so a
    /// probe can afford it after each run.</summary>
    public static bool HasSession(int session) => Directory.EnumerateFileSystemEntries("/proc")
        .Any(path => int.TryParse(Path.GetFileName(path.AsSpan()), out var id)
            && GetSession(id) == session);

    /// <summary>Waits for a process to end. On Linux that includes a zombie that no parent reaps,
    /// as in a container.</summary>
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

            await Task.WhenAny(exit, Task.Delay(PollInterval, cancellationToken));
        }

        await exit;
    }

    /// <returns>The fields after the name, which may have any character.</returns>
    public static string[] ReadStatus(string id, string root = "/proc")
    {
        try
        {
            var line = File.ReadAllText($"{root}/{id}/stat");
            return WordsOf(line[(line.LastIndexOf(')') + 1)..]);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            // The process has just ended, or belongs to another user.
            return [];
        }
    }

    [LibraryImport("libc", EntryPoint = "getsid")]
    private static partial int GetSession(int process);

    private static int NumberOf(string text) => int.Parse(text, CultureInfo.InvariantCulture);

    private static IEnumerable<Row> ReadProc()
    {
        const int StartField = 19; // proc_pid_stat(5)
        foreach (var folder in Directory.EnumerateDirectories("/proc"))
        {
            var id = Path.GetFileName(folder);
            var fields = char.IsAsciiDigit(id[0]) ? ReadStatus(id) : [];
            if (fields is [not "Z", var parent, _, var session, ..])
            {
                var process = new ProcessIdentity(NumberOf(id), fields[StartField]);
                yield return new Row(process, NumberOf(parent), NumberOf(session));
            }
        }
    }

    private static IEnumerable<Row> RunPs()
    {
        foreach (var line in OutputOf("ps -A -o pid= -o ppid= -o lstart=").Split('\n'))
        {
            if (WordsOf(line) is [var id, var parent, .. var start])
            {
                var process = new ProcessIdentity(NumberOf(id), string.Join(' ', start));
                yield return new Row(process, NumberOf(parent), Session: null);
            }
        }
    }

    private static string OutputOf(string command)
    {
        var start = new ProcessStartInfo("/bin/sh", ["-c", $"{command} 2>/dev/null"])
        {
            // .NET turns the terminal's echo on while a child shares any of its streams.
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        try
        {
            using var search = Process.Start(start)!; // a program that cannot be started throws
            using var output = search.StandardOutput;
            return output.ReadToEnd();
        }
        catch (Win32Exception)
        {
            // The program that lists processes could not start. The framework's first process still
            // gets its signal.
            return "";
        }
    }

    private static string[] WordsOf(string line) =>
        line.Split(' ', StringSplitOptions.RemoveEmptyEntries);

    private sealed record Row(ProcessIdentity Process, int Parent, int? Session)
    {
        public bool IsBelow(int? root) => root is not null && (Parent == root || Session == root);
    }
}

/// <summary>A process ID with the start time, since IDs are reused.</summary>
internal readonly record struct ProcessIdentity(int Id, string StartTime);
