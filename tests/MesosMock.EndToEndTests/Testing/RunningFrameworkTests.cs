using System.ComponentModel;
using System.Diagnostics;
using MesosMock.EndToEndTests.RealTasks;
using MesosMock.Server.Processes;
using MesosMock.Testing;

namespace MesosMock.EndToEndTests.Testing;

/// <summary>Tests frameworks that a cluster of the test library starts.</summary>
[LongTests]
public sealed class RunningFrameworkTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    [Fact]
    public async Task Demo_tasks_keep_running_and_one_of_them_is_on_agent_S0()
    {
        await using var cluster = await StartAsync();
        var demo = cluster.StartDemoFramework();
        await cluster.Tasks("web-*").ExpectAsync(TaskState.Running, count: 3);

        await demo.DisposeAsync();
        await cluster.Time.StepAsync(TimeSpan.FromMinutes(10));

        var tasks = (await cluster.GetStateAsync()).Tasks;
        Assert.All(tasks, task => Assert.Equal(TaskState.Running, task.State));
        Assert.Contains(tasks, task => task.AgentId.EndsWith("-S0", StringComparison.Ordinal));
        Assert.NotEmpty(demo.Output);
    }

    [Fact]
    public async Task A_test_can_ask_for_a_state_regardless_of_capabilities()
    {
        await using var cluster = await StartAsync();
        cluster.StartDemoFramework();
        await cluster.Tasks("web-*").ExpectAsync(TaskState.Running, count: 3);

        var report = await cluster.Tasks("web-1").ForceIgnoringCapabilitiesAsync(TaskState.Dropped);

        Assert.EndsWith("DROPPED --follow-capabilities=false", report.Action);
    }

    [Fact]
    public async Task The_story_of_an_action_shows_how_the_framework_recovered()
    {
        await using var cluster = await StartAsync();
        cluster.StartDemoFramework();
        await cluster.Tasks("web-*").ExpectAsync(TaskState.Running, count: 3);

        await cluster.Tasks("web-1").ForceAsync(TaskState.Failed);

        await Patience.UntilAsync(async () => await cluster.Control.GetStoriesAsync()
            is [{ Outcome: "recovered", RecoveredAfter: > 0, Steps: [{ IsCaused: true }, ..] }]
            ? null
            : "no story tells a recovery");
    }

    [Fact]
    public async Task A_test_restarts_and_ends_a_framework_process()
    {
        await using var cluster = await StartAsync();
        var framework = cluster.StartFramework(MockProgram.Path, "demo-framework", "{url}");
        await cluster.ExpectCallAsync("SUBSCRIBE");
        var first = framework.Process.Id;

        if (!OperatingSystem.IsWindows())
        {
            await cluster.ActAsync("scheduler pause");
            await cluster.ActAsync("scheduler resume");
        }

        await cluster.ActAsync("scheduler restart");
        await Patience.UntilAsync(() => Task.FromResult(
            framework.Process.Id is { } id && id != first ? null : "it has not started again"));
        await framework.DisposeAsync();

        Assert.Equal("was stopped by the test", framework.Status);
    }

    [LinuxFact(Linux.Processes)]
    public async Task A_report_masks_a_secret_that_the_test_still_reads_in_the_output()
    {
        await using var cluster = await StartAsync();
        var start = new ProcessStartInfo("sh", ["-c", "echo got $DB_PASSWORD; exit 7"])
        {
            Environment = { ["DB_PASSWORD"] = "hunter2" },
        };
        var framework = cluster.StartFramework(start);
        await Patience.UntilAsync(
            () => Task.FromResult(framework.Process.View.ExitCode is null ? "the exit" : null));

        var error = await Assert.ThrowsAnyAsync<Exception>(
            () => cluster.ExpectCallAsync("SUBSCRIBE", within: TimeSpan.FromMilliseconds(1)));

        Assert.Contains("got ***", error.Message);
        Assert.DoesNotContain("hunter2", error.Message);
        Assert.Equal(["got hunter2"], framework.Output);
    }

    [Fact]
    public async Task StartFramework_reports_the_path_of_a_program_that_does_not_exist()
    {
        await using var cluster = await StartAsync();

        var error = Assert.Throws<Win32Exception>(() => cluster.StartFramework("./not-built"));

        Assert.Contains(Path.Combine("MesosMock.EndToEndTests", "not-built"), error.Message);
    }

    [LinuxFact(Linux.Processes)]
    public async Task StartFramework_can_reuse_a_start_info_and_splits_output_at_carriage_return()
    {
        await using var cluster = await StartAsync();
        var start = new ProcessStartInfo("sh", ["-c", @"printf 'a\rb\r\n'; exec sleep 600"]);
        await cluster.StartFramework(start).DisposeAsync();

        var second = cluster.StartFramework(start);

        await Patience.UntilAsync(
            () => Task.FromResult(second.Output is ["a", "b"] ? null : "the lines are missing"));
        Assert.Equal(("sh", "runs"), (second.Name, second.Status));
    }

    [LinuxTheory(Linux.Processes)]
    [InlineData("sh")]
    [InlineData("my \"own\" sh")]
    [Trait(Tier.Name, Tier.Races)]
    public async Task A_framework_with_its_arguments_in_one_string_leaves_no_orphan(string name)
    {
        const string Arguments = "-c \"(sleep 600 & echo $!); exec sleep 600\"";
        await using var cluster = await StartAsync();
        var program = File.CreateSymbolicLink(_folder.PathOf(name), "/bin/sh").FullName;
        var start = new ProcessStartInfo(program, Arguments);
        var framework = cluster.StartFramework(start);
        await Patience.UntilAsync(
            () => Task.FromResult(framework.Output is [_] ? null : "the orphan has not started"));
        var orphan = int.Parse(framework.Output[0]);
        Assert.Equal(framework.Process.Id, Posix.GetGroup(orphan));

        await framework.DisposeAsync();

        await RealScheduler.WaitForStateAsync('Z', orphan);
        Assert.Equal((program, Arguments), (start.FileName, start.Arguments));
    }

    [Fact]
    public async Task A_failure_names_the_test_even_if_a_helper_made_the_cluster()
    {
        await using var cluster = await Task.Run(StartAsync);

        var failure = await Assert.ThrowsAsync<ExpectationException>(
            () => cluster.ExpectCallAsync("SUBSCRIBE", within: TimeSpan.FromMilliseconds(1)));

        Assert.Matches(
            $"--filter ['\"]FullyQualifiedName~{GetType().FullName}."
                + $"{nameof(A_failure_names_the_test_even_if_a_helper_made_the_cluster)}['\"] "
                + "-e MESOSMOCK_SEED=1",
            failure.Message);
    }

    public void Dispose() => _folder.Dispose();

    private Task<MockCluster> StartAsync() => MockCluster.StartAsync(new()
    {
        Configure = options => options.KeepingTasksRunning(),
        Speed = 5,
        Timeout = Patience.Max,
        JournalFolder = _folder.Path,
    });
}
