namespace MesosMock.Console.Commands;

/// <summary>The page with all steps of one story or check, and its whole verdict. It updates live.
/// </summary>
internal sealed class StoryPage(StoryEntry first, ConsoleContext context) : Page
{
    private StoryEntry _entry = first;
    private ToneText[] _lines = [];
    private (IReadOnlyList<StoryEntry>? Entries, int Width) _linesMadeFor;

    public override string Title => $"what followed {StoryText.Legend}";

    public override int Count => _lines.Length;

    public override void Write(int place, TextLine line) => line.Add(_lines[place]);

    public override void Fit(int width, Func<string, int, IReadOnlyList<string>> wrap)
    {
        var verdicts = context.Verdicts;
        if (_linesMadeFor == (verdicts.All, width) || context.View is not { } view)
        {
            return;
        }

        _linesMadeFor = (verdicts.All, width);
        _entry = verdicts.FindNewest(_entry)?.WithSteps(view) ?? _entry;
        verdicts.MarkOpened(_entry);
        _lines = [.. ListLines(view).SelectMany(line => line.Wrap(width, wrap))];
    }

    protected override IEnumerable<KeyBinding> CreateOwnBindings() =>
        new StoryKeys(context, () => _entry).Create();

    private List<ToneText> ListLines(ObservedView view)
    {
        List<ToneText> lines = [.. StepLines.All(_entry.Run?.Steps ?? [])];
        if (_entry.Told is { } told)
        {
            lines.Add(StoryText.HeadOf(told, view.Now));
            lines.AddRange(told.Steps.Select(StoryText.LineOf));
        }

        var question = AnswerKeys.FindIn(_entry);
        var answers = question is null ? [] : AnswerKeys.Describe(question, context);
        if (_entry.Run is { } run)
        {
            lines.Add(CheckText.LineOf(run));
            lines.AddRange(answers);
            if (run == context.Checks.Current && context.Checks.Suggest() is { } next)
            {
                lines.Add(new TextLine().Add("  ").Add(next).Finish());
            }
        }
        else if (_entry.Story is { } story)
        {
            lines.Add(_entry.Verdict.Whole);
            lines.AddRange(answers);
            if (StoryText.DetailsOf(story, view) is { } details)
            {
                lines.Add(details);
            }
        }

        return lines;
    }
}

/// <summary>The keys that lead from a story to its evidence and to its test.</summary>
/// <param name="context">The console.</param>
/// <param name="findEntry">Finds the selected story; null for none.</param>
internal sealed class StoryKeys(ConsoleContext context, Func<StoryEntry?> findEntry)
{
    private const char Timeline = '8';

    /// <summary>The selected story, if the mock still has it; else null.</summary>
    private StoryEntry? Entry =>
        findEntry() is { } entry ? context.Verdicts.FindNewest(entry) : null;

    private ActionStory? Story => Entry?.Story;

    private bool HasProcess => context.View?.Scheduler is not null;

    public KeyBinding[] Create() =>
    [
        .. AnswerKeys.Create(() => context.IsReadOnly ? null : AnswerKeys.FindIn(Entry)),
        new(SchedulerKeys.Replay, ".", "replays the selected story", _ => Replay())
        {
            PageLabel = "reset and replay",
            Applies = () => Story is { NeedsMessageChange: false } && !context.IsReadOnly,
        },
        new(GlobalKeys.Export, "E", "exports the selected story as a test", _ => Leave(Export))
        {
            PageLabel = "export as a test",
            Applies = () => Story is not null,
        },
        new(GlobalKeys.NameOf(Timeline), $"{Timeline}", "shows the selected story in the Timeline",
            _ => Leave(story => context.GotoStory("timeline", story)))
        {
            PageLabel = "timeline",
            Applies = () => Story is not null,
        },
        new(SchedulerKeys.Output, "o", "shows the output from the story's start",
            _ => Leave(story => context.GotoStory("output", story)))
        {
            PageLabel = "output",
            Applies = () => Story is not null && HasProcess,
        },
    ];

    private void Export(ActionStory story) =>
        context.Open(ScenarioExport.FormOf(StoryChoice.Of(story), context));

    /// <summary>A failure stays in sight until its replay has a verdict.</summary>
    private void Replay()
    {
        if (Story is { } story)
        {
            context.Close(context.Dialogs[0]);
            SchedulerKeys.PlayStory(story, context);
        }
    }

    private void Leave(Action<ActionStory> use)
    {
        if (findEntry() is { } entry && Story is { } story)
        {
            context.Verdicts.MarkOpened(entry);
            context.Close(context.Dialogs[0]);
            use(story);
        }
    }
}
