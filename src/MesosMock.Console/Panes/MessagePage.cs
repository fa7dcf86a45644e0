namespace MesosMock.Console.Panes;

/// <summary>A dialog that shows a call or event in detail, with a page each for JSON, headers,
/// bytes and so on.</summary>
internal sealed class MessagePage(
    TrafficRow row, IReadOnlyList<TrafficRow> conversation, ConsoleContext console) : Page
{
    /// <summary>Maximum size in bytes that is formatted at once; Enter shows the rest.</summary>
    public const int BytesMax = 256 * 1024;

    private static readonly string[] Views = ["JSON", "headers", "raw", "conversation", "curl"];

    private IReadOnlyList<string>? _lines;
    private JsonTree? _tree;
    private int _view;
    private bool _isWhole = row.Record.Message is null || row.Record.Size <= BytesMax;

    public override string Title
    {
        get
        {
            var arrow = row.Record.IsCall ? '→' : '←';
            var tabs = Views.Select((view, i) => i == _view ? $"[{view}]" : view);
            return $"{row.Id} {arrow} {row.Type}  {string.Join(' ', tabs)}";
        }
    }

    public override int Count
    {
        get
        {
            _lines ??= MakeLines();
            return _tree?.Count ?? _lines.Count;
        }
    }

    public static Menu CopyMenuOf(TrafficRow row, ConsoleContext context)
    {
        var url = context.Sources.Url;
        var curl = context.Facts.Curl;
        var record = row.Record;
        return new Menu($"copy {row.Type}", "the text is shown, too",
        [
            new('c', "curl", () => Copy(curl.Of(record, url), curl.WithNotes(record, url))),
            new('j', "JSON", () => Copy(TrafficTexts.Json(record))),
            new('l', "line", () => Copy(TrafficTexts.LineOf(row))),
            new('i', "number", () => Copy(row.Id)),
        ]);

        void Copy(string text, string? shown = null)
        {
            context.Send(new Intent.Copy(text));
            context.Open(new TextPage("text to copy", shown ?? text));
        }
    }

    public override void Write(int place, TextLine line) => line.Add(LineAt(place));

    protected override IEnumerable<KeyBinding> CreateOwnBindings() =>
    [
        new("next-view", "Tab Right",
            "shows the next view: JSON, headers, bytes, conversation, curl",
            _ => Show((_view + 1) % Views.Length))
        {
            PageLabel = "other view",
        },
        KeyBinding.Rare("previous-view", "Shift-Tab Left", "shows the previous view",
            _ => Show((_view + Views.Length - 1) % Views.Length)),
        new("fold", "Enter Space", "folds or unfolds the JSON object", FoldOrOpenLine)
        {
            PageLabel = "fold",
        },
        KeyBinding.Rare("whole", "", "shows all of a large message", _ => ShowWhole()),
        new(BreakKeys.Name, "b", "stops at the next message of this kind",
            context => BreakKeys.At(row.Record, context))
        {
            PageLabel = "breakpoint",
        },
        new("copy", "y", "copies the row, in a format that you choose",
            context => context.Open(CopyMenuOf(row, context)))
        {
            PageLabel = "copy",
        },
    ];

    private void ShowWhole()
    {
        _isWhole = true;
        Show(_view);
    }

    private void FoldOrOpenLine(ConsoleContext context)
    {
        if (!_isWhole && Views[_view] is not ("headers" or "conversation"))
        {
            ShowWhole();
            return;
        }

        if (_tree is not null && _tree.Toggle(Selected))
        {
            return;
        }

        if (Selected < Count)
        {
            context.Open(new TextPage(row.Type, LineAt(Selected).Trim()));
        }
    }

    private string LineAt(int place)
    {
        _lines ??= MakeLines();
        return _tree?.LineAt(place) ?? _lines[place];
    }

    private void Show(int view)
    {
        _view = view;
        _lines = null;
        _tree = null;
        Select(0);
    }

    private IReadOnlyList<string> MakeLines() => Views[_view] switch
    {
        "headers" => HeaderLines(),
        "conversation" => [.. conversation.Select(TrafficTexts.LineOf)],
        _ when !_isWhole =>
            [$"{row.Record.Size:N0} bytes; press {console.KeyOf("fold", Bindings)} to see all"],
        "JSON" => LoadJson(),
        "raw" => RawLines(),
        _ => console.Facts.Curl.WithNotes(row.Record, console.Sources.Url).Split('\n'),
    };

    /// <summary>Builds the tree. Returns the lines to show if the text is not JSON.</summary>
    private IReadOnlyList<string> LoadJson()
    {
        var text = TrafficTexts.Json(row.Record);
        _tree = JsonTree.Read(text);
        return [.. text.Split('\n'), .. Missing()];
    }

    private IReadOnlyList<string> HeaderLines() =>
    [
        row.Record.IsCall ? TrafficTexts.RequestLine(row.Record) : $"stream of {row.Record.Path}",
        .. row.Record.Headers.Select(header => $"{header.Key}: {header.Value}"),
        $"stream id: {row.Record.StreamId ?? "none"}",
        row.Record.IsCall
            ? $"answered {row.Record.Status} {row.Record.Answer}"
            : $"{row.Record.Size:N0} bytes in one record",
    ];

    private IReadOnlyList<string> RawLines()
    {
        const int BytesPerLine = 16;
        var bytes = TrafficTexts.Raw(row.Record);
        List<string> lines = [];
        for (var offset = 0; offset < bytes.Length; offset += BytesPerLine)
        {
            lines.Add(TrafficTexts.Hex(bytes, offset));
        }

        return [.. lines, .. Missing()];
    }

    private string[] Missing() =>
        TrafficTexts.Missing(row.Record) is { Length: > 0 } missing ? [$"… {missing}"] : [];
}
