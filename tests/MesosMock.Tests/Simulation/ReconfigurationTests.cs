using MesosMock.Protocol.V1;

namespace MesosMock.Tests.Simulation;

/// <summary>Tests A configuration that changes while the cluster runs.</summary>
public sealed class ReconfigurationTests
{
    private readonly TestCluster _cluster = new();

    [Fact]
    public void A_config_reload_applies_changed_settings_and_keeps_other_manual_ones()
    {
        _cluster.Act("ratio set failed=0.5 lost=0.25");

        ReconfigureTasks(tasks => tasks with { RatioTaskLost = 0.125 });

        Assert.Equal(
            (0.5, 0.125),
            (_cluster.Simulator.Ratios.RatioTaskFailed, _cluster.Simulator.Ratios.RatioTaskLost));
    }

    [Fact]
    public void A_config_reload_resets_manual_failure_ratios_that_conflict_with_the_file()
    {
        _cluster.Act("ratio set failed=0.75");

        ReconfigureTasks(tasks => tasks with { RatioTaskLost = 0.5 });

        Assert.Equal(
            (0, 0.5), (_cluster.Simulator.Ratios.RatioTaskFailed,
            _cluster.Simulator.Ratios.RatioTaskLost));
    }

    [Fact]
    public void Reloading_a_saved_failure_ratio_does_not_end_a_temporary_override()
    {
        _cluster.Act("ratio set failed=0.25");
        _cluster.Act("ratio set failed=0.75 for 60s");

        ReconfigureTasks(tasks => tasks with { RatioTaskFailed = 0.25 });
        var during = _cluster.Simulator.Ratios.RatioTaskFailed;
        _cluster.Advance(seconds: 61);

        Assert.Equal((0.75, 0.25), (during, _cluster.Simulator.Ratios.RatioTaskFailed));
    }

    [Fact]
    public void Resetting_the_failure_ratios_restores_those_of_the_reloaded_configuration()
    {
        ReconfigureTasks(tasks => tasks with { RatioTaskFailed = 0.25 });
        _cluster.Act("ratio set failed=0.5");

        _cluster.Act("ratio reset");

        Assert.Equal(0.25, _cluster.Simulator.Ratios.RatioTaskFailed);
    }

    [Fact]
    public void A_task_delay_changed_by_a_config_reload_applies_to_the_next_state_change()
    {
        var framework = _cluster.Subscribe();
        framework.Acknowledges = true;
        ReconfigureTasks(tasks => tasks with
        {
            DelayTaskStarting = DurationDistribution.Constant(TimeSpan.FromSeconds(100)),
        });
        _cluster.Advance(seconds: 1);

        framework.Launch(framework.Offers.First(), "t");
        _cluster.Advance(seconds: 99);
        var before = framework.Updates.Count();
        _cluster.Advance(seconds: 2);

        Assert.Equal((0, 1), (before, framework.Updates.Count()));
    }

    [Fact]
    public void Agent_failure_ratios_added_by_a_config_reload_take_effect()
    {
        Reconfigure(options => options with
        {
            Agent = new() { RatioAgentGone = 1, Interval = TimeSpan.FromSeconds(10) },
        });

        _cluster.Advance(seconds: 11);

        Assert.False(_cluster.Simulator.AgentTable[0].IsRegistered);
    }

    [Fact]
    public void A_resource_loss_ratio_added_by_a_reload_takes_effect()
    {
        var cluster = new TestCluster(TestCluster.Options(capacity: CapacityMode.Finite));
        var options = LiveOptions.Of(cluster.Simulator.Options) with
        {
            Resources = new() { RatioLost = 0.5, Interval = TimeSpan.FromSeconds(10) },
        };

        cluster.Apply(new Command.Reconfigure(options));
        cluster.Advance(seconds: 11);

        Assert.Contains(
            cluster.Effects.OfType<Effect.Note>(),
            note => note.Text.Contains(" lost ", StringComparison.Ordinal));
    }

    [Fact]
    public void A_reload_adds_and_removes_fault_rules_and_keeps_unchanged_ones()
    {
        var stays = new FaultOptions
        {
            Fault = "update.duplicate",
            Parameters = [new("copies", "3")],
        };
        Reconfigure(options => options with
        {
            Faults = [stays, new() { Fault = "kill.lost" }],
        });

        Reconfigure(options => options with
        {
            Faults =
            [
                new() { Fault = "kill.slow" },
                stays with { Parameters = [new("copies", "3")] },
            ],
        });

        Assert.Equal(
            [
                ("update.duplicate", FaultState.Armed),
                ("kill.lost", FaultState.Healed),
                ("kill.slow", FaultState.Armed),
            ],
            _cluster.Simulator.Faults.Rules.Select(rule => (rule.Definition.Id, rule.State)));
    }

    [Fact]
    public void A_config_reload_does_not_rearm_an_unchanged_fault_that_was_healed_by_hand()
    {
        FaultOptions[] faults = [new() { Fault = "update.duplicate" }];
        Reconfigure(options => options with { Faults = faults });
        _cluster.Act("heal");

        Reconfigure(options => options with
        {
            Faults = faults,
            TaskState = options.TaskState with { RatioTaskFailed = 0.25 },
        });

        Assert.Equal(FaultState.Healed, Assert.Single(_cluster.Simulator.Faults.Rules).State);
    }

    [Fact]
    public void Reloaded_task_rules_apply_to_tasks_launched_afterwards()
    {
        var framework = _cluster.Subscribe();
        framework.Acknowledges = true;
        _cluster.Advance(seconds: 1);
        Reconfigure(options => options with
        {
            TaskRules = [new() { Match = "task(t)", End = [new("FAILED", 1.0)] }],
        });

        framework.Launch(framework.Offers.First(), "t");
        _cluster.Advance(seconds: 30);

        Assert.Equal(TaskState.Failed, framework.Updates.Last().State);
    }

    private void ReconfigureTasks(Func<TaskStateOptions, TaskStateOptions> change) =>
        Reconfigure(options => options with { TaskState = change(options.TaskState) });

    private void Reconfigure(Func<LiveOptions, LiveOptions> change) => _cluster.Apply(
        new Command.Reconfigure(change(LiveOptions.Of(_cluster.Simulator.Options))));
}
