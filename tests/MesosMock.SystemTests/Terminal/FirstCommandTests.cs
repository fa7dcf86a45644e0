using System.Text.RegularExpressions;
using MesosMock.SystemTests.Packages;
using MesosMock.SystemTests.Pictures;
using MesosMock.Tour;

namespace MesosMock.SystemTests.Terminal;

/// <summary>
/// Plays the README's tour with its first command, and runs its pytest test. The README's picture
/// is made of the tour's screens.
/// </summary>
[Trait(Tier.Name, Tier.System)]
public sealed class FirstCommandTests
{
    private static readonly CodeBlock[] Blocks =
        [.. Pages.Blocks.Where(block => block.OtherTest == nameof(FirstCommandTests))];

    [FactWith("tmux")]
    [Trait(ManualPictures.TraitName, ManualPictures.TraitValue)]
    public async Task The_tour_of_the_readme_ends_with_a_test_that_fails_only_with_the_bug()
    {
        await using var screen = await TmuxScreen.OpenAsync(width: 80, height: 24);
        var command = Blocks[0].Lines[0];
        var here = command
            .ReplaceOnce("src/", $"{Checkout.Root}/src/")
            .ReplaceOnce(" -- ", $" --no-build -c {PackageFolder.Configuration} -- ");

        var scenes = await PlayTourAsync(screen, here);

        Assert.Equal([0, 1], await RunExportAsync(screen.Folder));
        var captions = scenes.Select(scene => Regex.Escape(scene.Caption));
        ManualPictures.Verify("tour.svg", ScreenPicture.Draw(scenes), captions);
    }

    [FactWith("tmux")]
    public async Task The_tour_begins_with_the_main_actions_and_then_offers_a_bug()
    {
        string[] results =
        [
            "(?s)kill agent S.*✓ pass",
            "(?s)verdicts: 2 passed.*drop task.*✓ pass",
            "failing 30% of tasks every 10s",
            "6 Ratios ─",
            "tasks no longer fail",
            @"S\d is back",
            TourStep.All[0].Offer,
        ];
        var tour = ReadTour(table: 0);
        Assert.Equal(results.Length, tour.Length);
        await using var screen = await TmuxScreen.OpenAsync(width: 80, height: 24);
        await screen.StartMockAsync("demo --seed 7");
        await screen.WaitForMatchAsync(TourStep.TasksRun);

        foreach (var ((_, keys), result) in tour.Zip(results))
        {
            await screen.PressAsync([.. keys.Select(key => key.Replace("Ctrl-R", "C-r"))]);
            await screen.WaitForMatchAsync(result);
        }
    }

    [FactWith("python3", "pytest")]
    public async Task The_pytest_test_of_the_readme_passes_the_sample_without_a_warning()
    {
        var sample = Recipe.TextOf("samples/python/framework.py");
        var forgetsId =
            sample.ReplaceOnce("""call["framework_id"] = info["id"] = self.id""", "pass");

        var runs = await Task.WhenAll(RunPytestAsync(sample), RunPytestAsync(forgetsId));

        Assert.Matches(@"(?m)^1 passed in ", runs[0]);
        Assert.Matches(@"(?s)new id.*\n1 failed in ", runs[1]);
    }

    /// <summary>Plays the tour, and quits.</summary>
    /// <returns>The screens for the README's picture.</returns>
    internal static async Task<List<(string Screen, string Caption)>> PlayTourAsync(
        TmuxScreen screen, string command)
    {
        await screen.EnterAsync($"cd {screen.Folder}; {command} --port 0 --seed 7 --color true");
        await screen.WaitForMatchAsync(TourStep.TasksRun);
        List<(string Screen, string Caption)> scenes =
            [(await screen.CaptureAsync(), Blocks[0].Lines[0])];
        var tour = ReadTour(table: 1);
        Assert.Equal(TourStep.All.Count, tour.Length);

        foreach (var ((purpose, keys), step) in tour.Zip(TourStep.All))
        {
            Assert.Equal(step.Keys, keys.Except(["Enter"]));
            await screen.WaitForAsync(step.Offer);
            await screen.PressAsync(step.Keys);
            await screen.WaitForMatchAsync(step.Result);
            scenes.Add((await screen.CaptureAsync(), $"{purpose}: {string.Join(' ', keys)}"));
        }

        await screen.PressAsync("Enter");
        await screen.WaitForAsync("Exported from the console");
        await screen.PressAsync("Escape");
        await screen.WaitForAsync("f fail/drop task");
        await screen.PressAsync("q", "Enter");
        await screen.WaitForMatchAsync("(?s)2 verdicts: 1 pass, 1 fail.*pass replay of");
        return scenes;
    }

    /// <summary>Runs the command that the tour's export names, without and with the bug.</summary>
    /// <returns>The two exit codes.</returns>
    internal static async Task<IEnumerable<int>> RunExportAsync(string folder)
    {
        var file = Path.Combine(folder, "scenario.toml");
        var printed = File.ReadLines(file).ElementAt(1).TrimStart('#');
        var runs = await Task.WhenAll(new[] { printed, $"{printed} --bug crashes" }.Select(line =>
            Programs.RunAsync(new("sh", ["-c", line])
            {
                WorkingDirectory = folder,
                Environment = { ["PATH"] = MockProgram.SearchPath },
            })));
        return runs.Select(run => run.ExitCode);
    }

    private static async Task<string> RunPytestAsync(string framework)
    {
        using var folder = new TemporaryFolder();
        await File.WriteAllTextAsync(Path.Combine(folder.Path, "framework.py"), framework);
        await File.WriteAllTextAsync(Path.Combine(folder.Path, "test_a.py"), Blocks[1].Text);
        var run = await Programs.RunAsync(
            new("pytest", "-q -p mesosmock.pytest_plugin")
            {
                WorkingDirectory = folder.Path,
                Environment =
                {
                    ["PATH"] = MockProgram.SearchPath,
                    ["PYTHONDONTWRITEBYTECODE"] = "1",
                    ["PYTHONPATH"] = Path.Combine(Checkout.Root, "bindings", "python"),
                },
            },
            timeMax: TimeSpan.FromMinutes(5));
        return run.Output + run.Errors;
    }

    /// <summary>The rows of one of the README's tables.</summary>
    private static (string Purpose, string[] Keys)[] ReadTour(int table)
    {
        var rows = File.ReadAllText(Path.Combine(Checkout.Root, "README.md"))
            .Split("|---|---|---|\n")[table + 1]
            .Split('\n')
            .TakeWhile(line => line.Length > 0)
            .Select(line => line.Split('|', StringSplitOptions.TrimEntries));
        return [.. rows.Select(cells => (cells[1], Regex.Split(cells[2].Trim('`'), "` `")))];
    }
}
