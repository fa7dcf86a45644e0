using MesosMock.EndToEndTests.RealTasks;
using MesosMock.Testing;

namespace MesosMock.EndToEndTests.Testing;

/// <summary>A .NET test lets tasks finish without a task rule.</summary>
public sealed class RunTimeTests
{
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_task_finishes_by_the_option_or_by_a_later_action(bool hasOption)
    {
        var time = hasOption ? TimeSpan.FromMilliseconds(10) : (TimeSpan?)null;
        await using var cluster =
            await MockCluster.StartAsync(new() { LikeMesos = true, RunFor = time });
        var port = cluster.Url.Port;
        await using var scheduler = await RealScheduler.SubscribeAsync(port, new(port));
        await scheduler.LaunchAsync(RealScheduler.Shell("sleep 9"));
        await scheduler.UpdateAsync("TASK_RUNNING");

        if (!hasOption)
        {
            await cluster.Expectation.SetAsync("run_for", "10ms");
        }

        var end = await scheduler.UpdateAsync("TASK_FINISHED");
        Assert.Equal("SOURCE_EXECUTOR", end.Text("source"));
    }
}
