namespace MesosMock.Console.Panes;

/// <summary>A row of the Output pane: a line, or a further part of a long one.</summary>
/// <param name="Line">The whole line, which filters and files get.</param>
/// <param name="Part">Counts the line's rows, from 0.</param>
/// <param name="Text">What the row shows.</param>
internal sealed record OutputRow(OutputLine Line, int Part, string Text);

/// <summary>Shows the output of the framework's process, and wraps long lines.</summary>
internal sealed class OutputPane() : TablePane<OutputRow>('0', "Output", targets: null)
{
    private const int TimeColumn = 0;
    private const int TextColumn = 1;
    private const int LinesExaminedMax = 100;

    private Func<string, int, IReadOnlyList<string>> _wrap = (text, _) => [text];
    private int _width = TextLine.LengthMax;
    private bool _hasProcess;

    // Null before the first line.
    private bool? _hasOwnTimes;

    // The rows, and the lines that they were made of.
    private IReadOnlyList<OutputRow> _rows = [];
    private IReadOnlyList<OutputLine> _lines = [];
    private Dictionary<long, OutputRow[]> _rowsByLine = [];

    // The story that the user has opened last. Its own lines stand before the newest ones.
    private StoryId? _opened;
    private (IReadOnlyList<OutputLine>? OfStory, IReadOnlyList<OutputLine>? Newest) _linesMadeOf;

    public override bool Follows => true;

    public override bool IsListed => _hasProcess;

    public override int DetailRows => 0;

    protected override IReadOnlyList<TableColumn<OutputRow>> Columns { get; } =
    [
        new("CLUSTER TIME", 12, WriteTime)
        {
            FileTitle = "cluster_time",
            IsHiddenAtFirst = true,
            Priority = 1,
            WriteShown = OnFirstRow(WriteTime),
        },
        new("TEXT", 60, (row, line) => line.Add(row.Line.Text))
        {
            IsWide = true,
            HasWholeIds = true,
            WriteShown = (row, line) => line.Add(OutputLines.ToneOf(row.Line), row.Text),
        },
        new("FROM", 6, WriteSource) { Priority = 2, WriteShown = OnFirstRow(WriteSource) },
    ];

    protected override string RowNoun => "line";

    protected override Placeholder EmptyText =>
        _hasProcess
            ? new("no output yet")
            : new("no output", "start the mock with your framework's command after --");

    protected override string MissingRows =>
        _lines is [{ Number: > 1 } oldest, ..]
            ? $"{oldest.Number - 1:N0} older lines are not kept"
            : "";

    public override void Watch(ObservedView view) => _hasProcess = view.Scheduler is not null;

    public override void FitRows(int width, Func<string, int, IReadOnlyList<string>> wrap)
    {
        var textWidth = ColumnLayout.Arrange(Columns, Model.IsHidden, width)[TextColumn];
        if (textWidth > 0 && textWidth != _width)
        {
            _width = textWidth;
            _wrap = wrap;
            _rowsByLine.Clear();
            _rows = Wrap(_lines);
            Show(_rows);
        }
    }

    public override void SelectStory(ActionStory story, ConsoleContext context)
    {
        UseFilter("");
        ReleaseRow();
        _opened = story.Id;
        if (View is { } view)
        {
            Show(RowsOf(view));
        }

        bool IsLater(int place) => Model.RowAt(place).Line.At.LastEntry >= story.FirstEntry;

        var first = Enumerable.Range(0, Model.Count).FirstOrDefault(IsLater, Model.Count);
        Model.Select(first);
        Model.Top = first;
        if (context.View?.Scheduler is { IsWithheld: true })
        {
            // The pane's only line says why there is no output.
            return;
        }

        if (first == Model.Count)
        {
            context.Notify("the framework has written nothing since the story began", Tone.Lost);
        }
        else if (first == 0 && _lines[0].Number > 1)
        {
            context.Notify("the story's first lines may be gone", Tone.Lost);
        }
    }

