namespace MesosMock.Simulation.Common;

/// <summary>The functions that <see cref="Math"/> lacks for <see cref="TimeSpan"/>.</summary>
internal static class Durations
{
    public static TimeSpan Min(TimeSpan left, TimeSpan right) => left < right ? left : right;

    public static TimeSpan Max(TimeSpan left, TimeSpan right) => left > right ? left : right;

    public static TimeSpan RoundUpToSeconds(TimeSpan span) =>
        TimeSpan.FromSeconds(Math.Ceiling(span.TotalSeconds));
}
