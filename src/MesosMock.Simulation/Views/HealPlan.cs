namespace MesosMock.Simulation.Views;

/// <summary>How the console's key and the web page's button undo all failures. The action
/// <c>heal</c> alone leaves permanent ratios, drains and the framework's process as they are.
/// </summary>
/// <param name="Ended">What the plan ends besides what <c>heal</c> ends.</param>
/// <param name="Left">The texts of the configuration's ratios that it leaves.</param>
internal sealed record HealPlan(IReadOnlyList<HealStep> Ended, IReadOnlyList<string> Left)
{
    /// <summary>The actions, in order. The heal comes last, since a ratio may cause a failure until
    /// it is ended.</summary>
    public IEnumerable<string> Lines =>
        Ended.Select(step => step.Line).Distinct().Append(HealAllAction.Name);

    /// <param name="changes">What is active.</param>
    /// <param name="endsConfigured">Whether the ratios of the configuration end, too.</param>
    public static HealPlan Of(IReadOnlyList<ActiveChange> changes, bool endsConfigured)
    {
        var ended =
            from change in changes
            let endsWhole = endsConfigured && change.ConfiguredText is not null
            let line = endsWhole ? change.EndLine : change.LineBesideHeal
            where line is not null
            select new HealStep(line, change.Text);

        // A changed ratio returns to its configured value, which its own text does not show.
        var configured = changes.Select(change => change.ConfiguredText).OfType<string>();
        return new([.. ended], endsConfigured ? [] : [.. configured.Distinct()]);
    }

    /// <summary>What is true of the plan after one of its actions was refused.</summary>
    public HealPlan Without(string line) =>
        this with { Ended = [.. Ended.Where(step => step.Line != line)] };
}

/// <summary>An action, and the label of the change that it ends.</summary>
internal sealed record HealStep(string Line, string Text);
