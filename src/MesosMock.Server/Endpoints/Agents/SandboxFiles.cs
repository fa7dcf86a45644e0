using System.Diagnostics.CodeAnalysis;
using System.Globalization;
using System.Text;
using MesosMock.Protocol.V1;

namespace MesosMock.Server.Endpoints;

/// <summary>
/// The sandboxes of an agent's executors, and its log (src/slave/slave.cpp, Framework::addExecutor;
/// src/slave/paths.cpp). Only the sandboxes of real tasks are on disk. The files of other sandboxes
/// are generated when they are read.
/// </summary>
internal sealed class SandboxFiles : IFiles
{
    private readonly VirtualFiles _files;
    private readonly SortedDictionary<string, string> _attached = new(StringComparer.Ordinal);
    private readonly Dictionary<string, Sandbox> _sandboxes = [];

    public SandboxFiles(AgentProcessView agent, EndpointServices services)
    {
        var options = services.Options;
        _files = new() { WorkDirectory = services.Loop.Processes?.Directory };

        // Agents share the master's log, so they serve it only if the master does not restrict
        // access to it.
        var isProtected = options.Authentication.AuthenticatesReadOnly
            || options.Authentication.AuthenticatesReadWrite
            || options.Cluster.Acls is not null;
        if (options.LogFile is { } log && !isProtected)
        {
            _files.AttachLog(WireNames.AgentLog, log, options.ServedLog);
            _attached[WireNames.AgentLog] = _files.Attached[WireNames.AgentLog];
        }

        foreach (var executor in agent.Frameworks.SelectMany(framework => framework.Executors))
        {
            var sandbox = new Sandbox(executor);
            foreach (var path in sandbox.Paths)
            {
                // A later run of an executor replaces an earlier one as `latest`.
                if (executor.Sandbox is { } real)
                {
                    _files.Attach(path, real);
                }
                else
                {
                    _sandboxes[path] = sandbox;
                }

                _attached[path] = sandbox.Directory;
            }
        }
    }

    public IReadOnlyDictionary<string, string> Attached => _attached;

    public IReadOnlyList<FileEntry>? Browse(string virtualPath)
    {
        var path = virtualPath.TrimEnd('/');
        if (!TryResolve(path, out var sandbox, out var rest))
        {
            return _files.Browse(virtualPath);
        }

        var isFile = sandbox.Entries.ContainsKey(rest);
        if (isFile)
        {
            return [];
        }

        return sandbox.IsDirectory(rest) ? [.. sandbox.List(rest, path)] : null;
    }

    public FoundFile? Find(string path)
    {
        if (!TryResolve(path.TrimEnd('/'), out var sandbox, out var rest))
        {
            return _files.Find(path);
        }

        var name = rest.Split('/')[^1];
        if (sandbox.Entries.TryGetValue(rest, out var makeText))
        {
            return new GeneratedFile(name, makeText);
        }

        return sandbox.IsDirectory(rest) ? new GeneratedFile(name, MakeText: null) : null;
    }

    /// <summary>Finds the sandbox at the longest prefix of a path.</summary>
    private bool TryResolve(string path, [NotNullWhen(true)] out Sandbox? sandbox, out string rest)
    {
        foreach (var prefix in VirtualFiles.SelfAndParents(path))
        {
            if (_sandboxes.TryGetValue(prefix, out sandbox))
            {
                rest = path[prefix.Length..].TrimStart('/');
                return true;
            }
        }

        sandbox = null;
        rest = "";
        return false;
    }

    private sealed record GeneratedFile(string Name, Func<string>? MakeText)
        : FoundFile(Name, IsDirectory: MakeText is null)
    {
        public override Stream Open()
        {
            var text = MakeText!.Invoke(); // callers never open a directory
            return new MemoryStream(Encoding.UTF8.GetBytes(text));
        }
    }
}

/// <summary>The directory of one executor.</summary>
internal sealed class Sandbox
{
    private const string Latest = "latest";
    private const int DirectoryBytes = 4096;

    private readonly AgentExecutorView _executor;

    public Sandbox(AgentExecutorView executor)
    {
        _executor = executor;
        Directory = DirectoryOf(executor);
        Entries.Add("stderr", () => SandboxText.Errors(executor.Tasks));
        Entries.Add("stdout", () => SandboxText.Output(executor.Tasks));
        if (executor.Info.Type != ExecutorInfoType.Default)
        {
            return;
        }

        // Each task gets its own folder (src/launcher/default_executor.cpp, __launchGroup).
        foreach (var task in executor.Tasks)
        {
            var folder = $"tasks/{task.Task.Id.Value}";
            Entries[$"{folder}/stderr"] = () => SandboxText.Errors([task]);
            Entries[$"{folder}/stdout"] = () => SandboxText.Output([task]);
        }
    }

