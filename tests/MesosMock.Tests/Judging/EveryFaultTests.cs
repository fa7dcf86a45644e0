using MesosMock.Tests.Grading;
using MesosMock.Tests.Stories;

namespace MesosMock.Tests.Judging;

/// <summary>Tests the verdicts on a correct and a broken framework under each fault.</summary>
public sealed class EveryFaultTests
{
    private const string Fail = "tasks force task({task}) FAILED";

    // The verdict while the fault lasts, and then the verdict after healing if that differs.
    private const string Passes = "Pass";
    private const string PassesOnceHealed = "Open, Pass";
    private const string Excused = "Unclear FaultActive, Pass";
    private const string LosesWork = "Fail WorkMissing";
    private const string DuplicatesWork = "Fail WorkTwice";
    private const string StaysAway = "Fail NotSubscribed";
    private const string LosesWorkOnceHealed = "Unclear FaultActive, Fail WorkMissing";
    private const string StaysAwayOnceHealed = "Unclear FaultActive, Fail NotSubscribed";

    // The test framework has no credentials, TLS or ZooKeeper, and reads no endpoints. Where no bug
    // fits a fault, its row shows that the fault does not hide an unrelated bug.
    private static readonly Row[] Rows =
    [
        new("agent.black-hole", Trigger.TaskFails, Excused, Bug.CrashesAtSecondEnd, StaysAway),
        new("agent.gone-by-operator", Trigger.None, Passes, Bug.IgnoresGoneByOperator, LosesWork),
        new("agent.partition-return", Trigger.None, Passes, Bug.KeepsReplacedTasks, DuplicatesWork),
        new("agent.restart", Trigger.None, Passes, Bug.IgnoresLossByRestart, LosesWork),
        new("agent.return-new-id", Trigger.None, Passes, Bug.IgnoresLost, LosesWork),
        new("agents.mass-loss", Trigger.None, Passes, Bug.KeepsReplacedTasks, DuplicatesWork),
        new("auth.expire", Trigger.TaskFails, PassesOnceHealed, Bug.IgnoresFailed, LosesWork),
        new("call.ambiguous --max 1 call=accept", Trigger.TaskFails, Passes,
            Bug.RepeatsLaunchBlindly, DuplicatesWork),

        // The agent's retries have backed off, so a correct framework recovers late.
        new("call.hang call=acknowledge", Trigger.TaskFails, "Unclear FaultActive, Weak",
            Bug.CrashesAtFailedAcknowledge, StaysAway),
        new("call.stale", Trigger.TaskFails, Excused, Bug.QuitsAtForbidden, StaysAwayOnceHealed),
        new("call.status-noise call=acknowledge", Trigger.TaskFails, "Unclear FaultActive, Weak",
            Bug.CrashesAtFailedAcknowledge, StaysAway),
        new("conn.one-way", Trigger.TaskFails, Passes, Bug.QuitsAtForbidden, StaysAway),
        new("conn.refused", Trigger.TaskFails, Passes, Bug.CrashesAtFailedAcknowledge, StaysAway),
        new("conn.reset", Trigger.TaskFails, Passes, Bug.NeverResubscribes, StaysAway),
        new("conn.silent", Trigger.TaskFails, Passes, Bug.DropsIdAtSilence, "Fail NewId"),
        new("conn.slow", Trigger.TaskFails, PassesOnceHealed, Bug.IgnoresFailed, LosesWork),
        new("framework.amnesia-probe --max 1 cut=before-subscribed", Trigger.Reconnect, Passes,
            Bug.DropsIdAtBrokenHandshake, "Fail NewId"),
        new("framework.duel steal_for=20s flip_every=2s", Trigger.None,
            "Unclear TakenOver, Unclear NoFramework", Bug.FightsForItsId, "Fail"),
        new("framework.removed", Trigger.None, Passes, Bug.InsistsOnRemovedId, StaysAway),
        new("kill.lost", Trigger.AgentReturns, PassesOnceHealed, Bug.KillsOnlyOnce, DuplicatesWork),
        new("kill.slow", Trigger.TaskFails, Excused, Bug.LeavesAfterReplacing, "Fail Left"),
        new("kill.unknown", Trigger.TaskFails, Excused, Bug.LeavesAfterReplacing, "Fail Left"),

        // Only a reused task id fires launch.duplicate-id, and the broken framework takes a new id
        // for its retry.
        new("launch.duplicate-id", Trigger.TaskLost, "Unclear NotInjected",
            Bug.ReusesTaskIds, Excused),
        new("launch.lost", Trigger.TaskFails, Excused, Bug.HasNoLaunchTimeout, LosesWorkOnceHealed),
        new("master.bad-redirect", Trigger.Reconnect, PassesOnceHealed,
            Bug.NeverResubscribes, StaysAwayOnceHealed),
        new("master.failover", Trigger.None, Passes,
            Bug.RelaunchesWhenSubscribed, "Fail HealthyTaskCopied"),
        new("master.follower-lost", Trigger.Reconnect, PassesOnceHealed,
            Bug.NeverResubscribes, StaysAway),
        new("master.no-leader", Trigger.Reconnect, "Unclear NoLeader, Pass",
            Bug.NeverResubscribes, "Unclear NoLeader, Fail NotSubscribed"),
        new("master.split-brain", Trigger.None, PassesOnceHealed,
            Bug.NeverResubscribes, StaysAwayOnceHealed),
        new("message.held", Trigger.TaskFails, Excused, Bug.IgnoresFailed, LosesWorkOnceHealed),
        new("offer.double-spend --max 1", Trigger.TaskFails, Passes,
            Bug.RepeatsLaunchBlindly, DuplicatesWork),
        new("offer.drought", Trigger.TaskFails, "Unclear NoOffers, Pass",
            Bug.DropsWorkWithoutOffers, "Unclear NoOffers, Fail WorkMissing"),
        new("offer.hoard-pressure offer_timeout=2s", Trigger.TaskFails, PassesOnceHealed,
            Bug.IgnoresFailed, "Unclear NoRoom, Fail WorkMissing"),
        new("offer.rescind-race race=on-accept", Trigger.TaskFails, Excused,
            Bug.IgnoresDropped, LosesWorkOnceHealed),
        new("offer.revive-lost", Trigger.TaskFails, PassesOnceHealed,
            Bug.StaysSuppressedAfterLostRevive, LosesWorkOnceHealed),
        new("offer.timeout", Trigger.TaskFails, PassesOnceHealed, Bug.IgnoresFailed, LosesWork),
        new("operation.dropped", Trigger.None, Excused,
            Bug.DropsWorkWithoutOffers, LosesWorkOnceHealed),
        new("read.cut", Trigger.Read, PassesOnceHealed, Bug.IgnoresFailed, LosesWork),
        new("read.refused", Trigger.Read, PassesOnceHealed, Bug.IgnoresFailed, LosesWork),
        new("read.slow", Trigger.Read, PassesOnceHealed, Bug.IgnoresFailed, LosesWork),
        new("read.stale", Trigger.Read, PassesOnceHealed, Bug.IgnoresFailed, LosesWork),
        new("recon.interrupted times=5", Trigger.Reconnect, Excused,
            Bug.QuitsAtThirdBreak, StaysAway),
        new("recon.unknown-task", Trigger.Reconnect, PassesOnceHealed,
            Bug.IgnoresFailed, LosesWork),
        new("subscribe.mute --max 1", Trigger.Reconnect, Passes,
            Bug.HasNoHandshakeTimeout, StaysAway),
        new("task.crash-loop", Trigger.None, Excused, Bug.IgnoresFailed, LosesWork),
        new("task.health-flap", Trigger.TaskFails, "Open TaskUnhealthy, Pass",
            Bug.IgnoresFailed, LosesWork),
        new("task.result-lost --max 1", Trigger.None, Passes, Bug.DropsFailedWork, LosesWork),
        new("task.stuck-staging", Trigger.TaskFails, Excused,
            Bug.LeavesAfterReplacing, "Fail Left"),
        new("time.skew", Trigger.TaskFails, PassesOnceHealed, Bug.IgnoresOldUpdates, LosesWork),
        new("tls.expire", Trigger.Reconnect, PassesOnceHealed,
            Bug.NeverResubscribes, StaysAwayOnceHealed),
        new("update.after-terminal", Trigger.TaskFails, PassesOnceHealed,
            Bug.CrashesAtUpdateAfterEnd, StaysAway),
        new("update.duplicate", Trigger.TaskFails, PassesOnceHealed,
            Bug.CountsEachFailedUpdate, "Unclear FaultActive, Unclear"),
        new("update.lost", Trigger.TaskFails, "Unclear FaultActive, Weak",
            Bug.IgnoresOldUpdates, LosesWorkOnceHealed),
        new("update.rare-states --max 1 states=dropped", Trigger.None, Passes,
            Bug.IgnoresDropped, LosesWork),
        new("update.reorder", Trigger.TaskFails, PassesOnceHealed, Bug.IgnoresFailed, LosesWork),
        new("update.sparse", Trigger.TaskFails, PassesOnceHealed,
            Bug.NeedsOptionalFields, StaysAway),
        new("update.storm", Trigger.TaskFails, Passes, Bug.OverflowsItsQueue, StaysAway),
        new("wire.corrupt", Trigger.TaskFails, PassesOnceHealed,
            Bug.CrashesAtUnknown, StaysAwayOnceHealed),
        new("wire.fragment", Trigger.TaskFails, PassesOnceHealed,
            Bug.ChokesOnSplitRecords, StaysAway),
        new("wire.huge-offers", Trigger.TaskFails, Passes, Bug.IgnoresDropped, LosesWork),
        new("wire.unknown", Trigger.TaskFails, PassesOnceHealed, Bug.CrashesAtUnknown, StaysAway),
        new("zookeeper.away", Trigger.Reconnect, PassesOnceHealed,
            Bug.NeverResubscribes, StaysAwayOnceHealed),
    ];

