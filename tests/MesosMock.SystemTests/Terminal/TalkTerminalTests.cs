using System.Text.RegularExpressions;

namespace MesosMock.SystemTests.Terminal;

/// <summary>The built-in talk, given with one key in a terminal.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class TalkTerminalTests
{
    private static readonly string[] Verdicts =
    [
        "partition rack r2: pass", "drop task web-1: pass", "fail 10% of tasks: pass",
        "restart rack r3: pass", "resource shortage of 100%: pass",
        "disconnect framework demo: pass", "restart framework: pass",
        "fail the master over: pass", "fail the master over: fail", "fail the master over: pass",
    ];

    [FactWith("tmux")]
    public async Task The_talk_tells_the_same_story_each_time_also_after_starting_over()
    {
        var talks = await Task.WhenAll(
            GiveAsync(width: 80, height: 24, startsOver: false),
            GiveAsync(width: 120, height: 35, startsOver: true));

        Assert.All(talks, talk => Assert.Equal(Verdicts, talk.Verdicts));
        Assert.InRange(talks[0].Replaced.Length, 21, 50);
        Assert.Equal(talks[0].Replaced, talks[1].Replaced);
    }

    /// <returns>The stories, and the last task id of each service that was replaced.</returns>
    private static async Task<(string[] Verdicts, string[] Replaced)> GiveAsync(
        int width, int height, bool startsOver)
    {
        var command = Pages.Blocks.Single(block => block.OtherTest == nameof(TalkTerminalTests));
        await using var screen = await TmuxScreen.OpenAsync(width, height);
        var arguments = command.Text.Trim()["mesosmock ".Length..];
        await screen.EnterAsync($"{MockProgram.Path} {arguments} --port 0");
        var port = await screen.WaitForMatchAsync(@"http://127\.0\.0\.1:(\d+)\s");
        using var control = new RawControl(int.Parse(port.Groups[1].Value));
        if (startsOver)
        {
            await PlayAsync(screen, steps: 2);
            await screen.WaitForAsync("Press Space for step 3 ");
            await screen.PressAsync("C-r");
        }

        var count = await screen.WaitForMatchAsync(@"Press Space for step 1 of (\d+)");
        await PlayAsync(screen, int.Parse(count.Groups[1].Value));
        await screen.WaitForAsync("That was the last step");

        var stories = (await control.GetAsync("stories")).Body.GetProperty("stories");
        var verdicts =
            from story in stories.EnumerateArray()
            where story.GetProperty("listed").GetBoolean()
            let deed = Regex.Match($"{story.GetProperty("title")}", @"^.*?(?= \(| for |[.,]|$)")
            select $"{deed}: {story.GetProperty("shown_verdict")}";
        var state = (await control.GetAsync("state")).Body.GetRawText();
        var ids = Regex.Matches(state, @"\b((?:web|api|auth|mail|db)-\d+)\.[2-9]\b")
            .GroupBy(id => id.Groups[1].Value, id => id.Value)
            .Select(attempts => attempts.Order(StringComparer.Ordinal).Last());
        return ([.. verdicts], [.. ids.Order(StringComparer.Ordinal)]);
    }

    /// <summary>A speaker in a hurry, who leaves all waiting to the script.</summary>
    private static async Task PlayAsync(TmuxScreen screen, int steps)
    {
        for (var step = 1; step <= steps; step++)
        {
            await screen.WaitForAsync($"Press Space for step {step} ");
            await screen.PressAsync("Space");
        }
    }
}
