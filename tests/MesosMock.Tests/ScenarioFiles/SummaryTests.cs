using MesosMock.Tests.Grading;
using MesosMock.Tests.Stories;

namespace MesosMock.Tests.ScenarioFiles;

/// <summary>The one sentence that sums up a scenario.</summary>
public sealed class SummaryTests
{
    private const string Failure =
        "{ wait = 'steady' }, { do = 'tasks force task(work-0) FAILED' }, { expect = 'steady' }";

    [Theory]
    [InlineData("lint(warning)", @"flawed .* \(lint (warning|error) [A-Z-]+\)")]
    [InlineData(
        "call(KILL) or event(UPDATE, state=FAILED)", "UPDATE work-0.* TASK_FAILED .* forbids .*")]
    [InlineData("count(task(state=RUNNING)) < 3", "count.* < 3 became true, which .* forbids")]
    public async Task A_failed_never_step_says_first_what_has_happened(string never, string what)
    {
        var text = $$"""
            step = [{ wait = 'steady' }, { never = '{{never}}' }, {{Failure}},
              { do = 'restart' }, { expect = 'steady' }]
            """;

        var result = await HandRun.PlayAsync(text, Bug.ForgetsItsId);

        Assert.Matches($"^{what}$", LiveReplay.Conclude(result).Sentence);
        Assert.Matches($"fail after [0-9.]+ s; {what}$", TextReport.Summarize(result));
        Assert.Matches($"^{what}$", result.Steps[1].Details[0]);
        Assert.Equal($"never {never}", result.Steps[1].Text);
    }

    [Fact]
    public async Task A_pass_does_not_claim_two_ways_of_comparing_the_work()
    {
        var result = await HandRun.PlayAsync($"step = [{Failure}]", Bug.None);
        var last = result.Steps[^1];
        var judgement = last.Judgement with { Unverified = [JudgementText.SameWork] };
        var step = last with { Judgement = judgement };

        var byNumber = TextReport.Summarize(result with { Steps = [step] });

        Assert.EndsWith("3 tasks running, compared by task names", TextReport.Summarize(result));
        Assert.EndsWith($"3 tasks running; not verified: {JudgementText.SameWork}", byNumber);
    }
}
