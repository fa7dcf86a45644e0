using MesosMock.Tests.Grading;
using MesosMock.Tests.Stories;

namespace MesosMock.Tests.Judging;

/// <summary>A story, its export, a scenario, a check of <c>grade</c>, <c>expect_recovery</c> and a
/// plain wait give the same verdict on each failure.</summary>
[LongTests]
public sealed partial class AgreementTests
{
    internal const string Fail = "tasks force task({task}) FAILED";
    internal const string Disconnect = "frameworks disconnect all";
    private const string NoOffers = "frameworks no-offers all";
    private const string Loop = "tasks crash-loop task({task}) after=1s";
    private const string Refuse = "fault add call.status-noise call=subscribe";
    internal const string Cut = "agents partition agent({agent})";
    private const string Window = "agents maintenance agent({agent})";
    private const string Unknown =
        "fault add wire.unknown --for 9s kind=event-type;tasks force task({task}) RUNNING";

    // Three agents, each with resources for one task.
    private const string Full = """
        realistic = true
        master.heartbeat_interval = '3s'
        agents = [{ count = 3, resources = 'cpus:0.5;mem:64' }]
        """;

    internal const string Roomy = """
        realistic = true
        master.heartbeat_interval = '3s'
        mesos.agent_count = 4
        emulation.task_state = { delay_task_starting = '250ms', delay_task_next_state = '250ms' }
        """;

    private const string Finite = """
        realistic = true
        master.heartbeat_interval = '3s'
        agents = [{ count = 4, resources = 'cpus:4;mem:1024' }]
        """;

