using System.Collections.Concurrent;
using Microsoft.Extensions.Logging;

namespace MesosMock.Server.Processes;

/// <summary>Carries out the simulator's requests for processes, and reports the results back. The
/// simulator limits the number of processes.</summary>
internal sealed class ProcessHost : IAsyncDisposable
{
    // A process that has changed its user, or that waits for a disk, does not die of SIGKILL. Like
    // all waits for processes, this one is in real time whatever clock the host has.
    private static readonly TimeSpan KillTimeMax = TimeSpan.FromSeconds(10);

    private readonly ConcurrentDictionary<long, Job> _jobs = new();
    private readonly TaskCompletionSource<Exception> _fault;
    private readonly ILogger _logger;
    private readonly ProcessTrees _trees;
    private readonly Fetcher _fetcher;
    private readonly TaskCheckRunner _checks;
    private readonly IReadOnlyList<KeyValuePair<string, string>> _taskEnvironment;
    private readonly Lock _stopping = new();

    // The work directory; null if the user keeps it.
    private readonly string? _directoryToDelete;
    private bool _isStopped;

    /// <param name="options">The options, with the work directory.</param>
    /// <param name="fault">Receives an internal error.</param>
    /// <param name="logger">The log.</param>
    public ProcessHost(
        MasterServerOptions options, TaskCompletionSource<Exception> fault, ILogger logger)
    {
        var root = options.Cluster.WorkDirectory!; // set for every cluster that runs tasks
        _fault = fault;
        _logger = logger;
        Directory = new(root);
        _directoryToDelete = options.SandboxFolder is null ? root : null;
        _trees = new(EnvironmentOf(options), _directoryToDelete);
        _fetcher = new(_trees);
        _checks = new(_trees);
        _taskEnvironment = options.TaskEnvironment;
    }

    public WorkDirectory Directory { get; }

    /// <summary>Carries out a simulator request about task processes, without waiting for a
    /// process. Call this in the loop's turn.</summary>
    public void Take(Effect.OfProcesses effect, ClusterLoop loop)
    {
        switch (effect)
        {
            case Effect.StartProcess start:
                Begin(start.Process, loop, job => RunAsync(start, job, loop));
                break;
            case Effect.RunCheck(var number, var target):
                Begin(number, loop, job => RunCheckAsync(number, target, job));
                break;
            case Effect.SignalProcess(var number, var signal)
                when _jobs.TryGetValue(number, out var job):
                Signal(job, signal);
                break;

            // The effects on volume directories block the cluster's loop: they are rare, and later
            // effects of the same turn rely on them.
            case Effect.LinkDirectory(var path, var target):
                if (Directory.Link(path, target) is { } linkError)
                {
                    _logger.MasterWarns($"Cannot link a volume: {linkError}");
                }

                break;
            case Effect.DeleteDirectory delete:
                if (Directory.Delete(delete.Path) is { } deleteError)
                {
                    _logger.MasterWarns($"Cannot delete a volume: {deleteError}");
                }

                break;
        }
    }

    /// <summary>Kills all processes, and deletes the sandboxes unless they are kept.</summary>
    public async ValueTask DisposeAsync()
    {
        Job[] jobs;
        lock (_stopping)
        {
            if (_isStopped)
            {
                return;
            }

            _isStopped = true;
            jobs = [.. _jobs.Values];
        }

        Array.ForEach(jobs, job => job.Kill.Cancel());
        var allDone = Task.WhenAll(jobs.Select(job => job.Done));
        await allDone.WaitAsync(KillTimeMax).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _fetcher.Dispose();
        _checks.Dispose();
        await _trees.DisposeAsync().ConfigureAwait(false);
        if (Path.Exists(_directoryToDelete))
        {
            _logger.MasterWarns(FolderRemoval.ExplainKept(_directoryToDelete));
        }
    }

    /// <summary>A proxy of <c>--task-env</c> must not take an executor's calls to its agent.
    /// </summary>
    private static IEnumerable<KeyValuePair<string, string>> EnvironmentOf(
        MasterServerOptions options)
    {
        var given = options.TaskEnvironment;
        string[] hosts = [UrlHost.Of(options.Address)];
        return given.Concat(ProxyVariables.Exempt(
            name => given.LastOrDefault(variable => variable.Key == name).Value, hosts));
    }

