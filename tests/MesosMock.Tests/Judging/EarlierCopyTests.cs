namespace MesosMock.Tests.Judging;

/// <summary>What a task that an earlier story has found running twice means for the next one.
/// </summary>
public sealed class EarlierCopyTests
{
    private const string Single = "launch web.1 api.2";
    private const string Named = "launch web-1.1 web-2.2 api.3";

    [Theory]
    [InlineData(Single, "web.3", "disconnect; kill web.1", "Pass")]
    [InlineData(Single, "web.3", "disconnect; kill web.3", "Pass")]
    [InlineData(Single, "web.3", "kill web.1; wait 1; disconnect", "Pass")]
    [InlineData(Single, "web.3 web.4", "disconnect; kill web.1 web.3", "Pass")]
    [InlineData(Single, "web.3", "fail web.3", "Pass")]
    [InlineData(Single, "web.3", "disconnect", "Fail WorkTwice")]
    [InlineData(Single, "web.3 web.4", "disconnect; kill web.1", "Fail WorkTwice")]
    [InlineData(Single, "web.3", "disconnect; kill web.1 web.3", "Unclear FewerAfterKills")]
    [InlineData(Named, "web-1.4", "disconnect; kill web-1.1", "Pass")]
    [InlineData(Named, "web-1.4", "disconnect; kill web-1.4", "Pass")]
    [InlineData(Named, "web-1.4", "disconnect", "Fail WorkTwice")]
    [InlineData(Named, "web-1.4", "disconnect; kill web-2.2; wait 1; launch web-2.5",
        "Fail HealthyTaskKilled")]
    [InlineData(Named, "web-1.4", "kill web-1.1; wait 1; disconnect; launch web-1.5",
        "Fail HealthyTaskCopied")]
    public void The_copy_is_no_further_replica(
        string start, string copies, string script, string expected)
    {
        var run = new ScriptedRun("timeout = '20s'")
            .Play(start, "wait 30; disconnect", $"launch {copies}; wait 40");
        Assert.Equal(Verdict.Fail, run.Story.Verdict);

        run.Play(script, "wait 40");

        Assert.Equal(expected, run.Outcome);
    }

    [Fact]
    public void The_copy_is_a_replica_once_the_user_has_said_so()
    {
        var run = new ScriptedRun("timeout = '20s'")
            .Play(Single, "wait 30; disconnect; launch web.3; wait 40");

        run.Play("expect set apps.web.replicas=2; disconnect; wait 40");

        Assert.Equal("Pass", run.Outcome);
    }
}
