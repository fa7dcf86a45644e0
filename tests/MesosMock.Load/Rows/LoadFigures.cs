using MesosMock.Load.Clients;
using MesosMock.Load.Targets;

namespace MesosMock.Load.Rows;

/// <summary>What one run came to.</summary>
/// <param name="Seconds">How long it was measured.</param>
/// <param name="Tally">What was counted in that time.</param>
/// <param name="Times">Times that were recorded in it.</param>
/// <param name="HungCalls">Calls without an answer for a second, at its end.</param>
/// <param name="ServerCpuSeconds">Processor time that the server used in it.</param>
/// <param name="Server">The server at its end.</param>
/// <param name="ClientCpuSeconds">Processor time that this client used in it.</param>
internal sealed record LoadFigures(
    double Seconds,
    Tally Tally,
    LaunchTimes Times,
    int HungCalls,
    double ServerCpuSeconds,
    ProcessUsage Server,
    double ClientCpuSeconds)
{
    /// <summary>What the client took of one processor.</summary>
    public double ClientShare => ClientCpuSeconds / Seconds;

    public double PerSecond(LoadUnit unit) => Count(unit) / Seconds;

    /// <summary>The server's processor time for one of a unit, in microseconds.</summary>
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

/// <summary>The middle and the ends of what several runs came to.</summary>
internal readonly record struct Spread(double Median, double Least, double Most)
{
    public static Spread Of(IEnumerable<LoadFigures> runs, Func<LoadFigures, double> figure) =>
        Of(runs.Select(figure));

    public static Spread Of(IEnumerable<double> figures)
    {
        double[] sorted = [.. figures.Order()];
        return new(sorted[sorted.Length / 2], sorted[0], sorted[^1]);
    }

    /// <summary>Median and, in brackets, the range.</summary>
    public override string ToString() => $"{Median:N0} ({Least:N0}-{Most:N0})";
}
