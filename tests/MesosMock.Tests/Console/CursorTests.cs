using MesosMock.Tests.Grading;
using MesosMock.Tests.Stories;

namespace MesosMock.Tests.Console;

/// <summary>Where the console's cursor goes by itself, and which target it selects.</summary>
[Trait(Tier.Name, Tier.Verdicts)]
public sealed class CursorTests
{
    [SampledTheory(1)]
    [InlineData("Right f f", "work-1.4")]
    [InlineData("Right 4 f f", "work-1.4")]
    [InlineData("Right 4 K y", "work-1.4")]
    [InlineData("Right f f m f", "work-1.4")]
    [InlineData("Right 4 f f m f", "work-1.4")]
    [InlineData("Right m f", "work-1.2")]
    [InlineData("Right 4 m f", "work-1.2")]
    [Trait(Tier.Name, Tier.Fast)]
    public void The_console_cursor_follows_the_selected_task_or_its_replacement(
        string keys, string task)
    {
        var console = new PlayedConsole().Press(keys);

        for (var i = 0; i < 20; i++)
        {
            console.Wait(2);
        }

        Assert.Equal($"tasks force task({task}) DROPPED", console.Press("f d").Lines[^1]);
    }

    [Fact]
    public void The_cursor_stays_on_an_ended_task_that_the_user_selects()
    {
        var console = new PlayedConsole().Press("4 f f Down Up").Wait(8);

        Assert.Contains("work-0.4", console.Screen);
        Assert.Equal("work-0.1", console.Terminal.App.Pane.SelectedTask?.Id.Value);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public void A_scenario_export_keeps_the_attribute_selector_of_a_group_of_agents()
    {
        var cluster = new ClusterOptions { Agents = [new() { Count = 3, Attributes = "rack:r1" }] };
        var run = new HandRun(new(Bug.None), new MasterServerOptions { Cluster = cluster });

        run.Act("agents partition agent(rack=r1)", 1);

        Assert.Contains("do = \"agents partition agent(rack=r1)", run.Export());
    }

    [Fact]
    public async Task A_large_table_selects_the_requested_row_once_its_background_work_is_done()
    {
        var model = new TableModel<int>([], row => new TargetKey($"{row}"));
        model.Update([.. Enumerable.Range(0, TableModel<int>.RowsAtOnceMax + 1)]);

        model.SelectKey(new TargetKey("77"));
        await model.Work;
        model.Synchronize();

        Assert.Equal(77, model.Selected);
    }

    [Theory]
    [InlineData("rack:r1", "rack:r2", "c Enter", "agents partition agent(rack=r1)")]
    [InlineData("row:a", "row:b", "x k y", "agents kill agent(attr.row=a)")]
    [InlineData("", "rack:right", "Down c Enter", "agents partition agent(S0,S1,")]
    public void An_action_on_an_agent_group_in_the_console_uses_its_shared_attributes(
        string first, string second, string keys, string line)
    {
        AgentGroupOptions GroupOf(string text) => new() { Count = 100, Attributes = text };
        var options = new ClusterOptions { Agents = [GroupOf(first), GroupOf(second)] };
        var cluster = new ObservedCluster(options, Instant.Epoch);
        var console = new HeadlessConsole(80, 24);
        console.Obey(cluster);

        var answers = console.Press("Home").Press(keys.Split(' ')).Obey(cluster);

        Assert.StartsWith(line, ShortId.Shorten(Assert.Single(answers).Line));
        var hit = cluster.View.AllAgents.Count(agent => agent.Condition != AgentCondition.Well);
        Assert.Equal(100, hit);
    }
}
