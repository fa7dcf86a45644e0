using MesosMock.Tests.Grading;
using MesosMock.Tests.Stories;

namespace MesosMock.Tests.ScenarioFiles;

/// <summary>The one sentence that sums up a scenario.</summary>
public sealed class SummaryTests
{
    private const string Failure =
        "{ wait = 'steady' }, { do = 'tasks force task(work-0) FAILED' }, { expect = 'steady' }";

    [Fact]
    public async Task A_pass_does_not_claim_two_ways_of_comparing_the_work()
    {
        var result = await HandRun.PlayAsync($"step = [{Failure}]", Bug.None);
        var step = result.Steps[^1] with { Unverified = [JudgementText.SameWork] };

        var byNumber = TextReport.Summarize(result with { Steps = [step] });

        Assert.EndsWith("3 tasks running, compared by task names", TextReport.Summarize(result));
        Assert.EndsWith($"3 tasks running; not verified: {JudgementText.SameWork}", byNumber);
    }
}