    private static readonly Dictionary<string, Row> Rows = new()
    {
        ["a task fails"] = new(Bug.None, Fail, "Pass"),
        ["it is not replaced"] = new(Bug.IgnoresFailed, Fail, "Fail WorkMissing"),
        ["the framework is removed"] = new(Bug.None, "frameworks expire all", "Pass"),
        ["it insists on its id"] =
            new(Bug.InsistsOnRemovedId, "frameworks expire all", "Fail NotSubscribed"),
        ["time jumps"] = new(Bug.None, $"{Fail};time step 11m", "Pass") { StarvedSeconds = 1 },
        ["a stream breaks"] = new(Bug.None, Disconnect, "Pass"),
        ["it kills healthy tasks"] =
            new(Bug.KillsTasksWhenSubscribed, Disconnect, "Fail HealthyTaskKilled"),
        ["it launches them again"] =
            new(Bug.RelaunchesWhenSubscribed, Disconnect, "Fail HealthyTaskCopied"),
        ["it dies after its return"] = new(Bug.ExitsAfterItsReturn, Disconnect, "Fail Dead"),
        ["it has no failover timeout"] = new(Bug.HasNoFailoverTimeout, Disconnect, "Fail Removed"),
        ["a stream is silent"] = new(Bug.None, "frameworks silence all", "Pass"),
        ["it takes a new id"] = new(Bug.DropsIdAtSilence, "frameworks silence all", "Fail NewId"),
        ["an event is unknown"] = new(Bug.None, Unknown, "Pass"),
        ["it crashes at that"] = new(Bug.CrashesAtUnknown, Unknown, "Fail Dead"),
        ["it leaves with work undone"] = new(Bug.LeavesAfterReplacing, Fail, "Fail Left"),
        ["a failover overtakes a partition"] =
            new(Bug.None, $"{Cut} --return-after 1h;master failover", "Unclear NotDetected"),

        // The verdict comes only after the injected failure has completely ended.
        ["an agent returns"] = new(Bug.None, Cut, "Pass") { Lasts = 121 },
        ["the old copy stays"] = new(Bug.KeepsReplacedTasks, Cut, "Fail WorkTwice") { Lasts = 121 },
        ["a window ends"] = new(Bug.None, Window, "Pass") { Lasts = 120 },
        ["its tasks stay lost"] = new(Bug.IgnoresLost, Window, "Fail WorkMissing") { Lasts = 120 },
        ["a long gap"] = new(Bug.None, "master failover --gap 5m", "Pass") { Lasts = 300 },
        ["a short partition"] = new(Bug.None, Return, "Pass") { Lasts = 21 },
        ["the old copy stays after it"] =
            new(Bug.KeepsReplacedTasks, Return, "Fail WorkTwice") { Lasts = 21 },
        ["it waits for a dead agent"] = new(Bug.WaitsForUnreachable, Kill, "Fail WorkMissing"),
        ["it waits for the return"] =
            new(Bug.WaitsForUnreachable, $"{Cut} --detect 1s --return-after 50s", "Unclear")
            {
                Lasts = 51,
            },
        ["it recovers after 45 s"] = new(Bug.RelaunchesLate, Fail, "Weak") { Lateness = 45 },
        ["it recovers after 90 s"] = new(Bug.RelaunchesLate, Fail, "Weak") { Lateness = 90 },

        // A pass needs evidence.
        ["it hangs after its return"] =
            new(Bug.None, Disconnect, "Fail Dead") { Design = new() { HangsWhenBack = true } },
        ["nobody notices a shortage"] =
            new(Bug.IgnoresFailed, "resources shortage --for 5s", "Unclear NotInjected", Finite),
        ["a shortage delays a replacement"] =
            new(Bug.None, $"resources shortage --for 5s;{Fail}", "Pass", Finite) { Lasts = 5 },

        // Each reason for an unclear verdict, followed by a framework bug that this reason must not
        // hide.
        ["no room"] = new(Bug.None, "agents gone agent({agent})", "Unclear NoRoom", Full),
        ["room again"] = new(
            Bug.IgnoresGoneByOperator,
            "agents gone agent({agent});agents add",
            "Fail WorkMissing",
            Full),
        ["no agent"] = new(Bug.None, "agents kill all --detect 1s", "Unclear NoRoom"),
        ["a crash without room"] =
            new(Bug.GivesUpAtFailure, $"agents deactivate all;{Fail}", "Fail Dead"),
        ["no offers"] = new(Bug.None, $"{NoOffers} --for 1h;{Fail}", "Unclear NoOffers"),
        ["offers again"] =
            new(Bug.DropsWorkWithoutOffers, $"{NoOffers} --for 20s;{Fail}", "Fail WorkMissing"),
        ["no leader"] = new(Bug.None, "master failover --gap 1h", "Unclear NoLeader"),
        ["a leader again"] = new(Bug.NeverResubscribes, "master failover", "Fail NotSubscribed"),
        ["SUBSCRIBE is refused"] = new(Bug.None, $"{Refuse};{Disconnect}", "Unclear FaultActive"),
        ["it does not even try"] =
            new(Bug.NeverResubscribes, $"{Refuse};{Disconnect}", "Fail NotSubscribed"),
        ["a crash loop"] = new(Bug.None, Loop, "Unclear FaultActive"),
        ["it never launches again"] = new(Bug.IgnoresFailed, Loop, "Fail WorkMissing"),
        ["messages are held"] =
            new(Bug.None, $"fault add message.held type=update;{Fail}", "Unclear FaultActive"),
        ["a fault that blocks nothing"] =
            new(Bug.IgnoresFailed, $"fault add update.duplicate;{Fail}", "Fail WorkMissing"),
        ["not detected"] =
            new(Bug.None, $"{Cut} --detect 1h --return-after 2h", "Unclear NotDetected"),
        ["detected late"] = new(
            Bug.WaitsForUnreachable, $"{Cut} --detect 40s --return-after 2h", "Fail WorkMissing"),
        ["starved"] = new(Bug.None, Fail, "Unclear TooSlow") { StarvedSeconds = 3600 },
        ["starved for a while"] =
            new(Bug.IgnoresFailed, Fail, "Fail WorkMissing") { StarvedSeconds = 9 },
        ["time is a little slow"] =
            new(Bug.IgnoresFailed, $"time speed 0.9;{Fail}", "Fail WorkMissing"),
        ["time is very slow"] =
            new(Bug.IgnoresFailed, $"time speed 0.1;{Fail}", "Unclear ClockChanged"),
        ["an empty agent dies"] =
            new(Bug.IgnoresFailed, "agents add;agents gone agent(S4)", "Unclear NotInjected"),
        ["a fault never fires"] =
            new(Bug.KillsOnlyOnce, "fault add kill.lost --for 9s", "Unclear NotInjected"),
    };

