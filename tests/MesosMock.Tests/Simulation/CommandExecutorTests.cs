using MesosMock.Protocol.V1;

namespace MesosMock.Tests.Simulation;

/// <summary>What a framework sees of the executor that an agent makes for a command task.</summary>
public sealed class CommandExecutorTests
{
    // The task of a TaskStory finishes this many seconds after its launch.
    private const double IdUse = 201;

    [Theory]
    [Trait("Fact", "P-132")]
    [InlineData(0.6, false, TaskState.Dropped)]
    [InlineData(1.1, false, TaskState.Starting)]
    [InlineData(0.6, true, TaskState.Starting)]
    internal void Reusing_a_task_id_within_a_second_drops_a_driver_based_command_task(
        double pause, bool overHttp, TaskState first)
    {
        var story = Start(overHttp).Advance(IdUse + pause);

        story.Launch().Advance(TaskStory.UntilStarting);

        Assert.Equal([TaskState.Finished, first], story.States.Skip(2));
        Assert.Equal(
            first == TaskState.Dropped ? TaskStatusReason.TaskInvalid : null, story.Last.Reason);
    }

    [Theory]
    [Trait("Fact", "P-132")]
    [InlineData("4s", false, TaskState.Failed)]
    [InlineData("1.5s", false, TaskState.Finished)]
    [InlineData("4s", true, TaskState.Finished)]
    [InlineData("70s", true, TaskState.Failed)]
    internal void A_finished_task_fails_if_its_executor_exits_before_the_agent_has_restarted(
        string down, bool overHttp, TaskState end)
    {
        var story = Start(overHttp).Advance(IdUse - 1);

        story.Cluster.Act($"agents restart agent:S0 --down {down}");
        story.Advance(80);

        Assert.Equal(end, story.Last.State);
        Assert.Equal(
            end == TaskState.Failed ? "Executor terminated" : "Command exited with status 0",
            story.Last.Message);
    }

    [Fact]
    [Trait("Fact", "P-132")]
    public void A_task_still_gets_TASK_FINISHED_if_its_killed_agent_is_healed_in_time()
    {
        var story = Start(overHttp: true).Advance(IdUse - 1);

        story.Cluster.Act("agents kill agent:S0");
        story.Advance(3).Cluster.Act("agents heal agent:S0");

        Assert.Equal(TaskState.Finished, story.Advance(80).Last.State);
    }

    [Theory]
    [Trait("Fact", "S-169")]
    [InlineData(false)]
    [InlineData(true)]
    public void A_driver_based_command_executor_ignores_a_KILL_or_drain_grace_period(bool isDrain)
    {
        var story = Start(overHttp: false).Advance(TaskStory.UntilRunning);
        story.Task.ExitAfterKill = TimeSpan.FromHours(1);

        if (isDrain)
        {
            story.Drain(grace: TimeSpan.FromSeconds(1));
        }
        else
        {
            story.Framework.Call("""
                {"type": "KILL", "kill": {"task_id": {"value": "t"},
                 "kill_policy": {"grace_period": {"nanoseconds": 1000000000}}}}
                """);
        }

        Assert.Equal(TaskState.Running, story.Advance(2.9).Last.State);
        Assert.Equal(TaskState.Killed, story.Advance(0.2).Last.State);
    }

    [Fact]
    public void A_task_with_an_empty_CommandInfo_fails_because_its_executor_aborts()
    {
        var story = new TaskStory([]).Launch(task => task with { Command = new() });

        story.Advance(TaskStory.UntilRunning);

        Assert.Equal([TaskState.Starting, TaskState.Failed], story.States);
        Assert.Equal(TaskStatusReason.ExecutorTerminated, story.Last.Reason);
    }

    [Fact]
    [Trait("Fact", "P-119")]
    public void The_command_executor_reports_nothing_if_its_container_fails_to_launch()
    {
        var options = TaskStory.Options() with { AllowTaskDirectives = true };
        Label[] labels =
        [
            new() { Key = "mesosmock.end", Value = "FAILED" },
            new() { Key = "mesosmock.reason", Value = "REASON_CONTAINER_LAUNCH_FAILED" },
        ];

        var story = new TaskStory([], options: options)
            .Launch(task => task with { Labels = new() { Items = [.. labels] } }).Advance(IdUse);

        Assert.Equal([TaskState.Failed], story.States);
    }

    [Fact]
    public void A_restarted_agent_reregisters_its_tasks_without_a_status_update_state()
    {
        var story = Start(overHttp: false).Advance(TaskStory.UntilRunning);
        story.Cluster.Act("agents restart agent:S0 --down 1s");
        var before = story.Advance(2).Task.StatusUpdateState;

        story.Lose();
        story.Return();

        Assert.Equal((TaskState.Running, null), (before, story.Task.StatusUpdateState));
    }

    private static TaskStory Start(bool overHttp) =>
        new TaskStory([TaskStory.Aware], options: overHttp ? TaskStory.OverHttp() : null).Launch();
}
