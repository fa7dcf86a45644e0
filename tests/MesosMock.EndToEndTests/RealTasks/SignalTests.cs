using System.Net;
using System.Net.Sockets;
using static MesosMock.EndToEndTests.RealTasks.RealScheduler;

namespace MesosMock.EndToEndTests.RealTasks;

/// <summary>No signal to a real task, and no exit status of one, is lost.</summary>
[Trait(Tier.Name, Tier.Native)]
public sealed class SignalTests
{
    private const string Idle = "echo $$; while :; do sleep 1 & wait; done";

    [LinuxFact(Linux.Processes)]
    public async Task A_real_task_inherits_no_ignored_SIGCHLD_and_no_extra_file_descriptor()
    {
        string[] parent = ["sh", "-c", "exec env --ignore-signal=CHLD \"$@\" 7>/dev/null", "sh"];
        await using var mock = await MockProcess.StartUnderAsync(parent, "--run-tasks");
        await using var scheduler = await SubscribeAsync(mock.Port, mock.Control);

        await scheduler.LaunchAsync(Shell("[ -e /proc/$$/fd/7 ] && exit 7; exit 3"));

        var end = await scheduler.UpdateAsync("TASK_FAILED");
        Assert.Equal("Command exited with status 3", end.Text("message"));
    }

    [LinuxFact(Linux.Processes)]
    public async Task When_a_shell_task_is_killed_its_child_process_has_time_to_shut_down()
    {
        await using var scheduler = await StartAsync();
        await scheduler.LaunchAsync(
            Shell($"(trap 'sleep 0.1; echo saved; exit' TERM; {Idle}); true"));
        await scheduler.UpdateAsync("TASK_RUNNING");
        await scheduler.WaitForOutputAsync();

        await scheduler.KillAsync();

        var end = await scheduler.UpdateAsync("TASK_KILLED");
        Assert.Equal("Command terminated with signal Terminated", end.Text("message"));
        await Patience.UntilAsync(async () =>
        {
            var output = (await scheduler.WaitForOutputAsync()).Text("stdout");
            return output.Contains("saved") ? null : output;
        });
    }

    [LinuxFact(Linux.Processes)]
    public async Task Task_output_is_complete_when_the_command_exits_even_if_a_child_runs_on()
    {
        await using var scheduler = await StartAsync();

        await scheduler.LaunchAsync(Shell("sleep 999 & seq 99999 >&2; echo last >&2; exit 3"));

        await scheduler.UpdateAsync("TASK_FAILED");
        var (_, journal) = await scheduler.Control.ReadAsync("journal");
        Assert.Contains("task t exited with status 3: last", journal);
    }

    [LinuxFact(Linux.Processes)]
    public async Task Killing_a_paused_real_task_still_delivers_SIGTERM_to_its_process()
    {
        await using var scheduler = await StartAsync();
        await scheduler.LaunchAsync(Shell($"trap 'exit 5' TERM; {Idle}"));
        await scheduler.UpdateAsync("TASK_RUNNING");
        var ids = await scheduler.WaitForIdsAsync();
        await scheduler.Control.DoAsync("tasks pause all");
        await WaitForStateAsync('T', ids);

        await scheduler.KillAsync();

        var end = await scheduler.UpdateAsync("TASK_KILLED");
        Assert.Equal("Command exited with status 5", end.Text("message"));
    }

    [LinuxFact(Linux.Processes)]
    public async Task SIGTERM_ends_a_pod_task_that_is_still_fetching_its_URIs()
    {
        using var silent = new TcpListener(IPAddress.Loopback, 0);
        silent.Start();
        var uris = $$""","uris":[{"value":"http://{{silent.LocalEndpoint}}/a"}]""";
        await using var scheduler = await StartAsync();
        await scheduler.LaunchGroupAsync(Shell("exec sleep 999"), Shell("true", uris));
        await scheduler.UpdateAsync("TASK_STARTING", "t1");

        await scheduler.CallAsync(""" "type":"KILL","kill":{"task_id":{"value":"t0"}} """);

        await scheduler.UpdateAsync("TASK_KILLED", "t1");
        var (_, journal) = await scheduler.Control.ReadAsync("journal");
        Assert.Contains("task t1 gets SIGTERM", journal);
        Assert.DoesNotContain("task t1 gets SIGKILL", journal);
    }
}
