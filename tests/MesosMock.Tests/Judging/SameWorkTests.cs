namespace MesosMock.Tests.Judging;

/// <summary>When a baseline follows the tasks, and when only their number is compared.</summary>
public sealed class SameWorkTests
{
    [Theory]
    [InlineData("web.1", "fail web.1; launch web.2", false)]
    [InlineData("web@1 web@2", "disconnect", false)]
    [InlineData("web@1 web@2", "fail 1; launch web@3", true)]
    [InlineData("web@1 web@2 api@3", "fail 1; launch web@4", false)]
    [InlineData("web@1 web@2 w-3@3", "fail 3; launch w-4@4", false)]
    public void A_pass_says_if_only_the_number_of_tasks_was_compared(
        string tasks, string script, bool isByNumber)
    {
        var run = new ScriptedRun().Play($"launch {tasks}; wait 20", script, "wait 10");

        Assert.Equal("Pass", run.Outcome);
        Assert.Equal(isByNumber, run.Story.Judgement?.Unverified.Contains(JudgementText.SameWork));
    }

    [Theory]
    [InlineData("agents add; launch db.3; kill db.3", "Open WorkMissing")]
    [InlineData(
        "agents restart task:web.1 --down 5s; launch db.3; kill db.3", "Unclear HealthyTaskKilled")]
    [InlineData(
        "fault add kill.lost; kill web.1; launch db.3; heal; kill web.1", "Open VersionChanged")]
    public void A_further_task_joins_the_baseline_unless_it_may_be_a_replacement(
        string script, string expected)
    {
        var run = new ScriptedRun().Play("launch web.1 api.2", script, "wait 15");

        Assert.Equal(expected, run.Outcome);
    }
}
