using MesosMock.Tests.Grading;
using MesosMock.Tests.Stories;
using static MesosMock.Tests.Judging.AgreementTests;

namespace MesosMock.Tests.Judging;

/// <summary>An action without an effect changes no verdict. With a time limit of 20 s, a recovery
/// that takes over 5 s is weak.</summary>
[Trait(Tier.Name, Tier.Verdicts)]
public sealed class NoEffectLawTests
{
    private const string Cluster = $"{Roomy}\nframework.timeout = '20s'";
    private const string Withhold = "offers withhold agent(S3)";
    private const string EmptyAgent = "agents gone agent(S0)";

    // The catalogue's actions with arguments for which they do nothing.
    private static readonly string[] Idle =
    [
        "heal", "ratio reset", "ratio set task_failed=0;undo", "agents oversubscribe all none",
        "fault add kill.lost --probability 0;heal", "agents reactivate all",
        "fault add conn.reset --dry-run", Withhold,
        "fault add kill.lost --armed=false --probability 0;fault arm 1;fault fire 1;fault heal 1",
    ];

    private static readonly Dictionary<string, Row> Rows = new()
    {
        ["just in time"] = Late(3.5, "Pass"),
        ["slow"] = Late(7, "Weak"),
        ["too slow"] = Late(27, "Fail"),
        ["slow pods"] = Late(7, "Weak") with { Design = new() { Design = Design.Pod } },
        ["a slow gang"] = Late(7, "Unclear") with { Design = new() { Design = Design.Gang } },
        ["a slow database"] = Late(7, "Weak") with { Design = new() { Design = Design.Database } },
        ["slow apps"] = Late(7, "Weak") with { Design = new(Purpose: Purpose.Apps) },
        ["no replacement"] = new(Bug.IgnoresFailed, Fail, "Fail", Cluster),
        ["no new stream"] = new(Bug.NeverResubscribes, Disconnect, "Fail", Cluster),
        ["a hang"] =
            new(Bug.None, Disconnect, "Fail", Cluster) { Design = new() { HangsWhenBack = true } },
        ["a copy"] =
            new(Bug.KeepsReplacedTasks, $"{Cut} --detect 1s --return-after 3s", "Fail", Cluster),
        ["a needless kill"] = new(
            Bug.None, $"{Cut} --detect 1s --return-after 3s", "Unclear", Cluster)
        {
            Design = new() { KillsBesideStray = "work-2" },
        },
    };

    public static TheoryData<string> Names => [.. Rows.Keys];

    // An export keeps withheld offers, since they may be why the framework was slow.
    public static TheoryData<string> IdleLines =>
        [.. Idle.Except([Withhold]), EmptyAgent, "agents kill agent(S0)", "fault add kill.lost"];

    [SampledTheory(1, VerdictCases = 3, WithBug = "no replacement")]
    [MemberData(nameof(Names))]
    [Trait(Tier.Name, Tier.Fast)]
    public void An_idle_action_changes_no_verdict_during_the_problem_or_the_calm_time(string name)
    {
        var row = Rows[name];
        double[] moments = [1, 4, 7, 11];

        var changed =
            from lines in Idle.Prepend("fault list")
            from moment in moments
            let story = Play(row, lines, moment).Stories[0]
            where $"{story.Verdict}" != row.Expected
            select $"{lines} after {moment} s: {story.Verdict}: {story.End}";

        AssertNone(changed);
    }

    [Fact]
    public void No_action_or_fault_that_leaves_all_messages_as_they_were_makes_a_slow_one_pass()
    {
        var row = Rows["slow"];
        var usual = MessagesOf(Play(row, "fault list", 4));
        var actions = ActionCatalogue.Infos
            .Where(action => action.HasStory && action.Noun != SchedulerActions.Noun)
            .Select(ReachTests.LineOf);
        var faults = FaultCatalogue.All.Select(fault => $"fault add {fault.Id}");

        var idle = actions.Union(faults).Select(line => (Line: line, Run: Play(row, line, 4)))
            .Where(one => MessagesOf(one.Run).SequenceEqual(usual) && !HasHitTarget(one.Run))
            .ToList();

        Assert.InRange(idle.Count(one => one.Run.Stories.Count > 1), 20, int.MaxValue);
        AssertNone(idle.Where(one => one.Run.Stories[0].Verdict != Verdict.Weak)
            .Select(one => $"{one.Line}: {one.Run.Stories[0].End}"));
    }

    [Theory]
    [InlineData(EmptyAgent)]
    [InlineData("agents kill agent(S0) --detect 4s")]
    public void The_loss_of_an_empty_agent_gives_no_more_time(string line)
    {
        var stories = Play(Rows["slow"], line, 3.5).Stories;

        Assert.Equal([Verdict.Weak, Verdict.Unclear], stories.Select(story => story.Verdict));
    }

