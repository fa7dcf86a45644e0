using System.Net;
using System.Net.Sockets;
using System.Text.Json;
using static MesosMock.EndToEndTests.RealTasks.RealScheduler;

namespace MesosMock.EndToEndTests.RealTasks;

/// <summary>Tests how command tasks that run as real processes exit, are killed and are
/// checked.</summary>
public sealed class CommandTests
{
    /// <summary>A shell command that starts a child, a daemon, and an orphan with an empty
    /// environment, and prints their process ids.</summary>
    internal const string Family = "sleep 999 & a=$!; "
        + "b=$(setsid sh -c 'sleep 999 >/dev/null 2>&1 & echo $!'); "
        + "c=$(env -i sh -c '/bin/sleep 999 >/dev/null 2>&1 & echo $!'); echo $$ $a $b $c";

    private const string Healthy = "\"healthy\":true";
    private const string Unhealthy = "\"healthy\":false";
    private const string Often = """ "delay_seconds":0,"interval_seconds":0.1 """;

    [LinuxTheory(Linux.Processes)]
    [InlineData("true", "TASK_FINISHED", "Command exited with status 0")]
    [InlineData("exit 137", "TASK_FAILED", "Command exited with status 137")]
    [InlineData("kill -9 $$", "TASK_FAILED", "Command terminated with signal Killed")]
    [InlineData("kill -PIPE $$", "TASK_FAILED", "Command terminated with signal Broken pipe")]
    public async Task The_terminal_state_of_a_real_task_follows_from_how_its_process_exited(
        string line, string state, string message)
    {
        await using var scheduler = await StartAsync();

        await scheduler.LaunchAsync(Shell(line));

        await scheduler.UpdateAsync("TASK_STARTING");
        await scheduler.UpdateAsync("TASK_RUNNING");
        Assert.Equal(message, (await scheduler.UpdateAsync(state)).Text("message"));
    }

    [LinuxFact(Linux.Processes)]
    public async Task With_shell_false_the_arguments_of_a_real_task_are_passed_literally()
    {
        await using var scheduler = await StartAsync();

        await scheduler.LaunchAsync(
            Shell("echo", ""","shell":false,"arguments":["echo","$(id); *"]"""));

        Assert.Equal("$(id); *\n", (await scheduler.WaitForOutputAsync()).Text("stdout"));
    }

    [LinuxFact(Linux.Processes)]
    public async Task A_real_task_whose_program_is_missing_fails_and_the_journal_says_why()
    {
        await using var scheduler = await StartAsync();

        await scheduler.LaunchAsync(Shell("no-such-program", ""","shell":false"""));

        var end = await scheduler.UpdateAsync("TASK_FAILED");
        Assert.Equal("Command exited with status 1", end.Text("message"));
        var (_, journal) = await scheduler.Control.ReadAsync("journal");
        Assert.Contains("task t exited with status 1: Failed to execute", journal);
    }

    [LinuxFact(Linux.Processes)]
    public async Task A_real_task_gets_only_the_environment_variables_that_an_agent_would_set()
    {
        await using var scheduler = await StartAsync(
            options => options with { TaskEnvironment = [new("GIVEN", "2")] });

        await scheduler.LaunchAsync(Shell("env", """
            ,"shell":false,"environment":{"variables":[{"name":"OWN","value":"1"}]}
            """));

        await scheduler.UpdateAsync("TASK_FINISHED");
        var output = await scheduler.WaitForOutputAsync();
        var lines = output.Text("stdout").TrimEnd().Split('\n');
        var names = lines.Select(line => line.Split('=')[0]).Order(StringComparer.Ordinal);
        Assert.Equal(
            "GIVEN LIBPROCESS_IP LIBPROCESS_PORT MESOSMOCK_PROCESS MESOS_AGENT_ENDPOINT "
                + "MESOS_ALLOCATION_ROLE MESOS_CHECKPOINT MESOS_DIRECTORY MESOS_EXECUTOR_ID "
                + "MESOS_EXECUTOR_SHUTDOWN_GRACE_PERIOD MESOS_FRAMEWORK_ID "
                + "MESOS_HTTP_COMMAND_EXECUTOR MESOS_RECOVERY_TIMEOUT MESOS_SANDBOX MESOS_SLAVE_ID "
                + "MESOS_SLAVE_PID MESOS_SUBSCRIPTION_BACKOFF_MAX OWN PATH PWD",
            string.Join(' ', names));
        Assert.Contains($"MESOS_SANDBOX={output.Text("sandbox")}", lines);
        Assert.Contains($"MESOS_AGENT_ENDPOINT=127.0.0.1:{scheduler.AgentPort}", lines);
    }

    [LinuxTheory(Linux.Processes)]
    [InlineData("", 600, "Command terminated with signal Terminated")]
    [InlineData("trap 'exit 0' TERM;", 600, "Command exited with status 0")]
    [InlineData("trap '' TERM;", 0.1, "Command terminated with signal Killed")]
    public async Task Killing_a_real_task_sends_SIGTERM_and_then_SIGKILL_after_the_grace_period(
        string trap, double seconds, string message)
    {
        await using var scheduler = await StartAsync();
        await scheduler.LaunchAsync(Shell($"{trap} echo ready; while :; do sleep 1 & wait; done")
            + $$$""","kill_policy":{"grace_period":{"nanoseconds":{{{seconds * 1e9:0}}} }}""");
        await scheduler.UpdateAsync("TASK_RUNNING");
        await scheduler.WaitForOutputAsync();

        await scheduler.KillAsync();

        Assert.Equal(message, (await scheduler.UpdateAsync("TASK_KILLED")).Text("message"));
    }

