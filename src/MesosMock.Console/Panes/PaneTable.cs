namespace MesosMock.Console.Panes;

/// <summary>All panes. To add one, add its class here; see
/// docs/contributing/WRITING_A_FAULT.md.</summary>
internal static class PaneTable
{
    public static IReadOnlyList<Pane> Create(ConsoleSources sources)
    {
        var ratios = new RatiosPane(sources);
        var timeline = new TimelinePane(sources);
        return
        [
            new BoardPane(sources, ratios),
            new FrameworksPane(sources),
            new AgentsPane(),
            new TasksPane(sources),
            new OffersPane(),
            ratios,
            new TrafficPane(sources),
            timeline,
            new LintPane(timeline),
            new OutputPane(),
        ];
    }
}
