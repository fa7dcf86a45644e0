using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Tests.Simulation;

/// <summary>DRAIN_AGENT.</summary>
public sealed class DrainTests
{
    [Fact]
    public void Drain_shortens_the_grace()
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
    public void Drain_ends_when_the_last_framework_is_removed()
    {
        var story = new TaskStory([]).Launch().Advance(TaskStory.UntilRunning);
        story.Task.ExitAfterKill = TimeSpan.FromHours(1);
        story.Drain();

        story.Framework.Send(CallType.Teardown);

        Assert.True(story.Agent.Drain!.IsComplete);
    }

    [Fact]
    public void Agent_that_is_away_does_not_know_that_it_is_draining()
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
    public void Draining_again_begins_anew_and_may_shorten_the_grace()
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
