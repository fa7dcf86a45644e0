using MesosMock.Load.Rows;
using MesosMock.Load.Targets;

namespace MesosMock.Load.Commands;

/// <summary>Alternately measures a mock that has one core and one that has all cores.</summary>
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

        var (longer, shorter) = await TimeStateAsync(arguments, errors, ending);
        table.Add("GET_STATE, ms", $"{longer}", $"{shorter}", Gain(longer, shorter));
        return table;
    }

    private static string Gain(Spread more, Spread less) => $"{more.Median / less.Median:0.00}";

    private static async Task<(Spread One, Spread All)> TimeStateAsync(
        Arguments arguments, ErrorList errors, CancellationToken ending)
    {
        const int Reads = 11;
        var tasks = arguments.Count("--tasks", 100_000);
        var options = new TargetOptions { Agents = 100 };
        await using var one = await TargetProcess.StartMockAsync(
            arguments.Server, options with { HasOneCore = true });
        await using var all = await TargetProcess.StartMockAsync(arguments.Server, options);
        await using var onOne = await Filling.RunAsync(one, tasks, ending);
        await using var onAll = await Filling.RunAsync(all, tasks, ending);
        using var ofOne = new StateReader(one.EndPoint, StateRequest.Json);
        using var ofAll = new StateReader(all.EndPoint, StateRequest.Json);
        for (var read = 0; read < Reads; read++)
        {
            await ofOne.ReadAsync(ending);
            await ofAll.ReadAsync(ending);
        }

        return (SpreadOf(ofOne), SpreadOf(ofAll));

        Spread SpreadOf(StateReader reader)
        {
            errors.Add(reader.Name, reader.Tally);
            return Spread.Of(reader.Times.Select(time => time.TotalMilliseconds));
        }
    }
}
