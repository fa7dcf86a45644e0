using System.Diagnostics;
using System.Text;
using System.Text.RegularExpressions;
using MesosMock.Load.Clients;
using MesosMock.Load.Rows;
using MesosMock.Load.Targets;

namespace MesosMock.Load.Commands;

/// <summary>Times <c>cluster reset</c>, and checks that many resets leave nothing behind.</summary>
internal static class ResetsCommand
{
    private const int Tasks = 10;
    private const int MillisecondsMax = 100;

    // The bounds of docs/reference/LIMITS.md. The summary has a few lines beside its results.
    private const int ResultsMax = 500;
    private const int SummaryLinesMax = ResultsMax + 20;
    private const int PicturesMax = 10;

    // The thread pool and the collector vary by about this much without a leak.
    private const int ThreadsMore = 4;
    private const int FilesMore = 8;
    private const double MemoryFactor = 1.2;

    private const string Configuration = """
        seed = 1
        master.allocation_interval = "10ms"
        mesos.agent_count = 10
        like_mesos = true
        [emulation.task_state]
        delay_task_staging = 0.0
        delay_task_starting = 0.0
        delay_task_next_state = 0.0
        """;

    public static async Task<int> RunAsync(IReadOnlyList<string> words, CancellationToken ending)
    {
        var arguments = new Arguments(words, "--server", "--resets");
        var resets = Math.Max(4, arguments.Count("--resets", 1000));
        var errors = new ErrorList();
        var table = new MarkdownTable(
            $"{resets:N0} resets of ten agents",
            "ms: median (range)",
            "MB",
            "threads",
            "open files",
            "lines of the summary",
            "page");
        Row[] rows =
        [
            new("idle", HasFramework: false, HasPage: false),
            new("ten tasks, and a failed story", HasFramework: true, HasPage: false),
            new("the same with `--html`", HasFramework: true, HasPage: true),
        ];
        foreach (var row in rows)
        {
            var result = await MeasureAsync(arguments.Server, row, resets, ending);
            table.Add([row.Name, .. result.Cells]);
            foreach (var problem in result.FindProblems())
            {
                errors.Add(row.Name, problem);
            }
        }

        return errors.Print();
    }

    private static async Task<Result> MeasureAsync(
        string server, Row row, int resets, CancellationToken ending)
    {
        var page = Path.GetTempFileName();
        try
        {
            string[] flags = row.HasPage ? ["--html", page, "--config"] : ["--config"];
            await using var mock =
                await TargetProcess.StartWithFileAsync(server, Configuration, flags);
            var master = new Uri($"http://{mock.EndPoint}");

            // The first request would time the start of this program's HTTP client.
            await ActAsync(master, "heal", ending);
            List<double> times = [];
            List<Holdings> holdings = [];
            try
            {
                while (times.Count < resets)
                {
                    times.Add(await UseAndResetAsync(master, row, ending));
                    holdings.Add(Holdings.Of(mock));
                }
            }
            catch (Exception error) when (error is IOException or HttpRequestException)
            {
                var lastLines = (await mock.StopAsync()).Split('\n').TakeLast(30);
                throw new IOException(string.Join('\n', [error.Message, .. lastLines]), error);
            }

            var summary = await mock.StopAsync();
            var quarters = holdings.Chunk((resets + 3) / 4).Select(Holdings.MedianOf).ToList();
            var html = row.HasPage ? await File.ReadAllTextAsync(page, ending) : null;
            return new(Spread.Of(times), quarters[^2], quarters[^1], summary, html);
        }
        finally
        {
            File.Delete(page);
        }
    }

