using MesosMock.Load.Clients;
using MesosMock.Load.Rows;
using MesosMock.Load.Targets;

namespace MesosMock.Load.Commands;

/// <summary>Prints the bytes that the mock allocates per unit of load, such as a task, according to
/// its own metrics.</summary>
internal static class BytesCommand
{
    private const string Metric = "dotnet_allocated_bytes_total ";

    public static async Task<int> RunAsync(IReadOnlyList<string> words, CancellationToken ending)
    {
        var arguments = new Arguments(words, "--server", "--rows", "--seconds", "--warm-up");
        var length = arguments.Length(warmUp: 3, measured: 5);
        var table = new MarkdownTable("load", "allocated bytes per unit");
        var errors = new ErrorList();
        foreach (var row in TableCommand.Choose(arguments.Text("--rows", "batch")))
        {
            await using var mock = await TargetProcess.StartMockAsync(arguments.Server, row.Target);
            await using var session = await LoadSession.StartAsync(row.Load, mock.EndPoint);
            await Task.Delay(length.WarmUp, ending);

            var time = row.Fit(length).Measured;
            var before = await ReadAllocatedBytesAsync(mock, ending);
            var figures = await Measurement.MeasureAsync(session, mock.Id, time, ending);
            var after = await ReadAllocatedBytesAsync(mock, ending);

            var units = figures.PerSecond(row.Unit) * figures.Seconds;
            table.Add(row.Name, $"{(after - before) / units:N0}");
            errors.Add(row.Name, [figures]);
        }

        return errors.Print();
    }

    private static async Task<double> ReadAllocatedBytesAsync(
        TargetProcess mock, CancellationToken ending)
    {
        using var http = new HttpClient();
        var text = await http.GetStringAsync($"http://{mock.EndPoint}/metrics", ending);
        var line = text.Split('\n')
            .Single(line => line.StartsWith(Metric, StringComparison.Ordinal));
        return double.Parse(line[Metric.Length..]);
    }
}
