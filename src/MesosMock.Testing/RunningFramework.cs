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
    private readonly UnfinishedLine _outputLine = new();
    private readonly UnfinishedLine _errorLine = new();
    private readonly CancellationTokenSource _stop = new();
    private readonly ChildProcess? _process;
    private readonly Task<int>? _run;
    private Task? _disposal;
    private string? _finalStatus;

    /// <summary>Starts a program.</summary>
    internal RunningFramework(ProcessStartInfo start, FrameworkSettings settings)
    {
        Name = Path.GetFileName(start.FileName);
        start.UseShellExecute = false;
        start.FileName = ProgramFinder.Complete(start.FileName, start.WorkingDirectory);

        // setsid would turn a missing program into an exit code, but callers expect an exception.
        var path = FindExecutable(start.FileName);
        if (path is not null)
        {
            start.FileName = path;
        }

        _process = new ChildProcess(start, settings, TimeProvider.System, new()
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
    /// <param name="isOwn">Whether it is the mock's own code. If so, an exception is not caught,
    /// and <see cref="DisposeAsync"/> throws it.</param>
    internal RunningFramework(
        string name, Func<Action<string>, CancellationToken, Task> run, bool isOwn = false)
    {
        Name = name;

        // On the pool, so that it does not depend on the test runner's threads.
        _run = Task.Run(async () =>
        {
            try
            {
                await run(AddLine, _stop.Token).ConfigureAwait(false);
                return 0;
            }
            catch (Exception error) when (!isOwn)
            {
                // The report of a failure shows it.
                var isStopped =
                    error is OperationCanceledException && _stop.IsCancellationRequested;
                if (!isStopped)
                {
                    Append($"{error}\n", isError: true);
                }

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
                if (IsOutputOpen)
                {
                    return [.. _lines];
                }

                // The last line of a program may have no line end.
                string[] unfinished = [_outputLine.Text.ToString(), _errorLine.Text.ToString()];
                return [.. _lines, .. unfinished.Where(line => line.Length > 0)];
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
                if (_finalStatus is not null)
                {
                    return _finalStatus;
                }

                if (ExitCode is not { } code)
                {
                    return "runs";
                }

                if (IsOutputOpen)
                {
                    return $"exited with code {code}, but "
                        + "its output is still open: a process that it started may run on";
                }

                return $"ended with exit code {code}";
            }
        }
    }

    int? IFrameworkProcess.ExitCode => ExitCode;

    IReadOnlyList<string> IFrameworkProcess.LastLines => [.. Output.TakeLast(ReportedLinesMax)];

    private bool IsOutputOpen => _process is { IsOutputOpen: true };

    /// <summary>Null while it runs, and after the test has stopped it.</summary>
    private int? ExitCode
    {
        get
        {
            lock (_lock)
            {
                if (_disposal is not null)
                {
                    return null;
                }

                if (_run is { IsCompleted: true })
                {
                    return _run.IsCompletedSuccessfully ? _run.Result : 1;
                }

                return _process?.ExitCode;
            }
        }
    }

    /// <summary>Kills it and the processes that it started, and waits for its end.</summary>
    public ValueTask DisposeAsync()
    {
        lock (_lock)
        {
            _finalStatus ??= ExitCode is { } code
                ? $"ended with exit code {code}"
                : "was stopped by the test";
            _disposal ??= Task.Run(StopAsync);
            return new ValueTask(_disposal);
        }
    }

    Task IFrameworkProcess.WaitAsync() => _process?.WaitAsync() ?? Task.CompletedTask;

    bool IFrameworkProcess.TrySuspend(bool isSuspended) =>
        _process is not null && _process.TrySuspend(isSuspended);

    ValueTask IFrameworkProcess.KillAsync() => DisposeAsync();

    private static string? FindExecutable(string name)
    {
        if (OperatingSystem.IsWindows())
        {
            return null;
        }

        var searchPath = Environment.GetEnvironmentVariable("PATH") ?? "";
        var path = ProgramFinder.Find(name, folder: "", searchPath.Split(':'), extensions: [""]);
        if (path is null)
        {
            return null;
        }

        return File.GetUnixFileMode(path).HasFlag(UnixFileMode.UserExecute) ? path : null;
    }

    private async Task StopAsync()
    {
        using (_stop)
        {
            await _stop.CancelAsync().ConfigureAwait(false);
            var end = _run ?? Task.CompletedTask;
            if (_process is not null)
            {
                end = _process.KillAsync().AsTask();
            }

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
            var unfinished = isError ? _errorLine : _outputLine;
            var line = unfinished.Text;
            foreach (var character in text)
            {
                // A carriage return ends a line, too, and the next piece may have its line feed.
                var completesCrLf = character == '\n' && unfinished.PreviousCharacter == '\r';
                unfinished.PreviousCharacter = character;
                if (completesCrLf)
                {
                    continue;
                }

                var isLineEnd = character is '\r' or '\n';
                if (!isLineEnd)
                {
                    line.Append(character);
                }

                if (isLineEnd || line.Length == LineLengthMax)
                {
                    AddLine(line.ToString());
                    line.Clear();
                }
            }
        }
    }

    private void AddLine(string line)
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

    private sealed class UnfinishedLine
    {
        public StringBuilder Text { get; } = new();

        public char PreviousCharacter { get; set; }
    }
}
