using MesosMock.Load.Commands;

namespace MesosMock.Load.Growth;

/// <summary>Features that are measured one after the other on the same mock.</summary>
/// <param name="Name">The name for <c>--rows</c>.</param>
/// <param name="Tasks">The smaller size.</param>
/// <param name="PlayAsync">Uses the features.</param>
internal sealed record FeatureGroup(string Name, int Tasks, Func<Trial, Task> PlayAsync);

/// <summary>The rows of the command <c>growth</c>.</summary>
internal static class Features
{
    private const int Large = 5000;

    // For features that start a cluster of their own, so that the whole run takes minutes.
    private const int Medium = 1000;

    // Ten times as many, with their replacements, are the most of which the judge knows the work.
    private const int Small = 400;

    private const string Partition = "agents partition agent(rack=r2) --detect 1s";
    private const string Failover = "master failover --gap 1s";
    private const string Drop = "tasks force task(chat-2) DROPPED";
    private const string FailTenth = "tasks force task(state=RUNNING) FAILED --mode 10%";

    private const string Talk = $$"""
        step = [
          { wait = "steady" },
          { do = "{{Partition}} --return-after never", id = "rack", say = "A rack is cut off." },
          { wait = "steady" },
          { do = "undo {rack}", pane = "timeline", say = "It returns." },
          { wait = "steady" },
          { say = "That is all." },
        ]
        """;

    private const string BindingTest = $"""
        import sys
        sys.path.insert(0, sys.argv[1])
        from mesosmock import MockCluster
        with MockCluster() as cluster:
            cluster.connect(sys.argv[2])
            cluster.expect_steady()
            cluster.expect_recovery("{Drop}")
            assert cluster.tasks() and cluster.calls("ACCEPT")
            cluster.expect_no_findings()
        """;

    private static readonly TimeSpan WatchTime = TimeSpan.FromSeconds(3);
    private static readonly TimeSpan JobWatchTime = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan PagePause = TimeSpan.FromMilliseconds(20);
    private static readonly string Binding = Path.GetFullPath("bindings/python");

    private static readonly FeatureGroup[] All =
    [
        new("console", Large, UseConsoleAsync),
        new("ctl", Large, UseCtlAsync),
        new("page", Medium, UsePageAsync),
        new("binding", Medium, UseBindingAsync),
        new("talk", Medium, GiveTalkAsync),
        new("grade", Small, GradeAsync),
        new("services", Small, JudgeServicesAsync),
        new("jobs", Small, JudgeJobsAsync),
    ];

    /// <param name="names">Separated by commas; empty for all groups.</param>
    /// <exception cref="UsageException">A name is unknown.</exception>
    public static IReadOnlyList<FeatureGroup> Choose(string names) =>
        names.Length == 0 ? All : [.. names.Split(',').Select(Find)];

    private static FeatureGroup Find(string name) =>
        Array.Find(All, group => group.Name == name) ?? throw new UsageException(
            $"{name} is unknown; there are {string.Join(", ", All.Select(group => group.Name))}");

    private static async Task UseConsoleAsync(Trial trial)
    {
        await trial.MeasureAsync("start", () => trial.StartAsync(isHeadless: false));
        await trial.MeasureAsync("3 s idle", () => trial.PauseAsync(WatchTime));
        await trial.MeasureAsync("12 keys", () => trial.PressAsync(
            "l", "j", "l", "3", "j", "NPage", "5", "j", "4", "j", "NPage", "k"));
        await trial.MeasureAsync("a filter", () => trial.PressAsync(
            "/", "c", "h", "a", "t", "Enter"));
        await trial.MeasureAsync("`f` `f`", () => BreakAsync(["f", "f"]));
        await trial.PressAsync("Escape", "1");
        await trial.MeasureAsync("an agent is killed", () => BreakAsync(
            [":", "agents kill agent(S0) --detect 1s", "Enter", "y"], isLasting: true));
        await trial.MeasureAsync("a rack is partitioned", () => BreakAsync(
            [":", $"{Partition} --return-after never", "Enter"], isLasting: true));
        await trial.MeasureAsync("`u`", () => BreakAsync(["u"]));

        // The ratio has no verdict while it lasts, so only its end shows when the work is done.
        await trial.MeasureAsync("a ratio of 10% for 3 s; `!`", async () =>
        {
            await trial.PressAsync("R", "10", "Enter");
            await trial.AwaitActionAsync();
            await trial.PauseAsync(WatchTime);
            await BreakAsync(["!"]);
        });
        await trial.MeasureAsync("the master fails over", () => BreakAsync(
            [":", Failover, "Enter"]));
        await trial.MeasureAsync("Timeline", () => trial.PressAsync(
            "8", "k", "k", "PPage", "PPage", "NPage", "j", "a"));
        await trial.MeasureAsync("`E`", async () =>
        {
            await trial.PressAsync("E", "Enter");
            await trial.ShowsAsync("scenario run");
        });

        // This row is the last, since a sorted list would add to the cost of all later ones.
        await trial.PressAsync("Escape", "4");
        await trial.MeasureAsync("the tasks are sorted; `f` `f`", () => BreakAsync(
            ["s", "f", "f"]));

        async Task BreakAsync(string[] keys, bool isLasting = false)
        {
            await trial.PressAsync(keys);
            await trial.AwaitVerdictsAsync(isLasting);
        }
    }

