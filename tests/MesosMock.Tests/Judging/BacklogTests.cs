using MesosMock.Protocol.V1;
using MesosMock.Tests.Stories;

namespace MesosMock.Tests.Judging;

/// <summary>A queue has three places, and usually two jobs. It uses the third place only for the
/// backlog of a failure.</summary>
[Trait(Tier.Name, Tier.Verdicts)]
public sealed class BacklogTests
{
    private const string Partition = "agents partition task:{job} --detect 5s --return-after 15s";
    private const string NoOffers = "frameworks no-offers all --for 15s";

    [Theory]
    [InlineData(Partition, 7, 0)]
    [InlineData(Partition, 7, 20)]
    [InlineData(Partition, 7.5, 7)]
    [InlineData(Partition, 7.5, 20)]
    [InlineData(NoOffers, 7.5, 20)]
    public void A_correct_queue_passes_each_repetition(string line, double jobSeconds, int pause)
    {
        var run = MixedFramework.Start(Leak.None, jobSeconds);

        var outcomes = Enumerable.Range(0, 8).Select(_ => Play(run, line, pause)).ToList();

        Assert.Equal(Enumerable.Repeat("Pass", 8), outcomes);
    }

    [Theory]
    [InlineData(5, "Pass; Unclear FewerJobs", Partition, Partition)]
    [InlineData(7, "Pass; Fail WorkMissing", Partition, Partition)]
    [InlineData(11, "Pass; Unclear FewerJobs", NoOffers, Partition)]
    public void A_queue_that_leaks_places_is_found_once_it_has_too_few(
        double jobSeconds, string expected, string first, string second)
    {
        var run = MixedFramework.Start(Leak.PlaceOfUnreachableJob, jobSeconds);

        string[] outcomes = [Play(run, first, pause: 0), Play(run, second, pause: 0)];

        Assert.Equal(expected, string.Join("; ", outcomes));
    }

    [Theory]
    [InlineData(60, 2)]
    [InlineData(110, 3)]
    [Trait(Tier.Name, Tier.Fast)]
    public void More_jobs_at_a_time_are_expected_only_long_after_a_failure(int jobs, int level)
    {
        var flow = new JobFlow();
        var now = default(Instant);

        Run(jobs: 6, live: 2, isAmidFailure: false);
        Run(jobs: 2, live: 3, isAmidFailure: true);
        Run(jobs, live: 3, isAmidFailure: false);

        Assert.Equal(level, flow.FindPace(now)?.Level);

        void Run(int jobs, int live, bool isAmidFailure)
        {
            for (var i = 0; i < jobs; i++)
            {
                flow.Add(now, live - 1, isAmidFailure, isFinish: true);
                flow.Add(now, live, isAmidFailure, newJob: $"job-{i}");
                now += TimeSpan.FromSeconds(4);
            }
        }
    }

    private static string Play(HandRun run, string line, int pause)
    {
        for (var i = 0; i < 20 && FindJob() is null; i++)
        {
            run.Wait(0.5);
        }

        var story = run.Act(line.Replace("{job}", FindJob()), 16);
        for (var second = 0; second < 200 && story.ShownVerdict == Verdict.Open; second++)
        {
            story = run.Wait(1);
        }

        return ScriptedRun.OutcomeOf(run.Wait(pause));

        string? FindJob() => run.Cluster.View.Frameworks[0].Tasks
            .Where(task => task.State == TaskState.Running)
            .Select(task => task.Id.Value)
            .LastOrDefault(id => id.StartsWith("job", StringComparison.Ordinal));
    }
}
