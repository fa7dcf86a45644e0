using MesosMock.Load.Rows;
using MesosMock.Load.Targets;

namespace MesosMock.Load.Commands;

/// <summary>Benchmarks state queries on a mock filled to the size of the largest known Mesos
/// cluster.</summary>
internal static class ScaleCommand
{
    private const int Reads = 5;

    public static async Task<int> RunAsync(IReadOnlyList<string> words, CancellationToken ending)
    {
        var errors = new ErrorList();
        _ = await MeasureAsync(
            new(words, "--server", "--agents", "--tasks", "--frameworks"), errors, ending);
        return errors.Print();
    }

    public static async Task<MarkdownTable> MeasureAsync(
        Arguments arguments, ErrorList errors, CancellationToken ending)
    {
        var tasks = arguments.Count("--tasks", 400_000);
        var options = new TargetOptions
        {
            Agents = arguments.Count("--agents", 40_000),
            AllocationInterval = TimeSpan.FromSeconds(1),
            IsFinite = true,
        };
        await using var server = await TargetProcess.StartMockAsync(arguments.Server, options);
        var table = new MarkdownTable("what", "result");
        table.Add($"memory with {options.Agents:N0} agents", Megabytes(server.Usage.Bytes));
        await using var session = await Filling.RunAsync(
            server, tasks, ending, arguments.Count("--frameworks", 50));
        table.Add($"memory with {tasks:N0} running tasks", Megabytes(server.Usage.Bytes));
        foreach (var request in StateRequest.All)
        {
            using var reader = new StateReader(server.EndPoint, request);
            for (var read = 0; read < Reads; read++)
            {
                await reader.ReadAsync(ending);
            }

            var times = reader.Times.ConvertAll(time => time.TotalMilliseconds);
            table.Add(
                $"{reader.Name}, {Megabytes(reader.Bytes)}: first, median of {Reads}",
                $"{times[0]:N0} ms, {Spread.Of(times).Median:N0} ms");
            errors.Add(reader.Name, reader.Tally);
        }

        table.Add("peak memory, with these reads", Megabytes(server.Usage.PeakBytes));
        errors.Add("scale", session.Tally);
        return table;
    }

    private static string Megabytes(long bytes) => $"{bytes / 1e6:N0} MB";
}
