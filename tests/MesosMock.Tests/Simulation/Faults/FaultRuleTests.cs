using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Tests.Simulation.Faults;

/// <summary>What all fault rules have in common, whatever their fault does.</summary>
public sealed class FaultRuleTests
{
    private static readonly FaultOptions Ghost = new()
    {
        Fault = "recon.unknown-task",
        Parameters = [new("ghosts", "1")],
    };

    [Fact]
    public void A_fault_rule_with_probability_zero_has_no_effect()
    {
        var (cluster, framework) = Start(Ghost with { Probability = 0 });

        Reconcile(framework, 20);
        cluster.Simulator.Faults.Rules[0].Fire();
        Reconcile(framework, 1);

        Assert.Empty(framework.Updates);
        Assert.Null(cluster.Simulator.Faults.Calls);
        Assert.Empty(cluster.Effects.OfType<Effect.Fault>());
    }

    [Fact]
    public void A_configured_rule_hits_a_task_whose_agent_a_new_master_still_awaits()
    {
        var story = new TaskStory([]);
        story.Launch().Advance(TaskStory.UntilRunning);
        story.Cluster.Act("master failover --gap 1s --agents-back 60s");
        story.Advance(10);
        Assert.Empty(story.Cluster.Simulator.Targets.Tasks(Selector.All));
        var loop = new FaultOptions { Fault = "task.crash-loop" };
        var options = LiveOptions.Of(story.Cluster.Simulator.Options);

        story.Cluster.Apply(new Command.Reconfigure(options with { Faults = [loop] }));

        var rules = story.Cluster.Simulator.Faults.Rules;
        Assert.Equal(1, rules.Single(rule => rule.IsConfigured).Fired);
    }

    [Fact]
    public void Healing_all_fault_rules_removes_the_call_and_event_hooks()
    {
        var (cluster, framework) = Start(Ghost);
        var faults = cluster.Simulator.Faults;
        Assert.NotNull(faults.Calls);

        Assert.Single(faults.HealAll());
        Reconcile(framework, 3);

        Assert.Empty(framework.Updates);
        Assert.Null(faults.Calls);
        Assert.Null(faults.Events);
        Assert.Empty(faults.HealAll());
    }

    [Fact]
    public void A_fault_rule_obeys_its_skip_count_and_its_maximum_of_firings()
    {
        var (cluster, framework) = Start(Ghost with { Skip = 2, Max = 3 });

        var fired = Reconcile(framework, 8);

        Assert.Equal([0, 0, 1, 1, 1, 0, 0, 0], fired);
        Assert.Equal(FaultState.Spent, cluster.Simulator.Faults.Rules[0].State);
        Assert.Equal(3, cluster.Cluster.Summary.FaultsFired);
        Assert.Equal(3, cluster.Simulator.Faults.Fired["recon.unknown-task"]);
    }

    [Fact]
    public void A_fault_rule_waits_for_its_cooldown_after_firing()
    {
        var (cluster, framework) = Start(Ghost with { Cooldown = TimeSpan.FromSeconds(5) });

        var first = Reconcile(framework, 2);
        cluster.Advance(5);
        var later = Reconcile(framework, 2);

        Assert.Equal([1, 0], first);
        Assert.Equal([1, 0], later);
    }

    [Fact]
    public void A_fault_rule_expires_when_its_duration_is_over()
    {
        var (cluster, framework) = Start(Ghost with { For = TimeSpan.FromSeconds(30) });
        cluster.Advance(29);
        var before = Reconcile(framework, 1);

        cluster.Advance(1);

        Assert.Equal([1], before);
        Assert.Equal([0], Reconcile(framework, 1));
        Assert.Equal(FaultState.Expired, cluster.Simulator.Faults.Rules[0].State);
        Assert.Contains(FaultMoment.Expired, Moments(cluster));
    }

    [Fact]
    public void A_one_shot_fault_rule_is_spent_after_firing_and_can_be_armed_again()
    {
        var cluster = new TestCluster(TestCluster.Options(agents: 2));
        var faults = cluster.Simulator.Faults;

        faults.Add(new() { Fault = "agent.restart", Target = "agent(S7)" });
        var (rule, _) = faults.Add(new() { Fault = "agent.restart", Target = "agent(S1)" });

        Assert.Equal(FaultState.Armed, faults.Rules[0].State);
        Assert.Equal((FaultState.Spent, 1), (rule!.State, rule.Fired));
        cluster.Advance(10);
        rule.Arm();
        Assert.Equal((FaultState.Spent, 1), (rule.State, rule.Fired));
        Assert.False(cluster.Simulator.AgentTable[1].IsReachable);
    }

    [Fact]
    public void A_fault_rule_does_not_fire_before_its_start_time()
    {
        var (cluster, framework) = Start(Ghost with { At = TimeSpan.FromSeconds(10) });
        cluster.Advance(9);
        var before = Reconcile(framework, 1);

        cluster.Advance(1);

        Assert.Equal([0], before);
        Assert.Equal([1, 1], Reconcile(framework, 2));
    }

    [Fact]
    public void A_periodic_fault_rule_fires_once_per_period()
    {
        var period = DurationDistribution.Constant(TimeSpan.FromSeconds(10));
        var (cluster, framework) = Start(Ghost with { Every = period });
        var before = Reconcile(framework, 2);

        cluster.Advance(10);
        var first = Reconcile(framework, 2);
        cluster.Advance(10);
        var second = Reconcile(framework, 2);

        Assert.Equal([0, 0], before);
        Assert.Equal([1, 0], first);
        Assert.Equal([1, 0], second);
    }

