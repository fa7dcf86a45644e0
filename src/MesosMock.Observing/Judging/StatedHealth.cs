namespace MesosMock.Observing.Judging;

/// <summary>Evaluates the setting <c>healthy</c> and the health probe for one framework.</summary>
internal sealed class StatedHealth(Observers observers)
{
    // After a change, only the second probe result counts: a probe already running may have queried
    // the framework before the change.
    private const int RunsUntilFresh = 2;

    // Limits the wait for a starting task, so that a stuck one does not keep a healthy framework
    // from passing.
    private static readonly TimeSpan StartTimeMax = TimeSpan.FromSeconds(15);

    private long _runNeeded;
    private bool _lacksRunTime;
    private List<ClusterTask> _starting = [];
    private TimeSpan _calmTimeLeftAt;

    public bool IsGiven => Cluster.Options.Design.Healthy is not null || Probe is not null;

    private ProbeResult? Probe => observers.Probe;

    /// <summary>Whether the probe has ever found the framework healthy.</summary>
    public bool HasProbeHeld { get; private set; }

    private IClusterFacts Cluster => observers.Cluster;

    /// <param name="framework">The judge's framework.</param>
    /// <param name="isTested">Whether the user's statements are about that framework.</param>
    /// <param name="lacksRunTime">Whether it has jobs that the mock does not let finish.</param>
    public void Update(Framework framework, bool isTested, bool lacksRunTime)
    {
        _lacksRunTime = lacksRunTime;
        HasProbeHeld |= Probe is { State: ProbeState.Healthy };
        if (isTested)
        {
            observers.Health?.Subject = framework;
        }
    }

    public void OnChange() => RequireRuns(RunsUntilFresh);

    /// <summary>Called while the framework must still stay healthy. Requires one more probe result,
    /// so that a probe that hangs from now on cannot pass.</summary>
    public void OnCalmTimeLeft(TaskSurvey tasks)
    {
        RequireRuns(1);
        _starting = tasks.Services.FindAll(Steadiness.IsBusy);
        _calmTimeLeftAt = observers.RealTime.Now;
    }

    /// <summary>What the judge still waits for after the framework has stayed healthy long enough;
    /// null for nothing.</summary>
    public string? TrackPending()
    {
        // Wait for tasks launched while the framework had to stay healthy: once running, one may
        // exceed the expected count.
        var mayStillStart = observers.RealTime.Now - _calmTimeLeftAt < StartTimeMax;
        if (mayStillStart && _starting.Find(Steadiness.IsBusy) is { } task)
        {
            OnChange();
            return $"{task.Label.Text} is still starting or ending";
        }

        var awaitsProbe = Probe is { } probe && probe.Number < Math.Max(1, _runNeeded);
        return awaitsProbe ? "the probe has not answered yet" : null;
    }

    /// <returns>Null if the framework is healthy, as far as is known.</returns>
    public Problem? FindProblem(string framework)
    {
        if (observers.Health?.FindUnmet() is { } unmet)
        {
            var cause = _lacksRunTime ? $"{ExpectationText.NoRunTime}; " : "";
            return new(ProblemKind.Unhealthy, framework) { Detail = cause + unmet };
        }

        if (Probe is not { State: not (ProbeState.Healthy or ProbeState.Pending) } probe)
        {
            return null;
        }

        var detail = probe.State switch
        {
            ProbeState.NotStarted => "the probe cannot start",
            ProbeState.TimedOut =>
                $"the probe did not exit in {SpanText.Rough(ProbeResult.TimeMax)}",
            _ => $"the probe exited with code {probe.ExitCode}",
        };
        return new(ProblemKind.ProbeFailed, framework) { Detail = detail, Output = probe.Output };
    }

    private void RequireRuns(int count) =>
        _runNeeded = Math.Max(_runNeeded, (Probe?.Number ?? 0) + count);
}
