using MesosMock.Load.Rows;
using MesosMock.Load.Targets;

namespace MesosMock.Load.Commands;

/// <summary>Loads a mock with its linter and one without by turns, and prints the cost.</summary>
internal static class LintCommand
{
    public static async Task<int> RunAsync(IReadOnlyList<string> words, CancellationToken ending)
    {
        var arguments = new Arguments(
            words, "--server", "--rows", "--pairs", "--seconds", "--warm-up");
        var server = arguments.Server;
        var pairs = arguments.Count("--pairs", 10);
        var length = arguments.Length(warmUp: 1, measured: 2);
        var table = new MarkdownTable(
            ["load", "rate with / without", "CPU us per unit, with / without", "peak MB"]);
        var errors = new ErrorList();
        foreach (var row in TableCommand.Choose(arguments.Text("--rows", "")))
        {
            var (with, without) = (new List<LoadFigures>(), new List<LoadFigures>());
            for (var run = 0; run < 2 * pairs; run++)
            {
                // With, without, without, with: a machine that drifts favours neither.
                var hasLinter = run % 4 is 0 or 3;
                await using var target = await TargetProcess.StartMockAsync(
                    server, row.Target with { HasLinter = hasLinter });
                (hasLinter ? with : without).Add(
                    await Measurement.RunAsync(row.Load, target, length, ending));
            }

            table.Add(CellsOf(row, with, without));
            errors.Add(row.Name, [.. with, .. without]);
        }

        return errors.Print();
    }

    private static string[] CellsOf(LoadRow row, List<LoadFigures> with, List<LoadFigures> without)
    {
        var ratios = with.Zip(without)
            .Select(pair => pair.First.PerSecond(row.Unit) / pair.Second.PerSecond(row.Unit))
            .ToArray();
        var mean = ratios.Average();
        var error = Math.Sqrt(
            ratios.Sum(ratio => (ratio - mean) * (ratio - mean))
            / Math.Max(1, ratios.Length - 1) / ratios.Length);
        return
        [
            row.Name,
            $"{mean:0.000} ± {error:0.000}",
            Both(run => run.CpuMicroseconds(row.Unit)),
            Both(run => run.Server.PeakBytes / 1e6),
        ];

        string Both(Func<LoadFigures, double> figure) =>
            $"{Spread.Of(with, figure).Median:0.0} / {Spread.Of(without, figure).Median:0.0}";
    }
}