    /// <returns>The milliseconds of the reset, on a new connection.</returns>
    private static async Task<double> UseAndResetAsync(
        Uri master, Row row, CancellationToken ending)
    {
        using var framework = new SequentialFramework(master, ending);
        if (row.HasFramework)
        {
            await framework.SubscribeAsync();
            await framework.LaunchAsync(Tasks);
            await ActAsync(master, "tasks force task(t0) FAILED", ending);

            // The summary lists only the stories that have failed.
            await framework.SendMalformedCallAsync();
        }

        var start = Stopwatch.GetTimestamp();
        await ActAsync(master, "cluster reset", ending);
        return Stopwatch.GetElapsedTime(start).TotalMilliseconds;
    }

    private static async Task ActAsync(Uri master, string line, CancellationToken ending)
    {
        using var http = new HttpClient(new SocketsHttpHandler { UseProxy = false });
        using var body =
            new StringContent($$"""{"action":"{{line}}"}""", Encoding.UTF8, "application/json");
        using var response =
            await http.PostAsync(new Uri(master, "/mesosmock/v1/actions"), body, ending);
        if (!response.IsSuccessStatusCode)
        {
            throw new IOException($"{line}: {await response.Content.ReadAsStringAsync(ending)}");
        }
    }

    private sealed record Row(string Name, bool HasFramework, bool HasPage);

    private sealed record Holdings(double Megabytes, double Threads, double Files)
    {
        public static Holdings Of(TargetProcess mock) => new(
            mock.Usage.Bytes / 1e6,
            Directory.GetFileSystemEntries($"/proc/{mock.Id}/task").Length,
            Directory.GetFiles($"/proc/{mock.Id}/fd").Length);

        public static Holdings MedianOf(Holdings[] all) => new(
            Spread.Of(all.Select(one => one.Megabytes)).Median,
            Spread.Of(all.Select(one => one.Threads)).Median,
            Spread.Of(all.Select(one => one.Files)).Median);
    }

    /// <param name="Times">Of the resets.</param>
    /// <param name="Earlier">In the third quarter of the run, when 1,000 resets have filled the
    /// bounded lists.</param>
    /// <param name="Later">In the last quarter.</param>
    /// <param name="Summary">What the mock printed until its end.</param>
    /// <param name="Page">The file of <c>--html</c>; null for none.</param>
    private sealed record Result(
        Spread Times, Holdings Earlier, Holdings Later, string Summary, string? Page)
    {
        public string[] Cells =>
        [
            $"{Times}",
            $"{Earlier.Megabytes:N0}, then {Later.Megabytes:N0}",
            $"{Earlier.Threads}, then {Later.Threads}",
            $"{Earlier.Files}, then {Later.Files}",
            $"{SummaryLines}",
            Page is null ? "" : $"{Page.Length / 1000} kB, {Kept} results, {Pictures} pictures",
        ];

        // The log comes before the count of verdicts, and has a line for each lint error.
        private int SummaryLines =>
            Summary.AsSpan(Regex.Match(Summary, @"(?m)^[\d,]+ verdicts: ").Index).Count('\n');

        // Each cluster has one result, whose name ends with the cluster's number.
        private int Kept =>
            Regex.Matches(Page ?? "", @"\(cluster \d+\)").DistinctBy(name => name.Value).Count();

        private int Pictures => Regex.Count(Page ?? "", @">Cluster \d+<");

        public IEnumerable<string> FindProblems()
        {
            (bool IsMissed, string Text)[] goals =
            [
                (Times.Most > MillisecondsMax, $"a reset took more than {MillisecondsMax} ms"),
                (Later.Megabytes > Earlier.Megabytes * MemoryFactor, "the memory grows"),
                (Later.Threads > Earlier.Threads + ThreadsMore, "the threads grow"),
                (Later.Files > Earlier.Files + FilesMore, "the open files grow"),
                (SummaryLines > SummaryLinesMax, $"the summary has over {SummaryLinesMax} lines"),
                (Kept > ResultsMax, $"the page has over {ResultsMax} results"),
                (Pictures > PicturesMax, $"the page draws over {PicturesMax} clusters"),
            ];
            return goals.Where(goal => goal.IsMissed).Select(goal => goal.Text);
        }
    }
}
