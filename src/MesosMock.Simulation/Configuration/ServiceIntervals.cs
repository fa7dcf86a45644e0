namespace MesosMock.Simulation.Configuration;

/// <summary>How often the ratios of tasks hit the running services: the keys such as
/// <c>every_task_failed</c>.</summary>
/// <param name="ByRatio">The stated intervals, by the ratio's name. The longest time stands for
/// <c>never</c>.</param>
internal sealed record ServiceIntervals(IReadOnlyDictionary<string, TimeSpan> ByRatio)
{
    public static readonly TimeSpan Min = TimeSpan.FromSeconds(1);

    public bool Equals(ServiceIntervals? other) =>
        other?.ByRatio.Count == ByRatio.Count && !ByRatio.Except(other.ByRatio).Any();

    public override int GetHashCode() => ByRatio.Count;
}
