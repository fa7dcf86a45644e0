namespace MesosMock.Observing.Timelines;

/// <summary>The part of a running cluster's timeline that a picture shows, in seconds since the
/// cluster's start.</summary>
internal readonly record struct TimeWindow(double From, double To)
{
    private static readonly double[] Steps =
        [1, 2, 5, 10, 15, 30, 60, 120, 300, 600, 900, 1800, 3600, 7200, 21_600, 43_200, 86_400];

    public double Length => To - From;

    public bool Contains(double at) => at >= From && at <= To;

    /// <summary>Where a moment lies in the window, from 0 to 1.</summary>
    public double ShareOf(double at) => Math.Clamp((at - From) / Length, 0, 1);

    /// <summary>Round times of day for the axis.</summary>
    /// <param name="start">When the cluster began.</param>
    /// <param name="countMax">How many labels have room.</param>
    public IEnumerable<Instant> FindTicks(Instant start, int countMax)
    {
        var needed = Length / Math.Max(1, countMax);
        var step = Steps.FirstOrDefault(one => one >= needed, Math.Ceiling(needed));
        var origin = start.UnixSeconds;
        for (var at = Math.Ceiling((origin + From) / step) * step; at <= origin + To; at += step)
        {
            yield return Instant.Epoch + TimeSpan.FromSeconds(at);
        }
    }
}
