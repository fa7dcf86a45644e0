namespace MesosMock.Console.Commands;

/// <summary>Opens the pages that say why a task, an agent or a framework is as it is.</summary>
internal static class Explanations
{
    /// <param name="name">Its name in the journal.</param>
    /// <param name="findings">What the linter has found about it.</param>
    /// <param name="view">The cluster.</param>
    /// <param name="context">The console.</param>
    public static void Of(
        string name, IEnumerable<Finding> findings, ClusterView view, ConsoleContext context)
    {
        var explanation = JournalTrail.Explain(name, context.Sources.Journal);
        Open((explanation.Title, explanation.Text), findings, view, context);
    }

    /// <summary>Opens the Lint pane with a filter for findings of one framework.</summary>
    public static void ShowFindings(
        IReadOnlyList<Finding> findings, ClusterView view, ConsoleContext context) =>
        context.Goto($"lint /{FindingText.FilterOf(findings, view.Lint)}");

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
