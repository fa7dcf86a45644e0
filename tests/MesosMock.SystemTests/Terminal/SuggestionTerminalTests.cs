using MesosMock.Testing;

namespace MesosMock.SystemTests.Terminal;

/// <summary>A user who presses only Space finds each bug of the demo. The runs mostly wait, so they
/// run side by side.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class SuggestionTerminalTests
{
    private const string Drop = "drop a task";

    [FactWith("tmux")]
    public Task Following_the_suggestions_finds_each_bug_of_the_demo() => Task.WhenAll(
        FindAsync("1", Drop, "the process has exited"),
        FindAsync("2", "fail a task", "1 task still missing"),
        FindAsync("3", "disconnect the framework", "demo launched the same work twice"),
        FindAsync("4", "fail a task", "calls a second"),
        FindAsync("5", "disconnect the framework", "demo came back with"));

    private static async Task FindAsync(string bug, string experiment, string reason)
    {
        await using var screen = await TmuxScreen.OpenAsync(width: 80, height: 24);
        await screen.EnterAsync($"cd {screen.Folder}; {MockProgram.Path} demo --port 0");
        var url = await screen.WaitForMatchAsync(@"http://127\.0\.0\.1:\d+(?= )");
        await screen.WaitForAsync("5/5 services");
        await screen.PressAsync("P", bug);
        await screen.WaitForAsync("to trigger the bug");

        // Before the first verdict, the key only asks for the line.
        await screen.PressAsync("Space");
        var played = "none";
        while (await AwaitSuggestionAsync(screen, played) is { } next)
        {
            played = next;
            await screen.PressAsync("Space");
        }

        await screen.WaitForMatchAsync($"✖ fail: .*{reason}");
        if (experiment == Drop && played is "partition a task's agent" or "restart an agent")
        {
            await AssertLaunchOnRescindedOfferAsync(new Uri(url.Value));
        }
        else
        {
            Assert.Equal(experiment, played);
        }
    }

    /// <summary>The master rescinds the offers of an agent that it loses. An ACCEPT may be under
    /// way then, and its task gets TASK_DROPPED. No framework can prevent that.</summary>
    private static async Task AssertLaunchOnRescindedOfferAsync(Uri url)
    {
        using var control = new ControlClient(url);
        var journal = await control.GetJournalAsync(limit: 10_000);

        var drop = journal.First(entry => entry is { Type: "UPDATE", State: "TASK_DROPPED" });
        Assert.Equal("REASON_INVALID_OFFERS", drop.Reason);
        var accept = journal.Single(entry => entry.Sequence == drop.Cause);
        var rescind = journal.Single(
            entry => entry.Type == "RESCIND" && entry.Detail == accept.Detail);
        var experiment = journal.Last(entry => entry.Kind == "action");
        Assert.InRange(rescind.Sequence, experiment.Sequence, accept.Sequence);
    }

    /// <returns>The experiment that follows the one just played; null after a failed verdict.
    /// </returns>
    private static async Task<string?> AwaitSuggestionAsync(TmuxScreen screen, string played)
    {
        var line = await screen.WaitForMatchAsync(
            $@"✖ fail: |Not tried yet: (?!{played}\.)(.*)\. Press Space");
        return line.Groups[1] is { Success: true, Value: var next } ? next : null;
    }
}
