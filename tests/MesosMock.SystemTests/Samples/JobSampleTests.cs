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

    [FactWith("tmux", "python3")]
    public async Task The_command_of_the_README_shows_the_account_of_the_sample()
    {
        var command = Pages.Blocks.First(block => block.OtherTest == nameof(JobSampleTests)).Text;
        await using var screen = await Terminal.TmuxScreen.OpenAsync(width: 80, height: 24);
        await screen.EnterAsync($"cd {Checkout.Root}");

        await screen.StartMockAsync(command.ReplaceOnce("mesosmock", "--seed 7"));
        await screen.WaitForMatchAsync(@"jobs: [1-9]\d* finished");
        await screen.PressAsync("R", "5", "0", "Enter");

        await screen.WaitForMatchAsync(@"finished, [1-9]\d* retried");
    }
}
