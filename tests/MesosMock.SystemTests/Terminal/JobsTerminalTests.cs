namespace MesosMock.SystemTests.Terminal;

/// <summary>A job queue, started by the README's command for a framework of one's own.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class JobsTerminalTests
{
    private const string Queue = "tests/MesosMock.SystemTests/Terminal/jobs.py";

    private static readonly string CommandOfReadme =
        Pages.Blocks.Single(block => block.OtherTest == nameof(JobsTerminalTests)).Text;

    [FactWith("tmux", "python3")]
    public async Task Jobs_finish_and_fail_by_a_ratio_with_only_keys_that_the_screen_offers()
    {
        await using var screen = await TmuxScreen.OpenAsync(width: 80, height: 24);
        File.Copy(Path.Combine(Checkout.Root, Queue), Path.Combine(screen.Folder, "jobs.py"));
        await screen.EnterAsync($"cd {screen.Folder}");
        await screen.StartMockAsync(CommandOfReadme
            .ReplaceOnce("mesosmock", "--seed 7")
            .ReplaceOnce("./my-framework", "python3 jobs.py"));
        await screen.WaitForAsync("3/3 services");

        await screen.PressAsync("V");
        await screen.WaitForAsync("each task finishes after");
        await screen.PressAsync("Tab", "2", "s", "Enter");
        await screen.WaitForMatchAsync(@"✓ jobs.*\n.*jobs: ");
        await screen.WaitForMatchAsync(@"job-([4-9]|\d\d)");

        await screen.WaitForAsync("R ratio");
        await screen.PressAsync("R", "5", "0", "Enter");
        await screen.WaitForMatchAsync(@"✖ job-\S+ +FAILED");
        await screen.WaitForMatchAsync(@"◐ pending: so far \d+ tasks? hit, [1-9]\d* recovered");

        // A fresh cluster keeps the run time. The console asks first if no failure is under way.
        await screen.PressAsync(".");
        var answer = await screen.WaitForMatchAsync("(Enter confirm)|replay, ");
        if (answer.Groups[1].Success)
        {
            await screen.PressAsync("Enter");
        }

        await screen.WaitForMatchAsync("(?s)jobs: \\d+ finished.*replay, ");
    }
}
