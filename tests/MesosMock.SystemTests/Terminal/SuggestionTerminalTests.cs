namespace MesosMock.SystemTests.Terminal;

/// <summary>A user who presses only Space finds each bug of the demo. The runs mostly wait, so they
/// run side by side.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class SuggestionTerminalTests
{
    [FactWith("tmux")]
    public Task Following_the_suggestions_finds_each_bug_of_the_demo() => Task.WhenAll(
        FindAsync("1", "drop a task", "the process has exited"),
        FindAsync("2", "fail a task", "1 task still missing"),
        FindAsync("3", "disconnect the framework", "demo launched the same work twice"),
        FindAsync("4", "fail a task", "calls a second"),
        FindAsync("5", "disconnect the framework", "framework id"));

    private static async Task FindAsync(string bug, string experiment, string reason)
    {
        await using var screen = await TmuxScreen.OpenAsync(width: 80, height: 24);
        await screen.EnterAsync($"cd {screen.Folder}; {MockProgram.Path} demo --port 0");
        await screen.WaitForAsync("8/8 services");
        await screen.PressAsync("P", bug);
        await screen.WaitForAsync("to trigger the bug");

        // Before the first verdict, the key only asks for the line.
        await screen.PressAsync("Space");
        var played = "none";
        while (played != experiment)
        {
            var line = await screen.WaitForMatchAsync(
                $@"Not tried yet: (?!{played}\.)(.*)\. Press Space");
            played = line.Groups[1].Value;
            await screen.PressAsync("Space");
        }

        await screen.WaitForMatchAsync($"✖ fail: .*{reason}");
    }
}