    /// <summary>What follows <c>fault add</c>, so that the fault has a chance to fire.</summary>
    private enum Trigger
    {
        None,
        TaskFails,
        TaskLost,
        AgentReturns,

        /// <summary>To trigger the fault, a task fails and the event stream breaks.</summary>
        Reconnect,

        /// <summary>To trigger the fault, a task fails and a client reads the master's
        /// state.</summary>
        Read,
    }

    public static TheoryData<string> Faults => [.. FaultCatalogue.All.Select(fault => fault.Id)];

    /// <summary>The verdicts are those of the task's story, and of a test that expects a recovery
    /// from both failures.</summary>
    [Fact]
    [Trait(Tier.Name, Tier.Sweeps)]
    public void A_fault_added_after_a_task_failure_fires_and_does_not_fail_a_correct_framework()
    {
        var lines = new List<string>();
        foreach (var row in Rows)
        {
            var run = new HandRun(TraitsFor(row.Fault, Bug.None), OptionsFor(row.Fault));
            var action = run.Act(Fail, 1).Sequence;

            var rule = AddAndTrigger(row, run);
            var test = run.Ask(new() { Action = action, Timeout = TimeSpan.FromMinutes(1) });
            run.Wait(200);

            var story = run.Stories[0].Judgement;
            Assert.Equal((row.Fault, MustFire(row.Fault)), (row.Fault, rule.Fired > 0));
            lines.Add($"{row.Fault}: test {Describe(test)}; story {Describe(story)}\n");
        }

        Golden.Verify("Judging/fault-after-task-failure.txt", string.Concat(lines));
        Assert.DoesNotContain(lines, line => line.Contains($" {Verdict.Fail}"));
    }

