using MesosMock.Load.Clients;
using MesosMock.Load.Rows;
using MesosMock.Load.Targets;
using MesosMock.Load.Yardstick;

namespace MesosMock.Load.Commands;

/// <summary>Load-tests a published mock and both reference servers in rotation, and prints the
/// results.</summary>
internal static class TableCommand
{
    public static async Task<int> RunAsync(IReadOnlyList<string> words, CancellationToken ending)
    {
        var arguments = new Arguments(
            words, "--server", "--rows", "--runs", "--seconds", "--warm-up");
        var errors = new ErrorList();
        _ = await MeasureAsync(arguments, arguments.Text("--rows", ""), errors, ending);
        return errors.Print();
    }

    /// <returns>The table of rates, and that of times.</returns>
    public static async Task<(MarkdownTable Rates, MarkdownTable Times)> MeasureAsync(
        Arguments arguments, string rowNames, ErrorList errors, CancellationToken ending)
    {
        var server = arguments.Server;
        var rows = Choose(rowNames);
        var count = arguments.Count("--runs", 5);
        var length = arguments.Length(warmUp: 2, measured: 2);
        var rates = new MarkdownTable(
            "load", "unit", "mock per s (range)", "equal per s (range)", "mock / equal",
            "mock / plain", "CPU us: mock, equal, plain");
        var measured = new List<RowRuns>();
        foreach (var row in rows)
        {
            var runs = new RowRuns(row);
            for (var run = 0; run < count; run++)
            {
                await runs.AddAsync(server, length, ending);
            }

            rates.Add(RatesOf(runs));
            errors.Add(row.Name, runs.Mock);
            errors.Add(row.Name + ", yardstick", [.. runs.Equal, .. runs.Plain]);
            measured.Add(runs);
        }

        var times = new MarkdownTable(
            "ms p50, p99", "mock, first", "equal, first", "mock, last", "equal, last");
        foreach (var runs in measured.Where(runs => runs.Row.Unit == LoadUnit.Task))
        {
            times.Add(
                runs.Row.Name,
                Pair(runs.Mock, times => times.First),
                Pair(runs.Equal, times => times.First),
                Pair(runs.Mock, times => times.Last),
                Pair(runs.Equal, times => times.Last));
        }

        return (rates, times);
    }

    /// <summary>The rows of the load-test table with these comma-separated names; all rows if no
    /// name is given.</summary>
    public static IEnumerable<LoadRow> Choose(string names)
    {
        var wanted = names.Split(',', StringSplitOptions.RemoveEmptyEntries);
        var unknown = wanted.Except(LoadRows.All.Select(row => row.Name)).FirstOrDefault();
        return unknown is not null
            ? throw new UsageException(
                $"there is no row {unknown}; there are "
                + string.Join(", ", LoadRows.All.Select(row => row.Name)))
            : LoadRows.All.Where(row => wanted.Length == 0 || wanted.Contains(row.Name));
    }

    private static string[] RatesOf(RowRuns runs)
    {
        var unit = runs.Row.Unit;
        List<LoadFigures>[] all = [runs.Mock, runs.Equal, runs.Plain];
        var rates = all.Select(runs => Spread.Of(runs, run => run.PerSecond(unit))).ToArray();
        return
        [
            runs.Row.Name,
            unit.ToString().ToLowerInvariant(),
            rates[0].ToString(),
            rates[1].ToString(),
            $"{rates[0].Median / rates[1].Median:0.00}",
            $"{rates[0].Median / rates[2].Median:0.00}",
            string.Join(
                ", ", all.Select(runs => Median(runs, run => run.CpuMicroseconds(unit), "0.0"))),
        ];
    }

    private static string Pair(List<LoadFigures> runs, Func<LaunchTimes, Latencies> which) =>
        Median(runs, run => which(run.Times).Milliseconds(0.5), "0.00") + ", "
        + Median(runs, run => which(run.Times).Milliseconds(0.99), "0.00");

    private static string Median(
        List<LoadFigures> runs, Func<LoadFigures, double> figure, string format) =>
        Spread.Of(runs, figure).Median.ToString(format);

    /// <summary>The load-test runs of one row of the results table, for each of the three
    /// servers.</summary>
    private sealed class RowRuns(LoadRow row)
    {
        public LoadRow Row => row;

        public List<LoadFigures> Mock { get; } = [];

        public List<LoadFigures> Equal { get; } = [];

        public List<LoadFigures> Plain { get; } = [];

        public async Task AddAsync(string server, RunLength length, CancellationToken ending)
        {
            var target = row.Target;
            var equal = target.RequiresAcknowledgement
                ? YardstickWork.Equal
                : YardstickWork.Relaxed;
            Mock.Add(await RunAsync(TargetProcess.StartMockAsync(server, target)));
            Equal.Add(await RunAsync(TargetProcess.StartYardstickAsync(target, equal)));
            Plain.Add(
                await RunAsync(TargetProcess.StartYardstickAsync(target, YardstickWork.Plain)));

            async Task<LoadFigures> RunAsync(Task<TargetProcess> start)
            {
                await using var process = await start;
                return await Measurement.RunAsync(row.Load, process, row.Fit(length), ending);
            }
        }
    }
}
