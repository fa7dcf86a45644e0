using MesosMock.SystemTests.Terminal;

namespace MesosMock.SystemTests.Documentation;

/// <summary>Follows docs/TUTORIAL.md, with its commands and keys.</summary>
[Trait(Tier.Name, Tier.System)]
[LongTests]
public sealed class TutorialTests
{
    [FactWith("tmux", "bash", "python3")]
    public async Task The_tutorial_exposes_a_bug_and_its_fix_passes_the_replay_and_the_export()
    {
        var blocks = Pages.Blocks.Where(block => block.OtherTest == nameof(TutorialTests))
            .Select(block => block.Text).ToArray();
        Assert.Equal(4, blocks.Length);
        var (plantBug, startMock, fixBug, runExport) = (blocks[0], blocks[1], blocks[2], blocks[3]);
        await using var screen = await TmuxScreen.OpenAsync();
        Directory.CreateSymbolicLink(
            Path.Combine(screen.Folder, "samples"), Path.Combine(Checkout.Root, "samples"));

        await RunAsync(plantBug, screen.Folder);
        await screen.EnterAsync($"cd {screen.Folder}");
        await screen.StartMockAsync(startMock.ReplaceOnce("mesosmock", "--seed 7"));
        await screen.WaitForMatchAsync("(?s)3 tasks running.*▸● web");
        await screen.PressAsync("f", "d");
        await screen.WaitForAsync("V to shorten the time limit");
        await screen.PressAsync("V", "1", "0", "s", "Enter");
        await screen.WaitForAsync("✖ fail: 1 task still missing");
        await screen.PressAsync(".");
        await screen.WaitForMatchAsync(@"replay, playing.*fails in 0:\d\d");
        await screen.WaitForAsync("replay, fail");

        await RunAsync(fixBug, screen.Folder);
        await screen.PressAsync(".");
        await screen.WaitForAsync("replay, pass");
        await screen.PressAsync("E", "Enter");
        await screen.WaitForAsync("scenario.toml -- python3 framework.py");
        await RunAsync(runExport, screen.Folder);

        Assert.True(File.Exists(Path.Combine(screen.Folder, "report.xml")));
    }

    private static async Task RunAsync(string script, string folder)
    {
        var (exitCode, output, errors) = await Programs.RunAsync(
            new("bash", ["-ec", script])
            {
                WorkingDirectory = folder,
                Environment = { ["PATH"] = MockProgram.SearchPath },
            });
        Assert.True(exitCode == 0, $"exit code {exitCode} after:\n{output}\n{errors}");
    }
}
