namespace MesosMock.Tests.Console;

/// <summary>The first <c>!</c> heals and names what stays; the second ends that, too.</summary>
[Trait(Tier.Name, Tier.Verdicts)]
public sealed class HealKeyTests
{
    private readonly PlayedConsole _console = new(120, 35);

    private IReadOnlyList<ActiveChange> Changes => _console.Run.Cluster.View.ActiveChanges;

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public void The_second_press_ends_what_the_first_has_named()
    {
        Act("ratio set task_lost=0.05", "ratio set task_failed=0.2 --every 1h");
        Act("agents deactivate agent(S2)", "agents kill agent(S2)");

        _console.Press("!");
        Assert.Equal(["heal"], _console.Lines);
        Assert.Contains("! again to end: S2 deactivated, losing 5% of jobs", _console.Screen);

        _console.Press("!");
        Assert.Empty(Changes);
        Assert.Contains("and ended: S2 deactivated, losing 5% of jobs", _console.Screen);
        Assert.DoesNotContain(_console.Run.Stories, story => story.IsRepair && story.IsListed);
    }

    [Fact]
    public void The_second_press_ends_the_ratios_of_the_configuration()
    {
        var options = TestCluster.Options();
        var cluster = new TestCluster(options with
        {
            TaskState = options.TaskState with { RatioTaskFailed = 0.2 },
        });
        using var console = new HeadlessConsole(120, 35);
        console.Obey(cluster.Apply, cluster.Cluster);

        console.Press("!").Obey(cluster.Apply, cluster.Cluster);
        Assert.Contains("! again to end: failing 20% of jobs", console.Screen());
        console.Press("!").Obey(cluster.Apply, cluster.Cluster);

        Assert.Empty(cluster.Cluster.View.ActiveChanges);
        Assert.DoesNotContain("ratios stay", console.Screen());
    }

    [Fact]
    public void A_second_press_need_not_wait_for_the_answer_of_a_remote_mock()
    {
        Act("agents drain agent(S2)", "agents partition agent(S2)", "ratio set starting=9s");

        _console.Terminal.Press("!", "!");
        _console.Wait(0);

        Assert.Empty(Changes);
        Assert.DoesNotContain("again to end", _console.Screen);
    }

    [Fact]
    public void After_another_action_the_key_only_heals_again()
    {
        Act("ratio set task_lost=0.05");

        _console.Press("! c !");

        Assert.Equal("losing 5% of jobs", Assert.Single(Changes).Text);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public void A_ratio_that_came_after_a_complete_heal_outlasts_the_next_press()
    {
        _console.Press("!");
        Act("ratio set task_lost=0.05");

        _console.Press("!");

        Assert.Single(Changes);
    }

    [Fact]
    public void The_hint_goes_when_somebody_else_has_ended_the_rest()
    {
        Act("ratio set task_lost=0.05");
        Assert.Contains("again to end", _console.Press("!").Screen);

        Act("ratio reset");

        Assert.DoesNotContain("again to end", _console.Screen);
    }

    private void Act(params string[] lines)
    {
        Array.ForEach(lines, line => _console.Run.Act(line, 0));
        _console.Wait(0);
    }
}
