namespace MesosMock.Tests.Judging;

/// <summary>Rolling upgrades of an app that has lost tasks long before.</summary>
public sealed class UpgradeAfterLossTests
{
    private const string Outage = "agents partition all --detect 1s --return-after 6s";

    [Theory]
    [InlineData("fail web.3", 3)]
    [InlineData("kill web.3", 2)]
    public void An_upgrade_must_replace_a_task_that_has_failed_long_before(string end, int old)
    {
        var run = new ScriptedRun().Play(
            $"launch web.1 web.2 web.3; wait 20; {end}; wait 20; launch web.4=v2");
        var tasks = run.Framework.ListedTasks.OrderBy(task => task.LaunchedAt);

        var upgrade = Upgrade.Find([.. tasks], _ => true, Steadiness.LearningTime);

        Assert.Equal(old, upgrade?.Old.Count);
    }

    [Theory]
    [InlineData("v1", false)]
    [InlineData("v2", true)]
    public void Tasks_that_have_come_back_from_an_outage_can_still_be_upgraded(
        string version, bool isUpgrade)
    {
        var run = new ScriptedRun().Play("launch web.1 web.2; wait 20", Outage, "wait 40");
        var upgrades = new Upgrades(new(run.Framework, run.Simulator), run.Simulator);

        run.Play($"wait 1; launch web.3={version}");
        upgrades.Update(new(run.Framework, run.Simulator, _ => true));

        Assert.Equal(isUpgrade, upgrades.Unfinished is not null);
    }
}
