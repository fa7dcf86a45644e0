using System.Diagnostics;
using System.Globalization;
using System.Text;

namespace MesosMock.Server.Processes;

/// <summary>One process at one moment.</summary>
/// <param name="Id">The process id.</param>
/// <param name="Parent">The id of its parent.</param>
/// <param name="Session">The id of its session; 0 without <c>/proc</c>.</param>
/// <param name="Start">Tells it from a later process with its id. From <c>/proc</c>, it is the
/// start time in ticks.</param>
internal sealed record ProcessEntry(int Id, int Parent, int Session, long Start)
{
    public bool IsZombie { get; init; }

    /// <summary>Whether a signal or a debugger has stopped it.</summary>
    public bool IsStopped { get; init; }
}

/// <summary>The living processes at one moment, on Linux or macOS.</summary>
internal sealed class ProcessTable
{
    private const string Proc = "/proc";

    // The fields of /proc/ID/stat, counted from the end of the program's name; see proc(5).
    private const int StateField = 1;
    private const int ParentField = 2;
    private const int SessionField = 4;
    private const int ThreadCountField = 18;
    private const int StartTimeField = 20;

    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(1);

    private ILookup<string, ProcessEntry>? _byVariable;

    /// <param name="usesProc">False to ask <c>ps</c>, as on macOS.</param>
    public ProcessTable(bool usesProc = true)
    {
        ById = (usesProc ? ReadProc() : RunPs()).Where(entry => !entry.IsZombie)
            .DistinctBy(entry => entry.Id)
            .ToDictionary(entry => entry.Id);
        ByParent = ById.Values.ToLookup(entry => entry.Parent);
        BySession = ById.Values.ToLookup(entry => entry.Session);
    }

    /// <summary>Empty if the table cannot be read now.</summary>
    public IReadOnlyDictionary<int, ProcessEntry> ById { get; }

    public ILookup<int, ProcessEntry> ByParent { get; }

    public ILookup<int, ProcessEntry> BySession { get; }

    /// <param name="id">The process.</param>
    /// <param name="root">The folder with the kernel's files of processes.</param>
    /// <returns>Null if the process is gone, or there is no such folder.</returns>
    public static ProcessEntry? Read(int id, string root = Proc)
    {
        var line = ReadFile($"{root}/{id}/stat");
        var nameEnd = line.LastIndexOf(')') + 1;
        var fields = line[nameEnd..].Split(' ');
        if (fields.Length <= StartTimeField)
        {
            return null;
        }

        // A process whose first thread has ended looks like a zombie while others run.
        var hasOtherThreads = fields[ThreadCountField] is not ("0" or "1");
        var start = long.Parse(fields[StartTimeField], CultureInfo.InvariantCulture);
        return new(id, NumberOf(fields[ParentField]), NumberOf(fields[SessionField]), start)
        {
            IsZombie = fields[StateField] == "Z" && !hasOtherThreads,
            IsStopped = fields[StateField] is "T" or "t",
        };
    }

    /// <summary>Whether a session has a process, on Linux. This reads no file of a process, so a
    /// probe can afford it after each run.</summary>
    public static bool HasSession(int session) =>
        ListIds().Exists(id => Posix.GetSession(id) == session);

    /// <summary>Waits for a process to end. On Linux that includes a zombie that no parent reaps,
    /// as in a container.</summary>
    public static async Task WaitForEndAsync(Process process, CancellationToken cancellationToken)
    {
        var exit = process.WaitForExitAsync(cancellationToken);
        while (!exit.IsCompleted && OperatingSystem.IsLinux())
        {
            if (Read(process.Id) is { IsZombie: true })
            {
                return;
            }

            await Task.WhenAny(exit, Task.Delay(PollInterval, cancellationToken))
                .ConfigureAwait(false);
        }

        await exit.ConfigureAwait(false);
    }

    /// <summary>Finds the processes with a variable, such as <c>NAME=VALUE</c>, on Linux. It leaves
    /// out what is older than the mock, and the sessions of the mock's own children.</summary>
    public IEnumerable<ProcessEntry> FindStrays(string variable)
    {
        _byVariable ??= ReadVariablesOfStrays();
        return _byVariable[variable];
    }

    private static List<int> ListIds()
    {
        try
        {
            return
            [
                .. Directory.EnumerateFileSystemEntries(Proc)
                    .Select(path => int.TryParse(Path.GetFileName(path), out var id) ? id : 0)
                    .Where(id => id > 0),
            ];
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            // No file can be opened now. A family's group still gets its signals, and the guard
            // finds the other members when the mock ends.
            return [];
        }
    }

    private static IEnumerable<ProcessEntry> ReadProc() =>
        ListIds().Select(id => Read(id)).OfType<ProcessEntry>();

    private static IEnumerable<ProcessEntry> RunPs()
    {
        foreach (var line in OutputOf("ps -A -o pid= -o ppid= -o lstart=").Split('\n'))
        {
            var words = line.Split(' ', StringSplitOptions.RemoveEmptyEntries);
            if (words is [var id, var parent, .. var date])
            {
                // The date's form depends on the locale, and it is only compared.
                var start = string.Join(' ', date).GetHashCode(StringComparison.Ordinal);
                yield return new(NumberOf(id), NumberOf(parent), Session: 0, start);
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
            // The shell could not start. A family's leader still gets its signal.
            return "";
        }
    }

    private static string ReadFile(string path)
    {
        try
        {
            return Encoding.Latin1.GetString(File.ReadAllBytes(path));
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            // The process has ended, or it belongs to another user.
            return "";
        }
    }

    private static int NumberOf(string text) => int.Parse(text, CultureInfo.InvariantCulture);

    private ILookup<string, ProcessEntry> ReadVariablesOfStrays()
    {
        var ownStart = ById.GetValueOrDefault(Environment.ProcessId)?.Start ?? 0;

        // Process 1 adopts all daemons, so its children are not only those that it has started.
        var started = Environment.ProcessId == 1 ? [] : ByParent[Environment.ProcessId];
        var ownSessions = started.Select(child => child.Id).ToHashSet();
        var pairs =
            from entry in ById.Values
            where entry.Start >= ownStart && !ownSessions.Contains(entry.Session)
            from variable in ReadFile($"{Proc}/{entry.Id}/environ").Split('\0')
            select (variable, entry);
        return pairs.ToLookup(pair => pair.variable, pair => pair.entry);
    }
}
