namespace MesosMock.Tests.Judging;

/// <summary>When the cluster may be to blame for a verdict, and what the user is told to do.
/// </summary>
public sealed class DoubtRuleTests
{
    [Theory]
    [InlineData(280, true)]
    [InlineData(310, false)]
    public void A_ratio_excuses_a_missing_service_for_five_minutes_after_its_last_hit(
        int seconds, bool isExcused)
    {
        var run = new ScriptedRun().Play("launch web.1; ratio set task_failed=1 --every 1h");
        run.Play($"launch web.2; wait {seconds}; fail web.2; wait 1");
        var obstacles = new Obstacles(run.Framework, run.Observers) { HasLaunched = true };
        var tasks = new TaskSurvey(run.Framework, run.Simulator, _ => true);

        var doubt = obstacles.Find(new(ProblemKind.WorkMissing, "a"), tasks, () => []);

        Assert.Equal(isExcused, doubt is { IsOfRatio: true });
    }

    [Fact]
    public void The_advice_for_a_lack_of_room_skips_an_agent_that_is_back_under_a_new_id()
    {
        var cluster = new TestCluster();
        var obstacles = new Obstacles(cluster.Subscribe().Record, cluster.Observers);
        cluster.Act("agents reconfigure agent:S0 --new-id --down 200s");
        cluster.Advance(190);
        Assert.Equal("agents heal agent(S0)", obstacles.FindLackOfOffers([])?.EndLine);

        cluster.Advance(20);
        cluster.Act("agents deactivate agent:S1");

        Assert.Equal("agents reactivate agent(S1)", obstacles.FindLackOfOffers([])?.EndLine);
    }

    [Theory]
    [InlineData("fail web.1", true)]
    [InlineData("frameworks disconnect all; forget-id", false)]
    public void A_lack_of_offers_may_explain_a_missing_task_but_not_a_lost_id(
        string failure, bool mayNeedOffer)
    {
        var run = new ScriptedRun("timeout = '20s'").Play("launch web.1; wait 20");

        run.Play(failure, "wait 40");

        Assert.Equal(mayNeedOffer, run.Story.Judgement?.Problem?.MayNeedOffer);
    }

    [Theory]
    [InlineData(false, "Unclear NotInjected final")]
    [InlineData(true, "Unclear unverified final")]
    public void A_failure_that_has_hit_nothing_hides_no_weakness(bool isWeak, string expected)
    {
        var weakness = isWeak ? new Problem(ProblemKind.JobRepeated, "a") : null;
        var history = new HealthHistory();
        history.Add(HistoryText.ReadPoll("0 healthy changed missed"));
        Problem[] differences = weakness is null ? [] : [weakness];
        history.Add(HistoryText.ReadPoll("5 healthy missed") with { Differences = differences });

        var decision = Recovery.Decide(history, HistoryText.QuestionOf("whole"));

        Assert.Equal(expected, HistoryText.Describe(decision));
    }
}
