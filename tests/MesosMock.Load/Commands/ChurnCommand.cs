using MesosMock.Load.Clients;
using MesosMock.Load.Rows;
using MesosMock.Load.Targets;

namespace MesosMock.Load.Commands;

/// <summary>Runs millions of tasks to completion, and prints the mock's memory use as they
/// run.</summary>
internal static class ChurnCommand
{
    private const int Steps = 4;

    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(200);
    private static readonly TimeSpan WaitMax = TimeSpan.FromSeconds(10);

    public static async Task<int> RunAsync(IReadOnlyList<string> words, CancellationToken ending)
    {
        var errors = new ErrorList();
        _ = await MeasureAsync(new(words, "--server", "--ended"), errors, ending);
        return errors.Print();
    }

    public static async Task<MarkdownTable> MeasureAsync(
        Arguments arguments, ErrorList errors, CancellationToken ending)
    {
        var ended = arguments.Count("--ended", 3_000_000);
        await using var server = await TargetProcess.StartMockAsync(
            arguments.Server, new() { Agents = 1000, RequiresAcknowledgement = false });
        await using var session = await LoadSession.StartAsync(
            LoadRows.Life with { Acknowledges = false }, server.EndPoint);
        var table = new MarkdownTable("ended tasks, up to", "MB (range)");
        for (var step = 1L; step <= Steps; step++)
        {
            var goal = ended * step / Steps;
            var megabytes = await SampleAsync(server, session, goal, ending);
            table.Add($"{goal:N0}", $"{Spread.Of(megabytes)}");
        }

        errors.Add("churn", session.Tally);
        return table;
    }

    private static async Task<List<double>> SampleAsync(
        TargetProcess server, LoadSession session, long goal, CancellationToken ending)
    {
        var megabytes = new List<double>();
        var (tasks, still) = (0L, TimeSpan.Zero);
        while (tasks < goal)
        {
            await Task.Delay(PollInterval, ending);
            megabytes.Add(server.Usage.Bytes / 1e6);
            var now = session.Tally;
            (tasks, still) = (now.Tasks, now.Tasks == tasks ? still + PollInterval : TimeSpan.Zero);
            if (still > WaitMax)
            {
                throw new TimeoutException($"no task ends after {tasks}; {now.FirstError}");
            }
        }

        return megabytes;
    }
}
