namespace MesosMock.Tests.Console;

/// <summary>A failure stays in the list while it acts, and nothing of it is left after its end.
/// </summary>
[Trait(Tier.Name, Tier.Verdicts)]
public sealed class ActiveFailureTests
{
    private readonly PlayedConsole _console = new(140, 35);

    private string[] Active =>
        [.. _console.Run.Cluster.View.ActiveChanges.Select(change => change.Text)];

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public void An_undone_ratio_does_not_return_after_a_later_one()
    {
        _console.Press("R 5 0 Enter 6 Down Enter 1 0 Enter R 2 0 Enter u u u");
        Assert.Empty(Active);

        _console.Press("R 5 Tab 2 s Enter");
        Assert.Equal(["failing 5% of tasks (services: once)"], Active);

        _console.Wait(3);
        Assert.Empty(Active);
    }

    [Fact]
    public void A_ratio_for_a_time_returns_to_the_standing_one()
    {
        _console.Press("R 3 0 Enter R 6 0 Tab 3 s Enter").Wait(4);

        Assert.Equal(["failing 30% of tasks every 10s"], Active);
    }

    [Fact]
    public void A_short_ratio_returns_to_a_longer_one_for_the_rest_of_its_time()
    {
        Act("ratio set failed=0.3 for 1m", "ratio set failed=0.6 for 5s");

        Assert.Contains("failing 30% of tasks every 10s, 0:50 left", _console.Wait(10).Screen);
        _console.Wait(51);
        Assert.Empty(Active);
    }

    [Fact]
    public void A_ratio_that_is_undone_below_a_later_one_does_not_return()
    {
        var first = _console.Run.Act("ratio set failed=0.3", 0);
        Act("ratio set failed=0.6 for 5s", $"undo {first.Sequence}");
        Assert.Equal(["failing 60% of tasks (services: once)"], Active);

        _console.Wait(6);

        Assert.Empty(Active);
    }

    [Fact]
    public void The_key_for_all_failures_ends_a_ratio_that_is_off_for_a_time()
    {
        Act("ratio set agent_killed=0.01", "ratio set agent_killed=0 for 1m");

        _console.Press("!").Wait(61);

        Assert.Empty(Active);
    }

    [Fact]
    public void A_short_ratio_leaves_a_covered_one_with_the_same_value()
    {
        Act("ratio set failed=0.3 for 5m", "ratio set failed=0.6 for 9s");
        Act("ratio set failed=0.3 for 3s");

        _console.Wait(10);

        Assert.Equal(["failing 30% of tasks every 10s"], Active);
    }

    [Fact]
    public void An_edit_does_not_make_a_ratio_for_a_time_permanent()
    {
        Act("ratio set failed=0.3 for 1m");

        _console.Press("6 Right t Enter").Wait(61);

        Assert.Empty(Active);
    }

    [Fact]
    public void An_undo_is_refused_if_the_ratios_would_add_up_to_more_than_all()
    {
        Act("ratio set failed=0.8");
        var lowered = _console.Run.Act("ratio set failed=0.1", 0);
        Act("ratio set task_lost=0.5");

        var reply = _console.Run.Cluster.Apply(new Command.Act($"undo {lowered.Sequence}"));

        Assert.Contains("would add up to more than 100%", reply.Body);
    }

    [Fact]
    public void A_replacement_keeps_running_after_the_undo_of_its_crash_loop()
    {
        _console.Run.Act("tasks crash-loop task(work-0) after=30s", 50);
        Assert.Equal((3, 1), CountTasks());

        _console.Wait(0).Press("u").Wait(40);

        Assert.Equal((3, 1), CountTasks());

        (int Running, int Ended) CountTasks()
        {
            var framework = _console.Run.Cluster.View.Frameworks[0];
            return (framework.RunningTasks, framework.CompletedTasks.Count);
        }
    }

    [Fact]
    public void Each_kill_has_its_own_entry_and_the_top_line_joins_them()
    {
        Act("agents kill agent(S0)", "agents kill agent(S2)");
        Assert.Contains("S0, S2 killed", _console.Screen.Split('\n')[0]);

        _console.Press("F a");

        Assert.Equal(["S2 killed"], Active);
    }

    [Fact]
    public void The_entry_of_a_kill_leaves_the_earlier_partition()
    {
        Act("agents partition agent(S0)", "agents kill agent(S0)");

        _console.Press("F a");

        Assert.Equal(["S0 partitioned"], Active);
    }

    [Fact]
    public void A_failure_can_be_undone_however_many_actions_follow()
    {
        Act("agents kill agent(S0)");
        for (var i = 0; i < ActionHistory.EntriesMax; i++)
        {
            _console.Run.Cluster.Apply(new Command.Act("ratio set task_lost=0.01 --every never"));
            _console.Run.Cluster.Apply(new Command.Act("ratio set task_lost=0"));
        }

        _console.Wait(0).Press("u");

        Assert.Empty(Active);
        Assert.InRange(
            _console.Run.Cluster.Simulator.Actions.History.NewestFirst.Count(),
            ActionHistory.EntriesMax,
            ActionHistory.EntriesMax + 1);
    }

    private void Act(params string[] lines)
    {
        Array.ForEach(lines, line => _console.Run.Act(line, 0));
        _console.Wait(0);
    }
}
