using MesosMock.Load.Rows;
using MesosMock.Load.Targets;

namespace MesosMock.Load.Commands;

/// <summary>
/// Alternately loads a mock without a console and one whose console draws its tasks, and prints
/// both results. They run side by side in short rounds, since a shared machine can be twice as fast
/// in one minute as in the next. Two identical processes also differ by a tenth for their whole
/// lifetime, so many pairs are used.
/// </summary>
internal static class ConsoleCommand
{
    private const string TasksPane = "4";

    // The console key that shows frame statistics, so that every frame differs from the previous
    // one.
    private const string Figures = "F12";

    private static readonly string[] Heads =
    [
        "console", "units per s (range)", "CPU us per unit", "to last update ms p50, p99",
        "peak MB",
    ];

    public static async Task<int> RunAsync(IReadOnlyList<string> words, CancellationToken ending)
    {
        var arguments = new Arguments(
            words, "--server", "--beside", "--tasks", "--fps", "--moving", "--pairs", "--runs",
            "--seconds", "--warm-up", "--row", "--pane");
        var row = LoadRows.All.Single(one => one.Name == arguments.Text("--row", "life"));
        var sides = new List<Side> { new("", arguments.Server) };
        if (arguments.Text("--beside", "") is { Length: > 0 } path)
        {
            sides.Add(new(" of the one beside", path));
        }

        for (var pair = 0; pair < arguments.Count("--pairs", 10); pair++)
        {
            foreach (var side in sides)
            {
                var runs = await RunPairAsync(arguments, row, side.Path, pair % 2 == 0, ending);
                side.Add(runs, row.Unit);
            }
        }

        var table = new MarkdownTable(Heads);
        var errors = new ErrorList();
        foreach (var side in sides)
        {
            table.Add(CellsOf($"none{side.Name}", side.Headless, row.Unit));
            table.Add(CellsOf($"at the pace{side.Name}", side.Drawn, row.Unit));
            errors.Add($"none{side.Name}", side.Headless);
            errors.Add($"at the pace{side.Name}", side.Drawn);
        }

        Console.WriteLine();
        foreach (var side in sides)
        {
            Console.WriteLine(
                $"With a console{side.Name}, of what it is without (mean of {side.Rates.Count} "
                + $"pairs and its standard error): rate {TextOf(side.Rates)}, CPU per unit "
                + TextOf(side.Costs));
        }

        return errors.Print();
    }

    private static async Task<(List<LoadFigures> Headless, List<LoadFigures> Drawn)> RunPairAsync(
        Arguments arguments, LoadRow row, string path, bool isHeadlessFirst,
        CancellationToken ending)
    {
        var options = row.Target with { FramesPerSecondMax = arguments.Count("--fps", 30) };
        var length = row.Fit(arguments.Length(warmUp: 1, measured: 2));
        var tasks = arguments.Count("--tasks", 100_000);
        await using var first = await ConsoleProcess.StartAsync(path, options, isHeadlessFirst);
        await using var second = await ConsoleProcess.StartAsync(path, options, !isHeadlessFirst);
        var console = isHeadlessFirst ? second : first;
        console.Press(arguments.Text("--pane", TasksPane));
        if (arguments.Flag("--moving"))
        {
            console.Press(Figures);
        }

        await using var firstTasks = await Filling.RunAsync(first, tasks, ending);
        await using var secondTasks = await Filling.RunAsync(second, tasks, ending);

        var (one, other) = (new List<LoadFigures>(), new List<LoadFigures>());
        for (var run = 0; run < arguments.Count("--runs", 8); run++)
        {
            // Alternates which mock is measured first, since the machine's speed may change between
            // the two measurements.
            var turns = new[] { (first, one), (second, other) };
            foreach (var (server, figures) in run % 2 == 0 ? turns : turns.Reverse())
            {
                figures.Add(
                    await Measurement.RunAsync(row.Load, server, length, ending));
            }
        }

        return isHeadlessFirst ? (one, other) : (other, one);
    }

    private static string[] CellsOf(string name, List<LoadFigures> runs, LoadUnit unit)
    {
        return
        [
            name,
            Spread.Of(runs, run => run.PerSecond(unit)).ToString(),
            Median(run => run.CpuMicroseconds(unit), "0.0"),
            Median(run => run.Times.Last.Milliseconds(0.5), "0.0") + ", "
                + Median(run => run.Times.Last.Milliseconds(0.99), "0.0"),
            Median(run => run.Server.PeakBytes / 1e6, "0"),
        ];

        string Median(Func<LoadFigures, double> figure, string format) =>
            Spread.Of(runs, figure).Median.ToString(format);
    }

    private static string TextOf(List<double> ratios)
    {
        var mean = ratios.Average();
        if (ratios.Count == 1)
        {
            return $"{mean:0.000}";
        }

        var variance = ratios.Sum(ratio => Math.Pow(ratio - mean, 2)) / (ratios.Count - 1);
        return $"{mean:0.000} ± {Math.Sqrt(variance / ratios.Count):0.000}";
    }

    /// <summary>A version of the mock, and its results with and without its console.</summary>
    private sealed record Side(string Name, string Path)
    {
        public List<LoadFigures> Headless { get; } = [];

        public List<LoadFigures> Drawn { get; } = [];

        public List<double> Rates { get; } = [];

        public List<double> Costs { get; } = [];

        public void Add((List<LoadFigures> Headless, List<LoadFigures> Drawn) pair, LoadUnit unit)
        {
            Rates.Add(pair.Drawn.Average(RateOf) / pair.Headless.Average(RateOf));
            Costs.Add(pair.Drawn.Average(CostOf) / pair.Headless.Average(CostOf));
            Headless.AddRange(pair.Headless);
            Drawn.AddRange(pair.Drawn);

            double RateOf(LoadFigures run) => run.PerSecond(unit);

            double CostOf(LoadFigures run) => run.CpuMicroseconds(unit);
        }
    }
}
