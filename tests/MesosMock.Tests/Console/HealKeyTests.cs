namespace MesosMock.Tests.Console;

/// <summary><c>!</c> ends what users have switched on, and a second one the configuration's ratios.
/// </summary>
[Trait(Tier.Name, Tier.Verdicts)]
public sealed class HealKeyTests
{
    private readonly PlayedConsole _console = new(120, 35);

    private IReadOnlyList<ActiveChange> Changes => _console.Run.Cluster.View.ActiveChanges;

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public void One_press_ends_everything_that_actions_have_switched_on()
    {
        Act("ratio set task_lost=0.05 --every never", "ratio set task_failed=0.2 --every 1h");
        Act("ratio set agent_killed=0.01 starting=9s");
        Act("agents deactivate agent(S2)", "agents kill agent(S2)");

        _console.Press("!");

        Assert.Empty(Changes);
        Assert.Contains("including: S2 deactivated, losing 5% of jobs", _console.Screen);
        Assert.DoesNotContain(
            _console.Run.Stories, story => story.Kind != StoryKind.Disturbance && story.IsListed);
    }

    [Theory]
    [InlineData("time speed 1")]
    [InlineData("ratio set task_failed=0.5")]
    [InlineData("ratio set task_failed=0.5 --every 10s")]
    [InlineData("ratio set task_failed=0.5 for 1m")]
    public void The_second_press_ends_the_ratios_of_the_configuration(string before)
    {
        var (cluster, console) = WithConfiguredRatio();
        cluster.Act(before);
        console.Obey(cluster);

        console.Press("!").Obey(cluster);
        Assert.Contains("! again to end: failing 20% of jobs", console.Screen());
        Assert.Equal("failing 20% of jobs", Assert.Single(cluster.Cluster.View.ActiveChanges).Text);
        console.Press("!").Obey(cluster);

        Assert.Empty(cluster.Cluster.View.ActiveChanges);
        Assert.DoesNotContain("ratios stay", console.Screen());
    }

    [Fact]
    public void A_press_long_after_the_first_names_the_configured_ratios_again()
    {
        var (cluster, console) = WithConfiguredRatio();
        console.Press("!").Obey(cluster);
        console.Time.Advance(StatusMessages.Lifetime);

        console.Press("!").Obey(cluster);

        Assert.Contains("! again to end: failing 20% of jobs", console.Screen());
        Assert.Single(cluster.Cluster.View.ActiveChanges);
    }

    [Fact]
    public void A_second_press_need_not_wait_for_the_answer_of_a_remote_mock()
    {
        var (cluster, console) = WithConfiguredRatio();
        cluster.Act("agents drain agent(S0)");
        console.Obey(cluster);

        var answers = console.Press("!", "!").Obey(cluster);

        Assert.All(answers, answer => Assert.True(answer.Reply.IsSuccess, answer.Reply.Body));
        Assert.Empty(cluster.Cluster.View.ActiveChanges);
        Assert.DoesNotContain("again to end", console.Screen());
    }

    [Fact]
    public void A_third_quick_press_does_not_bring_a_configured_ratio_back()
    {
        var (cluster, console) = WithConfiguredRatio();
        cluster.Act("ratio set task_failed=0.5");
        console.Obey(cluster);

        console.Press("!", "!", "!").Obey(cluster);

        Assert.Empty(cluster.Cluster.View.ActiveChanges);
        Assert.DoesNotContain("again", console.Screen());
    }

    [Fact]
    public void After_another_action_the_key_names_the_configured_ratio_again()
    {
        var (cluster, console) = WithConfiguredRatio();

        Array.ForEach(["!", "c", "!"], key => console.Press(key).Obey(cluster));

        Assert.Equal("failing 20% of jobs", Assert.Single(cluster.Cluster.View.ActiveChanges).Text);
    }

    [Fact]
    public void A_ratio_that_the_user_has_lowered_is_not_raised_again()
    {
        var (cluster, console) = WithConfiguredRatio();
        cluster.Act("ratio set task_failed=0.1");
        console.Obey(cluster);

        console.Press("!").Obey(cluster);

        Assert.Equal("failing 10% of jobs", Assert.Single(cluster.Cluster.View.ActiveChanges).Text);
    }

    private static (TestCluster Cluster, HeadlessConsole Console) WithConfiguredRatio()
    {
        var options = TestCluster.Options();
        var cluster = new TestCluster(options with
        {
            TaskState = options.TaskState with { RatioTaskFailed = 0.2 },
        });
        var console = new HeadlessConsole(120, 35);
        console.Obey(cluster);
        return (cluster, console);
    }

    private void Act(params string[] lines)
    {
        Array.ForEach(lines, line => _console.Run.Act(line, 0));
        _console.Wait(0);
    }
}
