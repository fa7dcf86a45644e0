using System.Collections.Concurrent;
using System.Globalization;
using System.Text;
using Microsoft.Win32.SafeHandles;

namespace MesosMock.Server.Processes;

/// <summary>
/// Starts programs, and signals them together with their descendants. A process belongs to a
/// program if it is in the program's session, has the program's mark in its environment, or has a
/// parent that belongs to the program. So a daemon is found, too, and so is a process with an empty
/// environment.
/// </summary>
internal sealed class ProcessTrees : IAsyncDisposable
{
    private const string MarkName = "MESOSMOCK_PROCESS";

    private const int NoSuchFile = 2; // ENOENT
    private const int UnknownFormat = 8; // ENOEXEC

    // A program that forks faster than it is killed is left to the guard process, which cleans up
    // when the mock ends.
    private const int KillRoundsMax = 100;

    private readonly string _markPrefix = $"{MarkName}={Guid.NewGuid():N}-";
    private readonly ConcurrentDictionary<int, Tree> _bySession = new();
    private readonly IReadOnlyList<KeyValuePair<string, string>> _environment;
    private readonly ProcessGuard _guard;
    private readonly long _ownStart = ProcessEntry.Read(Environment.ProcessId)?.Start ?? 0;
    private readonly Lock _requestsLock = new();

    // The signals that wait for the next scan of /proc, in order. One scan serves all of them, so
    // the list holds only the requests that the loop makes during one scan.
    private List<SignalRequest> _requests = [];
    private Task _lastBatch = Task.CompletedTask;
    private long _lastMarkNumber;

    /// <param name="environment">Variables for all programs.</param>
    /// <param name="deleted">The directory to delete in the end; null for none.</param>
    /// <exception cref="Win32Exception">There is no shell.</exception>
    public ProcessTrees(IEnumerable<KeyValuePair<string, string>> environment, string? deleted)
    {
        _environment = [new("PATH", SearchPath), .. environment];
        _guard = new(_markPrefix, deleted);
    }

    /// <summary>PATH, the only variable that programs inherit, so that they find the same commands
    /// as the user.</summary>
    public static string SearchPath => Environment.GetEnvironmentVariable("PATH")
        ?? "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

    /// <summary>Starts a program.</summary>
    /// <param name="program">The program.</param>
    /// <param name="output">The program's standard output; null for none.</param>
    /// <param name="errors">The program's standard error; null for none.</param>
    /// <exception cref="Win32Exception">The program cannot be executed.</exception>
    public Tree Start(ProgramLaunch program, SafePipeHandle? output, SafePipeHandle? errors)
    {
        var markNumber = Interlocked.Increment(ref _lastMarkNumber);
        var mark = $"{_markPrefix}{markNumber}";
        var variables = new OrderedDictionary<string, string>();
        foreach (var (name, value) in _environment.Concat(program.Environment))
        {
            variables[name] = value;
        }

        var valueStart = MarkName.Length + "=".Length;
        variables[MarkName] = mark[valueStart..];
        var file = Find(program.File, variables["PATH"], program.Directory);
        var complete = program with { File = file, Environment = [.. variables] };
        var processId = Spawn(complete, output, errors);
        var tree = new Tree(processId, mark);
        _bySession[tree.Id] = tree;
        if (!_guard.TryAdd(tree.Id))
        {
            // Kill the program, since without the cleanup shell it might outlive the mock.
            Signal(tree, Posix.SignalKill);
        }

        return tree;
    }

    /// <summary>Sends a signal soon, after the signals that were requested earlier.</summary>
    /// <param name="tree">A program; nothing happens if it has ended.</param>
    /// <param name="signal">The signal's number.</param>
    /// <param name="isForAll">Whether the program's descendants get the signal, too.</param>
    public void Signal(Tree tree, int signal, bool isForAll = true)
    {
        lock (_requestsLock)
        {
            _requests.Add(new SignalRequest(tree, signal, isForAll));
            var beginsBatch = _requests.Count == 1;
            if (beginsBatch)
            {
                _lastBatch = SendBatchAfterAsync(_lastBatch);
            }
        }
    }

