namespace MesosMock.Console.Panes;

/// <summary>Lists the frameworks' mistakes, the worst first.</summary>
internal sealed class LintPane(TimelinePane timeline)
    : TablePane<Finding>('9', "Lint", targets: null)
{
    private Func<string, IReadOnlyList<string>> _wrap = text => [text];
    private bool _hasFinding;
    private int _width;
    private (Finding? Finding, int Width) _detailMadeFor;
    private (Tone Tone, string Text)[] _detail = [];

    // The number of findings of each rule and framework.
    private Dictionary<(string Rule, string Framework), int> _countByKind = [];

    private (LintView? Lint, IReadOnlyList<Finding> Rows) _folded = (null, []);

    public override int DetailRows => 9;

    protected override IReadOnlyList<TableColumn<Finding>> Columns => field ??=
    [
        new("SEVERITY", 9, WriteSeverity) { Compare = (x, y) => RankOf(y) - RankOf(x) },
        new("RULE", 23, (row, line) => line.Add(row.Rule)) { WidthMin = 14 },
        new("FRAMEWORK", 12, (row, line) => line.Add(row.Framework)) { Priority = 1 },
        new("SUBJECT", 16, WriteSubject) { Priority = 1, HasShortNames = true },
        NumberColumn("COUNT", 6, row => row.Count, priority: 2),
        new("LAST", 8, (row, line) =>
            line.In(Tone.Dim).Add(JournalTrail.TimeOf(row.Last), "HH:mm:ss"))
        {
            Priority = 3,
            Compare = (left, right) => left.Last.CompareTo(right.Last),
        },
        new("MESSAGE", 20, (row, line) => line.Add(ShortNames.OfAgents(row.Message)))
        {
            HasShortNames = true,
            IsWide = true,
            Priority = 4,
        },
    ];

    public override bool IsListed => _hasFinding;

    protected override Placeholder EmptyText => View?.Lint switch
    {
        null => new(NoDataText),
        { IsEnabled: false } => new("the linter is off", "set [lint] enabled = true to turn it on"),
        _ => new("nothing found", "the framework's protocol mistakes appear here"),
    };

    protected override string RowNoun => "finding";

    private bool HasFilter => !string.IsNullOrEmpty(Filter);

    public override void Watch(ObservedView view) => _hasFinding = view.Lint.Findings.Count > 0;

    public override void WriteNote(TextLine line)
    {
        var count = View?.Lint.Dropped ?? 0;
        var dropped = count > 0 ? $" · {count:N0} not kept" : "";

        // The text in the pane's frame must leave room for the note about dropped findings.
        line.Room -= dropped.Length;
        base.WriteNote(line);
        line.Room += dropped.Length;
        line.Add(dropped);
    }

    public override void FitDetail(int width, Func<string, int, IReadOnlyList<string>> wrap)
    {
        if (_width != width)
        {
            _width = width;
            _wrap = text => wrap(text, width);
        }
    }

    public override void UseFilter(string filter)
    {
        base.UseFilter(filter);
        if (View is { } view)
        {
            Show(RowsOf(view));
            ReleaseRow();
        }
    }

    /// <summary>One row for each lint rule and framework; with a search text, all
    /// findings.</summary>
    protected override IReadOnlyList<Finding> RowsOf(ObservedView view)
    {
        var findings = view.Lint.Findings;
        if (!ReferenceEquals(_folded.Lint, view.Lint))
        {
            _countByKind = findings.CountBy(KindOf).ToDictionary();
            _folded = (view.Lint, [.. findings.DistinctBy(KindOf)]);
        }

        return HasFilter ? findings : _folded.Rows;
    }

    protected override string IdOf(Finding row) => $"{row.Number}";

    protected override void WriteTitle(Finding row, TextLine line) =>
        line.Add(FindingText.TitleOf(row));

    protected override bool WriteDetail(Finding row, int index, TextLine line)
    {
        var wanted = (row, _width);
        if (_detailMadeFor != wanted)
        {
            _detailMadeFor = wanted;
            _detail = [.. FindingText.LinesOf(row).SelectMany(Wrap)];
        }

        if (index < _detail.Length)
        {
            line.Add(_detail[index].Tone, _detail[index].Text);
        }

        return index < _detail.Length;
    }

    protected override IEnumerable<KeyBinding> CreateOwnBindings() =>
    [
        new("open", "Enter", "shows message, remedy, source and evidence", OnRow(Describe)),
        new("all", "a", "lists all findings of this rule",
            OnRow((row, _) => UseFilter($"rule:={row.Rule}"))),
        KeyBinding.InMenu("cause", "", 'c',
            "shows the last evidence in the Timeline; without evidence, the finding",
            OnRow(ShowEvidence)),
    ];

    private static (string Rule, string Framework) KindOf(Finding finding) =>
        (finding.Rule, finding.Framework);

    private IEnumerable<(Tone Tone, string Text)> Wrap((Tone Tone, string Text) line) =>
        _wrap(line.Text).Select(text => (line.Tone, text));

    private void WriteSubject(Finding row, TextLine line)
    {
        var subjects = _countByKind.GetValueOrDefault(KindOf(row));
        if (subjects > 1 && !HasFilter)
        {
            line.AddCount(subjects).Add(" subjects");
        }
        else
        {
            line.Add(ShortNames.OfAgents(row.Subject));
        }
    }

    protected override void Describe(Finding row, ConsoleContext context)
    {
        var page = new DescriptionPage(FindingText.TitleOf(row));
        var evidence = FindingText.EvidenceOf(row);
        page.AddFact("Message", FindingText.MessageOf(row));
        page.AddFact("Remedy", row.Remedy);
        page.AddFact("Rule", row.Rule);
        page.AddFact("Severity", Severities.NameOf(row.Severity));
        page.AddFact("Framework", row.Framework);
        page.AddFact("Subject", row.Subject);
        page.AddFact("Source", row.Source);
        page.AddFact("Found", FindingText.OccurrencesOf(row));
        page.AddSection("Evidence", evidence.Select(line => line.Text));
        context.Open(page);
    }

    private void ShowEvidence(Finding row, ConsoleContext context)
    {
        bool IsOwnEntry(JournalEntry entry) => entry.Kind == JournalKind.Lint
            && entry.Type == row.Rule
            && entry.Framework == row.Framework
            && entry.Detail == row.Message;

        var isRevealed = row.Evidence is [.., var last]
            && timeline.TryReveal(entry => entry.Sequence == last);

        // Fall back to the lint finding's own timeline entry, which is kept longer than calls and
        // events.
        if (!isRevealed && !timeline.TryReveal(IsOwnEntry))
        {
            context.Notify("the timeline has no entry of this finding", Tone.Lost);
            return;
        }

        context.Goto("timeline");
        if (!isRevealed && row.Evidence.Count > 0)
        {
            context.Notify("the timeline no longer has the evidence; the finding does", Tone.Lost);
        }
    }

    private static int RankOf(Finding finding) => finding.IsIgnored ? -1 : (int)finding.Severity;

    private static void WriteSeverity(Finding row, TextLine line)
    {
        if (row.IsIgnored)
        {
            line.Add(Tone.Away, $"{ThemeMarks.Away} ignored");
        }
        else
        {
            line.In(FindingText.ToneOf(row)).Add(FindingText.SignOf(row.Severity)).Add(' ')
                .Add(Severities.NameOf(row.Severity));
        }
    }
}
