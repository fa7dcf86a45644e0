namespace MesosMock.Console.Commands;

/// <summary>Describes an object as <c>kubectl describe</c> does: facts first, then events. The
/// allocator's reasons come with a later snapshot, and stand between them.</summary>
internal sealed class DescriptionPage(
    string title, IReadOnlyList<(string Name, string Value)> facts, ConsoleContext context)
    : TextPage(title, text: "")
{
    private const int NameWidth = 15;

    private OfferDescription? _offers;

    /// <summary>The id of the agent or framework whose reasons it shows; null for none.</summary>
    public string? Subject { get; init; }

    /// <summary>The findings and events, which come last.</summary>
    public string Events { get; init; } = "";

    /// <summary>The id for whose reasons the open page waits; null for none.</summary>
    public static string? FindQuestion(ConsoleContext context) =>
        context is { Dialog: DescriptionPage { _offers: null } page, View.OfferReport: not null }
            ? page.Subject
            : null;

    public override void Fit(int width, Func<string, int, IReadOnlyList<string>> wrap)
    {
        if (_offers is null
            && context.View?.OfferReport?.Description is { } answer
            && answer.Id == Subject)
        {
            _offers = answer;
            ForgetLines();
        }

        base.Fit(width, wrap);
    }

    protected override IEnumerable<string> WrapLines(
        int width, Func<string, int, IReadOnlyList<string>> wrap)
    {
        List<string> lines = [];
        var all = _offers is null ? facts : [.. facts, ("Filters", _offers.Filters)];
        foreach (var (name, value) in all)
        {
            Add($"{name}:".PadRight(NameWidth), value is "" ? "none" : value);
        }

        if (_offers is not null)
        {
            lines.AddRange(["", "Why no new offer:"]);
            foreach (var note in _offers.Reasons)
            {
                Add("- ", note.FullText);
            }
        }

        return Events is "" ? lines : [.. lines, "", .. wrap(Events, width)];

        void Add(string label, string text)
        {
            var indent = new string(' ', label.Length);
            var parts = wrap(SafeText.Of(text), width - label.Length);
            lines.AddRange(parts.Select((part, place) => (place == 0 ? label : indent) + part));
        }
    }
}
