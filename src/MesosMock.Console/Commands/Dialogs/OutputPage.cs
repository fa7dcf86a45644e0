namespace MesosMock.Console.Commands;

/// <summary>
/// The tail of a real task's stdout and stderr. The page follows new lines until another line is
/// selected. While it follows, older stderr lines are folded, so that both tails are visible.
/// </summary>
internal sealed class OutputPage(TaskView task, ConsoleContext context) : Page
{
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(500);

    private readonly List<(Tone Tone, string Text)> _rows = [];
    private TaskOutput? _output;
    private bool _hasAnswer;
    private bool _isFollowing = true;
    private bool _isWaiting;
    private long _answeredAt;
    private int _width;
    private bool _areRowsStale;

    // The row with the heading of stderr.
    private int _stderrRow;

    public override string Title
    {
        get
        {
            var state = DescribeFollowing(_isFollowing, context);
            return $"output of {task.Label.Text} · {state}";
        }
    }

    public override int Count => _rows.Count - FoldedRows;

    /// <summary>How many rows after the heading of stderr are left out.</summary>
    private int FoldedRows
    {
        get
        {
            if (!_isFollowing || _output is null || IsSearching || Wanted.Length > 0)
            {
                return 0;
            }

            var stdoutRoom = Math.Min(_stderrRow, PageSize / 2);
            var stderrRoom = Math.Max(2, PageSize - stdoutRoom);
            return Math.Max(0, _rows.Count - _stderrRow - stderrRoom);
        }
    }

    /// <summary>The key binding that opens the output page from a list or the board.</summary>
    /// <param name="selected">Gives the selected task; null if there is none.</param>
    public static KeyBinding KeyFor(Func<TaskView?> selected)
    {
        var help = "shows the task's output, if --run-tasks executes it";
        return new KeyBinding("output", "o", help, OpenOutput)
        {
            Applies = () => selected()?.Process is not null,
        };

        void OpenOutput(ConsoleContext context)
        {
            if (selected() is { } task)
            {
                context.Open(new OutputPage(task, context));
            }
        }
    }

    public override void Write(int place, TextLine line)
    {
        var (tone, text) = _rows[RowAt(place)];
        line.Add(tone, text);
        if (place == _stderrRow && FoldedRows > 0)
        {
            line.Add(Tone.Dim, $"  Up shows {Counts.Of(FoldedRows, "earlier line")}");
        }
    }

    public override void Select(int place)
    {
        var row = RowAt(place);
        _isFollowing = place >= Count - 1;
        base.Select(row);
    }

    public override void Synchronize()
    {
        var isDue = !_hasAnswer || context.Sources.Time.GetElapsedTime(_answeredAt) >= Interval;
        if (_isFollowing && isDue && !_isWaiting)
        {
            _isWaiting = true;
            context.Send(new Intent.ReadOutput(task, OnOutput));
        }

        UpdateSelection();
    }

    public override void Fit(int width, Func<string, int, IReadOnlyList<string>> wrap)
    {
        if (_width == width && !_areRowsStale)
        {
            return;
        }

        _width = width;
        _areRowsStale = false;
        _rows.Clear();
        if (_output is not { } output)
        {
            Add(Tone.Dim, _hasAnswer ? "the task has no sandbox" : "");
        }
        else
        {
            Add(Tone.Dim, output.Sandbox);
            Add(Tone.Accent, output.Stdout.Length == 0 ? "stdout is empty" : "stdout");
            Add(Tone.Text, output.Stdout);
            _stderrRow = _rows.Count;
            Add(Tone.Accent, output.Stderr.Length == 0 ? "stderr is empty" : "stderr");
            Add(Tone.Text, output.Stderr);
        }

        UpdateSelection();

        void Add(Tone tone, string text)
        {
            var lines = TaskOutput.LinesOf(text).SelectMany(line => wrap(line, width));
            _rows.AddRange(lines.Select(line => (tone, line)));
        }
    }

    private int RowAt(int place) => place > _stderrRow ? place + FoldedRows : place;

    /// <summary>Selects the last row while following new output; otherwise keeps the selection in
    /// range.</summary>
    private void UpdateSelection()
    {
        var lastRow = Count - 1;
        base.Select(_isFollowing ? lastRow : Selected);
    }

    private void OnOutput(TaskOutput? output)
    {
        if (!_hasAnswer || output != _output)
        {
            _areRowsStale = true;
        }

        _output = output;
        _hasAnswer = true;
        _isWaiting = false;
        _answeredAt = context.Sources.Time.GetTimestamp();
    }
}
