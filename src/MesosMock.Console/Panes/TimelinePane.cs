using System.Drawing;

namespace MesosMock.Console.Panes;

/// <summary>The pane that shows what ran when, and lists actions and their consequences below
/// that picture, with the newest at the end.</summary>
internal sealed class TimelinePane(ConsoleSources sources)
    : TablePane<TimelineRow>('8', "Timeline", targets: null)
{
    public const int RowsMax = 4_096;

    // If there are more new entries than this, the older ones are shown without frequent task
    // updates, which would hide the rest.
    private const int EntriesAtOnceMax = 20_000;

    // A journal can keep ten million entries. Reading all of them would block the console.
    private const int EntriesMax = 500_000;
    private const int PageSize = 500;

    private const int EffectsMax = 50;

    private readonly JournalEntry[] _page = new JournalEntry[PageSize];
    private TimelineFeed _feed = new(RowsMax);
    private IReadOnlyList<TimelineRow> _shownRows = [];

    // The cached detail of the selected row, with the row and the journal position that it was
    // built for.
    private IReadOnlyList<TimelineRow> _causes = [];
    private IReadOnlyList<TimelineRow> _effects = [];
    private (long Sequence, long End) _detailMadeFor;

    private long _lastShownSequence;
    private IReadOnlyList<OutputLine> _shownOutput = [];
    private Func<string, IReadOnlyList<string>> _wrap = text => [text];

    // The story that the user has opened, while the cursor stays on the row with which it begins,
    // or on its lines of output.
    private (long Story, string? Row)? _opened;

    // The story that the user has opened last. Its own lines stand before the newest ones.
    private StoryId? _openedLast;

    private IReadOnlyList<ToneText> _picture = [];
    private (ObservedView? View, Size Room, TimeWindow Window, Instant? Cursor) _pictureMadeFor;

    // Collects the journal entries that arrive while the timeline is paused.
    private readonly TimelineFeed _unshownFeed = new(RowsMax);
    private long? _unshownStartsAfter;
    private long _lastUnshownSequence;

    protected override IReadOnlyList<TableColumn<TimelineRow>> Columns { get; } =
    [
        new("SEQ", 8, (row, line) => line.In(Tone.Dim).Add(row.Entry.Sequence))
        {
            IsRight = true,
            IsId = true,
            IsHiddenAtFirst = true,
            Priority = 2,
            Number = row => row.Entry.Sequence,
        },
        new("CLUSTER TIME", 12, (row, line) =>
            line.In(Tone.Dim).Add(JournalTrail.TimeOf(row.Entry.Time), "HH:mm:ss.fff"))
        {
            FileTitle = "cluster_time",
            Priority = 1,
        },
        new("KIND", 8, (row, line) =>
            line.In(JournalTrail.ToneOf(row.Entry)).Add(row.KindWord)),
        new("WHAT", 45, (row, line) => WriteText(row, row.Text, line))
        {
            IsWide = true,
            HasShortNames = true,
            Tasks = row => row.Tasks,
            WriteShown = (row, line) => WriteText(row, row.ShownText, line),
        },
        new("SUBJECT", 18, (row, line) => line.Add(ShortNames.OfAgents(row.Subject)))
        {
            HasShortNames = true,
            Priority = 3,
            Tasks = row => row.Tasks,
            WriteShown = (row, line) => line.Add(row.ShownSubject),
        },
        new("CAUSE", 8, WriteCause)
        {
            IsRight = true,
            IsHiddenAtFirst = true,
            Priority = 4,
        },
    ];

    public override IEnumerable<long> MarkedEntries => Model.Marks > 0
        ? Model.Targets().Where(row => row.Output is null).Select(row => row.Entry.Sequence)
        : [];

    protected override Placeholder EmptyText =>
        new("nothing has happened yet", $"press {FindKey("all")} to see the whole journal");

    public override bool Follows => true;

    protected override string RowNoun => "event";

    protected override string MissingRows => _feed.LastMissed > 0 ? TableNote.OlderGone : "";

    protected override long Newer
    {
        get
        {
            var end = sources.Journal?.Last ?? _lastShownSequence;
            if (_feed.IsAll)
            {
                return end - _lastShownSequence;
            }

            ReadUnshownUpTo(end);
            return _unshownFeed.Made;
        }
    }

    private IReadOnlyList<OutputLine> Output =>
        _feed.IsBesideOutput && View?.Scheduler is { } scheduler ? scheduler.Output : [];

    public override void Watch(ObservedView view)
    {
        if (sources.Journal is { } journal && journal.Last < _lastShownSequence)
        {
            // A remote mock was restarted, and its journal numbers begin at 1 again.
            _lastShownSequence = 0;
            _feed.Begin(_feed.IsAll);
        }
    }

    public override IReadOnlyList<ToneText> DrawPicture(Size room, Func<string, int, string> pad)
    {
        if (View is not { Timeline: { } timeline } view || room.Height < LanePicture.HeightMin)
        {
            return [];
        }

        var selected = Model.TrySelected(out var row) ? row : null;
        var story = FindOpened(selected, view);
        var window = story is null ? ChooseWindow(selected, view) : TimeWindows.Of(story, view);

        // If the list has lost a story's events, its cursor is on a later one.
        var cursor = selected?.Entry.Time > story?.EndedAt ? null : selected?.Entry.Time;
        var wanted = (view, room, window, cursor);
        if (_pictureMadeFor != wanted)
        {
            _pictureMadeFor = wanted;
            var shown = story?.ChoosePicture(timeline, window) ?? timeline;
            _picture = new LanePicture(view, shown, window, pad)
                .Draw(room, _pictureMadeFor.Cursor);
        }

        return _picture;
    }

    public override void FitDetail(int width, Func<string, int, IReadOnlyList<string>> wrap) =>
        _wrap = text => wrap(text, width);

    public override void SelectStory(ActionStory story, ConsoleContext context)
    {
        UseFilter("");
        ReleaseRow();
        IsDetailed = false;
        _openedLast = story.Id;
        if (_feed.IsBesideOutput)
        {
            ShowFeed();
        }

        SelectStartOf(story);
        if (_feed.LastMissed >= story.FirstEntry)
        {
            context.Notify(
                "the list lacks events since this story began; the story keeps its steps",
                Tone.Lost);
        }
    }

    /// <summary>
    /// Selects the newest matching entry. To find it, clears the filter and switches between all
    /// entries and the important ones. Returns false if neither view has the entry.
    /// </summary>
    public bool TryReveal(Func<JournalEntry, bool> isWanted)
    {
        bool IsMatch(TimelineRow row) => row.Output is null && row.Entries.Any(isWanted);
        Show(ReadNew());
        if (!_shownRows.Any(IsMatch))
        {
            var other = new TimelineFeed(RowsMax) { IsBesideOutput = _feed.IsBesideOutput };
            other.Begin(!_feed.IsAll);
            Read(other, after: 0, _lastShownSequence);
            if (!other.Rows.Any(IsMatch))
            {
                return false;
            }

            _feed = other;
            ShowFeed();
        }

        UseFilter("");
        ReleaseRow();
        var newest = Enumerable.Range(0, Model.Count).Last(place => IsMatch(Model.RowAt(place)));
        Model.Select(newest);
        return true;
    }

    protected override IReadOnlyList<TimelineRow> RowsOf(ObservedView view) => ReadNew();

    private void SelectStartOf(ActionStory story)
    {
        bool IsLater(int place) => Model.RowAt(place).Entry.Sequence >= story.FirstEntry;

        var first = Enumerable.Range(0, Model.Count).FirstOrDefault(IsLater, Model.Count);
        Model.Select(first);
        Model.Top = first;
        _opened = (story.Sequence, Model.TrySelected(out var row) ? row.Id : null);
    }

    /// <returns>Null unless the cursor is still where the user has opened a story, or on one of
    /// that story's lines.</returns>
    private ActionStory? FindOpened(TimelineRow? selected, ObservedView view)
    {
        if (_opened is var (number, row)
            && view.Stories.FirstOrDefault(story => story.Sequence == number) is { } opened
            && (row == selected?.Id || IsOnLineOf(opened)))
        {
            return opened;
        }

        _opened = null;
        return null;

        bool IsOnLineOf(ActionStory story) => !Model.IsAtEnd
            && story.Excerpt?.Output is [var first, .., var last]
            && selected?.Output?.Number is { } line && line >= first.Number && line <= last.Number;
    }

    /// <summary>The picture shows the present while the list follows, and else the time around the
    /// cursor.</summary>
    private TimeWindow ChooseWindow(TimelineRow? selected, ObservedView view) =>
        selected is null || Model.IsAtEnd
            ? TimeWindows.Recent(view)
            : TimeWindows.Around(selected.Entry.Time, view);

    private IReadOnlyList<TimelineRow> ReadNew()
    {
        var end = sources.Journal?.Last ?? _lastShownSequence;
        if (end != _lastShownSequence || !ReferenceEquals(Output, _shownOutput))
        {
            Read(_feed, _lastShownSequence, end);
            _lastShownSequence = end;
            _shownRows = MergeRows();
        }

        return _shownRows;
    }

    /// <summary>Puts each line of output after the entries that the journal had when the line was
    /// read. Unlike times, that order also holds while the cluster is paused.</summary>
    private TimelineRow[] MergeRows()
    {
        _shownOutput = Output;
        if (_shownOutput is [])
        {
            return [.. _feed.Rows];
        }

        var opened = View?.Stories.FirstOrDefault(story => story.Id == _openedLast);
        var lines = OutputLines.Join(opened?.Excerpt?.Output ?? [], _shownOutput);
        var rows = _feed.Rows.Concat(lines.Select(TimelineRow.Of));
        return [.. rows.OrderBy(row => row.Entry.Sequence)];
    }

    private void ReadUnshownUpTo(long end)
    {
        if (_unshownStartsAfter != _lastShownSequence)
        {
            _unshownFeed.Begin(isAll: false);
            _unshownStartsAfter = _lastShownSequence;
            _lastUnshownSequence = _lastShownSequence;
        }

        Read(_unshownFeed, after: _lastUnshownSequence, end);
        _lastUnshownSequence = end;
    }

    private void Read(TimelineFeed feed, long after, long end)
    {
        var countMax = feed.IsAll ? RowsMax : EntriesMax;
        var lastReadSequence = Math.Max(after, end - countMax);
        if (lastReadSequence > after)
        {
            feed.Miss(lastReadSequence);
        }

        while (lastReadSequence < end)
        {
            var count = sources.Journal?.Read(lastReadSequence, _page) ?? 0;
            if (count == 0)
            {
                return;
            }

            var entries = _page.AsSpan(0, count);
            if (entries[^1].Sequence - lastReadSequence > count)
            {
                // The journal has dropped entries, or a remote console has missed some.
                feed.Miss(entries[^1].Sequence - count);
            }

            lastReadSequence = entries[^1].Sequence;
            var tooNewCount = (int)Math.Clamp(lastReadSequence - end, 0, count);
            var isFarBehind = end - lastReadSequence >= EntriesAtOnceMax;
            feed.Add(entries[..^tooNewCount], withoutFrequent: isFarBehind);
        }
    }

    protected override string IdOf(TimelineRow row) => row.Id;

    protected override void WriteTitle(TimelineRow row, TextLine line) => line
        .Add(row.KindWord)
        .Add(row.Subject.Length > 0 ? " " : "").Add(row.ShownSubject);

    protected override bool WriteDetail(TimelineRow row, int index, TextLine line)
    {
        if (row.Output is not null)
        {
            var parts = _wrap(row.Text);
            line.Add(index < parts.Count ? parts[index] : "");
            return index < parts.Count;
        }

        if (sources.Journal is not { } journal)
        {
            return false;
        }

        var isGroup = row.Entries.Count > 1;
        var wanted = (row.Entry.Sequence, journal.Last);
        if (_detailMadeFor != wanted)
        {
            _detailMadeFor = wanted;
            _causes = [row, .. CausesOf(row, journal)];
            var entries = isGroup ? row.Entries : EffectsOf(row.Entry, journal);
            _effects = [.. entries.Take(EffectsMax).Select(entry => new TimelineRow(entry))];
        }

        if (index >= _causes.Count + _effects.Count)
        {
            return false;
        }

        TimelineRow shown;
        if (index < _causes.Count)
        {
            line.Add(Tone.Dim, index == 0 ? "" : "because ");
            shown = _causes[index];
        }
        else
        {
            line.Add(Tone.Dim, isGroup ? "such as " : "led to ");
            shown = _effects[index - _causes.Count];
        }

        JournalTrail.WriteLine(shown.Entry, shown.ShownText, line);
        return true;
    }

    protected override void Describe(TimelineRow row, ConsoleContext context)
    {
        if (row.Output is not null)
        {
            context.Open(new TextPage(row.Id, row.Text));
            return;
        }

        var entry = row.Entry;
        var page = new DescriptionPage($"entry {row.Id}");
        page.AddFact("Kind", JournalTrail.WordOf(entry.Kind));
        page.AddFact("Cluster time", $"{JournalTrail.TimeOf(entry.Time):HH:mm:ss.fff}");
        page.AddFact("Subject", row.Subject);
        page.AddFact("What", row.Text);

        List<string> events = [];
        var line = new TextLine();
        while (WriteDetail(row, events.Count, line.Clear()))
        {
            events.Add(line.ToString());
        }

        page.AddSection("Events", events);
        context.Open(page);
    }

    protected override IEnumerable<KeyBinding> CreateOwnBindings() =>
    [
        new("all", "a", "switches between important entries and the whole journal",
            ToggleAll),
        KeyBinding.InMenu("cause", "", 'c', "goes to the entry that caused this one",
            OnRow(ShowCause)),
    ];

    protected override IEnumerable<KeyBinding> CreateLastBindings() =>
    [
        new(SchedulerKeys.Output, "o",
            "shows or hides the framework's output between the rows", ToggleOutput)
        {
            MenuLetter = 'l',
            TakesOnlyFreeKeys = true,

            // At a debugger's prompt, the key must still lead there.
            Applies = () => View is { Scheduler.Prompt: null, Timeline: not null },
        },
    ];

    private void ToggleAll(ConsoleContext context)
    {
        ReadAgain(!_feed.IsAll);
        context.Notify(_feed.IsAll
            ? "every entry of the journal"
            : "actions, faults, findings, and changes of frameworks, agents and tasks");
    }

    private void ToggleOutput(ConsoleContext context)
    {
        _feed.IsBesideOutput = !_feed.IsBesideOutput;
        ReadAgain(_feed.IsAll);
        context.Notify(_feed.IsBesideOutput
            ? "the framework's output stands between its calls and events"
            : "the framework's output is hidden");
    }

    private void ReadAgain(bool isAll)
    {
        var selected = Model.TrySelected(out var row) ? row : null;
        var opened = View is { } view ? FindOpened(selected, view) : null;
        _feed.Begin(isAll);
        Read(_feed, after: 0, _lastShownSequence);
        ShowFeed();
        ReleaseRow();
        if (opened is not null)
        {
            SelectStartOf(opened);
        }
    }

    /// <summary>Selects the nearest cause of the row's journal entry that the timeline
    /// shows.</summary>
    private void ShowCause(TimelineRow row, ConsoleContext context)
    {
        var causes = sources.Journal is { } journal ? CausesOf(row, journal) : [];
        var ids = Enumerable.Range(0, Model.Count).Select(place => Model.RowAt(place).Id).ToList();
        if (causes.FirstOrDefault(cause => ids.Contains(cause.Id)) is { } shown)
        {
            Model.Select(ids.IndexOf(shown.Id));
            return;
        }

        context.Notify(row.Entry.Cause == 0
            ? "this entry has no cause"
            : $"the cause is hidden; press {FindKey("all")} to see all entries");
    }

    private static IEnumerable<TimelineRow> CausesOf(TimelineRow row, IClusterJournal journal) =>
        JournalTrail.CausesOf(row.Entry, journal).Skip(1).Select(entry => new TimelineRow(entry));

    private static IEnumerable<JournalEntry> EffectsOf(JournalEntry row, IClusterJournal journal)
    {
        const int Window = 500;
        return journal.Read(row.Sequence, Window).Where(entry => entry.Cause == row.Sequence);
    }

    private void ShowFeed()
    {
        _shownRows = MergeRows();
        Show(_shownRows);
    }

    private static void WriteText(TimelineRow row, string text, TextLine line)
    {
        if (row.Output is { } output)
        {
            line.Add(Tone.Dim, "│ ").Add(OutputLines.ToneOf(output), text);
            return;
        }

        var isColored = row.Entry.Kind is JournalKind.Lint or JournalKind.Event;
        line.Add(isColored ? JournalTrail.ToneOf(row.Entry) : Tone.Text, text);
    }

    private static void WriteCause(TimelineRow row, TextLine line)
    {
        if (row.Entry.Cause > 0)
        {
            line.In(Tone.Dim).Add(row.Entry.Cause);
        }
    }
}