    /// <summary>Waits until a program has exited, and kills the processes that it left
    /// behind.</summary>
    /// <param name="tree">The program.</param>
    /// <param name="linger">Gets the wait status if processes are left, and delays their kill; null
    /// to kill them at once.</param>
    /// <param name="kill">Kills the program.</param>
    /// <returns>The program's wait status.</returns>
    public async Task<int> WaitAsync(Tree tree, Func<int, Task>? linger, CancellationToken kill)
    {
        int? status = null;
        try
        {
            using var killer = kill.Register(() => Signal(tree, Posix.SignalKill));
            status = await Posix.WaitAsync(tree.Id).ConfigureAwait(false);
        }
        catch (TaskSchedulerException)
        {
            // Tasks have reached this user's thread limit. The program is killed below.
        }

        if (linger is null || status is null || kill.IsCancellationRequested)
        {
            await SignalAsync(tree, Posix.SignalKill).ConfigureAwait(false);
        }
        else if (await HasLivingMembersAsync(tree).ConfigureAwait(false))
        {
            await linger(status.Value).ConfigureAwait(false);
            await SignalAsync(tree, Posix.SignalKill).ConfigureAwait(false);
        }

        _guard.Remove(tree.Id);
        lock (tree.Reaping)
        {
            _bySession.TryRemove(tree.Id, out _);
            return Posix.Reap(tree.Id) ?? status ?? WaitStatus.Unknown;
        }
    }

    /// <summary>Runs the final cleanup of task processes. Call this after all programs have been
    /// waited for.</summary>
    public ValueTask DisposeAsync() => _guard.DisposeAsync();

    /// <summary>
    /// Looks for a file in the sandbox, and then as <c>execvp</c> does
    /// (src/slave/containerizer/mesos/launch.cpp, MesosContainerizerLaunch::execute).
    /// </summary>
    private static string Find(string file, string searchPath, string directory)
    {
        if (file.Contains('/'))
        {
            return file;
        }

        string[] folders = [directory, .. searchPath.Split(':')];
        var paths = Array.ConvertAll(folders, folder => Path.Combine(directory, folder, file));

        // Prefer an executable file on the search path. Otherwise take any file of that name, whose
        // start then fails with "Permission denied".
        return Array.Find(paths, Posix.IsExecutable)
            ?? Array.Find(paths, File.Exists)
            ?? throw new Win32Exception(NoSuchFile);
    }

    private static int Spawn(ProgramLaunch program, SafePipeHandle? output, SafePipeHandle? errors)
    {
        SafePipeHandle? noInput = null;
        try
        {
            return Posix.Spawn(program, noInput, output, errors);
        }
        catch (Win32Exception error) when (error.NativeErrorCode == UnknownFormat)
        {
            // execvp treats a file of unknown executable format as a script without "#!".
            var shell = program with
            {
                File = "/bin/sh",
                Arguments = ["/bin/sh", program.File, .. program.Arguments.Skip(1)],
            };
            return Posix.Spawn(shell, noInput, output, errors);
        }
    }

    private async Task<bool> HasLivingMembersAsync(Tree tree)
    {
        await SignalAsync(tree, Posix.SignalNone).ConfigureAwait(false);
        return tree.HasLivingMembers;
    }

    private Task SignalAsync(Tree tree, int signal)
    {
        lock (_requestsLock)
        {
            Signal(tree, signal);
            return _lastBatch;
        }
    }

    private async Task SendBatchAfterAsync(Task previousBatch)
    {
        await previousBatch.ConfigureAwait(ConfigureAwaitOptions.ForceYielding);
        List<SignalRequest> requests;
        lock (_requestsLock)
        {
            requests = _requests;
            _requests = [];
        }

        // A process may fork between the scan and its SIGKILL, so rescan until no new process
        // appears.
        var killed = new HashSet<int>();
        for (var round = 0; round < KillRoundsMax && requests.Count > 0; round++)
        {
            var members = FindMembers();
            var toRepeat = new List<SignalRequest>();
            foreach (var request in requests)
            {
                var hasKilled = Send(request, members[request.Tree], killed);
                if (hasKilled)
                {
                    toRepeat.Add(request);
                }
            }

            requests = toRepeat;
        }
    }

