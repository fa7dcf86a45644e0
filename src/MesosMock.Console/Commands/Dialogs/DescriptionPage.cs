namespace MesosMock.Console.Commands;

/// <summary>Describes an object as <c>kubectl describe</c> does: aligned facts, and then sections.
/// </summary>
internal sealed class DescriptionPage(string title) : Page
{
    private const int LabelWidth = 15;
    private const string Indent = "  ";

    private readonly List<Row> _rows = [];
    private List<Row>? _wrapped;
    private int _width;
    private OfferQuestion? _question;

    public override string Title => title;

    public override int Count => Shown.Count;

    /// <summary>Closes the description dialog and shows its lint findings; null if it lists
    /// none.</summary>
    public Action? ShowFindings { get; set; }

    private List<Row> Shown => _wrapped ?? _rows;

    /// <summary>The ID of the agent or framework whose open description is still waiting to learn
    /// why there is no offer; null for none.</summary>
    public static string? FindQuestion(ConsoleContext context) =>
        context is { Dialog: DescriptionPage page, View.OfferReport: not null }
            ? page._question?.Id
            : null;

    /// <summary>Adds a labelled field with a line for each value, unless all values are
    /// empty.</summary>
    public void AddFact(string name, params IEnumerable<string?> values)
    {
        var label = $"{name}:";
        foreach (var value in values.OfType<string>().Where(text => text.Length > 0))
        {
            _rows.Add(new Row(label.PadRight(LabelWidth), value));
            label = "";
        }
    }

    /// <summary>Adds a heading and its lines, unless there are none.</summary>
    public void AddSection(string name, IEnumerable<string> lines)
    {
        Row[] body = [.. lines.Select(line => new Row(Indent, line))];
        if (body.Length > 0)
        {
            _rows.Add(new Row($"{name}:", ""));
            _rows.AddRange(body);
        }
    }

    /// <summary>Adds a placeholder for an agent's or a framework's filters and the reasons why it
    /// has no offer. Both arrive with a later snapshot.</summary>
    public void AddOfferReasons(string id, ConsoleContext context) =>
        _question = new OfferQuestion(id, _rows.Count, context);

    public override void Write(int place, TextLine line) =>
        line.Add(Tone.Dim, Shown[place].Label).Add(Tone.Text, Shown[place].Text);

    public override void Fit(int width, Func<string, int, IReadOnlyList<string>> wrap)
    {
        var hasGrown = TryInsertOfferReasons();
        if (_width == width && !hasGrown)
        {
            return;
        }

        _width = width;
        _wrapped = [];
        foreach (var (label, text) in _rows)
        {
            // Continuation lines of a value align with its start; continuation lines of an event
            // are indented.
            var margin = label == Indent ? Indent + Indent : new string(' ', label.Length);
            var beginning = text[..Math.Min(text.Length, TextLine.LengthMax)];
            var parts = wrap(beginning, width - margin.Length);
            _wrapped.Add(new Row(label, parts[0]));
            _wrapped.AddRange(parts.Skip(1).Select(part => new Row(margin, part)));
        }
    }

    protected override IEnumerable<KeyBinding> CreateOwnBindings() =>
    [
        new("findings", "l", "shows the linter's findings about the object",
            GoToFindings)
        {
            PageLabel = "evidence",
            Applies = () => ShowFindings is not null,
        },
    ];

    private bool TryInsertOfferReasons()
    {
        if (_question?.Context.View?.OfferReport?.Description is not { } answer
            || answer.Id != _question.Id)
        {
            return false;
        }

        var later = _rows[_question.Place..];
        _rows.RemoveRange(_question.Place, later.Count);
        AddFact("Filters", answer.Filters);
        AddSection("Why no new offer", answer.Reasons.Select(note => note.FullText));
        _rows.AddRange(later);
        _question = null;
        return true;
    }

    private void GoToFindings(ConsoleContext context)
    {
        context.Close(this);
        ShowFindings?.Invoke();
    }

    private sealed record Row(string Label, string Text);

    private sealed record OfferQuestion(string Id, int Place, ConsoleContext Context);
}
