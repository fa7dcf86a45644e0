namespace MesosMock.Simulation.Judging;

/// <summary>Asks the key <c>healthy</c> and the probe about one framework.</summary>
internal sealed class StatedHealth(Simulator simulator)
{
    // The run that is under way at a change may have asked the framework before it.
    private const int RunsUntilFresh = 2;

    private long _runNeeded;

    public bool IsGiven => simulator.Options.Design.Healthy is not null || Probe is not null;

    /// <summary>Whether the probe has yet to answer for the end of the calm time.</summary>
    public bool AwaitsProbe => Probe is { } probe && probe.Number < Math.Max(1, _runNeeded);

    private ProbeResult? Probe => simulator.Observers.Probe;

    public void OnChange() => RequireRuns(RunsUntilFresh);

    /// <summary>The calm time is not over. A probe that hangs from now on must not pass.</summary>
    public void OnCalmTimeLeft() => RequireRuns(1);

    /// <returns>Null if the framework is healthy, as far as is known.</returns>
    public Problem? FindProblem(string framework)
    {
        if (simulator.Observers.Health?.FindUnmet() is { } unmet)
        {
            return new(ProblemKind.Unhealthy, framework) { Detail = unmet };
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
