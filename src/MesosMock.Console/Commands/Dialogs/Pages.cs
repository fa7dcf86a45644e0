namespace MesosMock.Console.Commands;

/// <summary>A page of text above the panes: a log, a message, an explanation. / searches; n and N
/// go to the next and previous match.</summary>
internal abstract class Page : ListDialog
{
    public IReadOnlyList<KeyBinding> Bindings => field ??=
    [
        .. CreateOwnBindings(),
        new("filter", "/", "searches the page", _ => IsSearching = true) { PageLabel = "search" },
        new("close", "Esc q Enter", "closes the page", context => context.Close(this))
        {
            PageLabel = "close",
        },
        KeyBinding.Rare("next-match", "n", "goes to the next match of the last filter or search",
            _ => Find(Selected + 1, step: 1)),
        KeyBinding.Rare("previous-match", "N", "goes to the previous match",
            _ => Find(Selected - 1, step: -1)),
        .. KeyBinding.CreateMoves(() => this, (place, _) => Select(place)),
    ];

    /// <summary>The titles of a table's columns, which do not scroll; null for a plain page.
    /// </summary>
    public virtual ToneText? Heading => null;

    /// <summary>What a table says about its selected row; null for nothing.</summary>
    public virtual ToneText? Footing => null;

    public string Wanted { get; private set; } = "";

    public bool IsFound { get; private set; }

    public bool IsSearching { get; set; }

    /// <summary>Fits the dialog's text to the available width, which may rewrap long
    /// lines.</summary>
    public virtual void Fit(int width, Func<string, int, IReadOnlyList<string>> wrap)
    {
    }

    public override bool Press(string key, ConsoleContext context)
    {
        var binding = context.Keys.Find(key, Bindings);
        binding?.Run(context);
        return binding is not null;
    }

    /// <summary>Handles a key during a search; false if the text field should handle it.</summary>
    public bool PressInSearch(string key)
    {
        var endsSearch = key is "Enter" or "Esc" or "Ctrl-C";
        IsSearching = !endsSearch;
        return endsSearch;
    }

    /// <summary>Searches from the selected line on.</summary>
    public void Search(string words)
    {
        Wanted = words;
        Find(Selected, step: 1);
    }

    /// <summary>This dialog's own key bindings, besides scrolling and searching.</summary>
    protected virtual IEnumerable<KeyBinding> CreateOwnBindings() => [];

    /// <summary>The part of the title of a page that can follow new lines.</summary>
    protected string DescribeFollowing(bool isFollowing, ConsoleContext context) =>
        isFollowing ? "following ▼" : $"press {context.KeyOf("last", Bindings)} to follow";

    private void Find(int from, int step)
    {
        IsFound = false;
        if (Wanted.Length == 0)
        {
            return;
        }

        var line = new TextLine();
        for (var i = 0; i < Count; i++)
        {
            var place = (from + (i * step) + Count) % Count;
            Write(place, line.Clear());
            if (line.Span.Contains(Wanted, StringComparison.OrdinalIgnoreCase))
            {
                IsFound = true;
                Select(place);
                return;
            }
        }
    }
}

internal sealed class TextPage(string title, string text) : Page
{
    private string[] _lines = text.Split('\n');
    private int _width;

    public override string Title => title;

    public override int Count => _lines.Length;

    public override void Write(int place, TextLine line) => line.Add(_lines[place]);

    public override void Fit(int width, Func<string, int, IReadOnlyList<string>> wrap)
    {
        if (_width != width)
        {
            _width = width;
            _lines = [.. text.Split('\n').SelectMany(line => wrap(line, width))];
        }
    }
}

/// <summary>The log of the process, which cannot go to the terminal while the console runs. It
/// follows new lines until another line is selected.</summary>
internal sealed class LogPage(ConsoleContext context) : Page
{
    private readonly List<(long Entry, ToneText Text)> _rows = [];
    private bool _isFollowing = true;
    private int _width;

    // The number of log entries that have been wrapped into rows, including dropped entries.
    private long _wrappedEntryCount;

    public override string Title => $"log · {DescribeFollowing(_isFollowing, context)}";

    public override int Count => _rows.Count;

    public override void Write(int place, TextLine line) => line.Add(_rows[place].Text);

    public override void Select(int place)
    {
        _isFollowing = place >= Count - 1;
        base.Select(place);
    }

    public override void Synchronize()
    {
        var lastRow = Count - 1;
        base.Select(_isFollowing ? lastRow : Selected);
    }

    public override void Fit(int width, Func<string, int, IReadOnlyList<string>> wrap)
    {
        var dropped = context.LogLinesDropped;
        var rowsBefore = _rows.Count;
        _rows.RemoveAll(row => row.Entry < dropped);
        if (width != _width)
        {
            _rows.Clear();
            _width = width;
            _wrappedEntryCount = 0;
        }

        var removedRows = rowsBefore - _rows.Count;
        var entryCount = dropped + context.LogLines.Count;
        var firstNewEntry = Math.Max(_wrappedEntryCount, dropped);
        for (var number = firstNewEntry; number < entryCount; number++)
        {
            var indexInLog = (int)(number - dropped);
            var entry = context.LogLines[indexInLog];
            var line = new TextLine()
                .In(Tone.Dim).Add(entry.Time, "HH:mm:ss.fff").Add(' ')
                .Add(entry.Tone, entry.Text);
            foreach (var text in line.Finish().Wrap(width, wrap))
            {
                _rows.Add((number, text));
            }
        }

        _wrappedEntryCount = entryCount;
        base.Select(Selected - removedRows);
    }
}
