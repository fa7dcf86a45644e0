namespace MesosMock.Scenarios.Running;

/// <summary>Kills or pauses the framework's process, and restarts or resumes it when its downtime
/// is over.</summary>
internal sealed class ProcessControl(IScenarioHost host)
{
    private TimeSpan _now;
    private TimeSpan? _backAt;
    private bool _isPaused;

    /// <summary>Whether a step has killed or paused the framework's process, and no action has
    /// restarted or resumed it.</summary>
    private bool IsDown => _backAt is not null && host.IsStopped;

    public void Advance(TimeSpan now)
    {
        _now = now;
        if (!IsDown || _backAt <= now)
        {
            _ = ContinueAsync(); // the host awaits its changes when a scenario ends
        }
    }

    /// <summary>Stops the process for a time. If that time is zero, the task completes when the
    /// process is back; otherwise it completes at once.</summary>
    public Task<LineOutcome> StopAsync(string line, TimeSpan down)
    {
        var isPause = line == Step.Pause;
        var killsPausedProcess = IsDown && _isPaused && !isPause;
        if (killsPausedProcess)
        {
            _ = ContinueAsync(); // the host keeps its changes in order
        }

        if (!IsDown)
        {
            _isPaused = isPause;
            if (host.Stop(isPause, isGentle: line == Step.GentleRestart) is { } refusal)
            {
                return Task.FromResult(LineOutcome.Refused(refusal));
            }
        }

        // A process that is down already only stays down longer.
        var requestedEnd = _now + down;
        _backAt = _backAt is { } plannedEnd
            ? Durations.Max(plannedEnd, requestedEnd)
            : requestedEnd;
        var isBackAtOnce = _backAt == _now;
        if (isBackAtOnce)
        {
            return OutcomeOfAsync(ContinueAsync());
        }

        return Task.FromResult(LineOutcome.Done);

        static async Task<LineOutcome> OutcomeOfAsync(Task change)
        {
            await change.ConfigureAwait(false);
            return LineOutcome.Done;
        }
    }

    /// <summary>Restarts or resumes the framework's process now, if it is killed or
    /// paused.</summary>
    public Task ContinueAsync()
    {
        var wasDown = IsDown;
        _backAt = null;
        return wasDown ? host.ContinueAsync() : Task.CompletedTask;
    }
}
