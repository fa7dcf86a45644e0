using System.Collections.Concurrent;
using System.ComponentModel;

namespace MesosMock.Scenarios.Supervision;

/// <summary>Runs the commands of <c>--work</c>, <c>--reset</c> and <c>--probe</c>.</summary>
/// <param name="settings">Provides the commands' placeholders and environment variables.</param>
/// <param name="secrets">The framework's secrets, which a command may print, too.</param>
/// <param name="time">Real time.</param>
internal sealed class ShellCommands(
    Func<FrameworkSettings> settings, Secrets secrets, TimeProvider time) : IAsyncDisposable
{
    // The exit codes of sh for a file that is not executable or not found, and the equivalent of
    // cmd.exe.
    private static readonly int[] NotStartedCodes = [126, 127, 9009];

    // Commands that still run, or have left something running, such as a database.
    private readonly ConcurrentDictionary<ChildProcess, bool> _running = [];

    // A guard for each run would take more processor time than a small probe itself.
    private ProcessGuard? _probeGuard;

    /// <summary>Whether an exit code says that a program could not be started.</summary>
    public static bool IsNotStarted(int exitCode) => NotStartedCodes.Contains(exitCode);

    /// <summary>Runs a command. Its children may run on until this object is disposed.</summary>
    /// <returns>Why the command failed; null if it exited with 0.</returns>
    public async Task<string?> RunAsync(
        string option, string line, TimeSpan timeMax, CancellationToken cancellationToken)
    {
        var log = new OutputLog();
        var child = Start(line, log);
        await child.WaitAsync().WaitAsync(timeMax, time, cancellationToken)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        var code = child.ExitCode;
        if (child.IsGone)
        {
            await child.DisposeAsync();
        }
        else
        {
            _running[child] = true;
        }

        cancellationToken.ThrowIfCancellationRequested();
        if (code is null)
        {
            return $"the command of {option} has not exited in "
                + $"{DurationText.Format(timeMax)}; it must finish and exit";
        }

        var output = log.WrittenAfter(0) is [.., var last] ? $": {last.Text}" : "";
        return code == 0 ? null : $"the command of {option} exited with code {code}{output}";
    }

    /// <summary>Runs the <c>--probe</c> command once, as a <see cref="ProbeRun"/>. No child of the
    /// command outlives it. Only one run may be in progress.</summary>
    public async Task<(ProbeState State, int ExitCode)> ProbeAsync(
        string line, OutputLog output, CancellationToken cancellationToken)
    {
        _probeGuard ??= TryStartGuard();
        var child = Start(line, output, _probeGuard);
        await child.WaitAsync().WaitAsync(cancellationToken)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        var exitCode = child.ExitCode;
        await child.KillAsync();
        return exitCode switch
        {
            null => (ProbeState.TimedOut, 0),
            0 => (ProbeState.Healthy, 0),
            { } code when IsNotStarted(code) => (ProbeState.NotStarted, code),
            { } code => (ProbeState.Unhealthy, code),
        };
    }

    /// <summary>Ends the processes that the commands left running. No call may be in
    /// progress.</summary>
    public async ValueTask DisposeAsync()
    {
        await Task.WhenAll(_running.Keys.Select(child => child.DisposeAsync().AsTask()));
        _probeGuard?.Dismiss();
        _probeGuard = null;
    }

    private static ProcessGuard? TryStartGuard()
    {
        try
        {
            return ChildProcess.StartGuard();
        }
        catch (Win32Exception)
        {
            // The run then starts a guard of its own, and reports it if that fails too.
            return null;
        }
    }

    private ChildProcess Start(string line, OutputLog output, ProcessGuard? guard = null)
    {
        var values = settings();
        var start = ProgramStart.OfShell(line, values.FillArgument);
        var options = new ChildOptions
        {
            OnOutput = output.Append,
            Secrets = secrets,
            SharedGuard = guard,
        };
        return new ChildProcess(start, values, time, options);
    }
}