    public static TheoryData<string> Names => [.. Rows.Keys];

    [SampledTheory(1, VerdictCases = 10, WithBug = "it is not replaced")]
    [MemberData(nameof(Names))]
    public async Task All_ways_of_judging_a_framework_recovery_give_the_same_verdict(
        string name)
    {
        var row = Rows[name];

        var (judgements, export) = await JudgeInAllWaysAsync(row);

        var verdicts = judgements.Select(row.Describe).ToList();
        Assert.True(
            verdicts.All(verdict => verdict == row.Expected),
            $"{string.Join(" | ", verdicts)}\n{export}");
        if (export != WithoutCure(export))
        {
            var cured = await PlayAsync(row, export);
            Assert.True(row.Describe(cured) == "Pass", $"{cured}\n{export}");
        }
    }

    [Fact]
    [Trait(Tier.Name, Tier.Verdicts)]
    public Task An_offer_that_ends_with_its_agent_needs_no_answer() =>
        All_ways_of_judging_a_framework_recovery_give_the_same_verdict("an empty agent dies");

    [SampledTheory(1)]
    [InlineData(Bug.None, "Pass")]
    [InlineData(Bug.NeverReconciles, "Weak")]
    public async Task A_lint_warning_makes_a_story_its_replay_and_a_check_weak(
        Bug bug, string expected)
    {
        var row = new Row(bug, "master failover", expected);
        var run = new HandRun(row.Traits, row.Options);

        var story = run.Act(row.Failure, 140);
        var replay = await HandRun.PlayAsync(run.Export(story.Sequence), row.Traits);
        var grade =
            await SimulatedGrade.RunAsync(row.Traits, SimulatedGrade.Only("master-failover"));

        Assert.Equal(
            $"{expected} {expected} {expected}",
            $"{story.Verdict} {replay.Verdict} {grade.Checks[0].Verdict}");
    }

    internal static async Task<(Judgement[] Judgements, string Export)> JudgeInAllWaysAsync(Row row)
    {
        var run = new HandRun(row.Traits, row.Options);
        run.AwaitRunningTask();
        Array.ForEach(row.Lines, line => run.Act(line, 0));
        var story = run.Wait(row.Lasts + (row.Expected == "Pass" && row.Design is null ? 60 : 260));
        var export = run.Export();
        Judgement[] judgements =
        [
            story.Judgement!,
            await PlayAsync(row, WithoutCure(export)),
            await PlayAsync(row, row.Scenario),
            await CheckAsync(row),
            new HandRun(row.Traits, row.Options, seconds: 0).ExpectRecovery(120, row.Lines),
        ];
        var wait = new HandRun(row.Traits, row.Options, seconds: 0).ActAndWait(120, row.Lines);
        if (row.IsLeftToTestByWait)
        {
            Assert.True(wait is { HasRecovered: true, Unverified: not [] }, $"{wait}");
            return (judgements, export);
        }

        return ([.. judgements, wait], export);
    }

    /// <summary>Strips the heal step from an exported scenario. The export adds that step to remove
    /// the cause of an unclear verdict, so that it can pass.</summary>
    private static string WithoutCure(string export) =>
        string.Join('\n', export.Split('\n').Where(line => !line.Contains("do = [\"heal\"")));

    internal static async Task<Judgement> PlayAsync(Row row, string text)
    {
        var result = await HandRun.PlayAsync(text, row.Traits);
        var doubt = result.Steps.Select(step => step.Doubt).FirstOrDefault(one => one is not null);
        return new(result.Verdict, result.Framework.Problem, doubt)
        {
            Unverified = result.Unverified,
            Differences = result.Steps[^1].Judgement.Differences,
        };
    }

