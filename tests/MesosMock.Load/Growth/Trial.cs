using System.ComponentModel;
using System.Diagnostics;
using System.Text.Json;
using MesosMock.Load.Targets;

namespace MesosMock.Load.Growth;

/// <summary>What a feature has cost the mock and its clients, without the framework.</summary>
/// <param name="Feature">The row's name.</param>
/// <param name="CpuSeconds">Their processor time.</param>
/// <param name="Bytes">The mock's resident memory afterwards, plus the largest peak of a
/// client.</param>
internal sealed record Cost(string Feature, double CpuSeconds, long Bytes);

/// <summary>A cluster of one size with the framework <c>tenants.py</c>, and the costs measured on
/// it. All its programs run in a temporary folder.</summary>
internal sealed class Trial(string server, int tasks, CancellationToken ending) : IAsyncDisposable
{
    private const int Racks = 5;
    private const int TasksPerAgent = 10;

    // The framework makes this file once all its tasks run.
    private const string ReadyFile = "ready";

    private static readonly TimeSpan WaitMax = TimeSpan.FromMinutes(3);
    private static readonly TimeSpan SettleTime = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan KeyInterval = TimeSpan.FromMilliseconds(150);
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(250);
    private static readonly TimeSpan SampleInterval = TimeSpan.FromMilliseconds(2);

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory();
    private readonly HttpClient _http = new();
    private readonly List<Cost> _costs = [];
    private readonly HashSet<string> _problems = [];
    private ConsoleProcess? _mock;
    private ProcessUsage _mockUsage;
    private double _clientSeconds;
    private long _clientBytes;
    private long _lastAction;

    public string Server => server;

    public int Tasks => tasks;

    /// <summary>How long a job runs; null if the tasks are services.</summary>
    public string? JobTime { get; set; }

    public IReadOnlyList<Cost> Costs => _costs;

    /// <summary>The verdicts that were no pass.</summary>
    public IReadOnlySet<string> Problems => _problems;

    public ConsoleProcess Mock => _mock ?? throw new InvalidOperationException("no mock runs");

    public string Url => $"http://{Mock.EndPoint}";

    /// <summary>The end of a command line that starts the framework.</summary>
    public string[] Framework =>
    [
        "--", "python3", Path.Combine(AppContext.BaseDirectory, "tenants.py"), "{url}", $"{Tasks}",
        .. JobTime is null ? Array.Empty<string>() : ["--jobs"],
    ];

    /// <summary>Five racks, of which four have room for all tasks.</summary>
    public string Configuration => $"""
        seed = 1
        like_mesos = true
        {(JobTime is null ? "" : $"run_for = '{JobTime}'")}
        framework.calm_time = "1s"
        master.allocation_interval = "250ms"
        emulation.task_state.delay_task_starting = 0.2
        {string.Join('\n', Enumerable.Range(1, Racks).Select(DescribeRack))}
        """;

    /// <summary>Starts the mock and the framework, and waits until that is steady.</summary>
    public async Task StartAsync(bool isHeadless, params string[] flags)
    {
        _mock = await ConsoleProcess.StartAsync(
            Server,
            port => $"port = {port}\n{Configuration}",
            isHeadless,
            [.. flags, .. Framework],
            _folder.FullName);
        await WaitAsync("all tasks", () => Task.FromResult(File.Exists(PathOf(ReadyFile))));
        await PauseAsync(SettleTime);
    }

    /// <summary>Adds the row of a feature.</summary>
    public async Task MeasureAsync(string feature, Func<Task> use)
    {
        var before = SampleMock().CpuSeconds;
        _clientSeconds = 0;
        _clientBytes = 0;
        try
        {
            await use();
        }
        catch (Exception error) when (error is IOException or TimeoutException)
        {
            throw new IOException($"{feature}: {error.Message}", error);
        }

        var after = SampleMock();
        var seconds = after.CpuSeconds - before + _clientSeconds;
        _costs.Add(new(feature, seconds, after.Bytes + _clientBytes));
    }

    public string PathOf(string name) => Path.Combine(_folder.FullName, name);

    public Task PauseAsync(TimeSpan length) => Task.Delay(length, ending);

    /// <summary>Presses keys slowly enough for each to get its own frame.</summary>
    public async Task PressAsync(params IEnumerable<string> keys)
    {
        foreach (var key in keys)
        {
            Mock.Press(key);
            await PauseAsync(KeyInterval);
        }
    }

    public Task ShowsAsync(string text) => Mock.WaitForAsync(text, ending);

