using System.Net.Http.Json;
using MesosMock.Load.Clients;
using MesosMock.Load.Rows;
using MesosMock.Load.Targets;

namespace MesosMock.Load.Commands;

/// <summary>Benchmarks the console's key latency by moving the cursor through the task list, the
/// board or the Timeline. Alternates with the console of another version, if one is given.
/// </summary>
internal static class KeysCommand
{
    private const int Agents = 10_000;
    private const string TimelinePane = "8";

    // The Timeline is measured after this many partitions, which fill its picture and its list.
    private const int Partitions = 60;

    // A framework that prints 100,000 lines of 80 characters a second.
    private const string Flood =
        "while :; do sleep 0.1 & yes $(printf %080d 0) | head -n 10000; wait; done";

    private static readonly string[] ListMoves = ["j", "j", "k", "NPage", "PPage"];
    private static readonly string[] BoardMoves = ["l", "j", "l", "k", "h"];
    private static readonly string[] TimelineMoves = ["k", "k", "j", "PPage", "NPage"];
    private static readonly TimeSpan SettleTime = TimeSpan.FromSeconds(5);

    public static async Task<int> RunAsync(IReadOnlyList<string> words, CancellationToken ending)
    {
        var arguments = new Arguments(
            words, "--server", "--beside", "--tasks", "--keys", "--board", "--timeline", "--flood");
        string[] more = arguments.Flag("--flood") ? ["--", "sh", "-c", Flood] : [];
        var (pane, moves) = arguments.Flag("--board") ? ("1", BoardMoves) : ("4", ListMoves);
        if (arguments.Flag("--timeline"))
        {
            (pane, moves) = (TimelinePane, TimelineMoves);
        }

        var tasks = arguments.Count("--tasks", 200_000);
        var keys = arguments.Count("--keys", 300);
        await using var own = await Side.StartAsync(arguments.Server, tasks, pane, more, ending);
        await using var beside = arguments.Text("--beside", "") is { Length: > 0 } path
            ? await Side.StartAsync(path, tasks, pane, more, ending)
            : null;
        await Task.Delay(SettleTime, ending);

        var chance = new Random(1);
        for (var i = 0; i < keys; i++)
        {
            var key = moves[i % moves.Length];
            foreach (var side in new[] { own, beside }.OfType<Side>())
            {
                await Task.Delay(chance.Next(100, 300), ending);
                side.Times.Record(await side.Keyboard.PressAsync(key));
            }
        }

        var table = new MarkdownTable("console", "key to screen ms p50, p90, p99");
        table.Add("this one", own.ToString());
        if (beside is not null)
        {
            table.Add("beside it", beside.ToString());
        }

        return 0;
    }

    private static async Task PartitionAsync(ConsoleProcess mock, CancellationToken ending)
    {
        using var http = new HttpClient();
        for (var i = 0; i < Partitions; i++)
        {
            using var answer = await http.PostAsJsonAsync(
                $"http://{mock.EndPoint}/mesosmock/v1/actions",
                new { action = $"agents partition agent:S{i} --return-after 1h" },
                ending);
            answer.EnsureSuccessStatusCode();
        }
    }

    /// <summary>A mock with its tasks, and the keyboard for its console.</summary>
    private sealed record Side(ConsoleProcess Mock, LoadSession Session, Keyboard Keyboard)
        : IAsyncDisposable
    {
        public Latencies Times { get; } = new();

        public static async Task<Side> StartAsync(
            string path, int tasks, string pane, string[] more, CancellationToken ending)
        {
            var options = new TargetOptions { Agents = Agents, FramesPerSecondMax = 30 };
            var mock = await ConsoleProcess.StartAsync(path, options, isHeadless: false, more);
            var session = await Filling.RunAsync(mock, tasks, ending);
            if (pane == TimelinePane)
            {
                await PartitionAsync(mock, ending);
            }

            mock.Press(pane);
            return new(mock, session, mock.Attach());
        }

        public async ValueTask DisposeAsync()
        {
            Keyboard.Dispose();
            await Session.DisposeAsync();
            await Mock.DisposeAsync();
        }

        public override string ToString() => string.Join(
            ", ", new[] { 0.5, 0.9, 0.99 }.Select(share => $"{Times.Milliseconds(share):0}"));
    }
}