    private void Begin(long number, ClusterLoop loop, Func<Job, Task<Command>> startWork)
    {
        lock (_stopping)
        {
            if (!_isStopped)
            {
                var job = new Job();
                _jobs[number] = job;
                job.Done = Task.Run(() => PostResultAsync(number, job, loop, startWork(job)));
            }
        }
    }

    private async Task PostResultAsync(long number, Job job, ClusterLoop loop, Task<Command> work)
    {
        try
        {
            var result = await work.ConfigureAwait(false);
            if (!job.IsEndPosted)
            {
                await PostAsync(loop, result).ConfigureAwait(false);
            }
        }
        catch (Exception error)
        {
            // Nobody awaits this .NET task before shutdown, so the server has to report the error.
            _fault.TrySetResult(error);
        }

        _jobs.TryRemove(number, out _);
    }

    /// <summary>Posts a command to the loop unless the mock is stopping, because the simulator
    /// should not see the kills at shutdown.</summary>
    private Task PostAsync(ClusterLoop loop, Command command) =>
        Volatile.Read(ref _isStopped) ? Task.CompletedTask : loop.PostAsync(command).AsTask();

    private void Signal(Job job, ProcessSignal signal)
    {
        if (signal == ProcessSignal.Kill || job.Tree is not { } tree)
        {
            // SIGTERM ends a fetch, too. Only a process that has started can be paused.
            job.Kill.Cancel();
            return;
        }

        var number = signal switch
        {
            ProcessSignal.Pause => Posix.SignalStop,
            ProcessSignal.Resume => Posix.SignalContinue,
            _ => Posix.SignalTerminate,
        };
        _trees.Signal(tree, number, isForAll: signal != ProcessSignal.TerminateFirst);
        if (signal == ProcessSignal.Terminate)
        {
            // stout/os/posix/killtree.hpp: a stopped process must be continued before it can handle
            // the signal.
            _trees.Signal(tree, Posix.SignalContinue);
        }
    }

    private async Task<Command> RunCheckAsync(long number, CheckTarget target, Job job)
    {
        var result = await _checks.RunAsync(target, job.Kill.Token).ConfigureAwait(false);
        return new Command.CheckDone(number, result);
    }

    private async Task<Command> RunAsync(Effect.StartProcess start, Job job, ClusterLoop loop)
    {
        var sandbox = start.Program.Directory;
        try
        {
            Directory.CreateSandbox(sandbox);
            var end = await RunInSandboxAsync(start, job, loop).ConfigureAwait(false);
            return WithLastError(end, start.Program);
        }
        catch (OperationCanceledException)
        {
            return new Command.ProcessEnded(start.Process, WaitStatus.Killed);
        }
        catch (Exception error) when (
            error is IOException or UnauthorizedAccessException or ArgumentException)
        {
            // The disk is full, or the framework's ids make no valid path.
            return new Command.ProcessEnded(start.Process, Status: 0, error.Message);
        }
        finally
        {
            // Deletes the oldest finished sandbox if too many are kept.
            var deleteError = Directory.OnEnded(sandbox);
            if (deleteError is not null)
            {
                _logger.MasterWarns($"Cannot delete a sandbox: {deleteError}");
            }
        }
    }