    private static async Task<Judgement> CheckAsync(Row row)
    {
        var step = new CheckStep(new(Scenarios.Files.Verb.Do) { Lines = row.Lines });
        var check = new Check("row", Profile.Quick, "", [step])
        {
            Lasts = TimeSpan.FromSeconds(row.Lasts),
        };
        var hasProbe = row.Traits.Probe is not null;
        var keepsRunTimes = GradeCluster.KeepsRunTimes(row.Options.Cluster.Design, hasProbe);
        var plan = row.Design is null
            ? new GradePlan(row.Options, [check]).As(FrameworkKind.Service)
            : new GradePlan(GradeCluster.Calm(row.Options, keepsRunTimes), [check])
            {
                IgnoresRunTimes = !keepsRunTimes && row.Options.Cluster.HasJobRule,
            };
        var result = (await SimulatedGrade.RunAsync(row.Traits, plan)).Checks[0];

        // A job that has finished behind a partition is no failure, but the pass must count it.
        var count = string.Join("; ", result.Played?.Framework.JobReasons ?? []);
        var isCounted = count is not "" && result.Sentence.Contains(count);
        return new(result.Verdict, result.IsAsked ? null : result.Problem, result.Doubt)
        {
            Unverified = isCounted ? [.. result.Unverified, count] : result.Unverified,
        };
    }

    /// <param name="Bug">The framework.</param>
    /// <param name="Failure">Actions, with semicolons between them.</param>
    /// <param name="Expected">The verdict, and its problem or its doubt.</param>
    /// <param name="Cluster">The cluster's configuration keys; null for those of
    /// <c>grade</c>.</param>
    internal sealed record Row(Bug Bug, string Failure, string Expected, string? Cluster = null)
    {
        public int StarvedSeconds { get; init; }

        public Stall? Stall { get; init; }

        /// <inheritdoc cref="FrameworkTraits.Lateness"/>
        public double? Lateness { get; init; }

        /// <summary>The seconds from the actions to the end of the failure.</summary>
        public int Lasts { get; init; }

        /// <summary>The framework's design; null for a service with three named tasks.</summary>
        public FrameworkTraits? Design { get; init; }

        public FrameworkTraits Traits => (Design ?? new()) with
        {
            Bug = Bug,
            Stall = Stall,
            Lateness = Lateness ?? (Design ?? new()).Lateness,
            StarvedFor = TimeSpan.FromSeconds(StarvedSeconds),
        };

        /// <summary>Whether the failure needs what a test's next line might do: end a partition, or
        /// trigger a fault. A wait then says what it has not verified.</summary>
        public bool IsLeftToTestByWait => Failure == Cut || Expected == "Unclear NotInjected";

        public string[] Lines => Failure.Split(';');

        public string Step => $"do = ['{string.Join("', '", Lines)}']";

        public string Scenario => $$"""
            seed = 1
            step = [
              { wait = 'steady', within = '60s' },
              { when = 'count(task(state=RUNNING)) > 0', {{Step}} },
              { expect = 'steady', within = '35s', late = '125s' },
            ]
            [cluster]
            {{Cluster ?? Roomy}}
            """;

        public MasterServerOptions Options =>
            ScenarioReader.Read("a.toml", Scenario, ScenarioOverrides.None).Scenario!.Server;

        /// <summary>
        /// Describes a judgement for comparison. A story does not see the framework's process, so
        /// an exited and an absent framework are compared only by their damage.
        /// </summary>
        public string Describe(Judgement judgement)
        {
            var (verdict, problem, doubt) = judgement;
            var cause = Expected == "Fail Dead" ? $"{problem?.Damage}" : $"{problem?.Kind}";
            return $"{verdict} {doubt?.Kind.ToString() ?? cause}".TrimEnd();
        }
    }
}
