using System.Drawing;
using MesosMock.Observing.Judging;

namespace MesosMock.Console.Panes;

/// <summary>Draws a framework's last minutes: its running against its expected services, or its
/// finished jobs; below them its failures, and a time axis with a mark for each action.</summary>
internal sealed class TrendChart
{
    /// <summary>The caption, two rows of the plot, the failures and the axis need this room.
    /// </summary>
    public static readonly Size SizeMin = new(30, 5);

    private const string Blocks = " ▁▂▃▄▅▆▇█";
    private const int Eighths = 8;
    private const int OtherRows = 3;
    private const int TitleLengthMin = 10;
    private const int TitleLengthMax = 32;
    private const int LabelDistanceMin = 14;

    // The chart shows the whole history up to this length.
    private const int SecondsShown = 240;

    private static readonly int[] ColumnSeconds = [1, 2, 3, 5, 10, 15, 30];
    private static readonly int[] LabelSeconds = [15, 30, 60, 120, 300];

    private readonly Trend _trend;
    private readonly Rectangle _area;
    private readonly (Tone Tone, char Sign)[][] _cells;
    private readonly int _scaleWidth;
    private readonly int _columnSeconds;
    private readonly TrendSample?[] _columns;
    private readonly long _high;
    private readonly ServiceScale _scale;

    public TrendChart(Trend trend, Rectangle area)
    {
        _trend = trend;

        // A blank column stands on each side.
        _area = area with { X = area.X + 1, Width = area.Width - 2 };
        _cells = new (Tone, char)[area.Height][];
        for (var y = 0; y < area.Height; y++)
        {
            _cells[y] = [.. Enumerable.Repeat((Tone.Dim, ' '), _area.Width)];
        }

        // The scale's labels depend on the columns, so their width is taken from a first reading.
        var wanted = Math.Min(trend.Length, SecondsShown);
        var seconds = ChooseSeconds(_area.Width, wanted);
        var widest = FindHigh(ReadColumns(trend, _area.Width, seconds), trend.IsOfJobs);
        _scaleWidth = $"{widest:N0}".Length + 2;

        var count = _area.Width - _scaleWidth;
        _columnSeconds = seconds;
        _columns = ReadColumns(trend, count, seconds);
        _high = FindHigh(_columns, trend.IsOfJobs);
        _scale = new([.. _columns.OfType<TrendSample>()], PlotRows);
    }

    private int PlotRows => _area.Height - OtherRows;

    private int FailuresRow => _area.Height - 2;

    private int AxisRow => _area.Height - 1;

    /// <summary>The history in one row, for a board without room for a chart.</summary>
    public static ToneText Sparkline(Trend trend, int width, GraphSymbols symbols)
    {
        // Jobs finish in bursts, so a single second says little about a queue.
        var seconds = trend.IsOfJobs ? 2 : 1;
        var halves = ReadColumns(trend, 2 * width, seconds, alignment: 2);
        var high = FindHigh(halves, trend.IsOfJobs);
        var line = new TextLine();
        foreach (var pair in halves.Chunk(2))
        {
            if (pair.OfType<TrendSample>().ToList() is not [var older, ..] samples)
            {
                line.Add(' ');
                continue;
            }

            var tone = ToneOf(samples.Max(sample => sample.State), trend);
            line.In(tone).Add(Graphs.SignOf(ShareOf(older), ShareOf(samples[^1]), symbols));
        }

        return line.Finish();

        double ShareOf(TrendSample sample) =>
            trend.IsOfJobs ? (double)sample.Finished / high : ShareOfServices(sample);
    }

