namespace MesosMock.Tests.Judging;

/// <summary>What a task that came back in an earlier story means for the next one.</summary>
public sealed class EarlierReturnTests
{
    private const string Cut =
        "launch web.1 api.2; wait 12; agents partition task:web.1 --detect 1s; wait 2";

    private const string RestartApi = "kill api.2; wait 2; launch api.5";
    private const string Needless = "Fail HealthyTaskKilled";

    [Theory]
    [InlineData("disconnect; launch web.3; kill web.3", "Pass")]
    [InlineData("disconnect; launch api.3; kill api.3", "Fail HealthyTaskCopied")]
    [InlineData($"disconnect; {RestartApi}", Needless)]
    [InlineData($"agents add; launch web.3; kill web.1; disconnect; {RestartApi}", Needless)]
    [InlineData($"wait 120; {RestartApi}; wait 12; disconnect; kill api.5; launch api.6", "Pass")]
    public void It_excuses_only_its_own_copy(string script, string expected)
    {
        var run = new ScriptedRun().Play(Cut, "heal; wait 20", script, "wait 10");

        Assert.Equal(expected, run.Outcome);
    }

    [Theory]
    [InlineData("kill web.1", "Pass")]
    [InlineData("kill web.3", "Pass")]
    [InlineData("wait 20", "Fail WorkTwice")]
    [InlineData($"kill web.1; wait 1; {RestartApi}", Needless)]
    public void A_copy_that_was_kept_too_long_is_no_further_replica(string script, string expected)
    {
        var run = new ScriptedRun("timeout = '20s'").Play(Cut, "launch web.3; heal; wait 30");
        Assert.Equal("Fail WorkTwice", run.Outcome);

        run.Play("disconnect", script, "wait 10");

        Assert.Equal(expected, run.Outcome);
    }
}
