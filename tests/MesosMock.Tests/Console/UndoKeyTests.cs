namespace MesosMock.Tests.Console;

/// <summary><c>u</c> takes back the newest action that still acts, and only that one.</summary>
[Trait(Tier.Name, Tier.Verdicts)]
public sealed class UndoKeyTests
{
    private readonly PlayedConsole _console = new(140, 35);

    private string[] Active =>
        [.. _console.Run.Cluster.View.ActiveChanges.Select(change => change.Text)];

    private string? Message => _console.Terminal.App.Context.Status.Current?.Text;

    private string KeyBar => _console.Screen.TrimEnd().Split('\n')[^1];

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public void It_skips_a_failover_that_is_over()
    {
        _console.Press("R 3 0 Enter m f").Wait(10);

        Assert.Contains("u stop failing tasks", KeyBar);
        _console.Press("u");

        Assert.Equal("✓ tasks no longer fail (was 30%)", Message);
        Assert.Empty(Active);
        Assert.Contains("u undo", KeyBar);
    }

    [Fact]
    public void It_skips_a_restart_that_is_over_and_a_task_that_has_failed()
    {
        _console.Press("3 K y Down x r").Wait(10).Press("4 End f f");

        Assert.Contains("u bring S0 back", KeyBar);
        _console.Press("u");

        Assert.Equal("✓ S0 is back", Message);
    }

    [Fact]
    public void It_reaches_a_task_that_a_new_master_does_not_know()
    {
        _console.Press("4 x i");
        var unhealthy = _console.Run.Stories[0].Sequence;
        _console.Run.Act("agents partition agent({agent}) --return-after 1h", 5);
        _console.Run.Act("master failover", 20);
        Assert.Contains(Active, text => text.Contains("unhealthy"));

        _console.Run.Act($"undo {unhealthy}", 0);

        Assert.DoesNotContain(Active, text => text.Contains("unhealthy"));
    }

    [Fact]
    public void It_takes_back_one_of_two_calls_that_wait_for_a_master()
    {
        _console.Press("m f 3");
        _console.Run.Act("agents drain agent(S1)", 0);
        _console.Run.Act("agents deactivate agent(S1)", 0);

        _console.Wait(0).Press("u").Wait(10);

        Assert.Matches("^S1 drain", Assert.Single(Active));
        Assert.Contains("u end the drain of S1", KeyBar);
        _console.Press("u");
        Assert.Empty(Active);
    }

    [Fact]
    public void The_key_bar_promises_no_return_of_an_agent_with_an_earlier_outage() =>
        Assert.Contains("u undo the kill of S0", _console.Press("3 c K y").Screen);

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public void Two_quick_presses_take_back_two_actions()
    {
        _console.Press("3 c Down c");

        _console.Terminal.Press("u", "u");
        _console.Wait(0);

        Assert.Empty(Active);
    }