    /// <returns>Whether the request has killed a process, and so has to be repeated.</returns>
    private bool Send(SignalRequest request, IEnumerable<int> members, HashSet<int> killed)
    {
        var (tree, signal, isForAll) = request;
        lock (tree.Reaping)
        {
            var isReaped = _bySession.GetValueOrDefault(tree.Id) != tree;
            if (isReaped)
            {
                return false;
            }

            tree.HasLivingMembers = members.Any();

            // The session leader is signalled first. Otherwise a shell might see its child end, and
            // exit.
            var targets = isForAll ? members.Prepend(tree.Id) : [tree.Id];
            var ids = targets.Except(killed).ToArray();
            foreach (var id in ids)
            {
                Posix.Signal(id, signal);
            }

            if (signal != Posix.SignalKill)
            {
                return false;
            }

            killed.UnionWith(ids);
            var hasKilledLivingProcess = ids.Intersect(members).Any();
            return hasKilledLivingProcess;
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
            if (owners.TryGetValue(id, out var knownOwner))
            {
                return knownOwner;
            }

            // The null entry ends the recursion if parents form a cycle.
            owners[id] = null;
            if (!entries.TryGetValue(id, out var entry))
            {
                return null;
            }

            var owner = _bySession.GetValueOrDefault(entry.Session) ?? OwnerOf(entry.Parent);
            if (owner is null && entry.FindVariable(_markPrefix) is { } mark)
            {
                owner = byMark.GetValueOrDefault(mark);
            }

            owners[id] = owner;
            return owner;
        }
    }

    private readonly record struct SignalRequest(Tree Tree, int Signal, bool IsForAll);

    /// <summary>A started process and its descendants.</summary>
    /// <param name="id">The ID of the program's first process, and of its session.</param>
    /// <param name="mark">The environment variable that marks the program, including the variable's
    /// name.</param>
    internal sealed class Tree(int id, string mark)
    {
        public int Id => id;

        public string Mark => mark;

        /// <summary>Whether the last signal to the program found a living process.</summary>
        public bool HasLivingMembers { get; set; }

        /// <summary>The lock for signalling and reaping the process, since a reaped process id may
        /// be reused.</summary>
        public Lock Reaping { get; } = new();
    }
}

/// <summary>A process's entry in <c>/proc</c>; see proc(5).</summary>
internal sealed record ProcessEntry(int Id, int Parent, int Session, long Start, bool IsZombie)
{
    // The fields of /proc/ID/stat, counted from the end of the program's name.
    private const int StateField = 1;
    private const int ParentField = 2;
    private const int SessionField = 4;
    private const int ThreadCountField = 18;
    private const int StartTimeField = 20;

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
            // /proc cannot be scanned, since no file can be opened now. Each program's first
            // process still gets its signals, and the cleanup shell finds the others when the mock
            // ends.
            return [];
        }
    }

    /// <returns>Null if the process is gone.</returns>
    public static ProcessEntry? Read(int id)
    {
        var line = ReadFile(id, "stat");
        var nameEnd = line.LastIndexOf(')') + 1;
        var fields = line[nameEnd..].Split(' ');
        if (fields.Length <= StartTimeField)
        {
            return null;
        }

        // A process whose first thread has ended looks like a zombie while others run.
        var hasOtherThreads = fields[ThreadCountField] is not ("0" or "1");
        var isZombie = fields[StateField] == "Z" && !hasOtherThreads;
        return new ProcessEntry(
            id,
            int.Parse(fields[ParentField], CultureInfo.InvariantCulture),
            int.Parse(fields[SessionField], CultureInfo.InvariantCulture),
            long.Parse(fields[StartTimeField], CultureInfo.InvariantCulture),
            isZombie);
    }

    /// <summary>The environment variable that starts with the given text, including its name; null
    /// if there is none.</summary>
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
            // The process has ended, or it belongs to another user and so is not a task.
            return "";
        }
    }
}
