using System.Diagnostics;

namespace MesosMock.EndToEndTests.Executable;

/// <summary>Plays the README's tour without a terminal, on every system.</summary>
[LongTests]
public sealed class TourTests
{
    private static string ProgramName =>
        OperatingSystem.IsWindows() ? "MesosMock.Tour.exe" : "MesosMock.Tour";

    [Fact]
    public async Task The_tour_finds_the_planted_bug_and_passes_its_replay_without_the_bug()
    {
        using var folder = new TemporaryFolder();
        var start = new ProcessStartInfo(Path.Combine(AppContext.BaseDirectory, ProgramName))
        {
            WorkingDirectory = folder.Path,
        };

        var (exitCode, _, errors) = await Programs.RunAsync(start, timeMax: Patience.Max * 2);

        Assert.True(exitCode == 0, errors);
        Assert.Matches("(?s)2 verdicts: 1 pass, 1 fail.*pass replay of", errors);
        Assert.Contains("DROPPED", await File.ReadAllTextAsync(folder.PathOf("scenario.toml")));
    }
}