    protected override IReadOnlyList<OutputRow> RowsOf(ObservedView view)
    {
        var newest = view.Scheduler?.Output ?? [];
        var ofStory = view.Stories.FirstOrDefault(story => story.Id == _opened)?.Excerpt?.Output;
        if (_linesMadeOf != (ofStory, newest))
        {
            _linesMadeOf = (ofStory, newest);
            _lines = ofStory is null ? newest : OutputLines.Join(ofStory, newest);
            _rows = Wrap(_lines);
            ChooseTimeColumn();
        }

        return _rows;
    }

    protected override string IdOf(OutputRow row) => $"line {row.Line.Number}";

    protected override TargetKey KeyOf(OutputRow row) => new($"{row.Line.Number}.{row.Part}");

    protected override IReadOnlyList<OutputRow> WithoutRepeats(IReadOnlyList<OutputRow> rows) =>
        [.. rows.DistinctBy(row => row.Line.Number)];

    protected override bool WriteDetail(OutputRow row, int index, TextLine line) => false;

    protected override void Describe(OutputRow row, ConsoleContext context) =>
        context.Open(new TextPage(IdOf(row), row.Line.Text));

    private static Action<OutputRow, TextLine> OnFirstRow(Action<OutputRow, TextLine> write) =>
        (row, line) =>
        {
            if (row.Part == 0)
            {
                write(row, line);
            }
        };

    private static void WriteTime(OutputRow row, TextLine line) =>
        OutputLines.WriteTime(row.Line, line);

    private static void WriteSource(OutputRow row, TextLine line) =>
        line.Add(Tone.Dim, row.Line.Source switch
        {
            OutputSource.Stdout => "stdout",
            OutputSource.Stderr => "stderr",
            _ => "mock",
        });

    /// <summary>Shows the cluster's time unless the framework writes its own. A stack trace does
    /// not bring the column back, and the user's choice holds until the output changes its form.
    /// </summary>
    private void ChooseTimeColumn()
    {
        var lines = _lines.TakeLast(LinesExaminedMax)
            .Where(line => line.Source != OutputSource.Mock)
            .ToList();
        var timed = lines.Count(OutputLines.HasOwnTime);
        var hasOwnTimes = timed > 0 && (_hasOwnTimes is true || 2 * timed >= lines.Count);
        if (hasOwnTimes != _hasOwnTimes && hasOwnTimes != Model.IsHidden(TimeColumn))
        {
            Model.ToggleHidden(TimeColumn);
        }

        _hasOwnTimes = hasOwnTimes;
    }

    /// <summary>Wraps only the lines that are new.</summary>
    private List<OutputRow> Wrap(IReadOnlyList<OutputLine> lines)
    {
        var known = _rowsByLine;
        _rowsByLine = [];
        List<OutputRow> rows = [];
        foreach (var line in lines)
        {
            // A remote mock that was restarted counts its lines from 1 again.
            if (!known.TryGetValue(line.Number, out var parts) || parts[0].Line != line)
            {
                var texts = Split(line.Text);
                parts = [.. texts.Select((text, part) => new OutputRow(line, part, text))];
            }

            _rowsByLine[line.Number] = parts;
            rows.AddRange(parts);
        }

        return rows;
    }

    /// <summary>Breaks a line at a late space, or else at the edge. Only text beyond ASCII is
    /// measured by the UI library, since a framework may write thousands of lines a second.
    /// </summary>
    private IReadOnlyList<string> Split(string text)
    {
        if (!System.Text.Ascii.IsValid(text))
        {
            return _wrap(text, _width);
        }

        List<string> parts = [];
        var rest = text.AsSpan();
        while (rest.Length > _width)
        {
            var afterSpace = rest[.._width].LastIndexOf(' ') + 1;
            var length = afterSpace > _width / 2 ? afterSpace : _width;
            parts.Add(rest[..length].ToString());
            rest = rest[length..];
        }

        parts.Add(rest.ToString());
        return parts;
    }
}
