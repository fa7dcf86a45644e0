using static MesosMock.Tests.Stories.PlacingDesign;

namespace MesosMock.Tests.Stories;

/// <summary>Six services run on random agents, and each has three tries. Three agents are killed,
/// one after the other, and each story passes. The export of all three is never red, although
/// another placement may fail a service three times.</summary>
public sealed class RetryLimitLawTests
{
    private static readonly PlacingDesign Design =
        new(Placing.OneAtATime, Services: 6, Stages: []) { TriesMax = 3 };

    [Fact]
    public async Task The_export_of_one_passed_story_passes_with_a_retry_limit()
    {
        var results = await PlayAsync(first: 1, stories: 1);

        Assert.NotEmpty(results);
        Assert.All(results, result => Assert.Equal(Verdict.Pass, result.Verdict));
    }

    [Fact]
    [Trait(Tier.Name, Tier.Verdicts)]
    public async Task The_export_of_passed_stories_passes_with_a_retry_limit()
    {
        var results = await PlayAsync(first: 1, stories: 4);

        Assert.All(results, result => Assert.Equal(Verdict.Pass, result.Verdict));
        Assert.Contains(
            results.SelectMany(result => result.Scenario.Attempts.Misses),
            miss => miss.Difference.Contains("has failed more often than in the story"));
    }

    internal static async Task<List<ScenarioResult>> PlayAsync(int first, int stories)
    {
        List<ScenarioResult> results = [];
        var texts = Enumerable.Range(first, 20 * stories).Select(Export).OfType<string>();
        foreach (var (index, text) in texts.Take(stories).Index())
        {
            foreach (var seed in Enumerable.Range(1000 * (first + index), 5))
            {
                results.Add(await HandRun.PlayAsync(text, Design.ToTraits(PlacingFlaw.None, seed)));
            }
        }

        return results;
    }

    /// <returns>Null if a story has not passed.</returns>
    internal static string? Export(int seed)
    {
        var options = OptionsOf("20s", agents: 6);
        var run = new HandRun(Design.ToTraits(PlacingFlaw.None, seed), options, seconds: 30);
        for (var i = 0; i < 3; i++)
        {
            var fullest = run.Cluster.Simulator.AgentTable.All.Where(agent => agent.IsReachable)
                .MaxBy(agent => agent.Tasks.Count)!;
            run.Act($"agents kill agent:{fullest.Id.Value} --detect 1s", 90);
        }

        return run.Stories.All(story => story.Verdict == Verdict.Pass) ? run.Export() : null;
    }
}
