using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Common;

/// <summary>Times as Mesos's messages have them: whole nanoseconds.</summary>
internal static class WireTime
{
    private const long PerTick = TimeSpan.NanosecondsPerTick;

    public static TimeSpan ToTimeSpan(this DurationInfo duration) =>
        TimeSpan.FromTicks(duration.Nanoseconds / PerTick);

    public static DurationInfo ToDurationInfo(this TimeSpan span) => new(span.Ticks * PerTick);

    public static Instant ToInstant(this TimeInfo time) => new(time.Nanoseconds / PerTick);

    public static TimeInfo ToTimeInfo(this Instant instant) => new(instant.UnixNanoseconds);
}
