using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Tests.Simulation;

/// <summary>Tests the operator call DRAIN_AGENT.</summary>
public sealed class DrainTests
{
    [Fact]
    public void Draining_an_agent_can_shorten_the_kill_grace_period_of_its_tasks()
    {
        var story = new TaskStory([], options: TaskStory.OverHttp())
            .Launch().Advance(TaskStory.UntilRunning);
        story.Task.ExitAfterKill = TimeSpan.FromHours(1);

        story.Drain(grace: TimeSpan.FromSeconds(1));
        story.Advance(1.1);

        Assert.Equal(TaskState.Killed, story.Last.State);
        Assert.Equal("Command terminated with signal Killed", story.Last.Message);
    }

    [Fact]
    public void An_agent_drain_completes_when_the_last_framework_on_it_is_removed()
    {
        var story = new TaskStory([]).Launch().Advance(TaskStory.UntilRunning);
        story.Task.ExitAfterKill = TimeSpan.FromHours(1);
        story.Drain();

        story.Framework.Send(CallType.Teardown);

        Assert.True(story.Agent.Drain!.IsComplete);
    }

    [Fact]
    public void A_task_killed_on_a_disconnected_draining_agent_has_no_draining_reason()
    {
        var story = new TaskStory([]).Launch().Advance(TaskStory.UntilRunning);
        story.Task.ExitAfterKill = TimeSpan.FromSeconds(1);
        story.Framework.Kill("t");
        story.Break();
        story.Drain();
        story.Advance(2);

        story.Return();

        Assert.Equal((TaskState.Killed, null), (story.Last.State, story.Last.Reason));
    }

    [Fact]
    public void A_second_drain_starts_over_and_may_shorten_the_grace_period()
    {
        var story = new TaskStory([], options: TaskStory.OverHttp()).Launch(task => task with
        {
            KillPolicy = new() { GracePeriod = new DurationInfo(600_000_000_000) },
        }).Advance(TaskStory.UntilRunning);
        story.Task.ExitAfterKill = TimeSpan.FromHours(1);
        story.Drain();
        story.Advance(10);
        Assert.Equal(TaskState.Running, story.Last.State);

        story.Drain(grace: TimeSpan.FromSeconds(1));
        story.Advance(0);
        Assert.Equal(TaskState.Killed, story.Last.State);
        Assert.True(story.Agent.Drain!.IsComplete);
        story.Drain(markGone: true);

        Assert.Equal(AgentStatus.Gone, story.Agent.Status);
    }
}
