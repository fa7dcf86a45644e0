using MesosMock.Load.Clients;
using MesosMock.Load.Rows;
using MesosMock.Load.Targets;

namespace MesosMock.Load.Commands;

/// <summary>Measures launch latency while other clients query the state of a cluster with many
/// running tasks.</summary>
internal static class StateCommand
{
    private const int Agents = 100;

    private static readonly TimeSpan WarmUp = TimeSpan.FromSeconds(2);

    // Spreads the launches evenly over time, since bursts would miss most of the server's pauses.
    private static readonly LoadOptions Launches = new()
    {
        TasksPerSecond = 500,
        Pace = TimeSpan.FromMilliseconds(2),
    };

    public static async Task<int> RunAsync(IReadOnlyList<string> words, CancellationToken ending)
    {
        var errors = new ErrorList();
        _ = await MeasureAsync(new(words, "--server", "--tasks", "--seconds"), errors, ending);
        return errors.Print();
    }

    public static async Task<MarkdownTable> MeasureAsync(
        Arguments arguments, ErrorList errors, CancellationToken ending)
    {
        var time = arguments.Seconds("--seconds", 4);
        await using var server = await TargetProcess.StartMockAsync(
            arguments.Server, new() { Agents = Agents });
        await using var running = await Filling.RunAsync(
            server, arguments.Count("--tasks", 100_000), ending);
        await using var launching = await LoadSession.StartAsync(Launches, server.EndPoint);
        await Task.Delay(WarmUp, ending);

        var table = new MarkdownTable(
            "read", "MB", "response: first, p50, max", "launches per s",
            "first update: p50, p99, max");
        var cases = StateRequest.All
            .SelectMany(request => new[] { (request, 1), (request, 2) })
            .Prepend((StateRequest.Json, 0));
        foreach (var (request, count) in cases)
        {
            StateReader[] readers =
            [
                .. Enumerable.Range(0, count)
                    .Select(_ => new StateReader(server.EndPoint, request)),
            ];
            var figures = await MeasureAsync(readers, launching, server, time, ending);
            var name = count == 0 ? "nothing" : $"{count} x {readers[0].Name}";
            table.Add([name, .. CellsOf(readers), .. CellsOf(figures)]);
            errors.Add(name, [figures]);
        }

        return table;
    }

    /// <summary>Measures a load while readers request the state at the same moment, again and
    /// again.</summary>
    private static async Task<LoadFigures> MeasureAsync(
        StateReader[] readers,
        LoadSession launching,
        TargetProcess server,
        TimeSpan time,
        CancellationToken ending)
    {
        var measuring = Measurement.MeasureAsync(launching, server.Id, time, ending);
        while (readers.Length > 0 && !measuring.IsCompleted)
        {
            await Task.WhenAll(readers.Select(reader => reader.ReadAsync(ending)));
        }

        var figures = await measuring;
        foreach (var reader in readers)
        {
            figures.Tally.Add(reader.Tally);
            reader.Dispose();
        }

        return figures;
    }

    /// <summary>The result table's cells for concurrent state queries; of those that start
    /// together, the slowest one counts.</summary>
    private static string[] CellsOf(StateReader[] readers)
    {
        if (readers.Length == 0)
        {
            return ["", ""];
        }

        double[] times =
        [
            .. readers[0].Times.Select(
                (_, round) => readers.Max(reader => reader.Times[round].TotalMilliseconds)),
        ];
        var spread = Spread.Of(times);
        return
        [
            $"{readers[0].Bytes / 1e6:0}", $"{times[0]:0}, {spread.Median:0}, {spread.Most:0}",
        ];
    }

    private static string[] CellsOf(LoadFigures figures) =>
    [
        $"{figures.PerSecond(LoadUnit.Task):N0}",
        $"{figures.Times.First}, {figures.Times.First.Milliseconds(1):0.0}",
    ];
}
