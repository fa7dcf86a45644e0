using System.Diagnostics;
using MesosMock.Demo;

namespace MesosMock.Testing;

/// <summary>
/// A framework that a cluster has started. It ends with the cluster, or earlier when it is
/// disposed: without a goodbye, as in a crash.
/// </summary>
/// <remarks>
/// A process whose parent has exited is not killed. So a script must <c>exec</c> the framework or
/// wait for it, and not leave it in the background.
/// </remarks>
public sealed class RunningFramework : IAsyncDisposable
{
    // Older lines are dropped.
    private const int LinesMax = 1000;

    private const string Runs = "runs";

    // A process that has left its parent can hold the pipes open for ever.
    private static readonly TimeSpan OutputPatience = TimeSpan.FromSeconds(2);

    private readonly Lock _lock = new();
    private readonly Queue<string> _lines = new();
    private readonly CancellationTokenSource _stop = new();
    private readonly Task _run;
    private volatile string _status = Runs;
    private int _isDisposed;

    /// <summary>Starts a program.</summary>
    internal RunningFramework(ProcessStartInfo start)
    {
        Name = Path.GetFileName(start.FileName);
        start.FileName = ProgramFinder.Complete(start.FileName, start.WorkingDirectory);
        start.UseShellExecute = false;
        start.RedirectStandardOutput = true;
        start.RedirectStandardError = true;
        _run = WatchAsync(Process.Start(start)!); // Null only with UseShellExecute.
    }

    /// <summary>Starts the demo framework.</summary>
    internal RunningFramework(DemoOptions options)
    {
        Name = options.Name;

        // On the pool, so that it does not depend on the test runner's threads.
        _run = Task.Run(() => new DemoFramework(options, Add).RunAsync(_stop.Token));
    }

    /// <summary>Its last 1000 lines of standard output and standard error, oldest first.</summary>
    public IReadOnlyList<string> Output
    {
        get
        {
            lock (_lock)
            {
                return [.. _lines];
            }
        }
    }

    /// <summary>The name of its program.</summary>
    internal string Name { get; }

    /// <summary>Whether it still runs, in words.</summary>
    internal string Status => _status;

    /// <summary>
    /// Kills it and its descendants, and waits for its end. Processes whose parent has exited are
    /// no longer its descendants, and run on.
    /// </summary>
    public async ValueTask DisposeAsync()
    {
        if (Interlocked.Exchange(ref _isDisposed, 1) == 1)
        {
            return;
        }

        using (_stop)
        {
            await _stop.CancelAsync().ConfigureAwait(false);
            await _run.ConfigureAwait(false);
            if (_status == Runs)
            {
                _status = "was stopped by the test";
            }
        }
    }

    private async Task WatchAsync(Process process)
    {
        using (process)
        {
            process.OutputDataReceived += (_, line) => Add(line.Data);
            process.ErrorDataReceived += (_, line) => Add(line.Data);
            process.BeginOutputReadLine();
            process.BeginErrorReadLine();

            // WaitForExitAsync also waits for the end of the output, which a child can hold open.
            var exit = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
            process.Exited += (_, _) => exit.TrySetResult();
            process.EnableRaisingEvents = true;
            try
            {
                await exit.Task.WaitAsync(_stop.Token).ConfigureAwait(false);
                _status = $"exited with code {process.ExitCode}, but its output is still open: "
                    + "a process that it started may run on, and is not killed";
                await process.WaitForExitAsync(_stop.Token).ConfigureAwait(false);
                _status = $"ended with exit code {process.ExitCode}";
            }
            catch (OperationCanceledException)
            {
                process.Kill(entireProcessTree: true);
                using var patience = new CancellationTokenSource(OutputPatience);
                await process.WaitForExitAsync(patience.Token)
                    .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            }
        }
    }

    private void Add(string? line)
    {
        lock (_lock)
        {
            if (line is not null)
            {
                _lines.Enqueue(line);
            }

            if (_lines.Count > LinesMax)
            {
                _lines.Dequeue();
            }
        }
    }
}
