using MesosMock.Tests.Grading;

namespace MesosMock.Tests.Stories;

/// <summary>A repair is a step of the story that it ends.</summary>
[Trait(Tier.Name, Tier.Verdicts)]
public sealed class RepairTests
{
    private const string Cut = "agents partition agent(S0) --return-after never";
    private const string CutTwo = "agents partition agent(S0,S2) --return-after never";

    [SampledTheory(2)]
    [InlineData("undo", "undo", Bug.None, true)]
    [InlineData("heal", "undo all failures", Bug.None, true)]
    [InlineData("agents heal agent(S0)", "undo the failures of agent S0", Bug.None, true)]
    [InlineData(
        "agents heal agent(S0)", "undo the failures of agent S0", Bug.KeepsReplacedTasks, false)]
    [InlineData("undo", "undo", Bug.KeepsReplacedTasks, false)]
    [InlineData("heal", "undo all failures", Bug.KeepsReplacedTasks, false)]
    [Trait(Tier.Name, Tier.Fast)]
    public void Events_after_a_partition_is_healed_decide_the_verdict_on_that_partition(
        string line, string words, Bug bug, bool recovers)
    {
        var view = Play(bug, $"{Cut}@200;{line}@130").Cluster.View;

        var story = Assert.Single(view.StoriesByLastAction);
        Assert.Contains(story.Steps, step => step.Text == words);
        Assert.Empty(story.Overlaps);
        Assert.Equal(recovers ? StoryOutcome.Recovered : StoryOutcome.Failed, story.Outcome);
    }

    [Theory]
    [InlineData($"{Cut}@20;undo@130")]
    [InlineData($"{Cut}@20;agents heal agent(S0)@130")]
    [InlineData($"{CutTwo}@20;agents heal agent(S0)@130")]
    [InlineData($"{Cut}@20;undo@30;tasks force task(work-0.1) FINISHED@20")]
    [InlineData($"fault add update.duplicate@20;{Cut}@20;heal@30")]
    [InlineData($"{Cut}@20;fault add kill.slow@20;heal@30")]
    public Task A_duplicate_task_that_keeps_running_fails_the_exported_scenario(string lines) =>
        ExportedBugTests.AssertTellsApartAsync(
            Play(Bug.KeepsReplacedTasks, lines).ExportFailed(), Bug.KeepsReplacedTasks);

    [Fact]
    public void A_story_shows_an_undo_command_without_its_arguments()
    {
        var run = Play(Bug.None, $"{Cut}@20");
        var undo = $"undo {run.Stories[0].Sequence}";

        var story = run.Act($"{undo} --if-last", 20);

        Assert.Contains(story.Steps, step => step.Text == "undo");
    }

    [Theory]
    [InlineData("agents deactivate agent(S2)", "agents reactivate agent(S2)", "reactivate agent")]
    [InlineData("offers withhold agent(S2)", "offers release agent(S2)", "release")]
    [InlineData(
        "frameworks no-offers all", "frameworks heal all", "undo the failures of framework")]
    [InlineData("tasks unhealthy task({task})", "tasks healthy task({task})", "healthy")]
    [InlineData("fault add update.lost", "fault heal 1", "undo fault update.lost")]
    [InlineData("ratio set task_failed=0.3", "ratio set task_failed=0", "stop failing tasks")]
    public void A_repair_of_any_kind_is_a_step_and_names_its_mark(
        string failure, string repair, string title)
    {
        var run = Play(Bug.None, $"{failure}@1");
        var number = run.Journal.Last + 1;

        run.Act(repair, 20);

        var story = Assert.Single(run.Cluster.View.StoriesByLastAction);
        Assert.Equal(number, story.LastAction);
        Assert.Contains(title, story.Repair?.Title);
        Assert.Contains(story.Steps, step => step.Text == story.Repair?.Title);
    }

    [Theory]
    [InlineData(Bug.None, "agents heal agent(S0)@130", 1)]
    [InlineData(Bug.None, "agents heal agent(S0)@20;ratio reset@20", 1)]
    [InlineData(Bug.KeepsReplacedTasks, "agents heal agent(S0)@130", 2)]
    public void A_repair_that_ends_no_story_is_listed_only_if_it_reveals_a_bug(
        Bug bug, string lines, int listed)
    {
        var run = Play(bug, $"{CutTwo}@200;{lines}");

        Assert.NotEqual(StoryKind.Disturbance, run.Stories[^1].Kind);
        Assert.Equal(listed, run.Cluster.View.StoriesByLastAction.Count);
    }

    [Theory]
    [InlineData(Bug.None, "pass")]
    [InlineData(Bug.KeepsReplacedTasks, "fail")]
    public void A_repair_that_is_a_step_keeps_its_own_story_for_programs(Bug bug, string verdict)
    {
        var run = Play(bug, $"{Cut}@20");
        var number = run.Journal.Last + 1;

        var own = run.Act("agents heal agent(S0)", 130);

        Assert.Equal((number, verdict), (own.Sequence, TextTypes.WordOf(own.Verdict)));
        Assert.Contains(own.Steps, step => step.IsCaused && step.Text.Contains("RUNNING"));
        Assert.Equal(own.Verdict, Assert.Single(run.Cluster.View.StoriesByLastAction).Verdict);
    }

    [Fact]
    public void A_repair_after_a_failed_story_still_tells_programs_of_the_recovery()
    {
        var run = Play(Bug.WaitsForUnreachable, $"{Cut}@600;agents heal agent(S0)@30", agents: 4);

        Assert.Equal([Verdict.Fail, Verdict.Pass], run.Stories.Select(story => story.Verdict));
        Assert.Single(run.Cluster.View.StoriesByLastAction);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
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
        Assert.Equal("undo all failures", Assert.Single(Play(Bug.None, "heal@1").Stories).Title);

    /// <param name="bug">The framework's bug.</param>
    /// <param name="lines">Actions, each with <c>@</c> and the seconds that then pass.</param>
    /// <param name="agents">The cluster's size.</param>
    internal static HandRun Play(Bug bug, string lines, int agents = 3)
    {
        var run = new HandRun(new FrameworkTraits(bug), agents);
        foreach (var parts in lines.Split(';').Select(line => line.Split('@')))
        {
            run.Act(parts[0], double.Parse(parts[1]));
        }

        return run;
    }
}
