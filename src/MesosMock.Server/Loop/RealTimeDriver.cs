namespace MesosMock.Server.Loop;

/// <summary>
/// Gives the cluster's observers the real time, and wakes the loop while they need turns. A late
/// wake-up shows that the mock did not run, as after Ctrl-Z. That time is left out. It also
/// reports the turns that are long enough to delay a framework.
/// </summary>
/// <param name="real">The clock that the observers read.</param>
/// <param name="time">Real time.</param>
/// <param name="detectsStalls">False for a clock that a test makes jump on purpose.</param>
internal sealed class RealTimeDriver(RealTime real, TimeProvider time, bool detectsStalls)
    : IDisposable
{
    private static readonly TimeSpan WakeInterval = TimeSpan.FromMilliseconds(250);
    private static readonly TimeSpan StallMin = 2 * WakeInterval;
    private static readonly TimeSpan LongTurnMin = TimeSpan.FromMilliseconds(1);

    private readonly long _start = time.GetTimestamp();
    private ITimer? _timer;
    private TimeSpan _lastTurnAt;
    private TimeSpan _lastTurnLength;
    private TimeSpan? _callAt;
    private TimeSpan _callLength;
    private bool _isArmed;
    private volatile bool _hasFired;

    public void BeginTurn()
    {
        var now = time.GetElapsedTime(_start);
        var gap = now - _lastTurnAt;
        _lastTurnAt = now;
        if (detectsStalls && _isArmed && gap >= StallMin)
        {
            // One wake-up interval of each stall of the mock still counts as elapsed time, so that
            // a wait ends even if every turn stalls.
            real.OnStall(gap - WakeInterval, unknown: WakeInterval);
        }
        else if (_lastTurnLength >= LongTurnMin)
        {
            real.OnLongTurn(_lastTurnLength);
        }

        real.Now = now - real.Stalled;
        _callAt = null;
        _callLength = TimeSpan.Zero;
    }

    /// <summary>The turn handles a scheduler's call until <see cref="EndCall"/>. A framework that
    /// keeps the mock busy must not gain time by that.</summary>
    public void BeginCall() => _callAt = _isArmed ? time.GetElapsedTime(_start) : _lastTurnAt;

    /// <summary>The rest of the turn is the mock's own work. Does nothing in a turn without a call.
    /// </summary>
    public void EndCall()
    {
        if (_callAt is { } start)
        {
            _callLength = time.GetElapsedTime(_start) - start;
        }
    }

    /// <param name="needsTurns">Whether an observer waits for time to pass.</param>
    /// <param name="wake">Triggers a turn.</param>
    public void EndTurn(bool needsTurns, Action wake)
    {
        var never = Timeout.InfiniteTimeSpan;
        var isWakeUpPending = _isArmed && !_hasFired;
        if (needsTurns && !isWakeUpPending)
        {
            _hasFired = false;
            _timer ??= time.CreateTimer(Fire, state: wake, dueTime: never, period: never);
            _timer.Change(WakeInterval, period: never);
        }

        _isArmed = needsTurns;
        _lastTurnLength = needsTurns
            ? time.GetElapsedTime(_start) - _lastTurnAt - _callLength
            : TimeSpan.Zero;
    }

    public void Dispose() => _timer?.Dispose();

    private void Fire(object? wake)
    {
        _hasFired = true;
        var wakeLoop = (Action)wake!; // EndTurn passes it as the timer's state
        wakeLoop();
    }
}
