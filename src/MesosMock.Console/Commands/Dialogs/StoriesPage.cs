namespace MesosMock.Console.Commands;

/// <summary>The dialog with the full story of each action, newest first. It updates live.</summary>
internal sealed class StoriesPage(ConsoleContext context) : Page
{
    private readonly List<ToneText> _lines = [];

    // The story that each displayed line belongs to; null for a grade check that has run no action.
    private readonly List<ActionStory?> _storiesByLine = [];
    private (ClusterView? View, IReadOnlyList<CheckRun>? Runs, int Width) _linesMadeFor;

    public override string Title => "what followed (→ caused by the action, · came later)";

    public override int Count => _lines.Count;

    public override void Write(int place, TextLine line) => line.Add(_lines[place]);

    public override void Fit(int width, Func<string, int, IReadOnlyList<string>> wrap)
    {
        var checks = context.Checks;
        var isUpToDate = _linesMadeFor == (context.View, checks.Runs, width);
        if (isUpToDate)
        {
            return;
        }

        if (context.View is not { } view)
        {
            return;
        }

        _linesMadeFor = (view, checks.Runs, width);
        List<(long Sequence, ActionStory? Story, IEnumerable<ToneText> Lines)> sections = [];
        foreach (var story in view.Stories)
        {
            if (checks.FindByStory(story.Sequence) is null)
            {
                var lines = LinesOf(story, view.Now)
                    .Append(StoryText.VerdictOf(story).Whole)
                    .Append(StoryText.DetailsOf(story));
                sections.Add((story.LastAction, story, lines));
            }
        }

        foreach (var run in checks.Runs)
        {
            var failure = CheckStory.FindFailure(run, view.Stories);
            var lines = StepLines.All(run.Steps).Concat(CheckLinesOf(run, view));
            sections.Add((run.LastEntry, failure, lines));
        }

        _lines.Clear();
        _storiesByLine.Clear();
        var newestFirst = sections.OrderBy(section => section.Sequence).Reverse();
        foreach (var section in newestFirst)
        {
            _lines.AddRange(section.Lines.SelectMany(line => line.Wrap(width, wrap)));
            _lines.Add(ToneText.Of(Tone.Text, ""));
            var addedLines = _lines.Count - _storiesByLine.Count;
            _storiesByLine.AddRange(Enumerable.Repeat(section.Story, addedLines));
        }

        if (_lines.Count == 0)
        {
            _lines.Add(ToneText.Of(Tone.Dim, "no action has a story yet"));
        }
    }

    protected override IEnumerable<KeyBinding> CreateOwnBindings() =>
    [
        new("open", "Enter", "timeline", "shows the selected story in the Timeline",
            _ => LeaveWithStory(story => context.GotoStory("timeline", story)))
        {
            Applies = () => _storiesByLine.ElementAtOrDefault(Selected) is not null,
        },
        new(SchedulerKeys.Output, "o", "output", "shows the output from the story's start",
            _ => LeaveWithStory(story => context.GotoStory("output", story)))
        {
            Applies = () => context.View?.Scheduler is not null,
        },
        new(GlobalKeys.Export, "E", "keep as a test", "writes the selected story as a test",
            _ => LeaveWithStory(Export)),
        new(SchedulerKeys.Replay, ".", "play again", "plays the selected story again",
            _ => LeaveWithStory(Replay)),
    ];

    private void LeaveWithStory(Action<ActionStory> use)
    {
        if (_storiesByLine.ElementAtOrDefault(Selected) is not { } story)
        {
            context.Notify("no story is selected", Tone.Lost);
            return;
        }

        context.Close(this);
        use(story);
    }

    private void Export(ActionStory story) =>
        context.Open(ScenarioExport.FormOf(StoryChoice.Of(story), context));

    private void Replay(ActionStory story) =>
        context.Act($"{SchedulerActions.Replay} {story.Sequence}");

    private static IEnumerable<ToneText> LinesOf(ActionStory story, Instant now) =>
        story.Steps.Select(StoryText.LineOf).Prepend(StoryText.HeadOf(story, now));

    /// <summary>The lines shown for a <c>grade</c> check that has run no action, and so has only a
    /// verdict.</summary>
    private IEnumerable<ToneText> CheckLinesOf(CheckRun run, ClusterView view) =>
        CheckStory.Of(run, view.Stories) is { } story
            ? LinesOf(story, view.Now).Concat(VerdictOf(run))
            : VerdictOf(run);

    /// <summary>The lines of a check's verdict. The newest verdict is followed by a hint about the
    /// next check.</summary>
    private IEnumerable<ToneText> VerdictOf(CheckRun run)
    {
        yield return CheckText.LineOf(run);
        if (run == context.Checks.Runs[^1] && context.Checks.Suggest() is { } next)
        {
            yield return new TextLine().Add("  ").Add(next).Finish();
        }
    }
}
