using MesosMock.Scenarios.Supervision;

namespace MesosMock.Testing;

/// <summary>One run of a scheduler in this process, as if it were a program.</summary>
internal sealed class SchedulerTask : IFrameworkProcess
{
    private static readonly TimeSpan StopTimeMax = TimeSpan.FromSeconds(30);

    private readonly CancellationTokenSource _stop = new();
    private readonly string _name;
    private readonly Task<int> _run;

    public SchedulerTask(
        string name,
        Func<Action<string>, CancellationToken, Task> run,
        Action<string, bool> onOutput,
        bool isOwn)
    {
        _name = name;

        // Runs on the thread pool, so that the scheduler does not depend on the test runner's
        // threads.
        _run = Task.Run(async () =>
        {
            try
            {
                await run(line => onOutput($"{line}\n", false), _stop.Token).ConfigureAwait(false);
                return 0;
            }
            catch (Exception error) when (!isOwn)
            {
                // The scheduler's exception is not rethrown: the test's failure report shows it.
                var isStopped =
                    error is OperationCanceledException && _stop.IsCancellationRequested;
                if (!isStopped)
                {
                    onOutput($"{error}\n", true);
                }

                return 1;
            }
        });
    }

    public int? ExitCode => _run switch
    {
        { IsCompleted: false } => null,
        { IsCompletedSuccessfully: true } => _run.Result,
        _ => 1,
    };

    public int? Id => null;

    public bool IsGone => _run.IsCompleted;

    public bool TrySuspend(bool isSuspended) => false;

    public ValueTask KillAsync() => DisposeAsync();

    public async ValueTask DisposeAsync()
    {
        using (_stop)
        {
            await _stop.CancelAsync().ConfigureAwait(false);
            try
            {
                await _run.WaitAsync(StopTimeMax).ConfigureAwait(false);
            }
            catch (TimeoutException) when (!_run.IsCompleted)
            {
                throw new TimeoutException($"{_name} did not stop within 30 s; a scheduler must "
                    + "end when its token is cancelled");
            }
        }
    }
}

/// <summary>Runs a test's health probe callback as if it were the command of
/// <c>--probe</c>.</summary>
/// <param name="probe">The test's code.</param>
/// <param name="cluster">Completes when the cluster has started.</param>
internal sealed class ProbeFunction(
    Func<MockCluster, CancellationToken, Task<bool>> probe, Task<MockCluster> cluster)
{
    private Task _lastCall = Task.CompletedTask;

    /// <summary>Runs the test's health probe callback once, as a <see cref="ProbeRun"/>.</summary>
    public async Task<(ProbeState State, int ExitCode)> RunAsync(
        OutputLog output, CancellationToken cancellationToken)
    {
        try
        {
            // A call of the probe that ignores its cancellation token cannot be killed, and the
            // next must not overlap it.
            await _lastCall.WaitAsync(cancellationToken)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            cancellationToken.ThrowIfCancellationRequested();

            var started = await cluster.WaitAsync(cancellationToken).ConfigureAwait(false);
            var call = Task.Run(() => probe(started, cancellationToken), cancellationToken);
            _lastCall = call;
            var isHealthy = await call.WaitAsync(cancellationToken).ConfigureAwait(false);
            return isHealthy ? (ProbeState.Healthy, 0) : (ProbeState.Unhealthy, 1);
        }
        catch (OperationCanceledException) when (cancellationToken.IsCancellationRequested)
        {
            return (ProbeState.TimedOut, 0);
        }
        catch (Exception error) when (error is not OutOfMemoryException)
        {
            // The health probe is the user's code, so its exception becomes the probe's output in
            // the failure report.
            output.Append($"{error.GetType().Name}: {error.Message}", isError: true);
            return (ProbeState.Unhealthy, 1);
        }
    }
}
