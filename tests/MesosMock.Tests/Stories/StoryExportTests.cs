using MesosMock.Tests.Grading;

namespace MesosMock.Tests.Stories;

/// <summary>The scenario exported from one story has the failures and settings that were active at
/// the time, and nothing else.</summary>
public sealed class StoryExportTests
{
    private const string Fail = "tasks force task({task}) FAILED";
    private const string Drop = "tasks force task({task}) DROPPED";

    [SampledTheory(3)]
    [InlineData($"{Fail}@20;master failover@40;{Drop}@20", "FAILED;DROPPED")]
    [InlineData($"{Drop}@20;frameworks disconnect all@20", "DROPPED")]
    [InlineData($"{Drop}@200;{Fail}@20", "DROPPED")]
    [InlineData($"agents partition agent(S1)@100;{Drop}@20", "DROPPED")]
    [InlineData($"agents kill agent(S1)@30;undo@30;{Drop}@20", "DROPPED")]
    [InlineData($"fault add update.duplicate@30;heal@30;{Drop}@20", "DROPPED")]
    [InlineData($"agents kill agent(S1)@30;{Fail}@20;{Drop}@20", "agents kill;DROPPED")]
    [InlineData($"fault add launch.lost --max 1@0;{Fail}@90;{Drop}@20", "DROPPED")]
    [InlineData($"frameworks silence all@120;{Drop}@20", "DROPPED")]
    [InlineData($"agents add 1@30;{Drop}@20", "agents add;DROPPED")]
    [InlineData($"fault add update.duplicate@30;{Drop}@20", "update.duplicate;DROPPED")]
    [InlineData($"offers withhold all@30;{Drop}@20;heal@20", "withhold;DROPPED;heal")]
    public void The_export_of_a_failed_recovery_has_the_actions_needed_to_reproduce_it(
        string lines, string expected)
    {
        var steps = ActionsOf(Play(lines).ExportFailed());

        var words = expected.Split(';');
        Assert.True(steps.Length == words.Length, string.Join("; ", steps.Select(one => one.Text)));
        Assert.All(words.Zip(steps), pair => Assert.Contains(pair.First, pair.Second.Text));
    }

    [Theory]
    [InlineData("agents add 1@600", 15)]
    [InlineData("agents partition agent(S1) --return-after 2m@90", 90)]
    public void An_export_shortens_the_delay_between_actions_unless_a_fault_timer_runs(
        string before, int seconds)
    {
        var steps = ActionsOf(Play($"{before};{Drop}@20").ExportFailed());

        Assert.Equal(TimeSpan.FromSeconds(seconds), steps[1].After);
    }

    [Theory]
    [InlineData("scheduler restart@10", "restart", 0)]
    [InlineData("scheduler restart --signal kill@10", "restart", 0)]
    [InlineData("scheduler restart --signal term@10", "restart --signal term", 0)]
    [InlineData("scheduler kill@10;scheduler restart@10", "restart", 10)]
    [InlineData("scheduler pause@12;undo@10", "pause", 12)]
    [InlineData("scheduler pause@100", "pause", 30)]
    public void Stopping_the_scheduler_and_bringing_it_back_is_exported_as_one_step(
        string lines, string line, int down)
    {
        var step = Assert.Single(ActionsOf(Play(lines).Export()));

        Assert.Equal([line], step.Lines);
        Assert.Equal(TimeSpan.FromSeconds(down), step.Down);
    }

    [Fact]
    public void An_export_runs_the_work_command_before_its_first_wait_and_keeps_the_flags()
    {
        var run = Play($"{Fail}@20");
        var scheduler = run.Cluster.Observers.Scheduler;
        scheduler.Flags = new("submit job", "wipe", "ask", IsSupervised: true)
        {
            Folder = "build",
            Variables = ["MASTER={url}", "TOKEN"],
        };

        var (export, _) = ScenarioWriter.Write(
            new("a.toml", run.Cluster.View, new HashSet<long>()));

        Assert.Contains("do = \"work\" },\n  { wait = ", export?.Body);
        Assert.Contains(
            "a.toml --cwd build --env 'MASTER={url}' --env TOKEN --work 'submit job' --reset wipe "
                + "--probe ask --supervise -- ",
            export?.Text);
    }

    [Fact]
    public void No_failure_is_selected_for_replay_if_the_framework_has_recovered()
    {
        var run = Play($"{Fail}@20");

        Assert.Equal(StoryOutcome.Recovered, Assert.Single(run.Stories).Outcome);
        Assert.Null(StoryChoice.FindToReplay(run.Cluster.View));
    }

    [Fact]
    public void A_failure_story_in_which_the_user_dropped_a_message_cannot_be_replayed()
    {
        var run = Play($"break event(UPDATE)@0;{Fail}@0");
        run.Act($"messages drop {run.Cluster.View.HeldMessages[0].Number}", 0);
        var host = new FreshClusterRequest();

        var refusal = host.Replay(run.Cluster.View, run.Stories[0].Sequence);

        Assert.Contains("cannot be replayed", refusal);
    }

    [SampledTheory(1)]
    [InlineData(Bug.None, "time stop", "Pass")]
    [InlineData(Bug.None, "heal", "Unclear")]
    [InlineData(Bug.IgnoresDropped, "fault list", "Fail")]
    [InlineData(Bug.IgnoresDropped, "time stop", "Unclear")]
    public async Task A_failure_replay_is_unclear_if_a_user_action_may_have_caused_the_result(
        Bug bug, string line, string expected)
    {
        var result = await HandRun.PlayAsync(Play($"{Drop}@20").ExportFailed(), bug);
        var parsed = Assert.IsType<ParsedAction>(ActionLines.Parse(line));

        var outcome = WatchedRun.Weigh(
            LiveReplay.Conclude(result), result, [new(default, parsed, ActionFacts.None)]);

        Assert.Equal(expected, $"{outcome.Verdict}");
    }

    [Fact]
    [Trait(Tier.Name, Tier.Verdicts)]
    public async Task The_summary_line_of_a_failed_scenario_says_what_has_failed()
    {
        var result = await HandRun.PlayAsync(Play($"{Drop}@20").ExportFailed(), Bug.IgnoresDropped);

        Assert.Contains("did not run again", TextReport.Summarize(result));
    }

    private static HandRun Play(string lines)
    {
        var run = new HandRun(Bug.IgnoresDropped);
        foreach (var parts in lines.Split(';').Select(line => line.Split('@')))
        {
            run.Act(parts[0], double.Parse(parts[1]));
        }

        return run;
    }

    private static Step[] ActionsOf(string text)
    {
        var loaded = ScenarioReader.Read("a.toml", text, ScenarioOverrides.None);
        Assert.Empty(loaded.Problems);
        return [.. loaded.Scenario!.Steps.Where(step => step.Verb == Verb.Do)]; // no problem
    }
}
