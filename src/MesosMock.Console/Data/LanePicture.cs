using System.Drawing;

namespace MesosMock.Console.Data;

/// <summary>Draws a window of the timeline in characters: the failures, the rows, the axis, and a
/// legend if there is room. The symbols mean what they mean on the board, and need no colour.
/// </summary>
/// <param name="view">The cluster.</param>
/// <param name="timeline">Its timeline.</param>
/// <param name="window">The time to show.</param>
/// <param name="pad">Cuts or fills a text to a width on the screen.</param>
internal sealed class LanePicture(
    ObservedView view, Timeline timeline, TimeWindow window, Func<string, int, string> pad)
{
    /// <summary>The rows for the failures, the axis, a stream and one more.</summary>
    public const int HeightMin = 4;

    private const int FrameRows = 2;
    private const int LabelWidthMin = 8;
    private const int LabelWidthMax = 28;
    private const int LabelShare = 4;
    private const int NoteWidth = 22;

    // A narrower picture has no notes.
    private const int NotesWidthMin = 60;

    private const string TimeFormat = "HH:mm:ss";
    private const int TickWidth = 12;
    private const char MarkSign = '▼';
    private const char HotLoopSign = '≈';
    private const int CopiesMax = 9;

    private static readonly char FailureSign = ThemeMarks.Failed[0];
    private static readonly char EndSign = ThemeMarks.Away[0];

    private string[] _labels = [];
    private int _labelWidth;
    private int _cells;

    /// <param name="room">The picture's largest size.</param>
    /// <param name="cursor">The moment to mark; null for none.</param>
    public IReadOnlyList<ToneText> Draw(Size room, Instant? cursor)
    {
        var rows = new PictureRows(timeline, window).Arrange(room.Height - FrameRows);
        if (rows.Count == 0)
        {
            return [];
        }

        _labels = [.. rows.Select(row => ShortNames.Of(row.Label))];
        var longest = _labels.Max(label => TextColumns.Of(label));
        var widest = Math.Clamp(room.Width / LabelShare, LabelWidthMin, LabelWidthMax);
        _labelWidth = Math.Clamp(longest, LabelWidthMin, widest);
        var noteWidth = room.Width >= NotesWidthMin ? NoteWidth : 0;
        _cells = room.Width - _labelWidth - 1 - noteWidth;

        List<ToneText> lines = [DrawMarks(room.Width), .. rows.Select(DrawRow), DrawAxis(cursor)];
        if (lines.Count < room.Height)
        {
            lines.Add(DrawLegend());
        }

        return lines;
    }

    private static char SignOf(BarKind kind) => kind switch
    {
        BarKind.Running => '━',
        BarKind.Changing => ThemeMarks.Changing[0],
        BarKind.Deactivated => EndSign,
        BarKind.Away => ThemeMarks.Unreachable[0],
        BarKind.Missing => '·',
        _ => '2',
    };

    private static Tone ToneOf(BarKind kind) => kind switch
    {
        BarKind.Running => Tone.Running,
        BarKind.Changing or BarKind.Deactivated => Tone.Changing,
        BarKind.Away => Tone.Unreachable,
        _ => Tone.Failed,
    };

    private static ToneText DrawLegend()
    {
        var line = new TextLine();
        Explain(BarKind.Running, "runs");
        Explain(BarKind.Changing, "starts");
        line.In(Tone.Failed).Add(FailureSign).Add(Tone.Dim, " fails  ");
        line.In(Tone.Away).Add(EndSign).Add(Tone.Dim, " ends  ");
        Explain(BarKind.Missing, "= no task");
        Explain(BarKind.Away, "no contact");
        Explain(BarKind.Twice, "= runs twice");
        return line.Finish();

        void Explain(BarKind kind, string word) =>
            line.In(ToneOf(kind)).Add(SignOf(kind)).Add(Tone.Dim, $" {word}  ");
    }

    private int CellOf(double at) => Math.Min(_cells - 1, (int)(window.ShareOf(at) * _cells));

    private TextLine BeginLine(string label) => new TextLine()
        .Add(Tone.Title, pad(IdText.FitAmong(label, _labelWidth, _labels), _labelWidth)).Add(' ');

    /// <summary>Each mark has as much of its text as fits before the next mark. The text of an
    /// action covers the marks of ratios and faults.</summary>
    private ToneText DrawMarks(int width)
    {
        const int TextWidthMin = 5;
        var marks = ChooseMarks();
        var line = BeginLine("");
        if (marks is [var first, ..])
        {
            line.Add(new string(' ', CellOf(first.At)));
        }

        var ends = marks.Skip(1).Select(mark => CellOf(mark.At)).Append(width - _labelWidth - 1);
        foreach (var (mark, end) in marks.Zip(ends))
        {
            var room = end - CellOf(mark.At) - 1;
            var text = room > TextWidthMin ? $" {pad(SafeText.Of(mark.Text), room - 2)} " : "";
            line.In(mark.IsRepeated ? Tone.Changing : Tone.Accent).Add(MarkSign)
                .Add(text is "" ? new string(' ', room) : text);
        }

        return line.Finish();
    }

    private List<Moment> ChooseMarks()
    {
        const int CoveredMax = 20;
        var byIsRepeated = timeline.Marks.Where(mark => window.Contains(mark.At))
            .ToLookup(mark => mark.IsRepeated);
        var actions = byIsRepeated[false].ToList();
        var marks = actions.Concat(byIsRepeated[true].Where(hit => !IsCovered(CellOf(hit.At))));
        return [.. marks.DistinctBy(mark => CellOf(mark.At)).OrderBy(mark => mark.At)];

        bool IsCovered(int cell) => actions.Exists(action => cell >= CellOf(action.At)
            && cell < CellOf(action.At) + Math.Min(TextColumns.Of(action.Text), CoveredMax));
    }

    private ToneText DrawRow(PictureRow row)
    {
        var cells = new (char Sign, Tone Tone)[_cells];
        Array.Fill(cells, (' ', Tone.Text));

        // A cell may span several states, and shows the worst, so that a short one is not lost.
        var barsByIsTwice = row.Bars.ToLookup(bar => bar.Kind == BarKind.Twice);
        foreach (var bar in barsByIsTwice[false].OrderBy(bar => bar.Kind))
        {
            var isHotLoop = row.IsStream && bar.Kind == BarKind.Changing;
            Fill(bar, isHotLoop ? HotLoopSign : SignOf(bar.Kind));
        }

        foreach (var end in row.Ends.OrderBy(end => end.IsFailure))
        {
            cells[CellOf(end.At)] =
                end.IsFailure ? (FailureSign, Tone.Failed) : (EndSign, Tone.Away);
        }

        foreach (var bar in barsByIsTwice[true])
        {
            Fill(bar, (char)('0' + Math.Min(bar.Copies, CopiesMax)));
        }

        var line = BeginLine(SafeText.Of(ShortNames.Of(row.Label)));
        foreach (var (index, cell) in cells.Index())
        {
            if (index == 0 || cells[index - 1].Tone != cell.Tone)
            {
                line.In(cell.Tone);
            }

            line.Add(cell.Sign);
        }

        var tone = row.Trouble is { } trouble ? ToneOf(trouble) : Tone.Dim;
        return line.Add(tone, $" {row.Note}").Finish();

        void Fill(Bar bar, char sign)
        {
            var first = CellOf(bar.From);
            cells.AsSpan(first, CellOf(bar.To) - first + 1).Fill((sign, ToneOf(bar.Kind)));
        }
    }

    /// <summary>Writes round times, and the cursor's time in place of those that it would touch.
    /// </summary>
    private ToneText DrawAxis(Instant? cursor)
    {
        var labels = window.FindTicks(view.StartedAt, _cells / TickWidth)
            .Select(time => (Cell: CellOf(TimeWindows.SecondsOf(time, view)), Time: time))
            .Select(tick => (tick.Cell, Sign: '└', Tone: Tone.Dim, tick.Time))
            .ToList();
        if (cursor is { } moment)
        {
            var at = TimeWindows.SecondsOf(moment, view);
            var cell = CellOf(at);
            labels.RemoveAll(label => Math.Abs(label.Cell - cell) <= TimeFormat.Length + 1);
            labels.Add((cell, at < window.From ? '◀' : '▲', Tone.Key, moment));
        }

        var line = BeginLine("");
        var start = line.Columns;
        foreach (var (cell, sign, tone, time) in labels.OrderBy(label => label.Cell))
        {
            line.PadTo(start + cell).In(tone).Add(sign).Add(JournalTrail.TimeOf(time), TimeFormat);
        }

        return line.Finish();
    }
}
