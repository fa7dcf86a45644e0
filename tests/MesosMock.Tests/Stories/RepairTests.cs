using MesosMock.Tests.Grading;

namespace MesosMock.Tests.Stories;

/// <summary>An undo or a heal is a step of the story that it ends.</summary>
public sealed class RepairTests
{
    private const string Cut = "agents partition agent(S0) --return-after never";

    [Theory]
    [InlineData("undo", "undo", Bug.None, true)]
    [InlineData("heal", "heal all", Bug.None, true)]
    [InlineData("undo", "undo", Bug.KeepsReplacedTasks, false)]
    [InlineData("heal", "heal all", Bug.KeepsReplacedTasks, false)]
    public void Events_after_a_partition_is_healed_decide_the_verdict_on_that_partition(
        string line, string words, Bug bug, bool recovers)
    {
        var story = Assert.Single(Play(bug, $"{Cut}@200;{line}@130").Stories);

        Assert.Contains(story.Steps, step => step.Text == words);
        Assert.Empty(story.Overlaps);
        Assert.Equal(recovers ? StoryOutcome.Recovered : StoryOutcome.Failed, story.Outcome);
    }

    [Theory]
    [InlineData($"{Cut}@20;undo@130")]
    [InlineData($"{Cut}@20;undo@30;tasks force task(work-0.1) FINISHED@20")]
    [InlineData($"fault add update.duplicate@20;{Cut}@20;heal@30")]
    [InlineData($"{Cut}@20;fault add kill.slow@20;heal@30")]
    public Task A_duplicate_task_that_keeps_running_fails_the_exported_scenario(string lines) =>
        ExportedBugTests.AssertTellsApartAsync(
            Play(Bug.KeepsReplacedTasks, lines).ExportFailed(), Bug.KeepsReplacedTasks);

    [Fact]
    public void A_story_shows_an_undo_command_without_the_if_last_option()
    {
        var run = Play(Bug.None, $"{Cut}@20");
        var undo = $"undo {run.Stories[0].Sequence}";

        var story = run.Act($"{undo} --if-last", 20);

        Assert.Contains(story.Steps, step => step.Text == undo);
    }

    [Fact]
    public void An_undo_restarts_the_recovery_timeout()
    {
        var lines = "agents deactivate agent(S2)@20;tasks force task({task}) FAILED@100";
        var run = Play(Bug.IgnoresFailed, lines);

        var story = run.Act($"undo {run.Stories[0].Sequence}", 100);

        Assert.Equal(Verdict.Open, story.Judgement?.Verdict);
        Assert.Equal(Verdict.Fail, run.Wait(30).Judgement?.Verdict);
        Assert.Equal(story.Sequence, StoryChoice.FindToReplay(run.Cluster.View)?.Sequence);
    }

    [Fact]
    public void A_heal_action_with_nothing_to_heal_gets_its_own_story() =>
        Assert.Equal("heal all", Assert.Single(Play(Bug.None, "heal@1").Stories).Title);

    /// <param name="bug">The framework's bug.</param>
    /// <param name="lines">Actions, each with <c>@</c> and the seconds that then pass.</param>
    internal static HandRun Play(Bug bug, string lines)
    {
        var run = new HandRun(bug);
        foreach (var parts in lines.Split(';').Select(line => line.Split('@')))
        {
            run.Act(parts[0], double.Parse(parts[1]));
        }

        return run;
    }
}
