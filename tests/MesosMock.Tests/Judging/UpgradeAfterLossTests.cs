namespace MesosMock.Tests.Judging;

/// <summary>Rolling upgrades of an app that has lost tasks long before.</summary>
public sealed class UpgradeAfterLossTests
{
    private const string Outage = "agents partition all --detect 1s --return-after 6s";

    [Theory]
    [InlineData("v1", "Pass")]
    [InlineData("v2", "Unclear VersionChanged")]
    public void Tasks_that_have_come_back_from_an_outage_still_show_their_version(
        string version, string expected)
    {
        var run = new ScriptedRun().Play("launch web.1 web.2; wait 20", Outage, "wait 40");

        run.Play($"fail web.1; launch web.3={version}; wait 45");

        Assert.Equal(expected, run.Outcome);
    }
}
