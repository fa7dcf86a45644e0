using MesosMock.Protocol.V1;
using MesosMock.Tests.Grading;
using MesosMock.Tests.Stories;

namespace MesosMock.Tests.Simulation;

/// <summary>The action <c>tasks unhealthy</c>, and the selector field <c>healthy</c>.</summary>
public sealed class UnhealthyTaskTests
{
    private const string Unhealthy = "tasks unhealthy task:t";

    [Theory]
    [InlineData(null, "undo")]
    [InlineData(null, "heal")]
    [InlineData(1000u, "undo")]
    [InlineData(1000u, "heal")]
    [InlineData(1000u, "tasks healthy task(healthy=false)")]
    public void A_task_stays_unhealthy_until_it_is_healed(uint? failuresMax, string repair)
    {
        var story = Run(failuresMax);

        story.Cluster.Act(Unhealthy);
        var during = story.Advance(4000).Last;
        var change = Assert.Single(story.Cluster.Cluster.View.ActiveChanges);
        story.Cluster.Act(repair);
        var after = story.Advance(10).Last;

        Assert.Equal((TaskState.Running, false), (during.State, during.Healthy));
        Assert.Equal("1 task unhealthy: t", change.Text);
        Assert.Equal("tasks healthy task:t", change.EndLine);
        Assert.Equal((TaskState.Running, true), (after.State, after.Healthy));
        Assert.Empty(story.Cluster.Cluster.View.ActiveChanges);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    [Trait("Fact", "P-121")]
    public void An_unhealthy_task_is_killed_after_its_consecutive_failures(bool isReal)
    {
        var story = Run(failuresMax: 3, isReal);

        story.Cluster.Act(Unhealthy);
        story.Advance(60);

        var failures = story.Framework.Updates
            .Count(status => status is { State: TaskState.Running, Healthy: false });
        Assert.Equal(3, failures);
        Assert.Equal(isReal, story.Cluster.Effects.OfType<Effect.SignalProcess>().Any());
        Assert.Equal(isReal ? TaskState.Running : TaskState.Killed, story.Last.State);
        Assert.Empty(story.Cluster.Cluster.View.ActiveChanges);
    }

    [Theory]
    [InlineData(null)]
    [InlineData(1000u)]
    public void Flapping_does_not_heal_an_unhealthy_task(uint? failuresMax)
    {
        var story = Run(failuresMax);
        story.Clear();

        story.Cluster.Act(Unhealthy);
        story.Cluster.Act("tasks flap-health all period=15s --for 1m");
        story.Advance(100);

        Assert.Equal([false], story.Framework.Updates.Select(status => status.Healthy).Distinct());
    }

    [Theory]
    [InlineData("task(healthy=false)", "0 1 0 0")]
    [InlineData("task(healthy=true)", "0 0 1 0")]
    [InlineData("task(t,replica=1,healthy=false)", "0 1 0 0")]
    public void A_selector_tests_the_last_reported_health_of_a_running_task(
        string text, string expected)
    {
        Assert.True(Selector.TryParse(text, out var selector, out var error), error);
        var story = Run(failuresMax: null);
        var counts = new List<int>();

        foreach (var line in (string[])["fault list", Unhealthy, "heal", "tasks crash all"])
        {
            story.Cluster.Act(line);
            counts.Add(story.Advance(1).Cluster.Simulator.Targets.Tasks(selector!).Count);
        }

        Assert.Equal(expected, string.Join(' ', counts));
    }

    [Theory]
    [InlineData("task(healthy=sick)", "true or false")]
    [InlineData("agent(healthy=false)", "healthy")]
    public void A_wrong_test_of_health_is_refused(string text, string expected)
    {
        Assert.False(Selector.TryParse(text, out _, out var error));
        Assert.Contains(expected, error);
    }

    [Fact]
    public async Task An_export_makes_the_same_task_unhealthy_and_heals_it()
    {
        var run = new HandRun();
        run.Act("tasks unhealthy task({task})", 3);
        run.Act("undo", 20);

        var text = run.Export();
        var result = await HandRun.PlayAsync(text, Bug.None);

        Assert.Contains("tasks unhealthy task(", text);
        Assert.True(result.Verdict == Verdict.Pass, text);
    }

    private static TaskStory Run(uint? failuresMax, bool isReal = false)
    {
        var check = new HealthCheck
        {
            Type = HealthCheckType.Command,
            Command = new() { Value = "true" },
            ConsecutiveFailures = failuresMax ?? 0,
        };
        var options = TaskStory.Options().KeepingTasksRunning() with
        {
            RunsTasks = isReal,
            AgentPort = 5051,
        };
        var story = new TaskStory([], options: options)
            .Launch(task => task with { HealthCheck = failuresMax is null ? null : check });
        if (!isReal)
        {
            return story.Advance(120);
        }

        story.Advance(1).Apply(new Command.ProcessStarted(1, 4711));
        return story.Advance(1);
    }
}
