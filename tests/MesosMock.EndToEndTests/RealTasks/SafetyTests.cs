using System.Net;
using MesosMock.Server.Processes;
using MesosMock.Testing;
using static MesosMock.EndToEndTests.RealTasks.RealScheduler;

namespace MesosMock.EndToEndTests.RealTasks;

/// <summary>Tests who can make the mock run programs, and what is left when it ends.</summary>
public sealed class SafetyTests
{
    private static readonly MasterServerOptions Real =
        new() { Cluster = new() { RunsTasks = true } };

    [LinuxTheory(Linux.Processes)]
    [InlineData("KILL")]
    [InlineData("TERM")]
    [Trait(Tier.Name, Tier.Races)]
    public async Task No_process_and_no_sandbox_outlives_the_mock(string signal)
    {
        await using var mock = await MockProcess.StartAsync("--run-tasks");
        await using var scheduler = await SubscribeAsync(mock.Port, mock.Control);
        await scheduler.LaunchAsync(Shell($"trap '' TERM HUP; {CommandTests.Family}; wait"));
        var ids = await scheduler.WaitForIdsAsync();
        var sandbox = (await scheduler.WaitForOutputAsync()).Text("sandbox");

        var (_, _, errors) = await mock.StopAsync(signal);

        Assert.Contains("real tasks are on: frameworks run programs as", errors);
        await WaitForStateAsync('Z', ids);
        await Patience.UntilAsync(() => Task.FromResult(Path.Exists(sandbox) ? sandbox : null));
    }

    [LinuxFact(Linux.Processes)]
    [Trait(Tier.Name, Tier.Native)]
    public async Task Replaying_a_recording_starts_no_task_process_and_sandboxes_can_be_kept()
    {
        using var folder = new TemporaryFolder();
        var (record, runs) = (folder.PathOf("record"), folder.PathOf("runs"));
        await using var mock = await MockProcess.StartAsync(
            "--run-tasks", "--record", record, "--sandboxes", folder.Path,
            "--task-env", "KEY=hush");
        await using var scheduler = await SubscribeAsync(mock.Port, mock.Control);
        await scheduler.LaunchAsync(Shell($"echo $KEY; echo ran >>{runs}"));
        await scheduler.UpdateAsync("TASK_FINISHED");
        var sandbox = (await scheduler.WaitForOutputAsync()).Text("sandbox");
        var shown =
            await MockProcess.RunAsync("ctl", "--port", $"{mock.Port}", "output", "--task", "t");
        await mock.StopAsync("TERM");

        var (exitCode, output, _) = await MockProcess.RunAsync("replay", record);

        Assert.Equal((0, true), (exitCode, output.Contains("the same")));
        Assert.Equal("ran\n", await File.ReadAllTextAsync(runs));
        Assert.Equal("hush\n", await File.ReadAllTextAsync($"{sandbox}/stdout"));
        Assert.Equal("hush\n", shown.Output);
        Assert.DoesNotContain("hush", await File.ReadAllTextAsync(record));
    }

    [Fact]
    public async Task A_configuration_file_cannot_enable_real_tasks()
    {
        using var file = new TemporaryFile("[run_tasks]\nmatch = \"task(*)\"");
        await using var cluster = await MockCluster.StartAsync(new() { ConfigFile = file.Path });
        cluster.StartDemoFramework();
        await cluster.WaitForAsync("count(task(web-1.1)) == 1", Patience.Max);

        var error = await Assert.ThrowsAsync<ControlException>(
            () => cluster.Control.GetOutputAsync("web-1.1"));

        Assert.Contains("all tasks are simulated", error.Message);
    }

    [LinuxFact(Linux.Processes)]
    public async Task With_RunTasks_the_test_library_runs_the_demo_tasks_as_real_processes()
    {
        await using var cluster = await MockCluster.StartAsync(new() { RunTasks = true });
        cluster.StartDemoFramework();
        await cluster.WaitForAsync("count(task(web-1.1, state=RUNNING)) == 1", Patience.Max);

        await Patience.UntilAsync(async () =>
            (await cluster.Control.GetOutputAsync("web-1.1")).Stdout is "" ? "no output" : null);
        await cluster.Tasks("web-1.1").CrashAsync();

        await cluster.WaitForAsync("count(task(web-1.2, state=RUNNING)) == 1", Patience.Max);
    }

