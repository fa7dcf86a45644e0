using System.Net.Http.Json;
using MesosMock.Load.Rows;
using MesosMock.Load.Targets;

namespace MesosMock.Load.Commands;

/// <summary>Load-tests two mocks alternately, and prints how the first compares with the
/// second.</summary>
internal static class PairCommands
{
    private static readonly string[] Names =
        ["--server", "--rows", "--pairs", "--seconds", "--warm-up"];

    /// <summary>Compares the load results of a mock with the linter and one without.</summary>
    public static Task<int> RunLintAsync(IReadOnlyList<string> words, CancellationToken ending)
    {
        var arguments = new Arguments(words, Names);
        var server = arguments.Server;
        return RunAsync(
            arguments,
            "with / without",
            (target, isFirst) =>
                TargetProcess.StartMockAsync(server, target with { HasLinter = isFirst }),
            ending);
    }

    /// <summary>Compares a mock after an action, which starts the recording of stories, with a mock
    /// without one.</summary>
    public static Task<int> RunStoriesAsync(IReadOnlyList<string> words, CancellationToken ending)
    {
        var arguments = new Arguments(words, Names);
        return RunAsync(arguments, "with / without", StartAsync, ending);

        async Task<TargetProcess> StartAsync(TargetOptions options, bool hasStory)
        {
            var mock = await TargetProcess.StartMockAsync(arguments.Server, options);
            using var http = new HttpClient();
            using var answer = await http.PostAsJsonAsync(
                $"http://{mock.EndPoint}/mesosmock/v1/actions",
                new { action = hasStory ? "heal" : "fault list" },
                ending);
            answer.EnsureSuccessStatusCode();
            return mock;
        }
    }

    /// <summary>Compares the load-test results of two builds of the mock.</summary>
    public static Task<int> RunCompareAsync(IReadOnlyList<string> words, CancellationToken ending)
    {
        var arguments = new Arguments(words, [.. Names, "--other", "--failing"]);
        var share = arguments.Text("--failing", "0");
        var (server, other) = (arguments.Server, arguments.Program("--other"));
        return RunAsync(
            arguments,
            "server / other",
            (target, isFirst) => TargetProcess.StartMockAsync(
                isFirst ? server : other, target with { FailingShare = share }),
            ending);
    }

    private static async Task<int> RunAsync(
        Arguments arguments,
        string sides,
        Func<TargetOptions, bool, Task<TargetProcess>> start,
        CancellationToken ending)
    {
        var pairs = arguments.Count("--pairs", 10);
        var length = arguments.Length(warmUp: 1, measured: 2);
        var table = new MarkdownTable(
            "load",
            "ratio of rates",
            "ratio of CPU",
            $"per s, {sides}",
            $"CPU us per unit, {sides}",
            "peak MB");
        var errors = new ErrorList();
        foreach (var row in TableCommand.Choose(arguments.Text("--rows", "")))
        {
            var (first, second) = (new List<LoadFigures>(), new List<LoadFigures>());
            for (var run = 0; run < 2 * pairs; run++)
            {
                // Measures the two mocks in the order A, B, B, A, so that a drift in machine speed
                // favours neither.
                var isFirst = run % 4 is 0 or 3;
                await using var target = await start(row.Target, isFirst);
                (isFirst ? first : second).Add(
                    await Measurement.RunAsync(row.Load, target, row.Fit(length), ending));
            }

            table.Add(CellsOf(row, first, second));
            errors.Add(row.Name, [.. first, .. second]);
        }

        return errors.Print();
    }

    private static string[] CellsOf(
        LoadRow row, List<LoadFigures> first, List<LoadFigures> second)
    {
        return
        [
            row.Name,
            Ratio(run => run.PerSecond(row.Unit)),
            Ratio(run => run.CpuMicroseconds(row.Unit)),
            Both(run => run.PerSecond(row.Unit)),
            Both(run => run.CpuMicroseconds(row.Unit)),
            Both(run => run.Server.PeakBytes / 1e6),
        ];

        // The mean ratio between the two mocks over all pairs of runs, and its standard error.
        string Ratio(Func<LoadFigures, double> figure)
        {
            double[] ratios = [.. first.Zip(second, (left, right) => figure(left) / figure(right))];
            var mean = ratios.Average();
            var error = Math.Sqrt(
                ratios.Sum(ratio => (ratio - mean) * (ratio - mean))
                / Math.Max(1, ratios.Length - 1) / ratios.Length);
            return $"{mean:0.000} ± {error:0.000}";
        }

        string Both(Func<LoadFigures, double> figure) =>
            $"{Spread.Of(first, figure).Median:0.0} / {Spread.Of(second, figure).Median:0.0}";
    }
}
