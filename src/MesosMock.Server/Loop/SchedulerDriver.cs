namespace MesosMock.Server.Loop;

/// <summary>Reports the state of the framework's process and probe to the observers, and forwards
/// actions to the scheduler host. Only the loop's current runner may call this class.</summary>
internal sealed class SchedulerDriver(
    ISchedulerHost host, ObservedCluster cluster, LintDriver? lint)
{
    private readonly FrameworkFlags? _flags = host.Flags.IsEmpty ? null : host.Flags;

    /// <summary>The framework's exit code; null unless its process has exited by itself.
    /// Thread-safe.</summary>
    public int? ExitCode => Watch.View?.ExitCode;

    /// <summary>Whether a test expects this process to exit, so that the exit does not count as a
    /// crash. Thread-safe.</summary>
    public bool IsExitExpected { get; set; }

    public bool HasProcess => Watch.View is not null;

    private SchedulerWatch Watch => cluster.Observers.Scheduler;

    public void Update()
    {
        var view = host.BeginTurn(Watch);
        if (view?.State != Watch.View?.State)
        {
            // A killed framework's event stream may stay open for a while, so the linter is paused
            // then, too.
            lint?.IsPaused = view is { IsStopped: true } or { State: SchedulerState.Starting };
            if (view?.ExitCode is null)
            {
                IsExitExpected = false;
            }
        }

        Watch.Played = host.Played;
        Watch.Update(view);
        Watch.Flags = _flags;
        cluster.Observers.Probe = host.NewestProbe;
        cluster.Observers.RealTime.Starved += host.TakeStarvedTime();
    }

    /// <inheritdoc cref="Takeover.NeedsProcesses"/>
    public void ListProcessesIfNeeded(Command? next)
    {
        var takeover = cluster.Observers.Takeover;
        if (takeover.NeedsProcesses(next))
        {
            takeover.OnProcesses(Watch.Name is null ? null : host.ListProcesses());
        }
    }

    /// <returns>Why the change is refused; null if it has begun.</returns>
    public string? Change(SchedulerChange change)
    {
        if (host.Change(change) is { } refusal)
        {
            return refusal;
        }

        if (change != SchedulerChange.Resume)
        {
            var isKilled = change != SchedulerChange.Pause;
            cluster.Observers.Linter?.OnProcessStopped(Watch.Name, isKilled);
        }

        Update();
        return null;
    }

    /// <returns>Why the replay is refused; null if it has begun.</returns>
    public string? Replay(long? story) => host.Replay(cluster.View, story);

    /// <returns>Why the reset is refused; null if it has begun.</returns>
    public string? Reset(bool keeps) => host.Reset(keeps);
}