    public void Draw(BoardPicture picture, IEnumerable<TrendMark> marks)
    {
        DrawScale();
        if (_trend.IsOfJobs)
        {
            DrawFinished();
        }
        else
        {
            DrawServices();
        }

        DrawFailures();
        DrawAxis();
        var caption = WriteCaption();
        var free = Math.Min(_area.Width, caption.Columns);
        var titles = DrawMarks(marks, free);
        for (var y = 1; y < _area.Height; y++)
        {
            picture.Put(_area.X, _area.Y + y, _area.Width, TextOf(_cells[y]));
        }

        picture.Put(_area.X, _area.Y, free, caption);
        foreach (var (x, title) in titles)
        {
            picture.Put(_area.X + x, _area.Y, title.Columns, title);
        }
    }

    /// <summary>A queue under a ratio nearly always has a job to retry, which is no news.</summary>
    private static Tone ToneOf(HealthState state, Trend trend) =>
        trend.IsOfJobs && state == HealthState.Recovering ? Tone.Running : HealthLook.ToneOf(state);

    /// <summary>A sparkline has few levels and no scale, so anything below the top reads as a loss.
    /// Any lack is at least a level deep, and the colour shows a surplus that is a problem.
    /// </summary>
    private static double ShareOfServices(TrendSample sample)
    {
        const double Level = 0.3;
        return sample.Running switch
        {
            0 => 0,
            var running when running >= sample.Expected => 1,
            var running => (1 - Level) * running / sample.Expected,
        };
    }

    private static int ChooseSeconds(int columns, int wanted) =>
        ColumnSeconds.FirstOrDefault(one => one * columns >= wanted, ColumnSeconds[^1]);

    /// <summary>The columns begin at multiples of their length, so that the picture only moves.
    /// </summary>
    private static TrendSample?[] ReadColumns(
        Trend trend, int count, int seconds, int alignment = 1)
    {
        var first = (((trend.Last / seconds / alignment) + 1) * alignment) - count;
        var columns = Enumerable.Range(0, count);
        return [.. columns.Select(column => trend.Read((first + column) * seconds, seconds))];
    }

    /// <summary>The top of the scale.</summary>
    private static long FindHigh(TrendSample?[] columns, bool isOfJobs) => columns
        .OfType<TrendSample>()
        .Select(one => isOfJobs ? one.Finished : Math.Max(one.Running, one.Expected))
        .Append(1)
        .Max();

    private static ToneText TextOf((Tone Tone, char Sign)[] row)
    {
        var line = new TextLine();
        Tone? present = null;
        foreach (var (tone, sign) in row)
        {
            if (tone != present)
            {
                present = tone;
                line.In(tone);
            }

            line.Add(sign);
        }

        return line.Finish();
    }

    private ToneText WriteCaption()
    {
        var name = IdText.Fit(SafeText.Of(_trend.Name), _area.Width / 4);
        var line = new TextLine().Add(Tone.Title, name);
        if (_trend.IsOfJobs)
        {
            line.Add(Tone.Running, " ▆").Add(Tone.Dim, $" jobs finished per {_columnSeconds} s");
        }
        else
        {
            const string Whole = " ━ services running ╌ expected";
            var noun = line.Columns + Whole.Length <= _area.Width ? " services" : "";
            line.Add(Tone.Running, " ━").Add(Tone.Dim, $"{noun} running ╌ expected");
        }

        var total = _columns.Sum(sample => sample?.Failed ?? 0);
        var failed = total == 1 ? " 1 task hit" : $" {total:N0} tasks hit";
        if (total > 0 && line.Columns + " ▆".Length + failed.Length <= _area.Width)
        {
            // The bars of finished jobs look alike, so the mark of the hits' row stands for those.
            var sign = _trend.IsOfJobs ? ThemeMarks.Failed : "▆";
            line.Add(Tone.Failed, $" {sign}").Add(Tone.Dim, failed);
        }

        return line.Finish();
    }

    private void DrawScale()
    {
        for (var y = 1; y <= FailuresRow; y++)
        {
            Put(_scaleWidth - 1, y, Tone.Dim, "│");
        }

        if (_trend.IsOfJobs)
        {
            Label(1, $"{_high:N0}");
            Label(PlotRows, "0");
            Put(_scaleWidth - 2, FailuresRow, Tone.Dim, ThemeMarks.Failed);
            return;
        }

        foreach (var services in _scale.Labels)
        {
            Label(_scale.RowOf(services), $"{services:N0}");
        }

        // A later label of the same row replaces the earlier one.
        void Label(int y, string text) => Put(0, y, Tone.Dim, $"{text}┤".PadLeft(_scaleWidth));
    }

