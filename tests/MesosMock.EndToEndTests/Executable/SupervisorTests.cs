using MesosMock.Observing.Judging;
using MesosMock.Scenarios.Files;
using MesosMock.Scenarios.Grading;
using MesosMock.Scenarios.Running;
using MesosMock.Testing;
using Microsoft.Extensions.Logging.Abstractions;

namespace MesosMock.EndToEndTests.Executable;

/// <summary>All parts of the mock that start a framework treat its real process alike.</summary>
[Trait(Tier.Name, Tier.Races)]
[Trait(Tier.Name, Tier.Native)]
public sealed class SupervisorTests : IDisposable
{
    // The script counts its starts in the state folder. Three busy loops on one processor starve
    // each other of CPU time.
    private const string Script = """
        echo >> "$1/starts"
        printf 'first\r\nstart %s, unbuffered %s\n' $(wc -l < "$1/starts") "$PYTHONUNBUFFERED"
        if [ $(wc -l < "$1/starts") = 1 ]; then
            cpu=$(sed -n 's/^Cpus_allowed_list:.*[^0-9]//p' /proc/self/status)
            for i in 1 2 3; do taskset -c $cpu nice sh -c 'while :; do :; done' & done
            wait
        fi
        "$0" demo-framework "$MESOSMOCK_URL" &
        until rm "$2" 2> /dev/null; do sleep 0.1; done
        exit 7
        """;

    private static readonly FrameworkFlags Flags =
        new(Probe: "test -s {state_dir}/starts", IsSupervised: true);

    private readonly TemporaryFolder _folder = new();
    private readonly TemporaryFile _file = new("step = [{ after = '9m', do = 'heal' }]");
    private readonly CancellationTokenSource _stop = new();

    private string[] Command => ["sh", "-c", Script, MockProgram.Path, "{state_dir}", CrashFile];

    private string CrashFile => _folder.PathOf("crash");

    [LinuxTheory(Linux.Processes)]
    [InlineData("run")]
    [InlineData("scenario")]
    [InlineData("grade")]
    [InlineData(nameof(MockCluster))]
    [InlineData(nameof(MockScenario))]
    public Task Every_way_of_launching_a_framework_process_supervises_and_probes_it_alike(
        string host) =>
        host switch
        {
            "run" => InRunAsync(),
            nameof(MockCluster) => InClusterAsync(),
            nameof(MockScenario) => InMockScenarioAsync(),
            _ => InScenarioAsync(isGrade: host == "grade"),
        };

    public void Dispose()
    {
        _stop.Dispose();
        _file.Dispose();
        _folder.Dispose();
    }

    private static Task<bool> HoldsAsync(MockCluster cluster, CancellationToken token) =>
        Task.FromResult(true);

    private static IEnumerable<string> LinesOf(Observers seen) =>
        seen.Scheduler.View?.Output.Select(line => line.Text) ?? [];

    private static IEnumerable<string> LinesOf(MockCluster cluster) =>
        cluster.Waits.Frameworks.SelectMany(framework => framework.Output);

    private async Task AssertSupervisedAsync(
        MasterServer server, Func<Observers, IEnumerable<string>> linesOf)
    {
        using var control = new RawControl(server.EndPoint.Port);
        await UntilStartAsync(1);
        await UntilAsync("probe", seen => seen.Probe is { State: ProbeState.Healthy, Number: > 1 });

        // Not every kernel provides the scheduler statistics in /proc.
        if (File.Exists("/proc/self/schedstat") && File.Exists("/proc/thread-self/children"))
        {
            await UntilAsync("excuse", seen => seen.RealTime.Starved > TimeSpan.Zero);
        }

        await control.DoAsync("scheduler pause", "scheduler resume", "scheduler restart");
        await UntilStartAsync(2);
        await control.WaitAsync("count(task(*)) > 0");
        await File.WriteAllTextAsync(CrashFile, "");
        await UntilStartAsync(3);

        Task UntilStartAsync(int number) => UntilAsync(
            $"start {number}", seen => linesOf(seen).Contains($"start {number}, unbuffered 1"));

        Task UntilAsync(string name, Func<Observers, bool> holds) => Patience.UntilAsync(
            async () => await server.ReadAsync(
                cluster => holds(cluster.Observers) ? null : $"no {name}"));
    }

    private async Task InRunAsync()
    {
        await using var cluster = await HostedCluster.StartAsync(
            LoadScenario().Server,
            new() { Framework = Command, FrameworkFlags = Flags },
            NullLoggerFactory.Instance,
            _stop.Token);
        cluster.StartFramework(replay: null, manual: null, log: null);
        await AssertSupervisedAsync(cluster.Server, LinesOf);
    }

    private async Task InScenarioAsync(bool isGrade)
    {
        var scenario = LoadScenario();
        var time = TimeProvider.System;
        var plan = new RunPlan { Framework = HostedCluster.PlanOf(Command, Flags) };
        var launcher = new MockLauncher(
            new(scenario.Server, []), plan, new(_folder.Path, TextWriter.Null), time);
        await using var runner = isGrade
            ? (ScenarioRunner)await launcher.StartAsync(scenario.Server, "check", _stop.Token)
            : await ScenarioRunner.StartAsync(scenario.Server, plan, time);
        var play = runner.PlayAsync(scenario, _stop.Token);

        await AssertSupervisedAsync(runner.OwnMock!.Server, LinesOf); // it has started the mock
        await _stop.CancelAsync();

        Assert.DoesNotContain("start 2, unbuffered 1", (await play).Output);
    }

    private async Task InClusterAsync()
    {
        await using var cluster =
            await MockCluster.StartAsync(new() { Probe = HoldsAsync, Supervise = true });
        cluster.StartFramework(Command[0], Command[1..]);
        await AssertSupervisedAsync(cluster.Mock!.Server, _ => LinesOf(cluster)); // not remote
    }

    private async Task InMockScenarioAsync()
    {
        var started = new TaskCompletionSource<MockCluster>(
            TaskCreationOptions.RunContinuationsAsynchronously);
        var play = MockScenario.RunAsync(
            _file.Path, Start, new() { Probe = HoldsAsync, Supervise = true }, _stop.Token);
        try
        {
            var cluster = await started.Task.WaitAsync(Patience.Max);
            await AssertSupervisedAsync(cluster.Mock!.Server, _ => LinesOf(cluster)); // not remote
        }
        finally
        {
            await _stop.CancelAsync();
            await Assert.ThrowsAnyAsync<OperationCanceledException>(() => play);
        }

        RunningFramework Start(MockCluster cluster)
        {
            started.TrySetResult(cluster);
            return cluster.StartFramework(Command[0], Command[1..]);
        }
    }

    private Scenario LoadScenario()
    {
        var loaded = ScenarioReader.Load(_file.Path, ScenarioOverrides.None);
        var scenario = Assert.IsType<Scenario>(loaded.Scenario);
        return scenario with { Assumptions = scenario.Assumptions with { IsSupervised = true } };
    }
}