    public string Directory { get; }

    /// <summary>The sandbox's files by path, each with the function that makes its text.</summary>
    public SortedDictionary<string, Func<string>> Entries { get; } = new(StringComparer.Ordinal);

    public IEnumerable<string> Paths =>
    [
        Directory,
        $"{RunsOf(_executor)}/{Latest}",
        $"{SandboxPaths.RunsOf(_executor.FrameworkId, _executor.Id)}/{Latest}",
    ];

    public static string DirectoryOf(AgentExecutorView executor) =>
        executor.Sandbox ?? $"{RunsOf(executor)}/{executor.ContainerId}";

    public bool IsDirectory(string path) => path.Length == 0
        || Entries.Keys.Any(name => name.StartsWith($"{path}/", StringComparison.Ordinal));

    /// <summary>Lists a directory of the sandbox.</summary>
    /// <param name="path">The directory's path within the sandbox.</param>
    /// <param name="shown">The path by which the client requested the directory.</param>
    public IEnumerable<FileEntry> List(string path, string shown)
    {
        var prefix = path.Length == 0 ? "" : $"{path}/";
        var childNames = Entries.Keys
            .Where(file => file.StartsWith(prefix, StringComparison.Ordinal))
            .Select(file => file[prefix.Length..])
            .Select(relativePath => relativePath.Split('/')[0])
            .Distinct();
        var sinceEpoch = SandboxText.LastChange(_executor.Tasks) - Instant.Epoch;
        var modified = DateTimeOffset.UnixEpoch + sinceEpoch;
        foreach (var name in childNames)
        {
            var childPath = $"{shown}/{name}";
            if (Entries.TryGetValue(prefix + name, out var makeText))
            {
                var size = Encoding.UTF8.GetByteCount(makeText());
                yield return new FileEntry(childPath, size, modified, "-rw-r--r--");
            }
            else
            {
                yield return new FileEntry(childPath, DirectoryBytes, modified, "drwxr-xr-x");
            }
        }
    }

    private static string RunsOf(AgentExecutorView executor) =>
        Path.GetDirectoryName(executor.Sandbox)
            ?? SandboxPaths.RunsOf(executor.AgentId, executor.FrameworkId, executor.Id);
}

/// <summary>The output of emulated tasks: what they did, and when. Files only grow, as readers that
/// tail them expect.</summary>
internal static class SandboxText
{
    /// <summary>The stdout text of emulated tasks: what they did.</summary>
    public static string Output(IReadOnlyList<AgentTaskView> tasks) => Lines(tasks, Describe);

    /// <summary>The stderr text of emulated tasks: what their executor did, and why tasks ended
    /// early.</summary>
    public static string Errors(IReadOnlyList<AgentTaskView> tasks) => Lines(tasks, Explain);

    public static Instant LastChange(IReadOnlyList<AgentTaskView> tasks) =>
        tasks.Select(LastStatusTime).DefaultIfEmpty().Max();

    private static Instant LastStatusTime(AgentTaskView task) => task.Statuses.IsEmpty
        ? task.Task.LaunchedAt
        : Instant.Epoch + TimeSpan.FromSeconds(task.Statuses[^1].Timestamp ?? 0);

    private static string Lines(
        IReadOnlyList<AgentTaskView> tasks,
        Func<AgentTaskView, TaskStatusInfo, string?> describe)
    {
        var lines =
            from task in tasks
            from status in task.Statuses
            let text = describe(task, status)
            where text is not null
            let at = task.ReachedAt(status.State) ?? task.Task.LaunchedAt
            orderby at
            select $"{TimeOf(at)} {text}\n";
        return string.Concat(lines);
    }

    private static string TimeOf(Instant at) =>
        (DateTime.UnixEpoch + (at - Instant.Epoch)).ToString(
            "yyyy-MM-dd HH:mm:ss.fff", CultureInfo.InvariantCulture);

    private static string Describe(AgentTaskView task, TaskStatusInfo status)
    {
        var id = task.Task.Id.Value;
        return status.State switch
        {
            TaskState.Starting => $"Starting task {id}",
            TaskState.Running => $"Task {id} runs",
            TaskState.Killing => $"Task {id} is being killed",
            _ => $"Task {id} ended as {EnumNames<TaskState>.Name(status.State)}",
        };
    }

    private static string? Explain(AgentTaskView task, TaskStatusInfo status) => status.State switch
    {
        TaskState.Starting => $"Executor {task.ExecutorId.Value} got task {task.Task.Id.Value}",
        TaskState.Running or TaskState.Killing or TaskState.Finished => null,
        _ => status.Message,
    };
}