    [Theory]
    [InlineData("tasks force task(work-1) FAILED")]
    [InlineData("tasks force task(work-1) FAILED --after 500ms")]
    public void A_second_failure_has_the_whole_time_again(string line)
    {
        var stories = Play(Rows["just in time"], line, 2.5).Stories;

        Assert.Equal([Verdict.Pass, Verdict.Pass], stories.Select(story => story.Verdict));
    }

    [Theory]
    [InlineData("agents add")]
    [InlineData("ratio set delay_task_starting=1ms")]
    [InlineData("agents oversubscribe all cpus:1")]
    public void An_action_that_may_have_helped_makes_a_late_recovery_unclear(string line) =>
        Assert.Equal(Verdict.Unclear, Play(Rows["too slow"], line, 20).Stories[0].Verdict);

    [Fact]
    public void A_slow_recovery_stays_weak_if_the_next_failure_comes_in_its_calm_time()
    {
        var stories = Play(Rows["slow"], Disconnect, 9).Stories;

        Assert.Equal([Verdict.Weak, Verdict.Pass], stories.Select(story => story.Verdict));
    }

    [Theory]
    [InlineData("fault list")]
    [InlineData("heal")]
    [InlineData("fault add kill.lost --probability 0")]
    public void An_idle_action_does_not_part_a_broken_stream_from_the_kills_after_it(string line)
    {
        // The framework kills its tasks 3 s after it has subscribed again.
        var row = new Row(Bug.None, Disconnect, "Fail") { Design = new() { TimeLimit = 21 } };

        var story = Play(row, line, 1.5).Stories[0];

        Assert.Equal(ProblemKind.HealthyTaskKilled, story.Judgement?.Problem?.Kind);
    }

    [Fact]
    public async Task A_scenario_becomes_steady_although_it_keeps_healing_nothing()
    {
        var row = new Row(Bug.None, Fail, "Pass");
        var text = row.Scenario.Replace("{ expect", "{ do = 'heal', every = '2s' }, { expect");

        Assert.Equal(Verdict.Pass, (await PlayAsync(row, text)).Verdict);
    }

    [Theory]
    [MemberData(nameof(IdleLines))]
    public async Task The_export_of_a_slow_recovery_is_weak_without_the_idle_action(string lines)
    {
        var run = Play(Rows["slow"], lines, 4);

        var export = run.Export(run.Stories[0].Sequence);

        Assert.True((await PlayAsync(Rows["slow"], export)).Verdict == Verdict.Weak, export);
        Assert.Equal(Verdict.Pass, (await PlayAsync(Rows["just in time"], export)).Verdict);
    }

    [Theory]
    [InlineData("slow", false)]
    [InlineData("just in time", true)]
    [InlineData("no replacement", true)]
    [InlineData("a needless kill", true)]
    public void An_export_keeps_the_loss_of_an_empty_agent_unless_only_time_is_at_stake(
        string name, bool isKept)
    {
        var export = Play(Rows[name], EmptyAgent, 1.1).Export();

        Assert.Equal(isKept, export.Contains("do = \"agents gone"));
    }

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public void An_export_keeps_an_earlier_fault_and_the_heal_that_has_also_ended_an_idle_one()
    {
        var row = Rows["slow"];
        var run = new HandRun(row.Traits, row.Options);
        run.Act("fault add kill.lost", 1);
        run.Act(Fail, 1);
        run.Act("fault add conn.reset --probability 0", 1);
        run.Act("heal", 30);

        var export = run.Export();

        Assert.Contains("do = \"fault add kill.lost", export);
        Assert.DoesNotContain("do = \"fault add conn.reset", export);
        Assert.Contains("do = \"heal", export);
    }

    private static Row Late(double seconds, string expected) =>
        new(Bug.RelaunchesLate, Fail, expected, Cluster) { Lateness = seconds };

    private static void AssertNone(IEnumerable<string> changed)
    {
        var text = string.Join('\n', changed);
        Assert.True(text is "", text);
    }

    /// <summary>The lines may be refused, which is one way to have no effect.</summary>
    private static HandRun Play(Row row, string lines, double moment)
    {
        var run = new HandRun(row.Traits, row.Options, seconds: 18);
        run.Act(row.Failure, moment);
        Array.ForEach(lines.Split(';'), line => run.Cluster.Apply(new Command.Act(line)));
        run.Wait(38 - moment);
        return run;
    }

    /// <summary>The journal does not show the bytes on a stream, or an agent's short outage.
    /// </summary>
    private static bool HasHitTarget(HandRun run) =>
        run.Cluster.Simulator.Faults.Rules.Any(rule => rule.Fired > 0)
        || run.Cluster.Simulator.Actions.History.Newest?.Info.Role == ActionRole.AgentFailure;

    private static List<string> MessagesOf(HandRun run) =>
    [
        .. run.Journal.Entries
            .Where(entry => entry.Kind is JournalKind.Event or JournalKind.Call or JournalKind.End)
            .Select(entry => $"{entry.Time} {entry.Type} {entry.Task} {entry.State}"),
    ];
}
