namespace MesosMock.SystemTests.Samples;

/// <summary>Runs samples/python/jobs.py.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class JobSampleTests
{
    private static readonly SampleBug DropsJob =
        new("self.retry(job)", "self.close(job, 'dropped')", "1 lost work")
        {
            Sample = "samples/python/jobs.py",
        };

    [FactWith("python3")]
    public Task Grading_fails_the_job_sample_only_if_it_drops_a_lost_job() =>
        RecipeRun.AssertFindsAsync(DropsJob, run => run.RunAsync(
            MockProgram.Path, "grade", "--kind", "batch", "--only", "task-lost",
            "--", "python3", "jobs.py", "{url}", "--count", "6"));
}
