namespace MesosMock.Tests.Stories;

/// <summary>The laws of the loop, for frameworks and failures that a seed draws: a story is red
/// only for a mistake, and its replay and its export tell unchanged from mended code. No
/// configuration states a time limit.</summary>
[LongTests]
public sealed class LoopLawTests(Xunit.Abstractions.ITestOutputHelper output)
{
    [SampledTheory(1, VerdictCases = 1)]
    [InlineData(1, 2)]
    [InlineData(3, 8)] // a short run of the next row
    [InlineData(3, 30)]
    [InlineData(33, 298)]
    public async Task The_laws_of_the_loop_hold(int first, int count)
    {
        var tally = await PlayAsync(first, count);

        output.WriteLine($"{tally}");
        tally.AssertLaw(rightMin: 0.95);
        Assert.InRange(tally.Count, count / 2, 4 * count);
    }

    [SampledTheory(1, VerdictCases = 1)]
    [InlineData(0, 2)]
    [InlineData(2, 6)]
    [InlineData(8, 32)]
    public async Task A_weak_story_stays_weak_until_it_is_mended(int skipped, int count)
    {
        List<string> broken = [];
        var loops = Enumerable.Range(1, 100 * (skipped + count))
            .Select(seed => new DrawnLoop(seed));
        foreach (var loop in loops.Where(loop => loop.IsCalmService).Skip(skipped).Take(count))
        {
            var run = loop.BreakSlowService();
            var text = run.ExportFailed();
            Verdict?[] verdicts =
            [
                run.Stories[^1].Verdict,
                (await loop.ReplayAsync(text, () => loop.NextSlowRun(isMended: false))).Verdict,
                (await HandRun.PlayAsync(text, loop.NextSlowRun(isMended: false))).Verdict,
                (await loop.ReplayAsync(text, () => loop.NextSlowRun(isMended: true))).Verdict,
                (await HandRun.PlayAsync(text, loop.NextSlowRun(isMended: true))).Verdict,
            ];
            var found = string.Join(' ', verdicts);
            if (found != "Weak Weak Weak Pass Pass")
            {
                broken.Add($"{loop}: {found}\n{text}");
            }
        }

        Assert.True(broken is [], string.Join('\n', broken));
    }

    internal static async Task<LawTally> PlayAsync(int first, int count)
    {
        List<string> broken = [];
        var tally = new LawTally();
        foreach (var seed in Enumerable.Range(first, count))
        {
            var loop = new DrawnLoop(seed);
            var correct = loop.Break(isMended: true);
            if (DrawnLoop.IsRed(correct))
            {
                broken.Add($"{loop}\n  a correct framework is red: {EndsOf(correct)}");
            }

            var run = loop.Break(isMended: false);
            if (!DrawnLoop.IsRed(run))
            {
                continue;
            }

            if (loop.Account is [])
            {
                broken.Add($"{loop}\n  it did nothing wrong, and is red: {EndsOf(run)}");
                continue;
            }

            var text = run.ExportFailed();
            Func<string, bool, Task<ScenarioResult>>[] ways =
                [loop.ReplayAsync, loop.PlayExportAsync];
            foreach (var play in ways)
            {
                var about = $"{loop}, {play.Method.Name}\n{text}";
                tally.Add(await play(text, false), await play(text, true), about);
            }
        }

        Assert.True(broken is [], string.Join('\n', broken));
        return tally;
    }

    private static string EndsOf(HandRun run) =>
        string.Join(" | ", run.Stories.Select(story => story.End));
}
