namespace MesosMock.Scenarios.Grading;

/// <summary>Experiments on a running framework that show what its work is. They leave the mock
/// unfit for checks.</summary>
internal sealed class WorkTrials(TestBed bed)
{
    // Tasks this short let a framework get through minutes of its usual work in the time below.
    private const string ShortTasks = $"{SetExpectation.Name} {RunTimes.Key}=100ms";

    // A framework that has launched nothing for this long may be done, or between two stages.
    private const double PauseSeconds = 5;

    public static readonly TimeSpan EndTime = TimeSpan.FromSeconds(25);

    /// <summary>Fails a task, which shows by what sign the framework's tasks keep their work.
    /// </summary>
    public async Task<SeenWork?> FailTaskAsync(TimeSpan limit)
    {
        var result = await bed.TryOutAsync(
            new Assumptions(),
            CheckStep.Do("tasks force task({task}) FAILED"),
            CheckStep.Need(CheckStep.Steady, limit));
        return result.Framework.Expectation?.Seen;
    }

    /// <summary>Lets simulated tasks finish at once, to see whether the work comes to an end.
    /// </summary>
    /// <returns>Whether the framework still launches tasks after <see cref="EndTime"/>.</returns>
    public async Task<bool> KeepsLaunchingAsync()
    {
        var result = await bed.TryOutAsync(
            new Assumptions { Kind = FrameworkKind.Batch },
            CheckStep.Do(ShortTasks),
            CheckStep.Need(CheckStep.Steady, EndTime));
        var lastLaunch = result.Timeline.Launches.Max(lane => (double?)lane.Stretches[0].From);
        return result is { Verdict: Verdict.NotApplicable, Framework.HasExited: false }
            && result.Timeline.Seconds - lastLaunch < PauseSeconds;
    }
}