    [Fact]
    public void It_never_switches_a_failure_on_again()
    {
        _console.Press("3 c x i x a R 3 0 Enter R 0 Enter u");

        Assert.Empty(Active);
        _console.Press("u");
        Assert.EndsWith("nothing to undo", Message);
        Assert.Empty(Active);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public void It_says_why_nothing_is_undone_and_which_key_lists_the_rest()
    {
        _console.Run.Act("agents reconfigure agent(S2) --resources cpus:1", 6);

        _console.Wait(0).Press("4 f f u");

        Assert.Matches(
            "nothing to undo: \"fail task \\S+\" cannot be undone: the update was sent; "
                + "press F for what is still active",
            Message);
    }

    [Theory]
    [InlineData("agents black-hole agent(S1)", "agents partition agent(S1)", "black hole on S1")]
    [InlineData("agents partition agent(S1)", "agents kill agent(S1)", "S1 partitioned")]
    [InlineData("agents restart agent(S1)", "agents kill agent(S1)", "S1 restarting")]
    [InlineData("agents deactivate agent(S1)", "agents drain agent(S1)", "S1 deactivated")]
    [InlineData("agents maintenance agent(S1)", "agents kill agent(S1)", "maintenance for S1")]
    [InlineData("agents kill agent(S1)", "agents maintenance agent(S1)", "S1 killed")]
    [InlineData("frameworks throttle all", "frameworks no-offers all", "slow connection of flawed")]
    [InlineData("fault add agent.restart target=agent(S1)", "agents kill all", "S1 restarting")]
    public void An_undo_spares_an_earlier_failure_of_the_same_target(
        string earlier, string later, string left)
    {
        _console.Run.Act(earlier, 0);
        var before = Active;
        _console.Run.Act(later, 0);

        _console.Run.Act("undo", 0);

        Assert.Contains(left, Active);
        Assert.Equal(before, Active);
    }

    [Fact]
    public void A_partition_that_outlasts_a_kill_ends_at_its_own_time()
    {
        _console.Press("3 c").Wait(20).Press("K y").Wait(20).Press("u");
        Assert.Equal("✓ the kill of S0 is undone, but it is still partitioned", Message);

        _console.Wait(19);
        Assert.Equal(["S0 partitioned"], Active);
        _console.Wait(2);

        Assert.Empty(Active);
        Assert.All(_console.Run.Cluster.View.AllAgents, agent => Assert.True(agent.IsActive));
    }

    [Fact]
    public void An_agent_that_restarted_behind_a_partition_loses_tasks_without_a_checkpoint()
    {
        var cluster = new TestCluster(TestCluster.Options().KeepingTasksRunning());
        var framework = cluster.Subscribe("plain");
        framework.Acknowledges = true;
        cluster.Advance(1);
        var offer = framework.Offers.First();
        framework.Accept(offer, TestFramework.LaunchOf(TestFramework.TaskOf(offer, "web-1")));
        cluster.Advance(30);
        cluster.Act("agents partition all --detect 5m --return-after 10s");
        cluster.Act("agents kill all --detect 5m");

        cluster.Act("undo");
        Assert.Single(cluster.Cluster.View.Frameworks[0].Tasks);
        cluster.Advance(11);

        Assert.Empty(cluster.Cluster.View.Frameworks[0].Tasks);
    }

    [Fact]
    public void The_undo_of_an_action_that_is_over_leaves_a_later_failure_of_its_agent_alone()
    {
        var partition = _console.Run.Act("agents partition agent(S1)", 70).Sequence;
        _console.Run.Act("agents kill agent(S1)", 0);

        var reply = _console.Run.Cluster.Apply(new Command.Act($"undo {partition}"));

        Assert.EndsWith("is over already", reply.Body);
        Assert.Equal(["S1 killed"], Active);
    }

    [Fact]
    public void The_undo_of_several_agents_spares_one_that_has_failed_again()
    {
        var partition = _console.Run.Act("agents partition all --return-after never", 0).Sequence;
        _console.Run.Act("agents heal agent(S1)", 1);
        _console.Run.Act("agents kill agent(S1)", 0);

        _console.Run.Act($"undo {partition}", 0);

        Assert.Equal(["S1 killed"], Active);
    }

    [Fact]
    public void The_end_of_a_fault_leaves_a_later_outage_of_its_agent_alone()
    {
        _console.Run.Act("fault add agent.restart target=agent(S1) --for 1m", 30);
        _console.Run.Act("agents kill agent(S1)", 0);
        Assert.Equal(["S1 killed"], Active);

        _console.Run.Wait(40);

        Assert.Equal(["S1 killed"], Active);
    }

    [Fact]
    public void The_undo_of_a_preset_restores_only_what_still_has_its_values()
    {
        _console.Run.Act("ratio set task_lost=0.05", 0);
        _console.Run.Act("ratio set task_failed=0.3 --every 1h", 0);
        _console.Run.Act("ratio set task_gone=0.1 --every 1h", 0);
        _console.Run.Act("ratio set task_failed=0.2 task_lost=0.1 task_gone=0.2 --every 1h", 0);
        _console.Run.Act("ratio set task_gone=0", 0);

        _console.Wait(0).Press("u");

        Assert.Equal(["failing 30% of tasks every 1h", "losing 5% of tasks every 10s"], Active);
    }

    [Fact]
    public void It_resumes_offers_to_a_framework_that_the_new_master_does_not_know()
    {
        var run = _console.Run;
        var pause = run.Act("frameworks no-offers all", 0).Sequence;
        run.Act("master failover", 0);
        Assert.Contains("no offers to flawed", Active);

        run.Act($"undo {pause}", 20);

        Assert.Empty(Active);
    }

    [Theory]
    [InlineData("scheduler kill", SchedulerState.Killed, "u start the framework")]
    [InlineData("scheduler pause", SchedulerState.Paused, "u resume the framework")]
    [InlineData("scheduler kill", SchedulerState.Running, "u undo")]
    internal void An_action_on_the_process_acts_while_the_process_is_stopped(
        string line, SchedulerState state, string label)
    {
        var observers = _console.Run.Cluster.Observers;
        _console.Run.Act(line, 0);

        observers.Scheduler.Update(SchedulerConsoleTests.Running with { State = state });
        _console.Terminal.Obey(_console.Run.Cluster);

        Assert.Contains(label, KeyBar);
    }

    [Fact]
    public void The_key_bar_keeps_its_main_keys_where_the_longer_label_does_not_fit()
    {
        var console = new PlayedConsole(80, 24).Press("c");

        Assert.Matches("K kill agent .* u undo .* q quit", console.Screen);
    }

    [Theory]
    [InlineData("c", "undo partition")]
    [InlineData("K y", "undo kill")]
    [InlineData("R 3 0 Enter", "undo ratio")]
    [InlineData("m f", "end failover")]
    public void At_80_columns_the_key_bar_names_the_undo_beside_help_and_quit(
        string keys, string label) =>
        Assert.Contains($"u {label}  ? help  q quit", new PlayedConsole(80, 24).Press(keys).Screen);

    [Fact]
    public void The_same_fault_is_not_added_twice_by_a_key()
    {
        _console.Press("3 x b x b");

        Assert.EndsWith("active already: black hole on S0; press F to end that", Message);
        Assert.Equal(["black hole on S0"], Active);
    }

    [Fact]
    public void Healing_an_agent_names_what_ends_with_its_outage()
    {
        _console.Press("3 x b c K y x h");

        Assert.Equal("✓ S0 is back; ended, too: black hole on S0, partition of S0", Message);
    }

    [Fact]
    public void A_drain_that_waits_for_a_master_is_listed_and_ends_with_all_failures()
    {
        _console.Press("m f 3 x d");
        Assert.Contains("S0 draining", Active);

        _console.Press("!").Wait(10);

        Assert.Empty(Active);
    }

    [Fact]
    public void An_id_whose_host_is_back_under_a_new_one_is_no_active_fault()
    {
        _console.Run.Act("agents black-hole agent(S1)", 0);
        _console.Run.Act("offers withhold agent(S1)", 0);
        _console.Run.Act("agents partition agent(S1) --detect 1s --return-after never", 2);

        _console.Run.Act("agents new-id agent(S1)", 6);
        _console.Wait(0);

        Assert.Single(_console.Run.Cluster.View.UnreachableAgents);
        Assert.Empty(Active);
        Assert.Contains("framework  3 agents", _console.Screen.Split('\n')[0]);
        Assert.DoesNotContain("PARTITIONED", _console.Screen);
        _console.Press("3 Home Down x w");
        Assert.EndsWith("S1 has come back under a new id", Message);
    }

    [Theory]
    [InlineData("tasks drop task({task})", "tasks force task({task}) FAILED")]
    [InlineData("tasks drop task({task}) --next update", "tasks force task({task}) FAILED")]
    [InlineData("agents black-hole agent(S1)", "agents gone agent(S1)")]
    [InlineData("frameworks throttle framework(0000)", "frameworks remove all")]
    public void A_fault_that_can_do_nothing_more_is_not_listed(string fault, string next)
    {
        _console.Run.Act(fault, 0);
        Assert.Single(Active);

        _console.Run.Act(next, 30);

        Assert.Empty(Active);
    }
}
