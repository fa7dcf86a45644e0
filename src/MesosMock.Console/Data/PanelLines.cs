using System.Text.RegularExpressions;

namespace MesosMock.Console.Data;

/// <summary>A verdict before it is fitted to a screen.</summary>
/// <param name="State">Gives the sign and the colour.</param>
/// <param name="Text">The verdict's word and its reason.</param>
/// <param name="Countdown">Follows the text, and is never cut; null for none.</param>
internal sealed record VerdictLine(CheckState State, string Text, string? Countdown = null)
{
    /// <summary>Stands before the sign; may be empty.</summary>
    public string Prefix { get; init; } = "";

    /// <summary>The key that ends the verdict's wait, with what it does; null for none.</summary>
    public ToneText? KeyHint { get; init; }

    /// <summary>What follows the text, and is never cut.</summary>
    public ToneText Tail => new TextLine().Add(Tone, Countdown is null ? "" : $"; {Countdown}")
        .Add(KeyHint ?? ToneText.Of(Tone, "")).Finish();

    public Tone Tone => CheckText.ToneOf(State);

    public ToneText Body => new TextLine().Add(Tone.Dim, Prefix)
        .Add(Tone, $"  {CheckText.SignOf(State)} {ShortNames.Of(Text)}").Finish();

    public ToneText Whole => new TextLine().Add(Body).Add(Tail).Finish();
}

/// <summary>Fits the lines of stories to a panel. The names of frameworks give way first, then
/// those of tasks, and the message last.</summary>
/// <param name="Width">The panel's columns.</param>
/// <param name="Wrap">Wraps a text to a width on the screen.</param>
internal sealed partial record PanelLines(int Width, Func<string, int, IReadOnlyList<string>> Wrap)
{
    /// <summary>The most rows that a verdict takes.</summary>
    public const int RowsMax = 3;

    // A name of up to this length stays whole; a longer one shrinks down to the widths below.
    private const int WholeLengthMax = 20;
    private const int FrameworkWidthMin = 12;
    private const int TaskWidthMin = 14;

    // Some frameworks take their command line as their name, which then stands in every step.
    private const int FrameworkWidthMax = 25;

    // Bounds the work of a frame in a large cluster.
    private const int NamesMax = 200;

    /// <summary>The names of frameworks.</summary>
    public IEnumerable<string> Frameworks { get; init; } = [];

    /// <summary>The names and ids of tasks, which are read only if a line is too long.</summary>
    public IEnumerable<string> Tasks { get; init; } = [];

    private string[] LongFrameworks => field ??= FindLong(Frameworks);

    private string[] LongTasks => field ??= FindLong(Tasks);

    public PanelLines WithNamesOf(ObservedView view)
    {
        var frameworks =
            view.Frameworks.Concat(view.UnrecoveredFrameworks).Concat(view.CompletedFrameworks);
        var problems = view.Stories.Reverse()
            .Select(story => story.Judgement?.Problem ?? story.Judgement?.Difference)
            .OfType<Observing.Judging.Problem>();
        var tasks = frameworks.SelectMany(one => one.Tasks.Concat(one.CompletedTasks));
        return this with
        {
            Frameworks = frameworks.Select(framework => framework.Info.Name)
                .Concat(view.UnknownFrameworks)
                .Concat(problems.Select(problem => problem.Framework)),
            Tasks = problems.SelectMany(problem => problem.Tasks)
                .Concat(tasks.SelectMany(task => new[] { task.Id.Value, task.Info.Name })),
        };
    }

    /// <summary>Shortens the names in a line as far as it needs, and as they stay readable.
    /// </summary>
    public ToneText Fit(ToneText line) => Fit(line, Width);

    /// <summary>Like <see cref="Fit(ToneText)"/>, and then cuts what is still too long.</summary>
    public ToneText Cut(ToneText line)
    {
        var fitted = Fit(line);
        if (fitted.Columns <= Width)
        {
            return fitted;
        }

        return new TextLine().Add(fitted).CutTo(Width - 1).Add('…').Finish();
    }

    public ToneText Fit(StoryStep step, bool followsGap) => step.Kind == StoryStepKind.Output
        ? StoryText.LineOf(step)
        : Fit(StoryText.LineOf(step, followsGap));

    /// <summary>A verdict in as few rows as it needs. It is cut only if the rows run out.</summary>
    public List<ToneText> Fit(VerdictLine verdict, int rowsMax)
    {
        rowsMax = Math.Clamp(rowsMax, 1, RowsMax);

        // A key that would leave the verdict less than half of a row gives way.
        var tail = verdict.Tail.Columns > Width / 2 && verdict.KeyHint is not null
            ? (verdict with { KeyHint = null }).Tail
            : verdict.Tail;
        var room = Width - tail.Columns;
        var body = Fit(verdict.Body, room);
        List<ToneText> rows = [.. body.Wrap(Width, Wrap)];
        if (rows[^1].Columns > room)
        {
            rows = [.. rows[..^1], .. rows[^1].Wrap(room, Wrap)];
        }

        if (rows.Count > rowsMax)
        {
            var words = Wrap(rows[rowsMax - 1].Text, room - 1)[0];
            rows = [.. rows[..(rowsMax - 1)], ToneText.Of(verdict.Tone, $"{words}…")];
        }

        rows[^1] = new TextLine().Add(rows[^1]).Add(tail).Finish();
        return rows;
    }

    private static string[] FindLong(IEnumerable<string> names) =>
    [
        .. names.Take(NamesMax).Distinct()
            .Select(name => SafeText.Of(StorySteps.Keep(name)))
            .Where(name => TextColumns.Of(name) > WholeLengthMax),
    ];

    private ToneText Fit(ToneText line, int room)
    {
        line = Shorten(line, room, LongFrameworks, FrameworkWidthMin, FrameworkWidthMax);
        if (line.Columns <= room)
        {
            return line;
        }

        // The cluster may have forgotten a task that a story names.
        var ids = LongId().Matches(line.Text).Select(id => id.Value);
        return Shorten(line, room, [.. LongTasks.Union(ids)], TaskWidthMin, widthMax: room);
    }

    private static ToneText Shorten(
        ToneText line, int room, string[] names, int widthMin, int widthMax)
    {
        // The longest name goes first, since it may contain another.
        List<string> shown = [];
        var message = line.Text;
        foreach (var name in names.OrderByDescending(name => name.Length))
        {
            shown.AddRange(Enumerable.Repeat(name, message.AsSpan().Count(name)));
            message = message.Replace(name, "", StringComparison.Ordinal);
        }

        var roomOfNames = room - TextColumns.Of(message);
        var widths = shown.ConvertAll(name => TextColumns.Of(name));
        var width = Math.Max(widthMin, Math.Min(widthMax, roomOfNames));
        while (width > widthMin && widths.Sum(whole => Math.Min(whole, width)) > roomOfNames)
        {
            width--;
        }

        foreach (var name in shown.Distinct())
        {
            var fitted = IdText.FitAmong(name, width, names);
            line = line.Change(text => text.Replace(name, fitted, StringComparison.Ordinal));
        }

        return line;
    }

    /// <summary>Matches a word of at least 32 characters, but no constant of Mesos.</summary>
    [GeneratedRegex(@"(?<![\w.-])(?![A-Z_]+\b)[\w.-]{32,}")]
    private static partial Regex LongId();
}
