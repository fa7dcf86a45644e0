namespace MesosMock.Console.Commands;

/// <summary>Opens the pages that say why a task, an agent or a framework is as it is.</summary>
internal static class Explanations
{
    public static void OfTask(TaskView task, ClusterView view, ConsoleContext context) => Open(
        TaskExplanation.Of(task, view, context.Sources.Journal),
        FindingText.About(task, view),
        view,
        context);

    public static void OfAgent(AgentView agent, ClusterView view, ConsoleContext context)
    {
        var id = agent.Id.Value;
        var title = $"agent {ShortId.Of(id)}";
        context.Open(new DescriptionPage(title, Descriptions.Of(agent, view), context)
        {
            Subject = id,
            Events = EventsOf(id, context),
        });
    }

    public static void OfFramework(
        FrameworkView framework, ClusterView view, ConsoleContext context)
    {
        var name = framework.Info.Name;
        Finding[] findings = [.. FindingText.About(framework, view)];
        var facts = Descriptions.Of(framework, view);
        context.Open(new DescriptionPage($"framework {name}", facts, context)
        {
            Subject = framework.Id.Value,
            Events = FindingText.ListOf(findings) + EventsOf(name, context),
            ShowFindings = findings is [] ? null : () => ShowFindings(findings, view, context),
        });
    }

    public static void OfOffer(OfferRow row, ClusterView view, ConsoleContext context)
    {
        var title = $"offer {ShortId.Of(row.Offer.Id.Value)}";
        context.Open(new DescriptionPage(title, Descriptions.Of(row, view), context)
        {
            Subject = row.Offer.AgentId.Value,
        });
    }

    /// <summary>Opens the Lint pane with a filter for findings of one framework.</summary>
    public static void ShowFindings(
        IReadOnlyList<Finding> findings, ClusterView view, ConsoleContext context) =>
        context.Goto($"lint /{FindingText.FilterOf(findings, view.Lint)}");

    private static string EventsOf(string name, ConsoleContext context) =>
        $"Cause:\n{JournalTrail.Explain(name, context.Sources.Journal).Text}";

    private static void Open(
        (string Title, string Text) page,
        IEnumerable<Finding> found,
        ClusterView view,
        ConsoleContext context)
    {
        Finding[] findings = [.. found];
        context.Open(new TextPage(page.Title, FindingText.ListOf(findings) + page.Text)
        {
            ShowFindings = findings.Length > 0 ? OpenLintPane : null,
        });

        void OpenLintPane() => ShowFindings(findings, view, context);
    }
}
