namespace MesosMock.EndToEndTests.Tasks;

/// <summary>Tests many frameworks and many tasks at a time.</summary>
public sealed class CrowdTests
{
    [Fact]
    public async Task Two_hundred_concurrent_frameworks_all_run_their_tasks()
    {
        await using var own = await OwnMaster.StartInRealTimeAsync(OwnMaster.WithShortLives);

        var runs = await Task.WhenAll(Enumerable.Range(0, 200).Select(number =>
            TaskRunner.RunAsync(own.Port, $"f{number}", Lives.Ids($"f{number}", 3))));

        Assert.All(runs, tasks => Assert.Equal(3, tasks.Count));
        Assert.All(
            runs.SelectMany(tasks => tasks.Values),
            states => Assert.Equal(Lives.Good, states));
    }
}