    /// <summary>Runs a program to its end, and counts its cost without that of its
    /// children.</summary>
    /// <exception cref="IOException">The program has failed.</exception>
    public async Task RunAsync(string program, params string[] words)
    {
        var start = new ProcessStartInfo(program, words)
        {
            WorkingDirectory = _folder.FullName,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        LoadEnvironment.KeepFrom(start);
        using var process = TargetProcess.Start(start);
        await using var kill = ending.Register(() => process.Kill(entireProcessTree: true));
        var output = process.StandardOutput.ReadToEndAsync(ending);
        var errors = process.StandardError.ReadToEndAsync(ending);
        var usage = await FollowAsync(process.Id);
        await process.WaitForExitAsync(ending);
        _clientSeconds += usage.CpuSeconds;
        _clientBytes = Math.Max(_clientBytes, usage.PeakBytes);
        var text = await output + await errors;
        if (process.ExitCode != 0)
        {
            throw new IOException($"{words[0]} ended with exit code {process.ExitCode}\n{text}");
        }
    }

    public Task CtlAsync(params string[] words) =>
        RunAsync(Server, ["ctl", "--url", Url, .. words]);

    /// <summary>Ends the mock in order, so that it writes its reports.</summary>
    public async Task StopAsync()
    {
        using var kill = TargetProcess.Start(new("kill", $"{Mock.Id}"));
        var usage = await FollowAsync(Mock.Id);
        await Mock.DisposeAsync();
        _mock = null;
        _clientSeconds += usage.CpuSeconds - _mockUsage.CpuSeconds;
        _clientBytes = usage.PeakBytes;
        _mockUsage = _mockUsage with { Bytes = 0 };
    }

    /// <summary>Reads a route of the control API.</summary>
    public Task<string> GetAsync(string route) =>
        _http.GetStringAsync($"{Url}/mesosmock/v1/{route}", ending);

    /// <summary>Waits for an action that no earlier wait has seen.</summary>
    public Task AwaitActionAsync() => WaitAsync("an action", async () =>
    {
        var lines = await GetAsync($"journal?kind=action&after={_lastAction}");
        if (lines.Split('\n', StringSplitOptions.RemoveEmptyEntries) is not [.., var last])
        {
            return false;
        }

        _lastAction = JsonElement.Parse(last).GetProperty("seq").GetInt64();
        return true;
    });

    /// <summary>Waits for a new action, and then for the verdicts of all stories.</summary>
    /// <param name="isLasting">Whether a failure lasts, so that the verdict of the moment must
    /// do.</param>
    public async Task AwaitVerdictsAsync(bool isLasting = false)
    {
        await AwaitActionAsync();
        await WaitAsync("a verdict", async () =>
        {
            var stories = await ListAsync("stories", "stories");
            var member = isLasting ? "verdict" : "shown_verdict";
            return stories.Any() && stories.All(story => HasVerdict(story, member));
        });
    }

    /// <summary>Waits for the verdict of a replay.</summary>
    public Task AwaitReplayAsync() => WaitAsync("the replay's verdict", async () =>
    {
        try
        {
            var runs = await ListAsync("checks?after=0", "runs");
            return runs.Any(run => HasVerdict(run, "state"));
        }
        catch (HttpRequestException)
        {
            // The fresh cluster has closed the connection.
            return false;
        }
    });

    public async ValueTask DisposeAsync()
    {
        if (_mock is not null)
        {
            await _mock.DisposeAsync();
        }

        _http.Dispose();
        _folder.Delete(recursive: true);
    }

    /// <summary>Null once the process has ended.</summary>
    private static ProcessUsage? FindUsage(int process)
    {
        try
        {
            return ProcessUsage.Of(process) is { Bytes: > 0 } usage ? usage : null;
        }
        catch (Exception error)
            when (error is ArgumentException or InvalidOperationException or Win32Exception)
        {
            return null;
        }
    }

    private string DescribeRack(int number) => $"""
        [[agents]]
        count = {Math.Max(1, Tasks / TasksPerAgent / Racks)}
        attributes = "rack:r{number}"
        resources = "cpus:16;mem:16384"
        """;

    private async Task<IEnumerable<JsonElement>> ListAsync(string route, string member) =>
        JsonElement.Parse(await GetAsync(route)).GetProperty(member).EnumerateArray();

    private bool HasVerdict(JsonElement result, string member)
    {
        var verdict = result.GetProperty(member).GetString();
        if (verdict is "open" or "learning" or "playing")
        {
            return false;
        }

        if (verdict != "pass")
        {
            _problems.Add($"{verdict}: {result.GetProperty("summary")}");
        }

        return true;
    }

    private ProcessUsage SampleMock()
    {
        if (_mock is not null)
        {
            _mockUsage = FindUsage(_mock.Id) ?? throw new IOException("the mock has ended");
        }

        return _mockUsage;
    }

    /// <summary>The usage of a process just before its end.</summary>
    private async Task<ProcessUsage> FollowAsync(int process)
    {
        ProcessUsage last = default;
        while (FindUsage(process) is { } usage)
        {
            last = usage;
            await Task.Delay(SampleInterval, ending);
        }

        return last;
    }

    private async Task WaitAsync(string what, Func<Task<bool>> hasCome)
    {
        var watch = Stopwatch.StartNew();
        while (!await hasCome())
        {
            if (watch.Elapsed > WaitMax)
            {
                throw new TimeoutException($"waited {WaitMax.TotalMinutes} min for {what}");
            }

            await Task.Delay(PollInterval, ending);
        }
    }
}