    [Fact]
    public void A_fault_rule_in_dry_run_mode_is_reported_but_does_not_fire()
    {
        var (cluster, framework) = Start(Ghost with { DryRun = true });

        Assert.Equal([0, 0], Reconcile(framework, 2));

        Assert.Equal(2, Moments(cluster).Count(moment => moment == FaultMoment.WouldFire));
        Assert.DoesNotContain(FaultMoment.Fired, Moments(cluster));
        Assert.Equal(0, cluster.Cluster.Summary.FaultsFired);
    }

    [Fact]
    public void An_unarmed_fault_rule_fires_only_when_fired_manually()
    {
        var (cluster, framework) = Start(Ghost with { IsArmed = false });
        var before = Reconcile(framework, 1);

        cluster.Simulator.Faults.Rules[0].Fire();

        Assert.Equal([0], before);
        Assert.Equal([1, 0], Reconcile(framework, 2));
    }

    [Fact]
    public void A_disarmed_fault_rule_fires_again_once_it_is_rearmed()
    {
        var (cluster, framework) = Start(Ghost);
        var rule = cluster.Simulator.Faults.Rules[0];

        rule.Disarm();
        var disarmed = Reconcile(framework, 1);
        rule.Arm();

        Assert.Equal([0], disarmed);
        Assert.Equal([1], Reconcile(framework, 1));
    }

    [Fact]
    public void A_fault_rule_hits_only_frameworks_that_match_its_target()
    {
        var (cluster, framework) = Start(Ghost with { Target = "framework(other)" });
        var other = cluster.Subscribe("other");

        Assert.Equal([0], Reconcile(framework, 1));
        Assert.Equal([1], Reconcile(other, 1));
    }

    [Fact]
    public void A_fault_limited_to_a_percentage_of_targets_always_hits_the_same_ones()
    {
        var (cluster, _) = Start(Ghost with { Mode = "50%" });
        var all = Enumerable.Range(0, 60).Select(number => cluster.Subscribe($"f{number}"))
            .ToArray();

        var first = all.Select(framework => Reconcile(framework, 1)[0]).ToArray();
        var second = all.Select(framework => Reconcile(framework, 1)[0]).ToArray();

        Assert.InRange(first.Sum(), 18, 42);
        Assert.Equal(first, second);
    }

    [Fact]
    public void A_fault_limited_to_a_number_of_targets_hits_no_more_than_that_many()
    {
        var (cluster, _) = Start(Ghost with { Mode = "2" });
        var all = Enumerable.Range(0, 5).Select(number => cluster.Subscribe($"f{number}"))
            .ToArray();

        Assert.Equal([1, 1, 0, 0, 0], all.Select(framework => Reconcile(framework, 1)[0]));
        Assert.Equal([1, 1, 0, 0, 0], all.Select(framework => Reconcile(framework, 1)[0]));
    }

    [Fact]
    public void The_order_of_calls_does_not_change_which_ones_a_random_fault_hits()
    {
        var rule = Ghost with { Probability = 0.5 };
        int[] Draws(string first, string second)
        {
            var cluster = new TestCluster(TestCluster.Options() with { Faults = [rule] });
            var one = cluster.Subscribe(first);
            var two = cluster.Subscribe(second);
            var ones = Reconcile(one, 30);
            var twos = Reconcile(two, 30);
            return first == "a" ? [.. ones, .. twos] : [.. twos, .. ones];
        }

        var draws = Draws("a", "b");

        Assert.Equal(draws, Draws("b", "a"));
        Assert.InRange(draws.Sum(), 18, 42);
    }

    [Fact]
    public void A_fault_rule_without_a_matching_target_fires_once_one_appears()
    {
        var cluster = new TestCluster(TestCluster.Options() with
        {
            Faults = [new() { Fault = "framework.removed", Max = 1 }],
        });
        cluster.Advance(100);

        var framework = cluster.Subscribe();
        cluster.Advance(1);

        Assert.True(framework.IsEnded);
    }

    [Fact]
    public void An_invalid_fault_is_refused_with_the_reason()
    {
        var book = new TestCluster().Simulator.Faults;

        var (rule, unknown) = book.Add(new() { Fault = "update.duplicat" });
        var (_, parameter) = book.Add(Ghost with { Parameters = [new("ghost", "1")] });
        var (_, value) = book.Add(Ghost with { Parameters = [new("ghosts", "many")] });
        var (_, target) = book.Add(Ghost with { Target = "agnt(S1)" });

        Assert.Null(rule);
        Assert.Contains("update.duplicate", unknown!.Known!);
        Assert.Equal("parameters.ghost", parameter!.Key);
        Assert.StartsWith("\"many\" is not a number", value!.Message);
        Assert.Equal("target", target!.Key);
        Assert.Empty(book.Rules);
    }

    private static IEnumerable<FaultMoment> Moments(TestCluster cluster) =>
        cluster.Effects.OfType<Effect.Fault>().Select(effect => effect.Moment);

    private static (TestCluster Cluster, TestFramework Framework) Start(FaultOptions fault)
    {
        var cluster = new TestCluster(TestCluster.Options() with { Faults = [fault] });
        return (cluster, cluster.Subscribe());
    }

    /// <summary>Reconciles several times, and returns how many ghost tasks, which the fault
    /// invents, each answer reports.</summary>
    private static int[] Reconcile(TestFramework framework, int times) =>
        [
            .. Enumerable.Range(0, times).Select(_ =>
            {
                var before = framework.Updates.Count();
                framework.Call(new Call { Type = CallType.Reconcile, Reconcile = new() });
                return framework.Updates.Count() - before;
            }),
        ];
}
