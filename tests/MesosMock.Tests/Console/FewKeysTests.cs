namespace MesosMock.Tests.Console;

/// <summary>The most common operations take at most eight key presses.</summary>
public sealed class FewKeysTests
{
    [SampledTheory(1)]
    [InlineData("fail a task", "4 f f", "tasks force task(web-1) FAILED")]
    [InlineData("kill an agent", "3 x k y", "agents kill agent(")]
    [InlineData("cut an agent off for a minute", "3 x p", "agents partition agent(")]
    [InlineData(
        "30 % fail for a minute", "6 Enter 3 0 Tab 1 m Enter", "ratio set task_failed=0.3 for 1m")]
    [InlineData("rescind an offer", "5 x r", "offers rescind offer(")]
    [InlineData("pause, step, go on", "T p T n T r", "time resume")]
    [InlineData("take the last action back", "T p u", "undo")]
    public void Each_common_console_action_takes_at_most_eight_key_presses(
        string wish, string keys, string line)
    {
        var pressed = keys.Split(' ');
        Assert.InRange(pressed.Length, 1, 8);
        using var console = new DrivenConsole().Press(pressed);

        Assert.True(console.Answers.Count > 0, wish);
        Assert.StartsWith(line, console.Answers[^1].Line, StringComparison.Ordinal);
        Assert.All(console.Answers, one => Assert.True(one.Reply.IsSuccess, one.Reply.Body));
    }

    [Fact]
    public void The_row_of_a_task_shows_why_it_ended()
    {
        using var console = new DrivenConsole().Press("4", "f", "f");
        console.Cluster.Advance(1);
        console.Refresh();

        var story = console.Press("a", "Enter").Screen();

        Assert.Contains("FAILED", story);
        Assert.Contains("tasks force", story);
    }
}