    private static async Task UseCtlAsync(Trial trial)
    {
        await trial.MeasureAsync("start", () => trial.StartAsync(isHeadless: true));
        await trial.MeasureAsync("`state`", () => trial.CtlAsync("state"));
        await trial.MeasureAsync("`tasks list`", () => trial.CtlAsync("tasks", "list"));
        await trial.MeasureAsync("`journal`", () => trial.CtlAsync("journal"));
        await trial.MeasureAsync("a task is dropped; `wait steady`", async () =>
        {
            await trial.CtlAsync(Drop.Split(' '));
            await trial.CtlAsync("wait", "steady");
            await trial.AwaitVerdictsAsync();
        });
        await trial.MeasureAsync("`scheduler replay`", async () =>
        {
            await trial.CtlAsync("scheduler", "replay");
            await trial.AwaitReplayAsync();
        });
        await trial.MeasureAsync("a tenth fails; `wait count(…)`", async () =>
        {
            await trial.CtlAsync(FailTenth.Split(' '));
            await trial.CtlAsync("wait", $"count(task(state=RUNNING)) == {trial.Tasks}");
        });
    }

    private static async Task UsePageAsync(Trial trial)
    {
        await trial.MeasureAsync("start with `--html` and `--record`", () => trial.StartAsync(
            isHeadless: true, "--html", "results.html", "--record", "record.jsonl"));
        await MeasureActionAsync(trial, "a rack is away for 3 s", $"{Partition} --return-after 3s");
        await trial.MeasureAsync("50 polls", async () =>
        {
            for (var i = 0; i < 50; i++)
            {
                await trial.GetAsync("state?only=overview");
                await trial.PauseAsync(PagePause);
            }
        });
        await trial.MeasureAsync("the end, with `--html`", trial.StopAsync);
        await trial.MeasureAsync("`mesosmock replay`", () =>
            trial.RunAsync(trial.Server, "replay", "record.jsonl"));
    }

    private static Task UseBindingAsync(Trial trial) =>
        trial.MeasureAsync("a test in Python, with its start", async () =>
        {
            await trial.StartAsync(
                isHeadless: true, "--json", "--exit-with", $"{Environment.ProcessId}");
            await trial.RunAsync("python3", "-B", "-c", BindingTest, Binding, trial.Url);
        });

    private static async Task GiveTalkAsync(Trial trial)
    {
        await File.WriteAllTextAsync(trial.PathOf("talk.toml"), Talk);
        await trial.StartAsync(isHeadless: false, "--script", "talk.toml");
        await trial.MeasureAsync("a rack goes and returns", async () =>
        {
            await trial.PressAsync("Space");
            await trial.AwaitVerdictsAsync(isLasting: true);
            await trial.PressAsync("Space");
            await trial.AwaitVerdictsAsync();
            await trial.PressAsync("Space");
            await trial.ShowsAsync("That is all.");
        });
    }

    private static async Task GradeAsync(Trial trial)
    {
        await File.WriteAllTextAsync(trial.PathOf("cluster.toml"), trial.Configuration);
        string[] words =
        [
            "grade", "--config", "cluster.toml", "--replicas", $"{trial.Tasks}", "--jobs", "3",
            "--only", "task-failed,agent-gone,master-failover", .. trial.Framework,
        ];
        await trial.MeasureAsync("three checks", () => trial.RunAsync(trial.Server, words));
    }

    private static async Task JudgeServicesAsync(Trial trial)
    {
        await trial.StartAsync(isHeadless: false);
        await MeasureActionAsync(trial, "a task is dropped", Drop);
        await trial.MeasureAsync("a suggestion", async () =>
        {
            await trial.ShowsAsync("Not tried yet");
            await trial.PressAsync("Space");
            await trial.AwaitVerdictsAsync();
        });
        await MeasureActionAsync(trial, "a rack is away for 3 s", $"{Partition} --return-after 3s");
    }

    private static async Task JudgeJobsAsync(Trial trial)
    {
        trial.JobTime = "4s";
        await trial.StartAsync(isHeadless: true);
        await trial.MeasureAsync("5 s without a failure", () => trial.PauseAsync(JobWatchTime));
        await MeasureActionAsync(trial, "a tenth fails", FailTenth);
    }

    private static Task MeasureActionAsync(Trial trial, string feature, string line) =>
        trial.MeasureAsync(feature, async () =>
        {
            await trial.CtlAsync(line.Split(' '));
            await trial.AwaitVerdictsAsync();
        });
}
