using MesosMock.Load.Rows;
using MesosMock.Load.Targets;

namespace MesosMock.Load.Commands;

/// <summary>Measures a mock that has one core and one that has all, by turns.</summary>
internal static class CoresCommand
{
    private const string Rows = "singles,relaxed-10,fan-out";

    public static async Task<int> RunAsync(IReadOnlyList<string> words, CancellationToken ending)
    {
        var errors = new ErrorList();
        _ = await MeasureAsync(
            new(words, "--server", "--rows", "--runs", "--seconds", "--warm-up", "--tasks"),
            errors,
            ending);
        return errors.Print();
    }

    public static async Task<MarkdownTable> MeasureAsync(
        Arguments arguments, ErrorList errors, CancellationToken ending)
    {
        var runs = arguments.Count("--runs", 5);
        var length = arguments.Length(warmUp: 2, measured: 2);
        var table = new MarkdownTable(
            "load", "1 core (range)", $"{Environment.ProcessorCount} cores (range)", "gain");
        foreach (var row in TableCommand.Choose(arguments.Text("--rows", Rows)))
        {
            var (one, all) = (new List<LoadFigures>(), new List<LoadFigures>());
            for (var run = 0; run < 2 * runs; run++)
            {
                var hasOneCore = run % 2 == 0;
                await using var server = await TargetProcess.StartMockAsync(
                    arguments.Server, row.Target with { HasOneCore = hasOneCore });
                (hasOneCore ? one : all).Add(
                    await Measurement.RunAsync(row.Load, server, row.Fit(length), ending));
            }

            var slow = Spread.Of(one, run => run.PerSecond(row.Unit));
            var fast = Spread.Of(all, run => run.PerSecond(row.Unit));
            table.Add($"{row.Name}, per s", $"{slow}", $"{fast}", Gain(fast, slow));
            errors.Add(row.Name, [.. one, .. all]);
        }

        var longer = await TimeStateAsync(arguments, hasOneCore: true, errors, ending);
        var shorter = await TimeStateAsync(arguments, hasOneCore: false, errors, ending);
        table.Add("GET_STATE, ms", $"{longer}", $"{shorter}", Gain(longer, shorter));
        return table;
    }

    private static string Gain(Spread more, Spread less) => $"{more.Median / less.Median:0.00}";

    private static async Task<Spread> TimeStateAsync(
        Arguments arguments, bool hasOneCore, ErrorList errors, CancellationToken ending)
    {
        const int Reads = 9;
        await using var server = await TargetProcess.StartMockAsync(
            arguments.Server, new() { Agents = 100, HasOneCore = hasOneCore });
        await using var running = await Filling.RunAsync(
            server, arguments.Count("--tasks", 100_000), ending);
        using var reader = new StateReader(server.EndPoint, isOfOperatorApi: true);
        for (var read = 0; read < Reads; read++)
        {
            await reader.ReadAsync(ending);
        }

        errors.Add(reader.Name, reader.Tally);
        return Spread.Of(reader.Times.Select(time => time.TotalMilliseconds));
    }
}
