namespace MesosMock.Simulation.Master;

/// <summary>A histogram of durations that is cheap to update.</summary>
internal sealed class LatencyHistogram
{
    /// <summary>The upper bounds of the histogram's buckets, in seconds; an overflow bucket
    /// follows.</summary>
    public static readonly double[] Bounds =
        [0.001, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10, 30, 60];

    private static readonly long[] BoundTicks =
        Array.ConvertAll(Bounds, bound => (long)(bound * TimeSpan.TicksPerSecond));

    private readonly long[] _counts = new long[Bounds.Length + 1];

    private long _ticks;

    public void Count(TimeSpan duration)
    {
        var bucket = 0;
        while (bucket < BoundTicks.Length && duration.Ticks > BoundTicks[bucket])
        {
            bucket++;
        }

        _counts[bucket]++;
        _ticks += duration.Ticks;
    }

    public LatencyFigures Take() =>
        new([.. Bounds], [.. _counts], (double)_ticks / TimeSpan.TicksPerSecond);
}
