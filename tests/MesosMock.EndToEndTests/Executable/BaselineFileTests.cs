namespace MesosMock.EndToEndTests.Executable;

/// <summary><c>grade --write-baseline</c> edits the user's file.</summary>
[Trait(Tier.Name, Tier.Races)]
public sealed class BaselineFileTests
{
    [LinuxFact(Linux.Processes)]
    public async Task A_failure_that_passes_now_is_removed_and_all_comments_stay()
    {
        const string Kept = "# Ask Ann first.\n[takeover] # ticket 7\nverdict = 'lost'\n";
        using var folder = new TemporaryFolder();
        using var file = new TemporaryFile($"{Kept}[baseline]\nverdict = 'wrong' # since May\n");

        var (code, output, _) = await MockProcess.RunAsync(
            "grade", "--only", "baseline", "--kind", "service", "--output", folder.Path,
            "--write-baseline", file.Path,
            "--", MockProgram.Path, "demo-framework", "{url}");

        Assert.True(code == 0, output);
        Assert.Equal($"{Kept}# since May\n", await File.ReadAllTextAsync(file.Path));
    }
}
