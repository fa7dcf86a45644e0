using static MesosMock.EndToEndTests.RealTasks.RealScheduler;

namespace MesosMock.SystemTests.Commands;

/// <summary>Tests the mock as process 1, as in a container without an init process.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class InitTests
{
    private static readonly string[] Unshare =
        ["unshare", "--map-root-user", "--pid", "--kill-child", "--mount-proc"];

    [FactWith("unshare")]
    public async Task As_PID_1_the_mock_reaps_orphans_and_keeps_the_exit_status_of_a_task()
    {
        using var folder = new TemporaryFolder();
        await using var mock = await MockProcess.StartUnderAsync(
            Unshare, "--run-tasks", "--sandboxes", folder.Path);
        await using var scheduler = await SubscribeAsync(mock.Port, mock.Control);

        await scheduler.LaunchAsync(Shell("orphan=$(sleep 999 >/dev/null & echo $!); "
            + "kill $orphan; while [ -e /proc/$orphan ]; do sleep 0.01; done; exit 3"));

        var end = await scheduler.UpdateAsync("TASK_FAILED");
        Assert.Equal("Command exited with status 3", end.Text("message"));
    }
}
