namespace MesosMock.Console.Commands;

/// <summary>The whole stories of all actions, the newest first. They update live.</summary>
internal sealed class StoriesPage(ConsoleContext context) : Page
{
    private IReadOnlyList<ToneText> _lines = [];
    private (ClusterView? View, IReadOnlyList<CheckRun>? Runs, int Width) _written;

    public override string Title => "what followed (→ caused by the action, · came later)";

    public override int Count => _lines.Count;

    public override void Write(int place, TextLine line) => line.Add(_lines[place]);

    public override void Fit(int width, Func<string, int, IReadOnlyList<string>> wrap)
    {
        var checks = context.Checks;
        if (_written == (context.View, checks.Runs, width) || context.View is not { } view)
        {
            return;
        }

        _written = (view, checks.Runs, width);
        var stories = view.Stories.Where(story => checks.FindByStory(story.Sequence) is null)
            .Select(story => (
                Place: story.Sequence, Lines: Tell(story, view.Now).Append(EndOf(story))));
        var verdicts = checks.Runs.Select(run => (Place: run.LastEntry, Lines: Tell(run, view)));
        _lines =
        [
            .. stories.Concat(verdicts).OrderBy(part => part.Place).Reverse()
                .SelectMany(part => part.Lines.SelectMany(line => line.Wrap(width, wrap))
                    .Append(ToneText.Of(Tone.Text, "")))
                .DefaultIfEmpty(ToneText.Of(Tone.Dim, "no action has a story yet")),
        ];
    }

    private static IEnumerable<ToneText> Tell(ActionStory story, Instant now) =>
        story.Steps.Select(StoryText.LineOf).Prepend(StoryText.HeadOf(story, now));

    private static ToneText EndOf(ActionStory story) =>
        ToneText.Of(StoryText.ToneOf(story.Outcome), $"  {StoryText.EndOf(story)}");

    /// <summary>A check that has run no action has only its verdict.</summary>
    private IEnumerable<ToneText> Tell(CheckRun run, ClusterView view) =>
        CheckStory.Of(run, view.Stories) is { } story
            ? Tell(story, view.Now).Concat(EndOf(run))
            : EndOf(run);

    /// <summary>The newest verdict is followed by the next check.</summary>
    private IEnumerable<ToneText> EndOf(CheckRun run) =>
        run == context.Checks.Runs[^1] && context.Checks.Suggest() is { } next
            ? [CheckText.LineOf(run), new TextLine().Add("  ").Add(next).Finish()]
            : [CheckText.LineOf(run)];
}
