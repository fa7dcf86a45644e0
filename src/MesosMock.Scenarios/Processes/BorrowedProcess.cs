namespace MesosMock.Scenarios.Processes;

/// <summary>Lets a scenario stop and start a <see cref="SchedulerProcess"/>, which outlives it.
/// </summary>
internal sealed class BorrowedProcess(SchedulerProcess process) : IFrameworkProcess
{
    public int? ExitCode => process.View.ExitCode;

    public IReadOnlyList<string> LastLines => process.View.LastLines;

    /// <summary>Starts the process, unless it runs.</summary>
    public IFrameworkProcess Start()
    {
        if (process.View.State is SchedulerState.Killed or SchedulerState.Exited)
        {
            process.Change(SchedulerChange.Restart);
        }

        return this;
    }

    /// <summary>The output is read before the exit code is known.</summary>
    public Task WaitAsync() => Task.CompletedTask;

    public bool TrySuspend(bool isSuspended)
    {
        process.Change(isSuspended ? SchedulerChange.Pause : SchedulerChange.Resume);
        return !OperatingSystem.IsWindows();
    }

    public ValueTask KillAsync()
    {
        process.Change(SchedulerChange.Kill);
        return ValueTask.CompletedTask;
    }

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;
}
