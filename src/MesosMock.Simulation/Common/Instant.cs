namespace MesosMock.Simulation.Common;

/// <summary>A moment of simulated time.</summary>
/// <param name="Ticks">Units of 100 ns since 1970-01-01T00:00:00Z; never negative.</param>
internal readonly record struct Instant(long Ticks) : IComparable<Instant>
{
    /// <summary>The Unix epoch; the default start of simulated time.</summary>
    public static Instant Epoch => default;

    /// <summary>Seconds since the epoch with a fraction, as in `TaskStatus.timestamp`.</summary>
    /// <value>In whole microseconds, the resolution of Mesos's own clock.</value>
    public double UnixSeconds => WholeMicroseconds / 1e6;

    /// <summary>Nanoseconds since the epoch, as in `TimeInfo.nanoseconds`.</summary>
    public long UnixNanoseconds => Ticks * TimeSpan.NanosecondsPerTick;

    private long WholeMicroseconds => Ticks / TimeSpan.TicksPerMicrosecond;

    /// <summary>Adds a time span; a negative one leads into the past.</summary>
    public static Instant operator +(Instant instant, TimeSpan span) => instant.Add(span);

    /// <summary>The time between two moments.</summary>
    public static TimeSpan operator -(Instant later, Instant earlier) => later.Subtract(earlier);

    /// <summary>Whether one moment comes before another.</summary>
    public static bool operator <(Instant left, Instant right) => left.Ticks < right.Ticks;

    /// <summary>Whether one moment comes after another.</summary>
    public static bool operator >(Instant left, Instant right) => left.Ticks > right.Ticks;

    /// <summary>Whether one moment comes before another or is the same.</summary>
    public static bool operator <=(Instant left, Instant right) => left.Ticks <= right.Ticks;

    /// <summary>Whether one moment comes after another or is the same.</summary>
    public static bool operator >=(Instant left, Instant right) => left.Ticks >= right.Ticks;

    /// <summary>Adds a time span; the result is capped at the latest possible moment.</summary>
    public Instant Add(TimeSpan span)
    {
        var wouldOverflow = span.Ticks > long.MaxValue - Ticks;
        return new Instant(wouldOverflow ? long.MaxValue : Ticks + span.Ticks);
    }

    /// <summary>The time since an earlier moment.</summary>
    public TimeSpan Subtract(Instant earlier) => new(Ticks - earlier.Ticks);

    /// <inheritdoc/>
    public int CompareTo(Instant other) => Ticks.CompareTo(other.Ticks);
}

/// <summary>How simulated time runs.</summary>
/// <param name="Speed">Simulated seconds per real second; above 0.</param>
/// <param name="IsPaused">Whether time stands still.</param>
internal readonly record struct ClockState(double Speed, bool IsPaused);
