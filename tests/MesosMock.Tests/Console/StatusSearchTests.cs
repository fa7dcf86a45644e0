using MesosMock.Protocol.V1;

namespace MesosMock.Tests.Console;

/// <summary>A state or a reason from a log finds an action that causes it.</summary>
public sealed class StatusSearchTests
{
    [Fact]
    public void Each_state_and_each_reason_finds_an_action_that_causes_it()
    {
        using var console = new DrivenConsole();
        var states = Enum.GetValues<TaskState>().Select(EnumNames<TaskState>.Name);
        var reasons = Enum.GetValues<TaskStatusReason>().Select(EnumNames<TaskStatusReason>.Name);

        Assert.All(
            states.Concat(reasons), name => Assert.Contains(name, Play(Propose(console, name))));
    }

    [Theory]
    [InlineData("executor terminated", "TASK_FAILED REASON_EXECUTOR_TERMINATED")]
    [InlineData("fail health check", "TASK_RUNNING REASON_TASK_HEALTH_CHECK_STATUS_UPDATED")]
    [InlineData("TASK_RUNNING -> TASK_LOST REASON_GC_ERROR", "TASK_LOST REASON_GC_ERROR")]
    [InlineData("exit 0", "TASK_FINISHED")]
    [InlineData("REASON_SLAVE_RESTARTED", "TASK_DROPPED REASON_AGENT_RESTARTED")]
    [InlineData("Update TASK_LOST (reason: 'REASON_GC_ERROR')", "TASK_LOST REASON_GC_ERROR")]
    [InlineData("out of memory", "TASK_FAILED REASON_CONTAINER_LIMITATION_MEMORY")]
    public void Words_from_a_log_find_an_action_that_causes_them(string text, string expected)
    {
        using var console = new DrivenConsole();

        Assert.Equal(expected, string.Join(' ', Play(Propose(console, text))));
    }

    [Fact]
    public void A_line_with_a_state_runs_as_typed_and_a_verb_still_finds_its_action()
    {
        const string Line = "tasks force task:web-1 TASK_FAILED";
        using var console = new DrivenConsole();

        Assert.StartsWith("agents gone", Propose(console, "gone"));
        Assert.Equal(Line, Propose(console, Line));
    }

    private static string Propose(DrivenConsole console, string text)
    {
        var context = console.App.Context;
        console.App.Commands.OpenPalette();
        var palette = Assert.IsType<Palette>(context.Dialog);
        palette.Type(text);
        palette.Enter(context);
        context.Close(palette);
        return palette.Text;
    }

    /// <summary>The state and the reason of the first update after an action on a running task. If
    /// none comes, the action needs a launch.</summary>
    private static string[] Play(string line)
    {
        var story = new TaskStory([TaskStory.Aware, FrameworkInfoCapabilityType.TaskKillingState])
            .Launch().Advance(TaskStory.UntilRunning);
        var offer = story.Framework.Offers.Last();
        story.Clear();
        story.Cluster.Act(line);
        if (!story.Advance(1).States.Any())
        {
            story.Framework.Launch(offer, "next");
        }

        var update = story.Framework.Updates.First();
        var state = EnumNames<TaskState>.Name(update.State);
        return update.Reason is { } why ? [state, EnumNames<TaskStatusReason>.Name(why)] : [state];
    }
}