    [Fact]
    public void The_table_of_expected_recovery_verdicts_has_one_row_for_every_fault() =>
        Assert.Equal(
            FaultCatalogue.All.Select(fault => fault.Id).Order(),
            Rows.Select(row => row.Fault).Order());

    [Theory]
    [MemberData(nameof(Faults))]
    [Trait(Tier.Name, Tier.Verdicts)]
    public void Each_fault_gives_a_correct_framework_the_expected_recovery_verdict(string fault)
    {
        var row = Rows.Single(row => row.Fault == fault);

        Assert.Equal((MustFire(fault), row.OfCorrect), Play(row, Bug.None));
    }

    [Theory]
    [MemberData(nameof(Faults))]
    [Trait(Tier.Name, Tier.Verdicts)]
    public void Each_fault_gives_a_buggy_framework_the_expected_recovery_verdict(string fault)
    {
        var row = Rows.Single(row => row.Fault == fault);

        Assert.Equal((true, row.OfBroken), Play(row, row.Bug));
    }

    [Theory]
    [InlineData("offer.timeout timeout=0s")]
    [InlineData("offer.timeout timeout=uniform(0s,0s)")]
    [InlineData("offer.rescind-race rescind_after=0s")]
    [InlineData("offer.rescind-race rescind_after=0s race=silent")]
    [InlineData("offer.hoard-pressure offer_timeout=0s competitor=false scarcity=0")]
    [Trait(Tier.Name, Tier.Verdicts)]
    public void A_fault_that_rescinds_each_offer_at_once_excuses_a_framework_until_it_is_healed(
        string rule)
    {
        var row = new Row(
            rule, Trigger.TaskFails, Excused, Bug.DropsFailedWork, LosesWorkOnceHealed);

        Assert.Equal((true, row.OfCorrect), Play(row, Bug.None));
        Assert.Equal((true, row.OfBroken), Play(row, row.Bug));
    }

