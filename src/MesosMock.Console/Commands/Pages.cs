namespace MesosMock.Console.Commands;

/// <summary>A page of text above the panes: a log, a message, an explanation. / searches; n and N
/// go to the next and previous match.</summary>
internal abstract class Page : ListDialog
{
    /// <summary>Keys of the page, besides scrolling and searching.</summary>
    public virtual string Keys => "";

    public string Wanted { get; private set; } = "";

    public bool IsFound { get; private set; }

    public bool IsSearching { get; set; }

    /// <summary>Takes the available width; long lines may be wrapped again.</summary>
    public virtual void Fit(int width, Func<string, int, IReadOnlyList<string>> wrap)
    {
    }

    public override bool Press(string key, ConsoleContext context)
    {
        switch (key)
        {
            case "/":
                IsSearching = true;
                return true;
            case "n" or "N" when Wanted.Length > 0:
                Find(Selected + (key == "n" ? 1 : -1), key == "n" ? 1 : -1);
                return true;
            case "q" or "Enter":
                context.Close(this);
                return true;
            default:
                if (KeyNames.PlaceOf(key, Selected, PageSize, Count) is { } place)
                {
                    Select(place);
                    return true;
                }

                return false;
        }
    }

    /// <summary>Handles a key during a search; false if the text field should handle it.</summary>
    public bool PressInSearch(string key)
    {
        IsSearching = key is not ("Enter" or "Esc" or "Ctrl-C");
        return !IsSearching;
    }

    /// <summary>Searches from the selected line on.</summary>
    public void Search(string words)
    {
        Wanted = words;
        Find(Selected, 1);
    }

    private void Find(int from, int step)
    {
        IsFound = false;
        var line = new TextLine();
        for (var i = 0; i < Count && Wanted.Length > 0; i++)
        {
            var place = (((from + (i * step)) % Count) + Count) % Count;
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

    /// <summary>Leaves the page for the findings that it lists; null without any.</summary>
    public Action? ShowFindings { get; init; }

    public override string Keys => ShowFindings is null ? "" : "l evidence";

    public override bool Press(string key, ConsoleContext context)
    {
        if (key != "l" || ShowFindings is not { } show)
        {
            return base.Press(key, context);
        }

        context.Close(this);
        show();
        return true;
    }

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
    private bool _isFollowing = true;
    private int _dropped = context.LogLinesDropped;

    public override string Title => _isFollowing ? "log · following ▼" : "log · End follows";

    public override int Count => context.LogLines.Count;

    public override string Keys => "Enter reads all of a line";

    public override void Write(int place, TextLine line)
    {
        var entry = context.LogLines[place];
        _ = line.In(Tone.Dim).Add(entry.Time, "HH:mm:ss.fff").Add(' ').Add(entry.Tone, entry.Text);
    }

    public override void Select(int place)
    {
        _isFollowing = place >= Count - 1;
        base.Select(place);
    }

    public override bool Press(string key, ConsoleContext context)
    {
        if (key != "Enter" || Count == 0)
        {
            return base.Press(key, context);
        }

        context.Open(new TextPage("log", context.LogLines[Selected].Text));
        return true;
    }

    public override void Settle()
    {
        var gone = context.LogLinesDropped - _dropped;
        _dropped += gone;
        base.Select(_isFollowing ? Count : Selected - gone);
    }
}
