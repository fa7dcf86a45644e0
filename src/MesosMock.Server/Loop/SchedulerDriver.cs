namespace MesosMock.Server.Loop;

/// <summary>Tells the observers about the framework's process and probe, and passes actions on to
/// their host. Only the loop's current runner may call it.</summary>
internal sealed class SchedulerDriver(
    ISchedulerHost host, Simulator simulator, IClusterJournal journal, LintDriver? lint)
{
    private readonly FrameworkFlags? _flags = host.Flags == FrameworkFlags.None ? null : host.Flags;

    /// <summary>Null unless the process has exited by itself. Any thread may ask.</summary>
    public int? ExitCode => Watch.View?.ExitCode;

    /// <summary>Whether a test has asked for the exit of this process, so that it is no crash. Any
    /// thread may use it.</summary>
    public bool IsExitExpected { get; set; }

    private SchedulerWatch Watch => simulator.Observers.Scheduler;

    public void Update()
    {
        var view = host.BeginTurn(Watch);
        if (view?.State != Watch.View?.State)
        {
            // The stream of a killed process may stay open for a while, so that counts as a pause.
            lint?.IsPaused = view is { IsStopped: true } or { State: SchedulerState.Starting };
            if (view?.ExitCode is null)
            {
                IsExitExpected = false;
            }
        }

        Watch.Update(view);
        Watch.Flags = _flags;
        simulator.Observers.Probe = host.NewestProbe;
        simulator.Observers.RealTime.Starved += host.TakeStarvedTime();
    }

    /// <returns>Why it is refused; null if it has begun.</returns>
    public string? Change(SchedulerChange change)
    {
        if (host.Change(change) is { } refusal)
        {
            return refusal;
        }

        if (change != SchedulerChange.Resume)
        {
            var isKilled = change != SchedulerChange.Pause;
            simulator.Observers.Linter?.OnProcessStopped(Watch.Name, isKilled);
        }

        Update();
        return null;
    }

    /// <returns>Why it is refused; null if it has begun.</returns>
    public string? Replay(long? story) => host.Replay(new ClusterView(simulator), journal, story);
}
