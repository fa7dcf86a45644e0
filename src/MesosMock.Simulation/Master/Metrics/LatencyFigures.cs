namespace MesosMock.Simulation.Master;

/// <summary>A histogram of durations at one moment.</summary>
/// <param name="Bounds">The upper bounds of the buckets, in seconds.</param>
/// <param name="Counts">The number of durations in each bucket, and above the last bound.</param>
/// <param name="SumSeconds">The sum of all durations.</param>
internal sealed record LatencyFigures(
    IReadOnlyList<double> Bounds, IReadOnlyList<long> Counts, double SumSeconds);
