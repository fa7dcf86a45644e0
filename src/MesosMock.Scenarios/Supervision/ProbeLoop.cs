namespace MesosMock.Scenarios.Supervision;

/// <summary>Runs the framework's health probe once.</summary>
/// <param name="output">Receives the probe's output.</param>
/// <param name="cancellationToken">Ends the probe with <see cref="ProbeState.TimedOut"/>.</param>
internal delegate Task<(ProbeState State, int ExitCode)> ProbeRun(
    OutputLog output, CancellationToken cancellationToken);

/// <summary>Runs the framework's health probe repeatedly, one run at a time.</summary>
internal sealed class ProbeLoop(ProbeRun run, TimeProvider time)
{
    /// <summary>A result includes at most this many of the last output lines.</summary>
    public const int LinesMax = 5;

    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(500);

    private volatile ProbeResult _newest = ProbeResult.Pending;

    public ProbeResult Newest => _newest;

    /// <param name="onResult">Is called after each run.</param>
    /// <param name="cancellationToken">Ends the loop and the current run.</param>
    public async Task RunAsync(Action onResult, CancellationToken cancellationToken)
    {
        while (!cancellationToken.IsCancellationRequested)
        {
            var result = await RunOnceAsync(cancellationToken);
            if (cancellationToken.IsCancellationRequested)
            {
                return;
            }

            _newest = result;
            onResult();
            await Task.Delay(Pause, time, cancellationToken)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private async Task<ProbeResult> RunOnceAsync(CancellationToken cancellationToken)
    {
        using var timeout = new CancellationTokenSource(ProbeResult.TimeMax, time);
        using var end =
            CancellationTokenSource.CreateLinkedTokenSource(timeout.Token, cancellationToken);
        var number = _newest.Number + 1;
        var output = new OutputLog();
        try
        {
            var (state, exitCode) = await run(output, end.Token);
            var lines = output.WrittenAfter(0).TakeLast(LinesMax).Select(line => line.Text);
            return new(number, state) { ExitCode = exitCode, Output = [.. lines] };
        }
        catch (IOException error)
        {
            // The file for a placeholder cannot be created. The verdict reports that to the user.
            return new(number, ProbeState.NotStarted) { Output = [SafeText.Of(error.Message)] };
        }
    }
}
