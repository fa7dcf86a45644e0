namespace MesosMock.Console.Commands;

/// <summary>Opens the pages that describe an agent, a framework or an offer.</summary>
internal static class Explanations
{
    public static void OfAgent(AgentView agent, ObservedView view, ConsoleContext context)
    {
        var id = agent.Id.Value;
        var page = CreatePage($"agent {ShortId.Of(id)}", Descriptions.Of(agent, view));
        page.AddOfferReasons(id, context);
        AddEvents(page, id, context);
        context.Open(page);
    }

    public static void OfFramework(
        FrameworkView framework, ObservedView view, ConsoleContext context)
    {
        var name = framework.Info.Name;
        var page = CreatePage($"framework {name}", Descriptions.Of(framework, view));
        page.AddOfferReasons(framework.Id.Value, context);
        AddFindings(page, [.. FindingText.About(framework, view)], view, context);
        AddEvents(page, name, context);
        context.Open(page);
    }

    public static void OfOffer(OfferRow row, ObservedView view, ConsoleContext context)
    {
        var title = $"offer {ShortNames.Of(row.Offer.Id.Value)}";
        var page = CreatePage(title, Descriptions.Of(row, view));
        page.AddOfferReasons(row.Offer.AgentId.Value, context);
        context.Open(page);
    }

    public static void AddFindings(
        DescriptionPage page, Finding[] findings, ObservedView view, ConsoleContext context)
    {
        if (findings.Length > 0)
        {
            var text = FindingText.ListOf(findings, context.Hints.Lint);
            page.AddSection("Findings", text.Split('\n'));
            page.ShowFindings = () => ShowFindings(findings, view, context);
        }
    }

    /// <summary>Opens the Lint pane with a search text for the findings of one framework.</summary>
    public static void ShowFindings(
        IReadOnlyList<Finding> findings, ObservedView view, ConsoleContext context) =>
        context.Goto($"lint /{FindingText.FilterOf(findings, view.Lint)}");

    /// <summary>Creates a description that shows empty fields, too: a missing role, capability or
    /// attribute may be why nothing launches.</summary>
    private static DescriptionPage CreatePage(string title, (string Name, string Value)[] facts)
    {
        var page = new DescriptionPage(title);
        foreach (var (name, value) in facts)
        {
            page.AddFact(name, value is "" ? "none" : value);
        }

        return page;
    }

    private static void AddEvents(DescriptionPage page, string name, ConsoleContext context)
    {
        var explanation = JournalTrail.Explain(name, context.Sources.Journal);
        if (explanation.Events.Count > 0)
        {
            page.AddSection("Last change", explanation.Causes);
            page.AddSection("Events", explanation.Events.Select(JournalTrail.LineOf));
        }
    }
}