    private static bool MustFire(string fault) => fault != "launch.duplicate-id";

    private static FaultRule AddAndTrigger(Row row, HandRun run)
    {
        run.Act($"fault add {row.Rule}", 0);
        var rule = run.Cluster.Simulator.Faults.Rules.Single();
        Apply(row.Trigger, run);
        return rule;
    }

    private static (bool HasFired, string Verdicts) Play(Row row, Bug bug)
    {
        var run = new HandRun(TraitsFor(row.Fault, bug), OptionsFor(row.Fault));
        var rule = AddAndTrigger(row, run);
        run.Wait(200);
        var during = Describe(run.Stories[0].Judgement);

        run.Act("heal", 200);
        var after = Describe(run.Stories[0].Judgement);
        return (rule.Fired > 0, during == after ? during : $"{during}, {after}");
    }

    private static FrameworkTraits TraitsFor(string fault, Bug bug) => fault switch
    {
        // These faults need a KILL, so use a gang scheduler, which kills its other tasks when one
        // fails.
        "kill.slow" or "kill.unknown" => new(bug) { Design = Design.Gang },

        // Space out the launches, so that the framework's last RESERVE comes after the fault has
        // begun.
        "operation.dropped" => new(bug) { Design = Design.Reserving, Ramp = 14 },

        // Use a job queue, since these faults fire only when a task ends by itself.
        "task.result-lost" or "update.rare-states" => new(bug, Purpose.Queue),
        _ => new(bug),
    };

    private static MasterServerOptions OptionsFor(string fault)
    {
        var cluster = Preconditions.OptionsFor(fault, TestCluster.Options(agents: 3));
        if (fault is "kill.slow" or "kill.unknown")
        {
            cluster = cluster with { Design = new() { GangSize = 3 } };
        }

        if (fault is "task.result-lost" or "update.rare-states")
        {
            var brief = DurationDistribution.Constant(TimeSpan.FromSeconds(10));
            cluster = cluster with
            {
                TaskRules = [new() { Match = "task(*)", RunFor = brief }],
                Design = new() { Kind = FrameworkKind.Queue, RetriesJobs = true },
            };
        }

        if (fault is "agent.gone-by-operator")
        {
            cluster = cluster with { Design = new() { Replicas = 3 } };
        }

        if (fault is "operation.dropped")
        {
            // The framework reserves a disk for each task, and never uses it.
            const string Spares = "replicas = 3\napps.'*'.versions = 'mixed'";
            var stated = JobAccountTests.OptionsOf("never", Spares).Cluster.Design;
            cluster = cluster with { Design = stated };
        }

        var tasks = cluster.TaskState with { FollowCapabilities = true };
        return new() { Cluster = cluster.KeepingTasksRunning() with { TaskState = tasks } };
    }

    private static void Apply(Trigger trigger, HandRun run)
    {
        switch (trigger)
        {
            case Trigger.TaskFails:
                run.Act(Fail, 0);
                break;
            case Trigger.TaskLost:
                run.Act("tasks force task({task}) LOST", 0);
                break;
            case Trigger.AgentReturns:
                run.Act("agents partition agent({agent}) --detect 5s --return-after 20s", 0);
                break;
            case Trigger.Reconnect:
                run.Act(Fail, 0);
                run.Act("frameworks disconnect all", 0);
                break;
            case Trigger.Read:
                run.Act(Fail, 0);
                run.Cluster.Apply(new Command.Ask("state"));
                break;
        }
    }

    private static string Describe(Judgement? judgement)
    {
        var cause = judgement?.Doubt?.Kind.ToString() ?? judgement?.Problem?.Kind.ToString();
        return $"{judgement?.Verdict} {cause}".TrimEnd();
    }

    /// <param name="Rule">The arguments of <c>fault add</c>.</param>
    /// <param name="Trigger">What lets the fault fire.</param>
    /// <param name="OfCorrect">The verdicts on the correct framework.</param>
    /// <param name="Bug">The bug of the broken framework.</param>
    /// <param name="OfBroken">The verdicts on the broken framework.</param>
    private sealed record Row(
        string Rule, Trigger Trigger, string OfCorrect, Bug Bug, string OfBroken)
    {
        public string Fault => Rule.Split(' ')[0];
    }
}