    /// <summary>A difference from what is expected takes a row, however small it is on the scale.
    /// </summary>
    private int RowOf(TrendSample sample)
    {
        var row = _scale.RowOf(sample.Running);
        var lack = sample.Expected - sample.Running;
        return lack != 0 && row == _scale.RowOf(sample.Expected)
            ? Math.Clamp(row + Math.Sign(lack), 1, _scale.Rows)
            : row;
    }

    private void DrawServices()
    {
        int? before = null;
        foreach (var (column, sample) in _columns.Index())
        {
            if (sample is null)
            {
                continue;
            }

            var x = _scaleWidth + column;
            var row = RowOf(sample);
            Put(x, _scale.RowOf(sample.Expected), Tone.Dim, "╌");
            DrawStep(x, before ?? row, row, HealthLook.ToneOf(sample.State));
            before = row;
        }

        DrawNumbers();
    }

    /// <summary>Few rows cannot tell all dips apart, so each has its number beside it. The deepest
    /// get the room first.</summary>
    private void DrawNumbers()
    {
        foreach (var (start, end, worst) in ListDips().OrderByDescending(dip => dip.Worst.Distance))
        {
            var text = $"{worst.Running:N0}";
            var y = RowOf(worst);
            var before = _scaleWidth + start - text.Length;

            // The line leaves the row in the column after the dip.
            var after = _scaleWidth + end + 1;
            if (IsBlank(y, before - 1, text.Length + 1))
            {
                Put(before, y, Tone.Text, text);
            }
            else if (IsBlank(y, after, text.Length + 1))
            {
                Put(after, y, Tone.Text, text);
            }
        }

        bool IsBlank(int y, int x, int width) => x >= _scaleWidth && x + width <= _area.Width
            && _cells[y].Skip(x).Take(width).All(cell => cell.Sign == ' ');
    }

    /// <summary>The runs of columns in one row in which too few or too many services ran. The row
    /// of 0 has only that number.</summary>
    private IEnumerable<(int Start, int End, TrendSample Worst)> ListDips()
    {
        int?[] rows =
        [
            .. _columns.Select(
                sample => sample is { Distance: > 0, Running: > 0 } ? RowOf(sample) : (int?)null),
        ];
        var start = 0;
        while (start < rows.Length)
        {
            var row = rows[start];
            var end = start + rows.Skip(start).TakeWhile(other => other == row).Count();
            var samples = _columns[start..end].OfType<TrendSample>();
            if (row is not null && samples.MaxBy(sample => sample.Distance) is { } worst)
            {
                yield return (start, end, worst);
            }

            start = end;
        }
    }

    private void DrawStep(int x, int from, int to, Tone tone)
    {
        for (var y = Math.Min(from, to); y <= Math.Max(from, to); y++)
        {
            Put(x, y, tone, from == to ? "━" : "┃");
        }

        if (from != to)
        {
            Put(x, from, tone, to > from ? "┓" : "┛");
            Put(x, to, tone, to > from ? "┗" : "┏");
        }
    }

    private void DrawFinished()
    {
        foreach (var (column, sample) in _columns.Index())
        {
            var height = ScaleUp(sample?.Finished ?? 0, _high, PlotRows * Eighths);
            var tone = ToneOf(sample?.State ?? default, _trend);
            for (var level = 0; level < PlotRows; level++)
            {
                var block = Blocks[Math.Clamp(height - (level * Eighths), 0, Eighths)];
                Put(_scaleWidth + column, PlotRows - level, tone, $"{block}");
            }
        }
    }

