namespace MesosMock.Simulation.Master;

/// <summary>
/// Metrics whose names share a prefix. Whole names are created one by one during writing: sixty of
/// them contain the framework's name, which may be a megabyte long.
/// </summary>
internal sealed class MetricGroup
{
    private readonly Lazy<string> _prefix;

    internal MetricGroup(
        Func<string> prefix, IReadOnlyList<(string Name, double Value)> metrics)
    {
        _prefix = new(prefix);
        Metrics = metrics;
    }

    /// <summary>The common prefix of the metrics' names.</summary>
    public string Prefix => _prefix.Value;

    /// <summary>Each metric's name without the prefix, and its value.</summary>
    public IReadOnlyList<(string Name, double Value)> Metrics { get; }

    /// <summary>A group of a single metric.</summary>
    public static MetricGroup Of(string name, double value) => new(() => name, [("", value)]);

    /// <summary>
    /// All metrics, sorted by whole name. No metric outside a group has a name with the group's
    /// prefix.
    /// </summary>
    public static IEnumerable<(string Prefix, string Name, double Value)> Sort(
        IEnumerable<MetricGroup> groups) =>
        from item in groups.OrderBy(item => item.Prefix, StringComparer.Ordinal)
        from metric in item.Metrics.OrderBy(metric => metric.Name, StringComparer.Ordinal)
        select (item.Prefix, metric.Name, metric.Value);
}
