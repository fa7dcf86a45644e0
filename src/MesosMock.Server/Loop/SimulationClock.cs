namespace MesosMock.Server.Loop;

/// <summary>
/// Simulated time: it starts at a given moment and runs <c>speed</c> times as fast as real time,
/// unless it is paused. It never goes back behind the simulator's time, even if the computer's
/// clock does.
/// </summary>
/// <param name="time">Real time.</param>
/// <param name="start">The simulated moment at which this clock begins, which is now.</param>
/// <param name="speed">Simulated seconds per real second; above 0.</param>
internal sealed class SimulationClock(TimeProvider time, Instant start, double speed)
{
    // Replaced as a whole, since other threads than the loop's runner read the time.
    private volatile Reading _reading =
        new(start, time.GetTimestamp(), new ClockState(speed, IsPaused: false));

    public Instant Now => NowBy(_reading);

    public double Speed => _reading.State.Speed;

    public TimeProvider RealTime => time;

    /// <summary>Changes the simulated clock's speed, or pauses it. Called by one thread at a
    /// time.</summary>
    public void Set(ClockState state) =>
        _reading = new(NowBy(_reading), time.GetTimestamp(), state);

    /// <summary>Pauses the simulated clock at a breakpoint's time, even if the clock has already
    /// passed it.</summary>
    public void StopAt(Instant moment) =>
        _reading = new(moment, time.GetTimestamp(), _reading.State with { IsPaused = true });

    /// <summary>Moves the simulated clock forward. Called by one thread at a time.</summary>
    public void Skip(TimeSpan span) =>
        _reading = new(NowBy(_reading) + span, time.GetTimestamp(), _reading.State);

    /// <summary>Creates a timer that runs on simulated time.</summary>
    public WakeUp CreateWakeUp(Action tick) => new(time, this, tick);

    /// <summary>The real time until a simulated moment.</summary>
    /// <returns>Whole milliseconds, rounded up so that a timer never fires early; 0 if past. While
    /// the clock is paused, the longest time that a timer can wait.</returns>
    public TimeSpan RealTimeUntil(Instant due)
    {
        var reading = _reading;
        if (reading.State.IsPaused)
        {
            return TimeSpan.FromMilliseconds(WakeUp.DelayMax);
        }

        var left = (due - NowBy(reading)).TotalMilliseconds / reading.State.Speed;
        return TimeSpan.FromMilliseconds(Math.Clamp(Math.Ceiling(left), 0, WakeUp.DelayMax));
    }

    private Instant NowBy(Reading reading)
    {
        if (reading.State.IsPaused)
        {
            return reading.Moment;
        }

        var elapsed = time.GetElapsedTime(reading.Timestamp);
        var factor = reading.State.Speed;
        var simulated = factor == 1 ? elapsed : elapsed * factor;
        return reading.Moment + simulated;
    }

    /// <summary>The clock's time and state at its last change.</summary>
    private sealed record Reading(Instant Moment, long Timestamp, ClockState State);
}

/// <summary>
/// Wakes the loop when the simulator has something to do. Only the loop's current runner may call
/// it; the timer's own thread only posts.
/// </summary>
internal sealed class WakeUp(TimeProvider time, SimulationClock clock, Action tick) : IDisposable
{
    /// <summary>The longest single wait of a timer; a longer delay takes several waits.</summary>
    /// <value>Milliseconds: 30 days.</value>
    public const double DelayMax = 30d * 24 * 60 * 60 * 1000;

    private readonly ITimer _timer = time.CreateTimer(
        _ => tick(), null, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);

    private Instant? _armedFor;

    /// <summary>Arms the timer to wake the loop by the given time. An earlier wake-up stays armed:
    /// one too many is cheaper than resetting the timer after each command.</summary>
    public void ArmFor(Instant? due)
    {
        if (due is not { } moment)
        {
            return;
        }

        if (_armedFor is null || moment < _armedFor)
        {
            _armedFor = moment;
            _timer.Change(clock.RealTimeUntil(moment), Timeout.InfiniteTimeSpan);
        }
    }

    /// <summary>Notes that the wake-up timer has fired.</summary>
    public void Disarm() => _armedFor = null;

    public void Dispose() => _timer.Dispose();
}
