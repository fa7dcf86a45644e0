using MesosMock.Load.Clients;
using MesosMock.Load.Targets;

namespace MesosMock.Load.Rows;

/// <summary>The results of one load-test run.</summary>
/// <param name="Seconds">The duration of the measurement.</param>
/// <param name="Tally">The counts during the measurement.</param>
/// <param name="Times">The times recorded during the measurement.</param>
/// <param name="HungCalls">Calls without an answer for a second, at the end of the
/// measurement.</param>
/// <param name="ServerCpuSeconds">Processor time that the server used during the
/// measurement.</param>
/// <param name="Server">The server's resource usage at the end of the measurement.</param>
/// <param name="ClientCpuSeconds">Processor time that this client used during the
/// measurement.</param>
internal sealed record LoadFigures(
    double Seconds,
    Tally Tally,
    LaunchTimes Times,
    int HungCalls,
    double ServerCpuSeconds,
    ProcessUsage Server,
    double ClientCpuSeconds)
{
    /// <summary>The share of one processor that the client used.</summary>
    public double ClientShare => ClientCpuSeconds / Seconds;

    /// <exception cref="TimeoutException">The server has stalled, which is no rate.</exception>
    public double PerSecond(LoadUnit unit) => Count(unit) > 0
        ? Count(unit) / Seconds
        : throw new TimeoutException(
            $"a server has stalled: no {unit.ToString().ToLowerInvariant()} in {Seconds:0.#} s; "
            + "try a longer --warm-up");

    /// <summary>The server's processor time per unit of load, such as a task, in
    /// microseconds.</summary>
    public double CpuMicroseconds(LoadUnit unit) =>
        ServerCpuSeconds * 1e6 / Math.Max(1, Count(unit));

    private long Count(LoadUnit unit) => unit switch
    {
        LoadUnit.Task => Tally.Tasks,
        LoadUnit.Event => Tally.WatcherEvents,
        LoadUnit.Offer => Tally.Offers,
        _ => Tally.Calls,
    };
}

/// <summary>The median, minimum and maximum of several runs.</summary>
internal readonly record struct Spread(double Median, double Least, double Most)
{
    public static Spread Of(IEnumerable<LoadFigures> runs, Func<LoadFigures, double> figure) =>
        Of(runs.Select(figure));

    public static Spread Of(IEnumerable<double> figures)
    {
        double[] sorted = [.. figures.Order()];
        return new(sorted[sorted.Length / 2], sorted[0], sorted[^1]);
    }

    /// <summary>Formats the median, followed by the minimum and maximum in parentheses.</summary>
    public override string ToString() => $"{Median:N0} ({Least:N0}-{Most:N0})";
}
