using MesosMock.Tests.Grading;

namespace MesosMock.Tests.Stories;

/// <summary>The export of a story that asks has the same question, until the framework is mended or
/// the file has an answer.</summary>
public sealed class AskedExportTests
{
    private const string Fail = "tasks force task({task}) FAILED";
    private const string Cut = "agents partition agent({agent})";
    private const string Gone = "agents gone agent({agent})";

    private static readonly Dictionary<string, FrameworkTraits> Frameworks = new()
    {
        ["gang"] = new() { Design = Design.Gang },
        ["daemon"] = new() { Design = Design.Daemon },
        ["grows"] = new() { AddsAtFailure = failure => $"work-{failure + 2}" },
        ["deploys"] = new() { AddsAtFailure = _ => "db" },
        ["waits"] = new() { Patience = 200 },
        ["drops a job"] = new(Bug.DropsFailedWork, Purpose.Queue),
        ["stops"] = new(Bug.StopsLaunchingAfterReconnect, Purpose.Queue),
    };

    [SampledTheory(1)]
    [InlineData("grows", Fail)]
    [InlineData("deploys", Fail)]
    [InlineData("gang", Fail)]
    [InlineData("daemon", Gone)]
    [InlineData("waits", $"{Cut} --detect 1s --return-after 60s")]
    [InlineData("drops a job", Fail)]
    [InlineData("stops", "frameworks disconnect all")]
    [Trait(Tier.Name, Tier.Verdicts)]
    [Trait(Tier.Name, Tier.Fast)]
    public async Task An_export_asks_until_a_fix_or_an_answer(string design, string line)
    {
        var traits = Frameworks[design];
        var run = Start(traits);
        var story = run.Act(line, 150);
        var question = story.Judgement?.Question;
        Assert.True(question is not null, story.End);
        var text = run.ExportFailed();

        var same = await HandRun.PlayAsync(text, traits);
        var mended = await HandRun.PlayAsync(text, new FrameworkTraits(Purpose: traits.Purpose));
        var yes = await HandRun.PlayAsync(With(question.Yes, text), traits);
        var no = await HandRun.PlayAsync(With(question.No, text), traits);

        Assert.DoesNotContain("--fail-on", text);
        Assert.Equal(question, same.Judgement.Question);
        Assert.Equal([4, 0, 0, 1], new[] { same, mended, yes, no }.Select(ExitCodeOf));
    }

    [SampledTheory(1)]
    [InlineData("daemon", Gone, 5)]
    [InlineData("daemon", Cut, 1)]
    [InlineData("grows", Fail, 10)]
    [Trait(Tier.Name, Tier.Verdicts)]
    [Trait(Tier.Name, Tier.Fast)]
    public async Task An_export_before_the_question_does_not_answer_it(
        string design, string line, double seconds)
    {
        var run = Start(Frameworks[design]);
        var story = run.Act(line, seconds);
        var text = run.Export(story.Sequence);

        var result = await HandRun.PlayAsync(text, Frameworks[design]);

        Assert.DoesNotContain("--fail-on", text);
        Assert.True(result.Judgement.Question is not null, $"{result.Verdict}:\n{text}");
    }

    [Fact]
    [Trait(Tier.Name, Tier.Verdicts)]
    public async Task The_export_of_a_crash_does_not_fail_the_mended_daemon()
    {
        var run = Start(Frameworks["daemon"] with { Bug = Bug.CrashesAtSecondEnd });
        run.Act(Fail, 20);
        run.Runner.ShowsProcess = true;
        var story = run.Act(Gone, 150);

        var mended = await HandRun.PlayAsync(run.Export(), Frameworks["daemon"]);

        Assert.Equal(Verdict.Fail, story.Verdict);
        Assert.Equal(ProblemKind.DaemonLostAgent, mended.Judgement.Difference?.Kind);
    }

    private static HandRun Start(FrameworkTraits traits)
    {
        var run = new HandRun(traits);
        if (traits.Purpose == Purpose.Queue)
        {
            run.Act("expect set run_for=5s", 40);
            run.AwaitRunningTask();
        }

        return run;
    }

    private static string With(AppStatement answer, string text) =>
        text.Replace("[framework]\n", $"[framework]\n{answer.Line}\n");

    private static int ExitCodeOf(ScenarioResult result) => ScenarioOutcome.Of([result]).ExitCode;
}