    /// <summary>Runs a process in its sandbox. On return, all its output is in the stdout and
    /// stderr files.</summary>
    private async Task<Command.ProcessEnded> RunInSandboxAsync(
        Effect.StartProcess start, Job job, ClusterLoop loop)
    {
        var sandbox = start.Program.Directory;
        var kill = job.Kill.Token;
        var output = new OutputFile($"{sandbox}/stdout", start.OutputBytesMax);
        await using var closingOutput = output.ConfigureAwait(false);
        var errors = new OutputFile($"{sandbox}/stderr", start.OutputBytesMax);
        await using var closingErrors = errors.ConfigureAwait(false);
        if (FindVolumeProblem(start.Volumes) is { } problem)
        {
            return new(start.Process, Status: 0, problem);
        }

        var ownVolumes = start.Volumes.Where(volume => !volume.IsOfHost)
            .Select(volume => Directory.Resolve(volume.Path))
            .OfType<string>();
        var writer = new SandboxWriter(sandbox, [.. ownVolumes]);
        foreach (var fetch in start.Fetches)
        {
            var failure =
                await _fetcher.FetchAsync(fetch, writer, errors, kill).ConfigureAwait(false);
            if (failure is not null)
            {
                kill.ThrowIfCancellationRequested();
                errors.WriteLine(failure);

                // The query of a signed URL is its password.
                var kept = fetch.Uri.Split('?', 2) is [_, var query]
                    ? failure.Replace($"?{query}", "", StringComparison.Ordinal)
                    : failure;
                var masked = SecretsOf(start.Program).MaskOutput(kept);
                return new(start.Process, Status: 0, masked, IsOfFetch: true);
            }
        }

        kill.ThrowIfCancellationRequested();
        job.Tree = TryStart(start.Program, output, errors);
        const int NoProcessId = 0;
        var started = new Command.ProcessStarted(start.Process, job.Tree?.Id ?? NoProcessId);
        await PostAsync(loop, started).ConfigureAwait(false);
        if (job.Tree is null)
        {
            return new Command.ProcessEnded(start.Process, WaitStatus.OfExitCode(1));
        }

        Func<int, Task>? linger = start.Linger > TimeSpan.Zero ? PostEndAndLingerAsync : null;
        var status = await _trees.WaitAsync(job.Tree, linger, kill).ConfigureAwait(false);
        return new Command.ProcessEnded(start.Process, status);

        async Task PostEndAndLingerAsync(int waitStatus)
        {
            await Task.WhenAll(output.FlushAsync(), errors.FlushAsync()).ConfigureAwait(false);
            var end = new Command.ProcessEnded(start.Process, waitStatus);
            await PostAsync(loop, WithLastError(end, start.Program)).ConfigureAwait(false);
            job.IsEndPosted = true;
            await Task.Delay(start.Linger, TimeProvider.System, kill)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    /// <summary>Validates host path volumes
    /// (src/slave/containerizer/mesos/isolators/volume/host_path.cpp, prepare).</summary>
    private static string? FindVolumeProblem(IEnumerable<VolumeTarget> volumes)
    {
        foreach (var (path, _) in volumes.Where(volume => volume.IsOfHost))
        {
            if (!path.StartsWith('/'))
            {
                return $"Path '{path}' in HOST_PATH volume is not absolute";
            }

            if (Posix.RealPath(path) is null)
            {
                return $"Path '{path}' in HOST_PATH volume does not exist";
            }
        }

        return null;
    }

    private Command.ProcessEnded WithLastError(Command.ProcessEnded end, ProgramLaunch program)
    {
        var hasFailed = WaitStatus.ExitCodeOf(end.Status) is > 0;
        if (!hasFailed)
        {
            return end;
        }

        var line = TaskOutputs.ReadLastError(Directory, program.Directory, SecretsOf(program));
        return end with { LastError = line };
    }

    /// <summary>The log and the reports quote why a process has failed, and CI uploads them.
    /// </summary>
    private Secrets SecretsOf(ProgramLaunch program) =>
        new(_taskEnvironment.Concat(program.Environment), program.Arguments);

    /// <summary>
    /// An agent forks first, so a program that cannot be executed starts, and exits with 1
    /// (src/slave/containerizer/mesos/launch.cpp).
    /// </summary>
    private ProcessFamily? TryStart(ProgramLaunch program, OutputFile output, OutputFile errors)
    {
        try
        {
            return _trees.Start(program, output.Handle, errors.Handle);
        }
        catch (Win32Exception error)
        {
            errors.WriteLine($"Failed to execute '{program.File}': {error.Message}");
            return null;
        }
    }

    /// <summary>A process or a task's check, from the effect that starts it to the last command
    /// that reports on it.</summary>
    private sealed class Job
    {
        /// <summary>This token source has no timer, and so needs no disposal.</summary>
        public CancellationTokenSource Kill { get; } = new();

        public Task Done { get; set; } = Task.CompletedTask;

        /// <summary>The job's process tree; null until it has started, and if the job is a task's
        /// check.</summary>
        public ProcessFamily? Tree { get; set; }

        /// <summary>Whether the process's exit was reported to the simulator while its descendants
        /// were still running.</summary>
        public bool IsEndPosted { get; set; }
    }
}
