using System.Collections.Concurrent;
using System.Globalization;
using System.Text;
using Microsoft.Win32.SafeHandles;

namespace MesosMock.Server.Processes;

/// <summary>
/// Starts programs, and signals them with all that they have started. A process belongs to a
/// program if it is in its session, has its mark in the environment, or has such a parent. So a
/// daemon is found, too, and so is a process with an empty environment.
/// </summary>
internal sealed class ProcessTrees : IAsyncDisposable
{
    private const string MarkName = "MESOSMOCK_PROCESS";

    // A program that forks faster than it is killed is left to the guard.
    private const int KillRoundsMax = 100;

    private readonly string _mark = $"{MarkName}={Guid.NewGuid():N}-";
    private readonly ConcurrentDictionary<int, Tree> _bySession = new();
    private readonly IReadOnlyList<KeyValuePair<string, string>> _environment;
    private readonly ProcessGuard _guard;
    private readonly long _ownStart = ProcessEntry.Read(Environment.ProcessId)?.Start ?? 0;
    private readonly Lock _ordering = new();

    // The signals that wait for the next look at /proc, in order. One look serves all of them, so
    // the list holds only what the loop asks for during one look.
    private List<(Tree Tree, int Signal, bool IsForAll)> _orders = [];
    private Task _sending = Task.CompletedTask;
    private long _lastNumber;

    /// <param name="environment">Variables for all programs.</param>
    /// <param name="deleted">The directory to delete in the end; null for none.</param>
    /// <exception cref="Win32Exception">There is no shell.</exception>
    public ProcessTrees(IEnumerable<KeyValuePair<string, string>> environment, string? deleted)
    {
        _environment = [new("PATH", SearchPath), .. environment];
        _guard = new(_mark, deleted);
    }

    /// <summary>The only variable that programs inherit, so that they find what the user does.
    /// </summary>
    public static string SearchPath => Environment.GetEnvironmentVariable("PATH")
        ?? "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

    /// <summary>Starts a program.</summary>
    /// <param name="program">The program.</param>
    /// <param name="output">Its standard output; null for none.</param>
    /// <param name="errors">Its standard error; null for none.</param>
    /// <exception cref="Win32Exception">It cannot be executed.</exception>
    public Tree Start(ProgramLaunch program, SafePipeHandle? output, SafePipeHandle? errors)
    {
        var mark = $"{_mark}{Interlocked.Increment(ref _lastNumber)}";
        var variables = new OrderedDictionary<string, string>();
        foreach (var (name, value) in _environment.Concat(program.Environment))
        {
            variables[name] = value;
        }

        variables[MarkName] = mark[(MarkName.Length + 1)..];
        var file = Find(program.File, variables["PATH"], program.Directory);
        var complete = program with { File = file, Environment = [.. variables] };
        var tree = new Tree(Posix.Spawn(complete, null, output, errors), mark);
        _bySession[tree.Id] = tree;
        if (!_guard.TryAdd(tree.Id))
        {
            // Without the guard it might outlive the mock.
            Signal(tree, Posix.SignalKill);
        }

        return tree;
    }

    /// <summary>Sends a signal soon, after those that were asked for before.</summary>
    /// <param name="tree">A program; nothing happens if it has ended.</param>
    /// <param name="signal">The signal's number.</param>
    /// <param name="isForAll">Whether the processes that it has started get it, too.</param>
    public void Signal(Tree tree, int signal, bool isForAll = true)
    {
        lock (_ordering)
        {
            _orders.Add((tree, signal, isForAll));
            if (_orders.Count == 1)
            {
                _sending = SendAsync(_sending);
            }
        }
    }

    /// <summary>Waits until a program has exited, and kills what it has left behind.</summary>
    /// <param name="tree">The program.</param>
    /// <param name="kill">Kills it.</param>
    /// <returns>Its wait status.</returns>
    public async Task<int> WaitAsync(Tree tree, CancellationToken kill)
    {
        try
        {
            using var killer = kill.Register(() => Signal(tree, Posix.SignalKill));
            await Posix.WaitAsync(tree.Id).ConfigureAwait(false);
        }
        catch (TaskSchedulerException)
        {
            // Tasks have used up the threads of this user. The program is killed below.
        }

        Task killing;
        lock (_ordering)
        {
            Signal(tree, Posix.SignalKill);
            killing = _sending;
        }

        await killing.ConfigureAwait(false);
        _guard.Remove(tree.Id);
        lock (tree.Reaping)
        {
            _bySession.TryRemove(tree.Id, out _);
            return Posix.Reap(tree.Id) ?? WaitStatus.Killed;
        }
    }

    /// <summary>Call it when all programs were waited for.</summary>
    public ValueTask DisposeAsync() => _guard.DisposeAsync();