    private void DrawFailures()
    {
        const int HeightMax = 6;
        var most = _columns.Max(sample => sample?.Failed ?? 0);
        foreach (var (column, sample) in _columns.Index())
        {
            // A dip that has taken this row shows the hit itself.
            var isTaken = _scale.Rows > PlotRows && !_trend.IsOfJobs
                && _cells[FailuresRow][_scaleWidth + column].Sign != ' ';
            if (sample is { Failed: > 0 } && !isTaken)
            {
                var block = Blocks[ScaleUp(sample.Failed, most, HeightMax)];
                Put(_scaleWidth + column, FailuresRow, Tone.Failed, $"{block}");
            }
        }
    }

    /// <summary>Any value above 0 gets at least one step.</summary>
    private static int ScaleUp(long value, long most, int steps) =>
        value == 0 ? 0 : (int)Math.Ceiling((double)value * steps / most);

    private void DrawAxis()
    {
        Put(_scaleWidth - 1, AxisRow, Tone.Dim, $"└{new string('─', _columns.Length)}");
        var distance = Math.Min(LabelDistanceMin, _columns.Length / 3);
        var step = LabelSeconds.FirstOrDefault(
            one => one % _columnSeconds == 0 && one / _columnSeconds >= distance,
            LabelSeconds[^1]);
        for (var age = step; age / _columnSeconds < _columns.Length; age += step)
        {
            var x = _area.Width - 1 - (age / _columnSeconds);
            var label = $" -{SpanText.Countdown(TimeSpan.FromSeconds(age))} ";
            Put(Math.Max(_scaleWidth, x - 1), AxisRow, Tone.Dim, label);
        }
    }

    /// <summary>Marks the actions on the axis. Their titles stand above the plot as far as they
    /// have room, the newest first.</summary>
    /// <param name="marks">The actions.</param>
    /// <param name="free">The first column that the caption leaves free.</param>
    private List<(int X, ToneText Title)> DrawMarks(IEnumerable<TrendMark> marks, int free)
    {
        List<(int X, ToneText Title)> titles = [];
        var end = _area.Width;
        var newestColumn = _trend.Last / _columnSeconds;
        foreach (var mark in marks.Reverse())
        {
            var column = (long)Math.Floor((double)mark.Second / _columnSeconds);
            var x = _area.Width - 1 - (int)Math.Clamp(newestColumn - column, 0, _area.Width);
            if (x < _scaleWidth)
            {
                break;
            }

            PutMark(x);
            var roomRight = end - x - "▼ …".Length;
            var length = roomRight >= TitleLengthMin ? roomRight : TitleLengthMax;
            var title = TextColumns.Clip(SafeText.Of(mark.Title), Math.Min(length, TitleLengthMax));
            var width = TextColumns.Of(title) + 2;
            var fitsRight = x + width <= end;
            var start = fitsRight ? x : x - width + 1;
            if (x < end && start > free)
            {
                var text = fitsRight ? $"▼ {title}" : $"{title} ▼";
                titles.Add((start, ToneText.Of(Tone.Accent, text)));
                end = start - 1;
            }
        }

        return titles;
    }

    /// <summary>A mark takes the place of a whole label, since a part would be another time.
    /// </summary>
    private void PutMark(int x)
    {
        var row = _cells[AxisRow];
        var first = x;
        var last = x;
        while (IsOfLabel(first) && IsOfLabel(first - 1))
        {
            first--;
        }

        while (IsOfLabel(last) && IsOfLabel(last + 1))
        {
            last++;
        }

        Put(first, AxisRow, Tone.Dim, new string('─', last - first + 1));
        Put(x, AxisRow, Tone.Accent, "▼");

        bool IsOfLabel(int column) => column < row.Length && char.IsAscii(row[column].Sign);
    }

    private void Put(int x, int y, Tone tone, string text)
    {
        foreach (var (offset, sign) in text.Index())
        {
            if (x + offset >= 0 && x + offset < _area.Width)
            {
                _cells[y][x + offset] = (tone, sign);
            }
        }
    }
}
