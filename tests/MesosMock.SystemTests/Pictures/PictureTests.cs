using MesosMock.SystemTests.Page;
using MesosMock.SystemTests.Terminal;
using MesosMock.Tour;

namespace MesosMock.SystemTests.Pictures;

/// <summary>Plays the scenes of the manual's screenshots, with the large demo and with copies of
/// the Python sample. FirstCommandTests plays the tour.</summary>
[Trait(Tier.Name, Tier.System)]
[Trait(ManualPictures.TraitName, ManualPictures.TraitValue)]
[LongTests]
public sealed class PictureTests
{
    private const string Sample = "samples/python/framework.py";
    private const string Options = "--like-mesos --seed 7 --color true";

    [FactWith("tmux")]
    public async Task The_large_demo_partitions_a_rack_and_then_leads_through_the_tour()
    {
        await using var screen = await TmuxScreen.OpenAsync(width: 120, height: 35);
        await screen.EnterAsync($"cd {screen.Folder}");
        await screen.StartMockAsync("demo --large --seed 7 --color true");
        await screen.WaitForMatchAsync("(?s)100/100 services.*c Enter to partition rack r2.*→ m");

        await LetChartGrowAsync(screen, uptimeSeconds: 60);
        await screen.PressAsync("c", "Enter");
        await screen.WaitForAsync("recovered so far");
        await LetChartGrowAsync(screen, uptimeSeconds: 80);
        await ManualPictures.TakeAsync(
            screen, "board.svg", "50 agents", @"r2 +S10\?", "running ╌", "5 Offers", "6 Ratios");

        await screen.PressAsync("u");
        foreach (var step in TourStep.All)
        {
            await screen.WaitForAsync(step.Offer);
            await screen.PressAsync(step.Keys);
            await screen.WaitForMatchAsync(step.Result);
        }

        await screen.PressAsync("Enter");
        await screen.WaitForAsync("Exported from the console");
        Assert.Equal([0, 1], await FirstCommandTests.RunExportAsync(screen.Folder));
    }

    [FactWith("tmux", "python3")]
    public async Task The_form_shows_what_the_mock_has_guessed()
    {
        await using var screen = await TmuxScreen.OpenAsync(width: 80, height: 24);
        await StartAsync(screen, Recipe.TextOf(Sample), configuration: "");
        await screen.WaitForAsync("3/3 services");

        await screen.PressAsync("V");

        await ManualPictures.TakeAsync(
            screen, "expectation.svg", @"framework service \(guessed\)", @"services 3 \(guessed\)");
    }

    [BrowserFact("tmux", "python3")]
    public async Task The_timeline_and_the_web_page_show_a_task_that_runs_twice()
    {
        await using var screen = await TmuxScreen.OpenAsync(width: 100, height: 26);
        await StartAsync(screen, SampleBug.KeepsCopies.BrokenSource, "mesos.agent_count = 4");
        await screen.WaitForAsync("3/3 services");

        await screen.EnterAsync(":agents partition task(web-1) --return-after 10s");
        await screen.PressAsync("8");

        await ManualPictures.TakeAsync(
            screen, "timeline.svg", "back after", @"web-1 .* 2 copies for (\d\d|\d min)");
        await ManualPictures.TakeAsync(screen.Url, "web-page.png", "web-1 runs twice", "Timeline");
    }

    [BrowserFact("python3")]
    public async Task The_report_of_grade_shows_a_cause_and_its_fix()
    {
        using var folder = new TemporaryFolder();
        var framework = Recipe.TextOf(Sample).ReplaceOnce(" \"TASK_DROPPED\",", "");
        await File.WriteAllTextAsync(folder.PathOf("framework.py"), framework);

        var (exitCode, output) = await RecipeRun.RunAsync(folder,
        [
            "sh", "-c",
            "mesosmock grade --only task-failed,stream-closed,master-failover,offer-rescinded "
                + "--jobs 4 --replicas 3 --timeout 40s --html report.html "
                + "-- python3 framework.py '{url}'",
        ]);

        Assert.True(exitCode == 1, output);
        Assert.True(!ManualPictures.IsRenewing || output.Contains("3 passed"), output);
        var report = new Uri(folder.PathOf("report.html"));
        await ManualPictures.TakeAsync(report, "grade-report.png", "fail: lost", "Fix: .*DROPPED");
    }

    /// <summary>The chart has a column for each second, so the stored picture needs some history.
    /// A mere test does not wait for that.</summary>
    private static async Task LetChartGrowAsync(TmuxScreen screen, int uptimeSeconds)
    {
        if (!ManualPictures.IsRenewing)
        {
            return;
        }

        await Patience.UntilAsync(async () =>
        {
            var clock = (await screen.WaitForMatchAsync(@" up (\d+):(\d+)")).Groups;
            var seconds = (60 * int.Parse(clock[1].Value)) + int.Parse(clock[2].Value);
            return seconds < uptimeSeconds ? $"the mock is up for only {seconds} s" : null;
        });
    }

    private static async Task StartAsync(TmuxScreen screen, string framework, string configuration)
    {
        await File.WriteAllTextAsync(Path.Combine(screen.Folder, "framework.py"), framework);
        await File.WriteAllTextAsync(Path.Combine(screen.Folder, "cluster.toml"), configuration);
        await screen.EnterAsync($"cd {screen.Folder}");
        await screen.StartMockAsync($"{Options} -c cluster.toml -- python3 framework.py {{url}}");
    }
}
