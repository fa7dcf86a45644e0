namespace MesosMock.Console.Commands;

/// <summary>The first line of the screen. It sums up outages, faults and ratios; in a narrow
/// terminal, the other parts are dropped first.</summary>
internal static class StatusLine
{
    private const string ReadOnly = " RO ";

    public static bool Write(ConsoleApp app, TextLine line)
    {
        var room = line.Room - (app.Context.IsReadOnly ? ReadOnly.Length + 1 : 0);
        var parts = PartsOf(app.Context);
        int Width() => parts.Sum(part => part.Text.Text.Length + 2) - 1;
        while (Width() > room && parts.Max(part => part.Rank) is > 0 and var rank)
        {
            _ = parts.RemoveAll(part => part.Rank == rank);
        }

        var all = app.Context.View?.InForce.Count;
        while (Width() > room && parts.FindLastIndex(part => part.IsInForce) is >= 0 and var last)
        {
            parts.RemoveAt(last);
            _ = parts.RemoveAll(part => part.Rank < 0);
            parts.Add(new(
                -1, ToneText.Of(Tone.Failed, $"{all} in force: {app.KeyOf(GlobalKeys.InForce)}")));
        }

        foreach (var (place, part) in parts.Index())
        {
            _ = line.Add(Tone.Text, place == 0 ? " " : "  ").Add(part.Text);
        }

        _ = app.Context.IsReadOnly ? line.PadTo(room).Add(Tone.Danger, ReadOnly) : line;
        return true;
    }

    private static List<Part> PartsOf(ConsoleContext context)
    {
        var (url, problem) = (context.Sources.Url, context.Sources.Problem);
        List<Part> parts =
        [
            new(3, ToneText.Of(Tone.Title, "MesosMock")),
            url.Length == 0 ? new(1, ToneText.Of(Tone.Changing, "starting…"))
                : problem.Length > 0 ? new(0, ToneText.Of(Tone.Failed, problem))
                : new(2, ToneText.Of(Tone.Accent, url)),
        ];
        if (problem.Length > 0 || context.View is not { } view)
        {
            return parts;
        }

        var (agents, listed) = (view.Agents.Count, view.AllAgents.Count(AgentFacts.IsListed));
        var counts = $"{Counts.Of(view.Frameworks.Count, "framework")}  {agents:N0}"
            + (agents < listed ? $"/{listed:N0}" : "") + (listed == 1 ? " agent" : " agents");
        parts.AddRange(
        [
            new(4, new TextLine().Add(Tone.Dim, "up ").In(Tone.Text)
                .AddTime(view.Now - view.StartedAt).Finish()),
            new(0, MasterText.DescribeLeader(view)),
            .. InForceOf(view).Select(text => new Part(0, text) { IsInForce = true }),
            new(1, ToneText.Of(Tone.Dim, view.InForce.Count == 0
                ? ""
                : $"{context.KeyOf(GlobalKeys.InForce, context.Everywhere)} ends")),
            new(context.Checks.Playing is null ? 2 : 0, context.Checks.Summarize()),
            new(0, LintOf(view.Lint)),
            new(5, new TextLine().Add(Tone.Dim, "seed ").In(Tone.Text)
                .Add(context.Facts.Seed).Finish()),
            new(6, ToneText.Of(Tone.Dim, counts)),
        ]);
        _ = parts.RemoveAll(part => part.Text.Text.Length == 0);
        return parts;
    }

    /// <summary>The clock comes first, since it explains why nothing else moves.</summary>
    private static IEnumerable<ToneText> InForceOf(ClusterView view)
    {
        var faults = view.InForce.Count(item => item.Kind == InForceKind.Fault);
        return view.InForce.OrderBy(item => item.Kind != InForceKind.Clock)
            .Select(item => (item, Text: item.Kind == InForceKind.Fault && faults > 1
                ? $"{faults:N0} faults"
                : InForceText.LineOf(item, view.Now)))
            .DistinctBy(pair => pair.Text)
            .Select(pair => new TextLine().In(InForceText.ToneOf(pair.item), RowLook.Alarm)
                .Add($" {pair.Text} ").Finish());
    }

    private static ToneText LintOf(LintView lint)
    {
        var line = new TextLine();
        foreach (var (severity, count) in lint.From(Severity.Warning).CountBy(row => row.Severity))
        {
            _ = line.Add(FindingText.ToneOf(severity), line.Span.Length == 0 ? "lint " : " ")
                .Add(FindingText.SignOf(severity)).AddCount(count);
        }

        return line.Finish();
    }

    /// <param name="Rank">Parts with the highest rank are dropped first; up to 0, never.</param>
    /// <param name="Text">Its text.</param>
    private sealed record Part(int Rank, ToneText Text)
    {
        public bool IsInForce { get; init; }
    }
}
