using System.Diagnostics;
using System.Text;
using MesosMock.Scenarios.Processes;
using MesosMock.Server.Common;

namespace MesosMock.Testing;

/// <summary>
/// A framework that a cluster has started. It ends with the cluster, or earlier when it is
/// disposed. It is killed without a warning, as in a crash.
/// </summary>
/// <remarks>
/// Where the system has <c>setsid</c>, as Linux does, a process that a script has left in the
/// background is killed, too. Elsewhere a script must <c>exec</c> the framework or wait for it.
/// </remarks>
public sealed class RunningFramework : IAsyncDisposable, IFrameworkProcess
{
    // Older lines are dropped.
    private const int LinesMax = 1000;
    private const int ReportedLinesMax = 20;
    private const int LineLengthMax = 100_000;

    private static readonly TimeSpan StopTimeMax = TimeSpan.FromSeconds(30);

    private readonly Lock _lock = new();
    private readonly Queue<string> _lines = new();

    // The unfinished line of standard output, and that of standard error.
    private readonly StringBuilder[] _rests = [new(), new()];
    private readonly char[] _lastCharacters = new char[2];
    private readonly CancellationTokenSource _stop = new();
    private readonly ChildProcess? _process;
    private readonly Task<int>? _run;
    private Task? _disposal;
    private string? _lastStatus;

    /// <summary>Starts a program.</summary>
    internal RunningFramework(ProcessStartInfo start, FrameworkSettings settings)
    {
        Name = Path.GetFileName(start.FileName);
        start.UseShellExecute = false;
        start.FileName = ProgramFinder.Complete(start.FileName, start.WorkingDirectory);

        // setsid would turn a missing program into an exit code, but callers expect an exception.
        var path = FindExecutable(start.FileName);
        start.FileName = path ?? start.FileName;
        _process = new(start, settings, TimeProvider.System, new()
        {
            OnOutput = Append,
            MayHaveGroup = path is not null,
            HandlesSignals = false,
        });
        if (_process.StartError is { } error)
        {
            throw error;
        }
    }

    /// <summary>Starts a framework in this process.</summary>
    /// <param name="name">Its name in reports.</param>
    /// <param name="run">Gets a log and a token. An exception counts as exit code 1.</param>
    /// <param name="isOwn">Whether it is our code, whose exception the disposal throws.</param>
    internal RunningFramework(
        string name, Func<Action<string>, CancellationToken, Task> run, bool isOwn = false)
    {
        Name = name;

        // On the pool, so that it does not depend on the test runner's threads.
        _run = Task.Run(async () =>
        {
            try
            {
                await run(Add, _stop.Token).ConfigureAwait(false);
                return 0;
            }
            catch (Exception error) when (!isOwn)
            {
                // The report of a failure shows it.
                var isStopped =
                    error is OperationCanceledException && _stop.IsCancellationRequested;
                Append(isStopped ? "" : $"{error}\n", isError: true);
                return 1;
            }
        });
    }

    /// <summary>Its last 1000 lines of standard output and standard error, oldest first.</summary>
    public IReadOnlyList<string> Output
    {
        get
        {
            lock (_lock)
            {
                // The last line of a program may have no line end.
                var rests = _rests.Where(rest => rest.Length > 0 && _process?.IsOutputOpen != true);
                return [.. _lines, .. rests.Select(rest => $"{rest}")];
            }
        }
    }

    /// <summary>The name of its program.</summary>
    internal string Name { get; }

    /// <summary>Whether it still runs, in words.</summary>
    internal string Status
    {
        get
        {
            lock (_lock)
            {
                return _lastStatus ?? ExitCode switch
                {
                    null => "runs",
                    var code when _process?.IsOutputOpen == true => $"exited with code {code}, but "
                        + "its output is still open: a process that it started may run on",
                    var code => $"ended with exit code {code}",
                };
            }
        }
    }

    int? IFrameworkProcess.ExitCode => ExitCode;

    IReadOnlyList<string> IFrameworkProcess.LastLines => [.. Output.TakeLast(ReportedLinesMax)];

    /// <summary>Null while it runs, and after the test has stopped it.</summary>
    private int? ExitCode
    {
        get
        {
            lock (_lock)
            {
                return _disposal is not null ? null
                    : _run is { IsCompletedSuccessfully: true } ? _run.Result
                    : _run is { IsCompleted: true } ? 1
                    : _process?.ExitCode;
            }
        }
    }

    /// <summary>Kills it and the processes that it started, and waits for its end.</summary>
    public ValueTask DisposeAsync()
    {
        lock (_lock)
        {
            _lastStatus ??= ExitCode is { } code
                ? $"ended with exit code {code}"
                : "was stopped by the test";
            return new(_disposal ??= Task.Run(StopAsync));
        }
    }

    Task IFrameworkProcess.WaitAsync() => _process?.WaitAsync() ?? Task.CompletedTask;

    bool IFrameworkProcess.TrySuspend(bool isSuspended) =>
        _process?.TrySuspend(isSuspended) == true;

    ValueTask IFrameworkProcess.KillAsync() => DisposeAsync();

    private static string? FindExecutable(string name) => !OperatingSystem.IsWindows()
        && ProgramFinder.Find(
            name, "", $"{Environment.GetEnvironmentVariable("PATH")}".Split(':'), [""]) is { } path
        && File.GetUnixFileMode(path).HasFlag(UnixFileMode.UserExecute)
            ? path
            : null;

    private async Task StopAsync()
    {
        using (_stop)
        {
            await _stop.CancelAsync().ConfigureAwait(false);
            var end = _process?.KillAsync().AsTask() ?? _run ?? Task.CompletedTask;
            try
            {
                await end.WaitAsync(StopTimeMax).ConfigureAwait(false);
            }
            catch (TimeoutException) when (!end.IsCompleted)
            {
                throw new TimeoutException($"{Name} did not stop within 30 s; a scheduler must "
                    + "end when its token is cancelled");
            }
        }
    }

    private void Append(string text, bool isError)
    {
        lock (_lock)
        {
            var stream = isError ? 1 : 0;
            var rest = _rests[stream];
            foreach (var character in text)
            {
                // A carriage return ends a line, too, and the next piece may have its line feed.
                var isPair = character == '\n' && _lastCharacters[stream] == '\r';
                _lastCharacters[stream] = character;
                var isEnd = character is '\r' or '\n';
                if (isEnd ? !isPair : rest.Append(character).Length == LineLengthMax)
                {
                    Add($"{rest}");
                    rest.Clear();
                }
            }
        }
    }

    private void Add(string line)
    {
        lock (_lock)
        {
            _lines.Enqueue(line);
            if (_lines.Count > LinesMax)
            {
                _lines.Dequeue();
            }
        }
    }
}