    [LinuxFact(Linux.Processes)]
    public async Task Processes_that_a_task_leaves_behind_end_with_the_task()
    {
        await using var scheduler = await StartAsync();

        await scheduler.LaunchAsync(Shell(Family));

        await scheduler.UpdateAsync("TASK_FINISHED");
        await WaitForStateAsync('Z', await scheduler.WaitForIdsAsync());
    }

    [LinuxTheory(Linux.Processes)]
    [InlineData("agents kill all")]
    [InlineData("tasks force all FAILED")]
    [InlineData("tasks crash all")]
    [InlineData("frameworks remove all")]
    public async Task A_control_action_that_ends_a_real_task_also_ends_its_processes(string action)
    {
        await using var scheduler = await StartAsync();
        await scheduler.LaunchAsync(Shell($"{Family}; wait"));
        await scheduler.UpdateAsync("TASK_RUNNING");
        var ids = await scheduler.WaitForIdsAsync();

        await scheduler.Control.DoAsync(action);

        await WaitForStateAsync('Z', ids);
    }

    [LinuxFact(Linux.Processes)]
    public async Task The_processes_of_a_paused_task_stay_stopped_until_the_heal_action()
    {
        await using var scheduler = await StartAsync();
        await scheduler.LaunchAsync(Shell($"{Family}; wait"));
        await scheduler.UpdateAsync("TASK_RUNNING");
        var ids = await scheduler.WaitForIdsAsync();

        await scheduler.Control.DoAsync("tasks pause all");
        await WaitForStateAsync('T', ids);
        await scheduler.Control.DoAsync("heal");

        await WaitForStateAsync('S', ids);
    }

    [LinuxFact(Linux.Processes)]
    public async Task A_command_health_check_runs_in_the_sandbox_and_kills_an_unhealthy_task()
    {
        await using var scheduler = await StartAsync();
        await scheduler.LaunchAsync(Shell("touch well; echo ready; sleep 999") + $$"""
            ,"health_check":{"type":"COMMAND",{{Shell("test -f well")}},{{Often}},
            "grace_period_seconds":600,"consecutive_failures":2}
            """);
        await scheduler.UpdateAsync("TASK_RUNNING", fits: status => Has(status, Healthy));

        File.Delete($"{(await scheduler.WaitForOutputAsync()).Text("sandbox")}/well");

        Assert.True(Has(await scheduler.UpdateAsync("TASK_KILLED"), Unhealthy));
    }

    [LinuxFact(Linux.Processes)]
    public async Task A_command_health_check_that_hangs_fails_after_its_timeout()
    {
        await using var scheduler = await StartAsync();

        await scheduler.LaunchAsync(Shell("sleep 999") + $$"""
            ,"health_check":{"type":"COMMAND",{{Shell("sleep 999")}},{{Often}},
            "timeout_seconds":0.05,"grace_period_seconds":0,"consecutive_failures":1}
            """);

        Assert.True(Has(await scheduler.UpdateAsync("TASK_KILLED"), Unhealthy));
    }

    [LinuxFact(Linux.Processes)]
    public async Task The_TCP_check_of_a_real_task_reports_each_change_of_its_result()
    {
        using var socket =
            new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        socket.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        var port = ((IPEndPoint)socket.LocalEndPoint!).Port; // it is bound
        await using var scheduler = await StartAsync();
        await scheduler.LaunchAsync(Shell("sleep 999")
            + $$""","check":{"type":"TCP","tcp":{"port":{{port}} },{{Often}} }""");
        await scheduler.UpdateAsync("TASK_RUNNING", fits: status => Has(status, "ceeded\":false"));

        socket.Listen();

        await scheduler.UpdateAsync("TASK_RUNNING", fits: status => Has(status, "ceeded\":true"));
    }

    [LinuxTheory(Linux.Processes)]
    [InlineData("/health", "\"status_code\":200", Healthy)]
    [InlineData("/nothing", "\"status_code\":404", Unhealthy)]
    public async Task The_HTTP_check_and_health_check_of_a_real_task_reflect_the_response_status(
        string path, string check, string health)
    {
        await using var scheduler = await StartAsync();
        var port = scheduler.Master.Port;
        var http = $$""" "type":"HTTP","http":{"port":{{port}},"path":"{{path}}"} """;

        await scheduler.LaunchAsync(Shell("sleep 999") + $$"""
            ,"check":{ {{http}},{{Often}} },
            "health_check":{ {{http}},{{Often}},"grace_period_seconds":0,"consecutive_failures":999}
            """);

        await scheduler.UpdateAsync(
            "TASK_RUNNING", fits: status => Has(status, check) && Has(status, health));
    }

    [LinuxFact(Linux.Processes)]
    public async Task The_tasks_of_a_pod_share_a_volume_and_fail_together()
    {
        const string Shared = """
            ,"container":{"type":"MESOS","volumes":[{"mode":"RW","container_path":"shared",
            "source":{"type":"SANDBOX_PATH","sandbox_path":{"type":"PARENT","path":"data"}}}]}
            """;
        await using var scheduler = await StartAsync();

        await scheduler.LaunchGroupAsync(
            Shell("echo 7 >shared/new; mv shared/new shared/n; exec sleep 999") + Shared,
            Shell("until [ -f shared/n ]; do sleep 0.05; done; exit $(cat shared/n)") + Shared);

        var failed = await scheduler.UpdateAsync("TASK_FAILED", "t1");
        Assert.Equal("Command exited with status 7", failed.Text("message"));
        await scheduler.UpdateAsync("TASK_KILLED", "t0");
        var exit = await scheduler.NextAsync("FAILURE");
        Assert.Equal("pod", exit.GetProperty("failure").Id("executor_id"));
    }

    private static bool Has(JsonElement status, string text) =>
        status.GetRawText().Contains(text, StringComparison.Ordinal);
}
