namespace MesosMock.Console.Panes;

/// <summary>All panes. To add one, add its class here; see docs/CONSOLE.md.</summary>
internal static class PaneTable
{
    public static IReadOnlyList<Pane> Create(ConsoleSources sources)
    {
        var timeline = new TimelinePane(sources);
        return
        [
            new OverviewPane(sources),
            new FrameworksPane(sources),
            new AgentsPane(sources),
            new TasksPane(sources),
            new OffersPane(sources),
            new RatiosPane(sources),
            new TrafficPane(sources),
            timeline,
            new LintPane(sources, timeline),
        ];
    }
}
