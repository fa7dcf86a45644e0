namespace MesosMock.Console.Commands;

/// <summary>The verdicts of the run, and the failures that must stay in sight. A failure stays
/// until the user has opened it, or until its replay has a verdict in its place.</summary>
internal sealed class VerdictList
{
    /// <summary>The most unopened failures that are kept of stories which the mock no longer has.
    /// </summary>
    public const int EarlierMax = 50;

    private readonly HashSet<StoryId> _opened = [];
    private StoryEntry[] _current = [];
    private List<StoryEntry> _earlier = [];
    private ClusterView? _view;

    /// <summary>All entries, the oldest first.</summary>
    public IReadOnlyList<StoryEntry> All { get; private set; } = [];

    /// <summary>The entries whose stories the mock still has, the oldest first.</summary>
    public IReadOnlyList<StoryEntry> Current => _current;

    /// <summary>The failures that must stay in sight, the oldest first.</summary>
    public IReadOnlyList<StoryEntry> Unopened => [.. All.Where(IsUnopened)];

    public void Update(ClusterView view, IReadOnlyList<CheckRun> runs)
    {
        var present = view.Stories.Select(story => story.Id).ToHashSet();
        foreach (var entry in _current.Where(IsUnopened))
        {
            if (entry is { Story: { } story, Run: not { IsOfCommand: true } }
                && !present.Contains(story.Id) && _view is { } before)
            {
                _earlier.Add(entry.WithSteps(before));
            }
        }

        var isReplayed = runs.Any(
            run => run is { Entry.IsReplay: true, State: CheckState.Pass or CheckState.Fail });
        var replayed = isReplayed ? view.Scheduler?.Played?.Repeats ?? [] : [];
        _earlier.RemoveAll(entry => replayed.Contains(entry.Story?.Id));
        _earlier = [.. _earlier.TakeLast(EarlierMax)];
        var kept = _earlier.Select(entry => entry.Story?.Id).OfType<StoryId>();
        _opened.IntersectWith(present.Concat(kept));
        _view = view;
        _current = StoryEntry.ListAll(view, runs);
        All = [.. _earlier, .. _current];
    }

    public bool IsUnopened(StoryEntry entry) =>
        entry is { State: CheckState.Fail, Story: { } story } && !_opened.Contains(story.Id);

    public void MarkOpened(StoryEntry entry)
    {
        if (entry is { State: CheckState.Fail, Story: { } story })
        {
            _opened.Add(story.Id);
        }
    }

    /// <summary>The same entry in the newest snapshot; null if it is gone.</summary>
    public StoryEntry? FindNewest(StoryEntry entry) => _current.FirstOrDefault(other =>
        entry.Run is { } run
            ? other.Run?.Number == run.Number && !_earlier.Contains(entry)
            : other.Run is null && other.Story?.Id == entry.Story?.Id);

    /// <summary>Such as <c>✓ 3  ✖ 1</c>; empty without a verdict.</summary>
    public ToneText Count()
    {
        CheckState[] states =
            [CheckState.Pass, CheckState.Weak, CheckState.Unclear, CheckState.Fail];

        // A failure that has yet to hit is unclear only so far.
        var decided = All.Where(entry => entry.State != CheckState.Unclear
            || entry.Story is not ({ Awaits: not null } or { HasFailure: false })).ToList();
        var line = new TextLine();
        foreach (var state in states)
        {
            if (decided.Count(entry => entry.State == state) is var count and > 0)
            {
                var gap = line.Span.Length == 0 ? "" : "  ";
                line.Add(CheckText.ToneOf(state), $"{gap}{CheckText.SignOf(state)} {count:N0}");
            }
        }

        return line.Finish();
    }
}
