using System.Text.RegularExpressions;

namespace MesosMock.Tests.Console;

/// <summary>Tests that the console's screens can be understood without the manual.</summary>
[Trait(Tier.Name, Tier.Verdicts)]
public sealed class ReadableScreenTests
{
    [Fact]
    public void Console_tabs_are_whole_words_or_folded_at_every_terminal_width()
    {
        var app = new ConsoleApp(PaneTable.Create, TimeProvider.System);
        var header = new Header(app, _ => { });
        foreach (var pane in app.Deck.Panes)
        {
            app.Show(pane);
            for (var width = 40; width <= 200; width++)
            {
                var line = new TextLine { Room = width };
                header.WriteTabs(line);

                Assert.InRange(line.Span.Length, 1, width);
                Assert.Contains($"[{pane.Label}]", $"{line}");
                var folded = Regex.Match($"{line}", @"\+(\d) panes?$").Groups[1].Value;
                var shown = app.Deck.Tabs.Count(tab => $"{line}".Contains(tab.Label));
                Assert.Equal($"{app.Deck.Tabs.Count - shown}".TrimStart('0'), folded);
            }
        }
    }

    [SampledTheory(1)]
    [InlineData("4 d", "Name: {10}web-1.*State: {9}RUNNING.*Resources: {5}cpus.*Events:")]
    [InlineData("7 d", "Event: {9}UPDATE.*Tasks: {9}web-2.*Events:.*ACKNOWLEDGE")]
    [InlineData("4 f f 8 d", "Kind: {10}.*What: {10}.*Events:")]
    [Trait(Tier.Name, Tier.Fast)]
    public void The_describe_view_of_the_console_shows_aligned_fields_and_then_events(
        string keys, string pattern)
    {
        var console = new DrivenConsole();
        console.App.Context.Sources.Traffic = new FakeTraffic();
        console.Cluster.Advance(8);
        console.Refresh();

        Assert.Matches($"(?s){pattern}", console.Press(keys.Split(' ')).Screen());
    }

    [Fact]
    public void Task_rows_of_an_agent_card_keep_their_columns_as_the_tasks_age()
    {
        var day = DurationDistribution.Constant(TimeSpan.FromDays(1));
        var cluster = new TestCluster(TestCluster.Options(agents: 2) with
        {
            TaskRules = [new() { Match = "task(*)", RunFor = day }],
        });
        var framework = cluster.Subscribe("shop");
        framework.Acknowledges = true;
        var offer = framework.Offers.First();
        framework.Accept(offer, TestFramework.LaunchOf(
            TestFramework.TaskOf(offer, "web-1"),
            TestFramework.TaskOf(offer, "a-longer-name.17", "cpus:1;mem:512")));
        var console = new HeadlessConsole(100, 40);
        foreach (var seconds in new[] { 8, 10, 100, 1_000 })
        {
            cluster.Advance(seconds);
            console.App.Update(cluster.Cluster.View);

            var rows = Regex.Matches(console.Screen(), "(?m)^(.*) cpu( +\\d+) MB +up ");

            Assert.Equal(2, rows.Count);
            Assert.Single(rows.DistinctBy(row => (row.Groups[1].Length, row.Groups[2].Length)));
        }
    }

    [Theory]
    [InlineData("1")]
    [InlineData("4")]
    public void The_console_refuses_to_fail_a_task_that_the_new_master_does_not_know_yet(
        string pane)
    {
        var console = new PlayedConsole(120, 35).Press($"Down Up m f {pane}").Wait(1);

        Assert.Contains("does not know this task", console.Press("f").Screen);
    }

    [SampledTheory(2)]
    [InlineData("2", "flawed .* unknown to master +3 ")]
    [InlineData("3", "task  work-0.1 RUNNING, unknown to master")]
    [InlineData("4", "(?s)(unknown to master +flawed.*){3}")]
    [Trait(Tier.Name, Tier.Fast)]
    public void After_a_failover_console_lists_keep_rows_the_new_master_does_not_know_yet(
        string pane, string pattern)
    {
        var console = new PlayedConsole(120, 35).Press($"m f {pane}").Wait(1);

        Assert.Matches(pattern, console.Screen);
        Assert.DoesNotContain("unknown to master", console.Wait(30).Screen);
    }
}
