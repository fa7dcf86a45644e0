using MesosMock.Observing.Judging;

namespace MesosMock.Console.Commands;

/// <summary>The table of the stories, the newest first, so that failures can be compared. It
/// updates live.</summary>
internal sealed class StoriesPage(ConsoleContext context) : Page
{
    private const int VerdictWidth = 15;
    private const int TasksWidth = 9;
    private const int RecoveryWidth = 14;
    private const int ActionWidthMin = 10;
    private const int ActionWidthMax = 56;

    private StoryEntry[] _entries = [];
    private IReadOnlyList<StoryEntry>? _listed;
    private PanelLines _action = new(ActionWidthMin, (text, _) => [text]);

    public override string Title => "verdicts";

    public override int Count => Math.Max(1, _entries.Length);

    public override ToneText Heading => new TextLine().In(Tone.Dim)
        .Add("ACTION").PadTo(_action.Width + 2).Add("VERDICT")
        .PadTo(_action.Width + 2 + VerdictWidth)
        .Add("TASKS HIT").Add("RECOVERED IN".PadLeft(RecoveryWidth)).Finish();

    /// <summary>The selected story's verdict in words.</summary>
    public override ToneText? Footing => SelectedEntry?.Verdict.Whole;

    private StoryEntry? SelectedEntry => _entries.ElementAtOrDefault(Selected);

    /// <summary>A test of <c>--console</c> is all that its user wants to see.</summary>
    public static void Open(ConsoleContext context)
    {
        var test = context.Verdicts.Current is [{ Run.IsOfCommand: true } only] ? only : null;
        context.Hints.Followed.Add(HintTopic.Stories);
        context.Open(test is null ? new StoriesPage(context) : new StoryPage(test, context));
    }

    public override void Write(int place, TextLine line)
    {
        if (_entries.ElementAtOrDefault(place) is not { } entry)
        {
            line.Add(Tone.Dim, StoryText.NoneYet);
            return;
        }

        var title = _action.Cut(ToneText.Of(Tone.Text, entry.Title));
        var verdictStart = _action.Width + 2;
        line.Add(title).PadTo(verdictStart)
            .Add(CheckText.ToneOf(entry.State), DescribeVerdict(entry))
            .PadTo(verdictStart + VerdictWidth)
            .Add(Tone.Text, CountTasks(entry).PadLeft(TasksWidth))
            .Add(DescribeRecovery(entry).PadLeft(RecoveryWidth));
    }

    public override void Fit(int width, Func<string, int, IReadOnlyList<string>> wrap)
    {
        // A new story must not slip under the cursor, where a key would hit it.
        if (!ReferenceEquals(_listed, context.Verdicts.All))
        {
            var before = SelectedEntry;
            var selected = before is null ? null : context.Verdicts.FindNewest(before) ?? before;
            _listed = context.Verdicts.All;
            _entries = [.. _listed.Reverse()];
            Select(Math.Max(0, Array.FindIndex(_entries, one => ReferenceEquals(one, selected))));
        }

        var others = 2 + VerdictWidth + TasksWidth + RecoveryWidth;
        var actionWidth = Math.Clamp(width - others, ActionWidthMin, ActionWidthMax);
        _action = new PanelLines(actionWidth, wrap);
        if (context.View is { } view)
        {
            _action = _action.WithNamesOf(view);
        }
    }

    protected override IEnumerable<KeyBinding> CreateOwnBindings() =>
    [
        new("open", "Enter", "shows the steps of the selected story", _ => OpenSteps())
        {
            PageLabel = "details",
            Applies = () => SelectedEntry is not null,
        },
        .. new StoryKeys(context, () => SelectedEntry).Create(),
    ];

    /// <summary>The tasks of a lost agent count only when the master has noticed.</summary>
    private static string CountTasks(StoryEntry entry) => entry.Parts switch
    {
        [] => "",
        [{ TasksHit: 0, Verdict: Verdict.Open, Judgement.Doubt.Kind: DoubtKind.NotDetected }] =>
            "unknown",
        _ => $"{entry.Parts.Sum(story => story.TasksHit):N0}",
    };

    /// <summary>A check has the time of its slowest recovery, once there is one for each hit.
    /// </summary>
    private static string DescribeRecovery(StoryEntry entry)
    {
        var isAnyOpen = entry.Parts.Any(story => story is { TasksHit: > 0, TimeToRecover: null });
        if (!isAnyOpen && entry.Parts.Max(story => story.TimeToRecover) is { } time)
        {
            return SpanText.Tenths(time);
        }

        return !isAnyOpen && entry.Story?.Outcome == StoryOutcome.Unharmed ? "no harm" : "-";
    }

    private string DescribeVerdict(StoryEntry entry)
    {
        var word = entry is { Run: null, Story: { } story }
            ? VerdictWords.Of(story.ShownVerdict)
            : CheckText.WordOf(entry.State);
        var mark = context.Verdicts.IsUnopened(entry) ? " (new)" : "";
        return $"{CheckText.SignOf(entry.State)} {word}{mark}";
    }

    private void OpenSteps()
    {
        if (SelectedEntry is { } entry)
        {
            context.Open(new StoryPage(entry, context));
        }
    }
}
