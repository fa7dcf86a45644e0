namespace MesosMock.Console.Commands;

/// <summary>The tabs that fit into a line as whole words. The later panes fold into one last tab.
/// </summary>
/// <param name="Shown">The panes with a tab of their own; the focused one is among them.</param>
/// <param name="Folded">The other panes.</param>
/// <param name="Gap">The space between two tabs.</param>
internal sealed record TabRow(IReadOnlyList<Pane> Shown, IReadOnlyList<Pane> Folded, string Gap)
{
    private const string WideGap = "  ";

    public string FoldedLabel => $"+{Counts.Of(Folded.Count, "pane")}";

    // The focused tab has two brackets.
    private int Width => Shown.Sum(pane => TextColumns.Of(LabelOf(pane)) + Gap.Length) + 2
        + (Folded is [] ? -Gap.Length : FoldedLabel.Length);

    public static TabRow Fit(PaneDeck deck, int width)
    {
        var tabs = deck.Tabs;
        var row = new TabRow(tabs, [], WideGap);
        if (row.Width > width)
        {
            row = row with { Gap = " " };
        }

        for (var count = tabs.Count - 1; row.Width > width && count >= 0; count--)
        {
            Pane[] shown = [.. tabs.Take(count).Union([deck.Focused])];
            row = new(shown, [.. tabs.Except(shown)], WideGap);
        }

        return row;
    }

    public static string KeyOf(Pane pane) => pane.FindOwnKey() ?? "·";

    private static string LabelOf(Pane pane) => $"{KeyOf(pane)} {pane.Title}";
}
