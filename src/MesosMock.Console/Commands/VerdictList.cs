namespace MesosMock.Console.Commands;

/// <summary>The verdicts of the run, and the failures that must stay in sight. A failure stays
/// until the user has opened it, or until its replay has a verdict in its place. A reset clears
/// all.</summary>
internal sealed class VerdictList
{
    /// <summary>The most unopened failures that are kept of stories which the mock no longer has.
    /// </summary>
    public const int EarlierMax = 50;

    private readonly HashSet<StoryId> _opened = [];
    private readonly HashSet<StoryId> _exported = [];
    private StoryEntry[] _current = [];
    private List<StoryEntry> _earlier = [];
    private ObservedView? _view;

    /// <summary>All entries, the oldest first.</summary>
    public IReadOnlyList<StoryEntry> All { get; private set; } = [];

    /// <summary>The entries whose stories the mock still has, the oldest first.</summary>
    public IReadOnlyList<StoryEntry> Current => _current;

    /// <summary>The failures that must stay in sight, the oldest first.</summary>
    public IReadOnlyList<StoryEntry> Unopened => [.. All.Where(IsUnopened)];

    /// <summary>The entries that have failed, are weak or ask, and that no export has, the oldest
    /// first.</summary>
    public IReadOnlyList<StoryEntry> Unexported =>
    [
        .. All.Where(entry => entry.Story is not null && !IsExported(entry))
            .Where(entry => entry.State is CheckState.Fail or CheckState.Weak
                || AnswerKeys.FindIn(entry) is not null),
    ];

    /// <summary>Whether an export has the newest entry.</summary>
    public bool IsNewestExported => _current is [.., var newest] && IsExported(newest);

    public void Update(ObservedView view, IReadOnlyList<CheckRun> runs)
    {
        var entries = StoryEntry.ListAll(view, runs);
        var present = view.Stories.Select(story => story.Id).ToHashSet();
        present.UnionWith(entries.Select(entry => entry.Id));
        var gone = _current.Where(entry => MayOutliveCluster(entry) && !present.Contains(entry.Id));
        if (view.Origin.Resets > _view?.Origin.Resets)
        {
            _earlier = [];
            _exported.Clear();
        }
        else if (_view is { } before)
        {
            _earlier.AddRange(gone.Where(IsUnopened).Select(entry => entry.WithSteps(before)));
        }

        // A replay that has failed before its first action says nothing about the failure.
        var isReplayed = entries.Any(entry => entry.Run is { Entry.IsReplay: true }
            && entry is { State: CheckState.Pass } or { State: CheckState.Fail, Story: not null });
        var replayed = isReplayed ? view.Played?.Repeats ?? [] : [];
        _earlier.RemoveAll(entry => replayed.Contains(entry.Id));
        _earlier = [.. _earlier.TakeLast(EarlierMax)];
        _opened.IntersectWith(present.Concat(_earlier.Select(entry => entry.Id)));
        _view = view;
        _current = entries;
        All = [.. _earlier, .. _current];
    }

    public bool IsUnopened(StoryEntry entry) =>
        entry.State == CheckState.Fail && !_opened.Contains(entry.Id);

    public void MarkOpened(StoryEntry entry)
    {
        if (entry.State == CheckState.Fail)
        {
            _opened.Add(entry.Id);
        }
    }

    /// <summary>Notes the stories that an export has.</summary>
    public void MarkExported(ScenarioSource source)
    {
        _exported.UnionWith(source.View.Stories.Where(IsInExport).Select(story => story.Id));

        bool IsInExport(ActionStory story) => source.Story is { } chosen
            ? story.Sequence == chosen || (IsPlayed(chosen) && IsPlayed(story.Sequence))
            : source.Marked.Count == 0 || source.Marked.Contains(story.Sequence);

        bool IsPlayed(long action) => source.View.Played is { } played
            && action >= played.FirstEntry && action <= played.LastEntry;
    }

    /// <summary>The same entry in the newest snapshot; null if it is gone.</summary>
    public StoryEntry? FindNewest(StoryEntry entry) => _current.FirstOrDefault(other =>
        entry.Run is { } run
            ? other.Run?.Number == run.Number && !_earlier.Contains(entry)
            : other.Run is null && other.Story?.Id == entry.Story?.Id);

    /// <summary>Such as <c>verdicts: 3 passed, 1 failed, 2 pending</c>; empty without a verdict.
    /// </summary>
    public ToneText Count(bool onlyWorst = false)
    {
        (CheckState State, string Word)[] words =
        [
            (CheckState.Pass, "passed"), (CheckState.Weak, "weak"),
            (CheckState.Unclear, "unclear"), (CheckState.Fail, "failed"),
        ];
        var line = new TextLine();
        var counts = All.CountBy(entry => entry.State).ToDictionary();
        var present = words.Where(one => counts.ContainsKey(one.State));
        foreach (var (state, word) in onlyWorst ? present.TakeLast(1) : present)
        {
            var head = line.Span.Length == 0 ? "verdicts: " : ", ";
            line.Add(Tone.Dim, head).Add(CheckText.ToneOf(state), $"{counts[state]:N0} {word}");
        }

        // An undo may reopen a story, whose pass would otherwise seem to be lost.
        if (!onlyWorst && line.Columns > 0 && counts.TryGetValue(CheckState.Playing, out var open))
        {
            line.Add(Tone.Dim, ", ").Add(Tone.Changing, $"{open:N0} pending");
        }

        return line.Finish();
    }

    /// <summary>The export of a story also stands for its replay.</summary>
    private bool IsExported(StoryEntry entry) =>
        entry.Parts.Any(story => _exported.Contains(story.Id))
        || (entry.Run is { Entry.IsReplay: true }
            && _exported.Overlaps(_view?.Played?.Repeats ?? []));

    /// <summary>The next cluster plays a test of <c>--console</c> again, and also a replay that has
    /// not come to its failure.</summary>
    private static bool MayOutliveCluster(StoryEntry entry) =>
        entry is not ({ Run.IsOfCommand: true } or { Run.Entry.IsReplay: true, Story: null });
}
