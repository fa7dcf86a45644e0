namespace MesosMock.Tests.Console;

/// <summary>Tests how the console lists a task's state history.</summary>
public sealed class TaskHistoryTests
{
    [Fact]
    public void Task_history_shows_only_the_first_line_of_a_status_message_then_the_reason()
    {
        var story = new TaskStory([]).Launch().Advance(TaskStory.UntilRunning);
        story.Cluster.Act("tasks force task(t) FAILED --reason CONTAINER_LIMITATION_MEMORY");
        var line = new TextLine();

        Assert.True(TaskHistory.WriteState(
            story.Framework.Record.CompletedTasks.Single().View, 0, line));

        Assert.Contains(
            "Memory limit exceeded: Requested: 96MB Maximum Used: 96MB  reason ", $"{line}");
    }
}
