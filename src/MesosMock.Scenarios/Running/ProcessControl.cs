namespace MesosMock.Scenarios.Running;

/// <summary>Kills or pauses the framework's process, and brings it back on time.</summary>
internal sealed class ProcessControl(IScenarioHost host)
{
    /// <summary>How long a supervisor waits before it starts the process again.</summary>
    public static readonly TimeSpan SupervisorDelay = TimeSpan.FromSeconds(1);

    private TimeSpan _now;
    private TimeSpan? _backAt;
    private bool _isPaused;

    public bool IsDown => _backAt is not null;

    public void Advance(TimeSpan now)
    {
        _now = now;
        if (_backAt <= now)
        {
            _ = ContinueAsync(); // the host awaits its changes when a scenario ends
        }
    }

    /// <summary>Completes at once, or without a time to stay down when the process is back.
    /// </summary>
    public Task<LineOutcome> StopAsync(bool isPause, TimeSpan down)
    {
        if (IsDown && _isPaused && !isPause)
        {
            _ = ContinueAsync(); // the host keeps its changes in order
        }

        // A process that is down already only stays down longer.
        if (!IsDown && host.Stop(_isPaused = isPause) is { } refusal)
        {
            return Task.FromResult(new LineOutcome(null, refusal));
        }

        _backAt = _backAt > _now + down ? _backAt : _now + down;
        return OutcomeOfAsync(_backAt == _now ? ContinueAsync() : Task.CompletedTask);

        static async Task<LineOutcome> OutcomeOfAsync(Task change)
        {
            await change.ConfigureAwait(false);
            return new(null, null);
        }
    }

    /// <summary>Brings the process back now, if it is down.</summary>
    public Task ContinueAsync()
    {
        var wasDown = IsDown;
        _backAt = null;
        return wasDown ? host.ContinueAsync() : Task.CompletedTask;
    }
}
