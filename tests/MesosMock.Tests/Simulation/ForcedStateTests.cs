using MesosMock.Protocol.V1;

namespace MesosMock.Tests.Simulation;

/// <summary>Tests how a task state that an action forces shows in the master's task
/// lists.</summary>
public sealed class ForcedStateTests
{
    [Theory]
    [InlineData(true, "LOST", "completed")]
    [InlineData(false, "LOST", "unreachable")]
    [InlineData(true, "UNREACHABLE", "unreachable")]
    [InlineData(true, "GONE_BY_OPERATOR", "completed")]
    public void A_task_forced_to_a_lost_state_is_unreachable_or_completed_as_in_Mesos(
        bool isAware, string state, string place)
    {
        var story = Story(isAware).Launch().Advance(TaskStory.UntilRunning);

        story.Cluster.Act($"tasks force task(t) {state}");

        var record = story.Framework.Record;
        Assert.Empty(record.Tasks);
        Assert.Equal(place == "unreachable", record.UnreachableTasks.Contains(new("t")));
        Assert.Equal(
            place == "completed", record.CompletedTasks.Any(task => task.Id.Value == "t"));
    }

    [Fact]
    public void With_any_reason_an_unreachable_task_is_listed_so_and_returns_with_its_resources() =>
        Assert.All(Enum.GetValues<TaskStatusReason>(), reason =>
        {
            var story = Story(isAware: true).Launch().Advance(TaskStory.UntilRunning);
            var name = EnumNames<TaskStatusReason>.Name(reason);

            story.Cluster.Act($"tasks force task(t) UNREACHABLE --reason {name}");

            Assert.Equal((TaskStatusSource.Master, reason), (story.Last.Source, story.Last.Reason));
            Assert.Single(story.Framework.Record.UnreachableTasks);
            story.Cluster.Act("tasks force task(t) RUNNING");
            Assert.True(story.Task.HoldsResources);
        });

    [Fact]
    public void A_task_whose_labels_make_it_unreachable_for_a_reason_of_an_agent_is_listed_so()
    {
        var options = TaskStory.Options() with { AllowTaskDirectives = true };
        var story = new TaskStory([TaskStory.Aware], options: options);
        Label end = new() { Key = "mesosmock.end", Value = "UNREACHABLE" };
        Label reason = new() { Key = "mesosmock.reason", Value = "GC_ERROR" };

        story.Launch(task => task with { Labels = new() { Items = [end, reason] } }).Advance(300);

        Assert.Equal(TaskStatusReason.GcError, story.Last.Reason);
        Assert.Single(story.Framework.Record.UnreachableTasks);
    }

    [Fact]
    public void TASK_LOST_from_a_failure_ratio_is_terminal_for_a_partition_aware_framework()
    {
        var story = Story(isAware: true).Launch().Advance(TaskStory.UntilRunning);
        story.Cluster.Simulator.Ratios = story.Cluster.Simulator.Ratios with { RatioTaskLost = 1 };

        story.Advance(100);

        Assert.Equal(TaskState.Lost, story.Last.State);
        Assert.Empty(story.Framework.Record.UnreachableTasks);
        story.AssertAllFree();
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_task_forced_unreachable_runs_again_when_its_agent_reregisters(bool hasExecutor)
    {
        var story = Story(isAware: true)
            .Launch(hasExecutor ? TaskStory.WithExecutor : null).Advance(TaskStory.UntilRunning);
        story.Cluster.Act("tasks force task(t) UNREACHABLE");
        story.Lose();
        story.Clear();

        story.Return();

        var task = story.Task;
        Assert.Equal(TaskState.Running, story.Last.State);
        Assert.Equal(TaskStatusReason.AgentReregistered, story.Last.Reason);
        Assert.True(task.HoldsResources);
        story.Advance(100);
        Assert.Equal(TaskState.Finished, story.Last.State);
        Assert.False(task.HoldsResources);
    }

    [Fact]
    public void A_task_forced_unreachable_does_not_return_if_its_executor_is_gone()
    {
        var story = Story(isAware: true)
            .Launch(TaskStory.WithExecutor).Advance(TaskStory.UntilRunning);
        story.Cluster.Act("tasks force task(t) UNREACHABLE");
        story.Apply(new Command.EndExecutor(
            story.Framework.Id, story.AgentId, new("e"), 1));

        story.Lose();
        story.Return();

        Assert.Equal(TaskState.Unreachable, story.Last.State);
        Assert.Empty(story.Framework.Record.Tasks);
        story.AssertAllFree();
    }

    [Fact]
    public void Without_checkpointing_a_task_forced_unreachable_dies_with_its_agent()
    {
        var story = Story(isAware: true, checkpoint: false)
            .Launch().Advance(TaskStory.UntilRunning);
        story.Cluster.Act("tasks force task(t) UNREACHABLE");

        story.Break();
        story.Return();

        Assert.Equal(TaskState.Unreachable, story.Last.State);
        Assert.Empty(story.Framework.Record.Tasks);
        story.AssertAllFree();
    }

    private static TaskStory Story(bool isAware, bool checkpoint = true) => new(
        isAware ? [TaskStory.Aware] : [],
        checkpoint: checkpoint,
        options: TaskStory.Options(CapacityMode.Finite));
}