    /// <summary>Looks for a file as <c>execvp</c> does.</summary>
    private static string Find(string file, string searchPath, string directory) =>
        file.Contains('/')
            ? file
            : searchPath.Split(':').Select(folder => Path.Combine(directory, folder, file))
                .FirstOrDefault(File.Exists) ?? throw new Win32Exception(2);

    private async Task SendAsync(Task before)
    {
        await before.ConfigureAwait(ConfigureAwaitOptions.ForceYielding);
        List<(Tree Tree, int Signal, bool IsForAll)> orders;
        lock (_ordering)
        {
            (orders, _orders) = (_orders, []);
        }

        // A process may fork between the look and its SIGKILL, so look again until nothing is new.
        var killed = new HashSet<int>();
        for (var round = 0; round < KillRoundsMax && orders.Count > 0; round++)
        {
            var members = FindMembers();
            orders.RemoveAll(order => !Send(order, members[order.Tree], killed));
        }
    }

    /// <returns>Whether the order has killed a process, and so has to be repeated.</returns>
    private bool Send(
        (Tree Tree, int Signal, bool IsForAll) order, IEnumerable<int> members, HashSet<int> killed)
    {
        var (tree, signal, isForAll) = order;
        lock (tree.Reaping)
        {
            if (_bySession.GetValueOrDefault(tree.Id) != tree)
            {
                return false;
            }

            // The first process gets it first: a shell must not see its child end, and exit itself.
            int[] ids = [.. (isForAll ? members : []).Prepend(tree.Id).Except(killed)];
            Array.ForEach(ids, id => Posix.Signal(id, signal));
            killed.UnionWith(signal == Posix.SignalKill ? ids : []);
            return signal == Posix.SignalKill && ids.Intersect(members).Any();
        }
    }

    private ILookup<Tree?, int> FindMembers()
    {
        var entries = ProcessEntry.ReadAll()
            .Where(entry => entry.Start >= _ownStart && !entry.IsZombie)
            .ToDictionary(entry => entry.Id);
        var byMark = _bySession.Values.ToDictionary(tree => tree.Mark);
        var owners = new Dictionary<int, Tree?>();
        return entries.Keys.ToLookup(OwnerOf);

        Tree? OwnerOf(int id)
        {
            if (owners.TryAdd(id, null) && entries.TryGetValue(id, out var entry))
            {
                owners[id] = _bySession.GetValueOrDefault(entry.Session)
                    ?? OwnerOf(entry.Parent)
                    ?? byMark.GetValueOrDefault(entry.FindVariable(_mark) ?? "");
            }

            return owners[id];
        }
    }

    /// <summary>A program that was started.</summary>
    /// <param name="id">The id of its first process, and of its session.</param>
    /// <param name="mark">Its variable, with the name.</param>
    internal sealed class Tree(int id, string mark)
    {
        public int Id => id;

        public string Mark => mark;

        /// <summary>Keeps a signal from a new process that gets the id after the reaping.</summary>
        public Lock Reaping { get; } = new();
    }
}

/// <summary>What <c>/proc</c> says of a process; see proc(5).</summary>
internal sealed record ProcessEntry(int Id, int Parent, int Session, long Start, bool IsZombie)
{
    public static List<ProcessEntry> ReadAll()
    {
        try
        {
            return
            [
                .. Directory.EnumerateDirectories("/proc")
                    .Select(Path.GetFileName)
                    .Select(name => int.TryParse(name, out var id) ? Read(id) : null)
                    .OfType<ProcessEntry>(),
            ];
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            // No file can be opened now. First processes still get their signals, and the guard
            // finds the others in the end.
            return [];
        }
    }

    /// <returns>Null if the process is gone.</returns>
    public static ProcessEntry? Read(int id)
    {
        var line = ReadFile(id, "stat");
        var fields = line[(line.LastIndexOf(')') + 1)..].Split(' ');
        return fields.Length <= 20 ? null : new(
            id,
            int.Parse(fields[2], CultureInfo.InvariantCulture),
            int.Parse(fields[4], CultureInfo.InvariantCulture),
            long.Parse(fields[20], CultureInfo.InvariantCulture),

            // A process whose first thread has ended looks like a zombie while others run.
            fields[1] == "Z" && fields[18] is "0" or "1");
    }

    /// <summary>The variable that begins with a text, with its name; null if there is none.
    /// </summary>
    public string? FindVariable(string start) => ReadFile(Id, "environ").Split('\0')
        .FirstOrDefault(variable => variable.StartsWith(start, StringComparison.Ordinal));

    private static string ReadFile(int id, string name)
    {
        try
        {
            return Encoding.Latin1.GetString(File.ReadAllBytes($"/proc/{id}/{name}"));
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            // The process has ended, or it is of another user and so no task.
            return "";
        }
    }
}
