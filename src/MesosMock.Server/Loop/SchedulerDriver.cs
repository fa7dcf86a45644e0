namespace MesosMock.Server.Loop;

/// <summary>Tells the observers about the framework's process, and passes actions on to its host.
/// Only the loop's current runner may call it.</summary>
internal sealed class SchedulerDriver(
    ISchedulerHost host, Simulator simulator, IClusterJournal journal, LintDriver? lint)
{
    /// <summary>Null unless the process has exited by itself. Any thread may ask.</summary>
    public int? ExitCode => host.View.ExitCode;

    private SchedulerWatch Watch => simulator.Observers.Scheduler;

    public void Update()
    {
        var view = host.View;
        if (view.State != Watch.View?.State)
        {
            // The stream of a killed process may stay open for a while, so that counts as a pause.
            lint?.IsPaused = view.IsStopped || view.State == SchedulerState.Starting;
        }

        Watch.Update(view);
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
