using MesosMock.Protocol.V1;
using MesosMock.Tests.Grading;
using static MesosMock.Tests.Stories.PlacingDesign;

namespace MesosMock.Tests.Stories;

/// <summary>The export of a failure is no plain pass with a bug that needs two tasks to fail
/// together, and never red without it. Each run places its tasks at random.</summary>
/// <param name="failure">Action lines, which may follow a table of the configuration. {A} is the
/// fullest agent, {B} the next one, and {Z} an empty one. {A1}, {A2} and {B1} are their tasks.
/// </param>
internal sealed class JointFailureLaw(string failure)
{
    /// <summary>Whether half of the bugs need tasks of two agents, and not two of one.</summary>
    public bool HitsSeveralAgents { get; init; }

    /// <inheritdoc cref="PlacingDesign.HasUnlikeServices"/>
    public bool HasUnlikeServices { get; init; }

    public bool ExportsAllActions { get; init; }

    public async Task<LawTally> PlayAsync(int seeds, int first = 1)
    {
        // Some designs never show the bug, so further seeds make up for them.
        var stories = Enumerable.Range(first, seeds == 1 ? 1 : 10 * seeds)
            .Select(DrawStory)
            .OfType<Story>()
            .Take(seeds)
            .ToList();

        Assert.Equal(seeds, stories.Count);
        var tally = new LawTally();
        foreach (var (seed, design, flaw, text) in stories)
        {
            foreach (var other in Enumerable.Range(seed * 1000, 2))
            {
                tally.Add(
                    await HandRun.PlayAsync(text, TraitsOf(design, flaw, other)),
                    await HandRun.PlayAsync(text, TraitsOf(design, PlacingFlaw.None, other)),
                    $"seed {seed}, {design.Placing}, {design.Services} services, {flaw}\n{text}");
            }
        }

        return tally;
    }

    private static List<string> FindRunning(Agent agent) =>
        [.. agent.Tasks.Where(one => one.State == TaskState.Running).Select(one => one.Id.Value)];

    private Story? DrawStory(int seed)
    {
        // Failures differ in their lengths, so the same few seeds give them different designs.
        var random = new Random((seed * 1000) + failure.Length);
        var placing = Draw(Placing.OneAtATime, Placing.AllAtOnce, Placing.OnHeldOffers);
        var design = Draw<PlacingDesign>(
            new(placing, random.Next(2, 4), []),
            new(placing, random.Next(3, 6), []),
            new(placing, random.Next(1, 4), [Endless]),
            new(placing, 0, [Endless]),
            new(placing, 0, [3, 4]));
        var flaw = HitsSeveralAgents && seed % 2 == 0
            ? PlacingFlaw.RetriesTasksOfOneAgent
            : PlacingFlaw.RetriesOneTaskOfAnAgent;
        var runs = Enumerable.Range(seed * 100, 30).Select(other => Break(design, flaw, other));
        return runs.OfType<HandRun>().FirstOrDefault(DrawnLoop.IsRed) is { } run
            ? new(seed, design, flaw, ExportsAllActions ? run.Export() : run.ExportFailed())
            : null;

        T Draw<T>(params T[] choices) => choices[random.Next(choices.Length)];
    }

    private FrameworkTraits TraitsOf(PlacingDesign design, PlacingFlaw flaw, int seed)
    {
        design = design with
        {
            SharesExecutors = failure.Contains("crash") || failure.Contains("executor"),
            HasUnlikeServices = HasUnlikeServices,
        };

        // Only a framework without checkpointing loses tasks at a restart.
        return design.ToTraits(flaw, seed) with
        {
            Bug = failure.Contains("restart") ? Bug.IgnoresLossByRestart : Bug.None,
        };
    }

    /// <returns>Null if the tasks are placed so that the bug cannot show.</returns>
    private HandRun? Break(PlacingDesign design, PlacingFlaw flaw, int seed)
    {
        var isConfigured = failure.StartsWith('[');
        var options = OptionsOf("20s", isConfigured ? failure.Split("; ")[0] : "");
        var run = new HandRun(TraitsOf(design, flaw, seed), options, seconds: 30);
        run.Runner.ShowsProcess = true;
        var agents = run.Cluster.Simulator.AgentTable.All
            .OrderByDescending(agent => FindRunning(agent).Count)
            .ToList();
        var lines = Fill(Fill(Fill(failure, "A", agents[0]), "B", agents[1]), "Z", agents[^1]);
        var needsPair = flaw == PlacingFlaw.RetriesOneTaskOfAnAgent;
        if (lines.Contains('{') || (needsPair && FindRunning(agents[0]).Count < 2))
        {
            return null;
        }

        foreach (var line in lines.Split("; ").Skip(isConfigured ? 1 : 0))
        {
            if (line == "wait")
            {
                run.Wait(84);
            }
            else
            {
                run.Act(line, 4);
            }
        }

        run.Wait(170);
        return run;

        static string Fill(string text, string name, Agent agent) => FindRunning(agent).Index()
            .Aggregate(text, (all, task) => all.Replace($"{{{name}{task.Index + 1}}}", task.Item))
            .Replace($"{{{name}}}", SelectorMatcher.ShortIdOf(agent));
    }

    private sealed record Story(int Seed, PlacingDesign Design, PlacingFlaw Flaw, string Export);
}
