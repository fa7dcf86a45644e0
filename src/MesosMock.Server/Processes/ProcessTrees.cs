using Microsoft.Win32.SafeHandles;

namespace MesosMock.Server.Processes;

/// <summary>Starts the programs of real tasks, each as a <see cref="ProcessFamily"/> with its own
/// session and mark, and signals them without blocking the caller.</summary>
internal sealed class ProcessTrees : IAsyncDisposable
{
    private const string MarkName = "MESOSMOCK_PROCESS";

    private const int NoSuchFile = 2; // ENOENT
    private const int UnknownFormat = 8; // ENOEXEC

    private readonly string _markPrefix = $"{MarkName}={Guid.NewGuid():N}-";
    private readonly IReadOnlyList<KeyValuePair<string, string>> _environment;
    private readonly ProcessGuard _guard;
    private readonly Lock _requestsLock = new();

    // The signals that wait for the next batch, in order. A few scans of /proc serve all of them,
    // so the list holds only the requests that the loop makes during those.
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
    public ProcessFamily Start(
        ProgramLaunch program, SafePipeHandle? output, SafePipeHandle? errors)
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
        var tree = new ProcessFamily(processId) { Mark = mark };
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
    public void Signal(ProcessFamily tree, int signal, bool isForAll = true)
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
    public async Task<int> WaitAsync(
        ProcessFamily tree, Func<int, Task>? linger, CancellationToken kill)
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
        tree.Release();
        return Posix.Reap(tree.Id) ?? status ?? WaitStatus.Unknown;
    }

    /// <summary>Runs the final cleanup of task processes. Call this after all programs have been
    /// waited for.</summary>
    public ValueTask DisposeAsync() => new(_guard.CleanUpAsync());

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

    private async Task<bool> HasLivingMembersAsync(ProcessFamily tree)
    {
        await SignalAsync(tree, Posix.SignalNone).ConfigureAwait(false);
        return tree.Members.Count > 0;
    }

    private Task SignalAsync(ProcessFamily tree, int signal)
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

        // Each program gets its signals in order: first all first ones are sent, and so on.
        var steps = requests.GroupBy(request => request.Tree)
            .SelectMany(ofTree => ofTree.Index())
            .GroupBy(one => (one.Index, one.Item.Signal, one.Item.IsForAll), one => one.Item.Tree)
            .OrderBy(step => step.Key.Index);
        foreach (var step in steps)
        {
            ProcessFamily[] trees = [.. step];
            if (step.Key.IsForAll)
            {
                ProcessFamily.Signal(step.Key.Signal, trees);
            }
            else
            {
                Array.ForEach(trees, tree => tree.SignalLeader(step.Key.Signal));
            }
        }
    }

    private readonly record struct SignalRequest(ProcessFamily Tree, int Signal, bool IsForAll);
}
