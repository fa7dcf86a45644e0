using System.Text.RegularExpressions;
using MesosMock.Tests.Grading;

namespace MesosMock.Tests.Stories;

/// <summary>A framework that has survived a failure before may need all of them to show its bug.
/// So the export of the last one is red with the bug, and green without it.</summary>
[Trait(Tier.Name, Tier.Verdicts)]
public sealed class RepetitionExportTests
{
    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public async Task A_bug_that_needs_failures_of_several_tasks_shows_in_the_export()
    {
        var buggy = new FrameworkTraits { ForgottenFailure = 3 };
        var run = new HandRun(buggy);
        foreach (var work in Enumerable.Range(0, 3))
        {
            run.Act($"tasks force task(work-{work}) FAILED", 40);
        }

        await AssertTellsApartAsync(run.ExportFailed(), buggy, new());
    }

    [Fact]
    public async Task A_bug_that_needs_several_silent_streams_shows_in_the_export()
    {
        var buggy = new FrameworkTraits { DiesAt = (Mishap.Silence, 3) };
        var run = new HandRun(buggy);
        for (var i = 0; i < 3; i++)
        {
            run.Act("frameworks silence all", 150);
        }

        await AssertTellsApartAsync(run.ExportFailed(), buggy, new());
    }

    [Fact]
    public async Task A_queue_that_loses_a_place_at_each_partition_fails_the_export()
    {
        var run = MixedFramework.Start(Leak.PlaceOfUnreachableJob);
        run.Act("expect set apps.job.constant_flow=true", 0);
        while (run.Stories.All(story => story.Verdict == Verdict.Pass))
        {
            var job = AwaitLoneJob();
            run.Act($"agents partition task({job}) --detect 0.1s --return-after 5s", 5);
            while (run.Wait(1).EndedAt is null)
            {
                Assert.True(run.Runner.Now < TimeSpan.FromHours(1), run.Stories[^1].End);
            }
        }

        Assert.True(run.Stories.Count > 1, run.Stories[0].End);
        await AssertTellsApartAsync(
            run.ExportFailed(),
            MixedFramework.TraitsOf(Leak.PlaceOfUnreachableJob),
            MixedFramework.TraitsOf(Leak.None));

        string AwaitLoneJob()
        {
            while (true)
            {
                Assert.True(run.Runner.Now < TimeSpan.FromHours(1), "no job runs alone");
                run.Wait(0.5);
                var jobs = run.Cluster.View.Frameworks[0].Tasks
                    .Where(task => task.Info.Name.StartsWith("job"))
                    .GroupBy(task => task.AgentId);
                if (jobs.LastOrDefault(ofAgent => ofAgent.Count() == 1) is { } lone)
                {
                    return lone.Single().Id.Value;
                }
            }
        }
    }

    [Theory]
    [InlineData("db-0 DROPPED;web-0 FAILED;web-1 DROPPED", 1)]
    [InlineData("db-0 DROPPED;web-0 DROPPED;web-2 FAILED;web-1 DROPPED", 3)]
    public void Earlier_failures_are_exported_only_if_the_same_app_has_survived_one_like_them(
        string failures, int steps)
    {
        string[] names = ["db-0", "web-0", "web-1", "web-2"];
        var run = new HandRun(new FrameworkTraits
        {
            NameOf = work => names[work[^1] - '0'],
            Deploys = (1, "work-3"),
            ForgottenWork = "work-2",
        });
        foreach (var words in failures.Split(';').Select(failure => failure.Split(' ')))
        {
            run.Act($"tasks force task({words[0]}) {words[1]}", 40);
        }

        Assert.Equal(steps, Regex.Count(run.ExportFailed(), "do = "));
    }

    [Theory]
    [InlineData("fault add update.duplicate --for 5s", "fault add launch.lost --max 1")]
    [InlineData("ratio set task_failed=1 for 1s", "ratio set task_dropped=1 for 1s")]
    public void Another_fault_or_ratio_is_no_repetition(string passed, string other)
    {
        var run = new HandRun();

        var first = run.Act(passed, 40).Failure;

        Assert.Equal(first, run.Act(passed, 40).Failure);
        Assert.NotEqual(first, run.Act(other, 40).Failure);
    }

    internal static async Task AssertTellsApartAsync(
        string export, FrameworkTraits buggy, FrameworkTraits correct)
    {
        var withBug = await HandRun.PlayAsync(export, buggy);
        var withoutBug = await HandRun.PlayAsync(export, correct);

        Assert.True(
            (withBug.Verdict, withoutBug.Verdict) == (Verdict.Fail, Verdict.Pass),
            $"{TextReport.Summarize(withBug)}\n{TextReport.Summarize(withoutBug)}\n{export}");
    }
}