    [LinuxFact(Linux.Processes)]
    public void Real_tasks_need_authentication_if_other_hosts_can_reach_the_mock()
    {
        var open = Real with { Address = IPAddress.Any };
        var closed = open with
        {
            Authentication =
                new() { AuthenticatesFrameworks = true, Credentials = [new("a", "b")] },
        };
        var control = Real with { ControlAddress = IPAddress.Any };

        Assert.Contains("everybody who reaches 0.0.0.0", RealTaskSetup.FindProblem(open));
        Assert.Null(RealTaskSetup.FindProblem(closed));
        Assert.Null(RealTaskSetup.FindProblem(control));
    }

    [LinuxTheory(Linux.Processes)]
    [InlineData("--run-tasks --ip 0.0.0.0", "--run-tasks would let everybody who reaches 0.0.0.0")]
    [InlineData("--task-env A=1", "--task-env: needs --run-tasks")]
    [InlineData("--run-tasks --task-env NO_SUCH", "--task-env: NO_SUCH is not set")]
    [Trait(Tier.Name, Tier.Native)]
    public async Task Unsafe_or_ineffective_command_line_flags_for_real_tasks_are_refused(
        string flags, string problem)
    {
        var (exitCode, _, errors) =
            await MockProcess.RunAsync(["--headless", "--port", "0", .. flags.Split(' ')]);

        Assert.Equal(2, exitCode);
        Assert.Contains(problem, errors);
    }

    [LinuxFact(Linux.Processes)]
    public void With_real_tasks_agents_that_other_computers_can_reach_require_credentials()
    {
        using var folder = new TemporaryFolder();
        var local = Real with
        {
            SandboxFolder = folder.Path,
            Authentication =
                new() { AuthenticatesFrameworks = true, Credentials = [new("a", "b")] },
        };

        var exposed = RealTaskSetup.Complete(local with { Address = IPAddress.Any });

        Assert.True(exposed.Authentication.AuthenticatesAtAgents);
        Assert.False(RealTaskSetup.Complete(local).Authentication.AuthenticatesAtAgents);
    }

    [LinuxTheory(Linux.Processes)]
    [InlineData("GET /files/debug", "Host: node-0.test", 200)]
    [InlineData("GET /files/debug", "Host: page.example", 403)]
    [InlineData("GET /files/debug?jsonp=f", "Host: localhost\r\nSec-Fetch-Site: same-site", 403)]
    [InlineData("POST /api/v1/executor", "Host: localhost", 400)]
    [InlineData("POST /api/v1/executor", "Host: localhost\r\nOrigin: http://page.example", 403)]
    [InlineData("POST /api/v1/scheduler", "Host: localhost", 400)]
    [InlineData("POST /api/v1/scheduler", "Host: localhost\r\nOrigin: http://page.example", 403)]
    [InlineData("POST /api/v1/scheduler", "Host: page.example\r\nOrigin: http://page.example", 403)]
    public async Task A_web_page_can_neither_launch_real_tasks_nor_read_from_their_agents(
        string line, string headers, int status)
    {
        await using var scheduler = await StartAsync(options => options with
        {
            Cluster = options.Cluster with
            {
                Agents = [new() { Ip = "127.0.0.1", Hostname = "node-{n}.test" }],
            },
        });
        await scheduler.LaunchAsync(Shell("true"));
        using var page = new RawConnection(
            line.Contains("scheduler") ? scheduler.Master.Port : scheduler.AgentPort);

        page.Send($"{line} HTTP/1.1\r\n{headers}\r\nContent-Length: 0\r\n\r\n");

        Assert.Equal(status, (await page.ReadResponseAsync()).Status);
    }
}
