using System.Text;
using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Tests.Console;

/// <summary>Compares every console pane with its golden file, on a cluster with a framework, a
/// fault and some traffic.</summary>
public sealed class PaneGoldenTests
{
    [Theory]
    [InlineData("color-80x24", 80, 24)]
    [InlineData("color-120x35", 120, 35)]
    [InlineData("mono-80x24", 80, 24)]
    public void Every_pane_matches_its_golden_file(string name, int width, int height)
    {
        var isColored = name.StartsWith("color", StringComparison.Ordinal);
        using var console = new HeadlessConsole(
            width, height, theme: isColored ? new ThemeFiles().Find("terminal").Theme : null);
        Verify(name, console, isColored);
    }

    [Fact]
    public void The_timeline_shows_the_cause_of_an_entry_and_e_explains_an_agent()
    {
        using var console = new HeadlessConsole(120, 35);
        using var journal = new JournalStore(1_000, null, new FakeTimeProvider());
        var cluster = ClusterWith(journal);
        console.App.Context.Sources.Journal = journal;
        console.App.Update(cluster.View);

        Assert.Matches("action +✓ agent S0 partitioned", console.Press("8").Screen());
        var cause = console.Press("a", "/").Type("!action cause:1").Press("Enter", "End").Screen();
        Assert.Contains("because", cause);
        var why = console.Press("3", "e").Screen();

        Assert.Contains("Attributes:", why);
        Assert.Contains("agents partition", why);
    }

    /// <summary>Compares all panes with their golden files.</summary>
    internal static void Verify(string name, HeadlessConsole console, bool isColored)
    {
        using var journal = new JournalStore(1_000, null, new FakeTimeProvider());
        var cluster = ClusterWith(journal);
        console.App.Context.Sources.Traffic = new FakeTraffic();
        console.App.Context.Sources.Journal = journal;
        console.App.Update(cluster.View);
        var text = new StringBuilder();
        foreach (var pane in console.App.Deck.Panes)
        {
            console.Press($"{pane.Number}");
            text.Append(isColored ? console.StyledScreen() : console.Screen());
        }

        Golden.Verify($"Console/{name}.txt", text.ToString());
    }

    private static ObservedCluster ClusterWith(JournalStore journal)
    {
        var options = new ClusterOptions { Seed = 1 };
        var cluster = new ObservedCluster(options, Instant.Epoch, journal);
        cluster.Apply(new Command.Subscribe("stream-1", new Call
        {
            Type = CallType.Subscribe,
            Subscribe = new()
            {
                FrameworkInfo = new FrameworkInfo { User = "root", Name = "marathon" },
            },
        }));
        var agent = cluster.View.AllAgents.Take(1).Single().Id.Value;
        cluster.Apply(new Command.Act($"agents partition agent({agent})"));
        return cluster;
    }
}
