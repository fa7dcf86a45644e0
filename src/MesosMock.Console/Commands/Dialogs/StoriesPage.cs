namespace MesosMock.Console.Commands;

/// <summary>The whole stories of all actions, the newest first. They update live.</summary>
internal sealed class StoriesPage(ConsoleContext context) : Page
{
    private IReadOnlyList<ToneText> _lines = [];
    private (ClusterView? View, int Width) _written;

    public override string Title => "what followed (→ caused by the action, · came later)";

    public override int Count => _lines.Count;

    public override void Write(int place, TextLine line) => line.Add(_lines[place]);

    public override void Fit(int width, Func<string, int, IReadOnlyList<string>> wrap)
    {
        if (_written == (context.View, width) || context.View is not { } view)
        {
            return;
        }

        _written = (view, width);
        var checks = context.Checks;
        var stories = view.Stories.Select(story => (
            Place: story.Sequence,
            Lines: Tell(story, view.Now, checks.FindByStory(story.Sequence))));

        // A check that has injected no failure has only its verdict.
        var verdicts = checks.Runs.Where(run => run.Story is null).Select(run => (
            Place: run.LastEntry, Lines: EndOf(run)));
        _lines =
        [
            .. stories.Concat(verdicts).OrderBy(part => part.Place).Reverse()
                .SelectMany(part => part.Lines.SelectMany(line => line.Wrap(width, wrap))
                    .Append(ToneText.Of(Tone.Text, "")))
                .DefaultIfEmpty(ToneText.Of(Tone.Dim, "no action has a story yet")),
        ];
    }

    private IEnumerable<ToneText> Tell(ActionStory story, Instant now, CheckRun? run) =>
        story.Steps.Select(StoryText.LineOf)
            .Prepend(StoryText.HeadOf(story, now))
            .Append(ToneText.Of(StoryText.ToneOf(story.Outcome), $"  {StoryText.EndOf(story)}"))
            .Concat(run is null ? [] : EndOf(run));

    /// <summary>The newest verdict is followed by the next check.</summary>
    private IEnumerable<ToneText> EndOf(CheckRun run) =>
        run == context.Checks.Runs[^1] && context.Checks.Suggest() is { } next
            ? [CheckText.LineOf(run), new TextLine().Add("  ").Add(next).Finish()]
            : [CheckText.LineOf(run)];
}
