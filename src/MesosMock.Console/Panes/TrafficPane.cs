using System.Text.Json;

namespace MesosMock.Console.Panes;

/// <summary>The pane that lists calls and events, with the newest at the end.</summary>
internal sealed class TrafficPane(ConsoleSources sources)
    : TablePane<TrafficRow>('7', "Traffic", targets: null)
{
    // The width reserved in the title for the time that an acknowledgement took.
    private const int DelayRoom = 34;

    // The description of a message lists at most this many tasks, and this many messages about
    // them.
    private const int DescribedMax = 50;

    private readonly TrafficMeter _meter = new(sources);
    private readonly List<TrafficRow> _rows = [];
    private readonly TaskNames _earlierTasks = new();
    private readonly Dictionary<Bytes, TrafficRow> _unacknowledged = [];
    private IReadOnlyList<TrafficRow> _shown = [];
    private (TrafficRow? Row, IReadOnlyList<TrafficRow>? Shown, IReadOnlyList<TrafficRow> Rows)
        _conversation = (null, null, []);

    private long _lastReadSequence;
    private long _messageCountAtLastRead;
    private int _heldCount;
    private bool _hidesRoutine;
    private TrafficRow? _lastAcknowledgedUpdate;

    protected override IReadOnlyList<TableColumn<TrafficRow>> Columns { get; } =
    [
        new("SEQ", 7, (row, line) => line.Add(Tone.Dim, "").Add(row.Record.Sequence))
        {
            IsRight = true,
            IsId = true,
            IsHiddenAtFirst = true,
            Priority = 3,
            Number = row => row.Record.Sequence,
        },
        new("TIME", 12, (row, line) => line.Add(row.Record.Time, "HH:mm:ss.fff")),
        new("DIR", 5, (row, line) => line.Add(row.Record.IsCall ? "→ in" : "← out")),
        new("TYPE", 12, (row, line) => line.In(ToneOf(row)).Add(row.Type)),
        new("FRAMEWORK", 12, (row, line) => line.Add(row.Framework)) { Priority = 3 },
        new("TASK", 18, WriteTasks)
        {
            WidthMin = 11,
            HasShortNames = true,
            Tasks = row => row.Tasks,
            WriteShown = WriteLabels,
        },
        new("STATE", 11, (row, line) =>
            line.Add(TaskStateText.ProblemToneOf(row.State), row.State)),
        new("CODE", 4, WriteStatus) { Priority = 2 },
        new("RESULT", 35, WriteResult) { IsWide = true, HasShortNames = true },
        NumberColumn("SIZE", 8, row => row.Record.Size, priority: 4),
        new("LATENCY", 9, WriteDelay)
        {
            IsRight = true,
            Priority = 4,
            FileTitle = "latency_ms",
            IsDuration = true,
            Number = row => row.Delay?.TotalMilliseconds ?? double.NaN,
        },
    ];

    protected override Placeholder EmptyText => sources.Traffic is { Totals.Messages: > 0 }
        ? new("messages are recorded from now on", "earlier ones are not available")
        : new("no messages yet", "a framework has to subscribe");

    public override bool Follows => true;

    protected override string RowNoun => "message";

    protected override string MissingRows
    {
        get
        {
            if (_heldCount > 0)
            {
                return $"{_heldCount:N0} held; press {FindKey(BreakKeys.Name)} to open";
            }

            if (_shown.Count == 0 || sources.Traffic is not { } traffic)
            {
                return "";
            }

            if (traffic.Missed > _shown[0].Record.Missed)
            {
                return "some were not recorded";
            }

            return traffic.First > 1 ? TableNote.OlderGone : "";
        }
    }

    protected override long Newer => sources.Traffic is { } traffic
        ? traffic.Totals.Messages - _messageCountAtLastRead
        : 0;

    public override void Watch(ObservedView view) => _meter.Update();

    public override IEnumerable<KeyBinding> CreateGlobalBindings(PaneDeck deck) =>
    [
        new(BreakKeys.Name, "b",
            "stops at a message like this one, or about this task",
            context => Break(deck.Focused, context)),
    ];

    public override void WriteNote(TextLine line)
    {
        base.WriteNote(line);
        var routine = _hidesRoutine ? " · without routine" : "";
        var figures = routine + _meter.Describe();
        if (line.Columns + figures.Length <= line.Room)
        {
            line.Add(figures);
        }

        if (_lastAcknowledgedUpdate is { } update && line.Columns + DelayRoom <= line.Room)
        {
            line.Add(" · last acknowledged in ");
            WriteDelay(update, line);
        }
    }

    public override void UseFilter(string filter)
    {
        base.UseFilter(filter);
        ShowAgain();
    }

    protected override IReadOnlyList<TrafficRow> RowsOf(ObservedView view)
    {
        _heldCount = view.HeldMessages.Count;
        _messageCountAtLastRead = sources.Traffic?.Totals.Messages ?? 0;
        if (sources.Traffic is not { } traffic)
        {
            return _shown;
        }

        var records = traffic.Read(_lastReadSequence);
        if (records.Count == 0)
        {
            return _shown;
        }

        // Sort by time: a call is recorded only when it is answered, possibly after the events that
        // it caused.
        var firstNew = _rows.Count;
        foreach (var record in records.OrderBy(record => record.Time))
        {
            var isKnown = record.Framework is not null || record.Message is not null;
            Add(new TrafficRow(record, isKnown ? null : RefusedCall.SenderOf(record, view)));
        }

        NameTasks(_rows[firstNew..], view);
        _lastReadSequence = records[^1].Sequence;
        Forget(traffic.First);
        return RefreshShown();
    }

    protected override string IdOf(TrafficRow row) => row.Id;

    protected override void WriteTitle(TrafficRow row, TextLine line)
    {
        line.Add(row.Type);
        if (row.TaskIds.Count > 0)
        {
            line.Add(' ');
        }

        WriteLabels(row, line);
    }

    protected override string? JsonOf(TrafficRow row)
    {
        var text = TrafficTexts.JsonOfMaster(row.Record);
        return row.Record.Message is null ? $"\"{JsonEncodedText.Encode(text)}\"" : text;
    }

    protected override bool WriteDetail(TrafficRow row, int index, TextLine line)
    {
        if (index == 0)
        {
            line.Add(Tone.Title, row.Type).Add(Tone.Dim, "  ")
                .Add(TrafficTexts.RequestLine(row.Record))
                .Add("  stream ").Add(row.Record.StreamId ?? "none")
                .Add(row.Record.Format == WireFormat.Json ? "  JSON" : "  protobuf");
            return true;
        }

        if (index == 1 && row.Record.Answer.Length > 0)
        {
            line.Add(Tone.Failed, row.Record.Answer);
            return true;
        }

        var headerLines = row.Record.Answer.Length > 0 ? 2 : 1;
        if (row.Record.Note is { } note)
        {
            if (index == headerLines)
            {
                line.Add(Tone.Changing, note.FullText);
                return true;
            }

            headerLines++;
        }

        var others = Conversation(row);
        var place = index - headerLines;
        if (place < others.Count)
        {
            TrafficTexts.WriteLine(others[place], line);
        }

        return place < others.Count;
    }

    protected override Tone ProblemToneOf(TrafficRow row) =>
        row.Record.Interference is { IsWithheld: true } ? Tone.Lost : Tone.Text;

    protected override void OpenCopyMenu(ConsoleContext context)
    {
        if (Model.TrySelected(out var row))
        {
            context.Open(MessagePage.CopyMenuOf(row, context));
        }
    }

    protected override IEnumerable<KeyBinding> CreateOwnBindings() =>
    [
        new("open", "Enter",
            "opens the message: JSON, headers, bytes, conversation, curl", OnRow(Open)),
        new("routine", "a", "hides or shows heartbeats, offers and declines", ToggleRoutine),
        KeyBinding.Rare("held", "", "opens the waiting message", BreakKeys.Open),
        new("next-of-task", "]", "goes to the next message of the same task",
            OnRow((row, _) => SelectNextOfTask(row, step: 1))),
        new("previous-of-task", "[", "goes to the previous message of the same task",
            OnRow((row, _) => SelectNextOfTask(row, step: -1))),
    ];

    /// <summary>Whether a message is routine. A message that was refused, was hit by a fault or
    /// has a note never is.</summary>
    private static bool IsRoutine(TrafficRow row) =>
        row is { IsUndisturbed: true, Record.Note: null }
        && row.Type is "HEARTBEAT" or "OFFERS" or "DECLINE" or "SUPPRESS" or "REVIVE";

    /// <summary>Acknowledgements are shown in the rows of their updates, unless the search text
    /// asks for them.</summary>
    private IReadOnlyList<TrafficRow> RefreshShown()
    {
        IEnumerable<TrafficRow> rows = _rows;
        if (!Model.Query.Filter.Contains("ack", StringComparison.OrdinalIgnoreCase))
        {
            rows = rows.Where(row => !row.IsFolded);
        }

        if (_hidesRoutine)
        {
            rows = rows.Where(row => !IsRoutine(row));
        }

        _shown = [.. rows];
        return _shown;
    }

    protected override void Describe(TrafficRow row, ConsoleContext context)
    {
        var record = row.Record;
        var format = record.Format == WireFormat.Json ? "JSON" : "protobuf";
        var page = new DescriptionPage($"message {row.Id}");
        page.AddFact(record.IsCall ? "Call" : "Event", row.Type);
        page.AddFact("Time", $"{record.Time:HH:mm:ss.fff}");
        page.AddFact("Framework", row.Framework);
        page.AddFact("Method", record.Method);
        page.AddFact("Path", record.Path);
        page.AddFact("Stream", record.StreamId);
        page.AddFact("Size", $"{record.Size:N0} bytes of {format}");
        page.AddFact("Status code", TextOf(WriteStatus));
        page.AddFact("Result", TextOf(WriteResult));
        page.AddFact("Hint", record.Status >= 400 ? record.Note?.FullText : null);
        page.AddFact("Latency", TextOf(WriteDelay));
        page.AddFact("State", row.State);

        var unlisted = row.TaskIds.Count - DescribedMax;
        var more = unlisted > 0 ? $"and {unlisted:N0} more" : "";
        page.AddFact("Tasks", row.TaskIds.Take(DescribedMax).Append(more));
        var messages = Conversation(row).TakeLast(DescribedMax).Select(TrafficTexts.LineOf);
        page.AddSection("Events", messages.Select(StorySteps.Clip));
        context.Open(page);

        string TextOf(Action<TrafficRow, TextLine> write)
        {
            var line = new TextLine();
            write(row, line);
            return line.ToString();
        }
    }

    private void Open(TrafficRow row, ConsoleContext context) =>
        context.Open(new MessagePage(row, Conversation(row), context));

    private void Break(Pane focused, ConsoleContext context)
    {
        if (focused.SelectedTask is { } task)
        {
            BreakKeys.At(task, context);
        }
        else if (focused == this && Model.TrySelected(out var row))
        {
            BreakKeys.At(row.Record, context);
        }
        else
        {
            BreakKeys.Open(context);
        }
    }

    private void ToggleRoutine(ConsoleContext context)
    {
        _hidesRoutine = !_hidesRoutine;
        ShowAgain();
        var state = _hidesRoutine ? "hidden" : "shown";
        context.Notify($"routine messages are {state}");
    }

    private void ShowAgain()
    {
        Show(RefreshShown());
        ReleaseRow();
    }

    /// <summary>All calls and events about the same task as this one; if it has no task, only
    /// itself.</summary>
    private IReadOnlyList<TrafficRow> Conversation(TrafficRow row)
    {
        if (_conversation.Row != row || _conversation.Shown != _shown)
        {
            _conversation = (row, _shown, FindConversation(row));
        }

        return _conversation.Rows;
    }

    private IReadOnlyList<TrafficRow> FindConversation(TrafficRow row)
    {
        // A RECONCILE call may contain every task.
        var ids = row.TaskIds.ToHashSet(StringComparer.Ordinal);
        if (ids.Count == 0)
        {
            return [row];
        }

        return [.. _rows.Where(other => other.TaskIds.Any(ids.Contains))];
    }

    private void SelectNextOfTask(TrafficRow from, int step)
    {
        var ids = from.TaskIds.ToHashSet(StringComparer.Ordinal);
        for (var i = Model.Selected + step; i >= 0 && i < Model.Count; i += step)
        {
            if (Model.RowAt(i).TaskIds.Any(ids.Contains))
            {
                Model.Select(i);
                return;
            }
        }
    }

    private void Add(TrafficRow row)
    {
        _rows.Add(row);
        if (row.Record.Message?.UpdateUuid is not { } uuid)
        {
            return;
        }

        var interference = row.Record.Interference?.Kind;
        var isLost = interference is InterferenceKind.Lost or InterferenceKind.Swallowed;
        var isDeliveredUpdate = !row.Record.IsCall && !isLost;
        var isAcknowledgement = row.Record.IsCall && row.IsUndisturbed;
        if (isDeliveredUpdate)
        {
            _unacknowledged[uuid] = row;
        }
        else if (isAcknowledgement && _unacknowledged.Remove(uuid, out var update))
        {
            update.Delay = row.Record.Time - update.Record.Time;
            row.IsFolded = true;
            _lastAcknowledgedUpdate = update;
        }
    }

    /// <summary>Most messages have only ids. A snapshot has the names, unless it is older than the
    /// launch, or the master has forgotten the task.</summary>
    private void NameTasks(List<TrafficRow> rows, ObservedView view)
    {
        var ids = rows.SelectMany(row => row.TaskIds.Take(DescribedMax)).ToHashSet();
        var listed = new ViewLabels(view).FindAll(ids);
        foreach (var row in rows)
        {
            if (row.Record.Message is TrafficMessage.OfScheduler { Call.Accept: { } accept })
            {
                foreach (var task in TaskNames.LaunchedBy(accept).Take(DescribedMax))
                {
                    _earlierTasks.Remember(task);
                }
            }

            row.Tasks = [.. row.TaskIds.Take(DescribedMax).Select(id => Find(id, row.Framework))];
        }

        TaskLabel Find(string id, string framework)
        {
            // An operator's stream has no framework.
            var own = listed[id].Where(task => framework is "" || task.Framework == framework);
            if (own.Select(task => task.Label).ToArray() is [var label, ..])
            {
                _earlierTasks.Remember(label);
            }

            return _earlierTasks.Find(id);
        }
    }

    /// <summary>Drops the calls and events that the server's size-limited traffic log has
    /// dropped.</summary>
    private void Forget(long first)
    {
        var count = 0;
        while (count < _rows.Count && _rows[count].Record.Sequence < first)
        {
            var row = _rows[count];
            count++;
            if (row.Record.Message?.UpdateUuid is { } uuid
                && _unacknowledged.GetValueOrDefault(uuid) == row)
            {
                _unacknowledged.Remove(uuid);
            }
        }

        _rows.RemoveRange(0, count);
    }

    private static Tone ToneOf(TrafficRow row)
    {
        if (row.Record.Status >= 400 || row.Type == "ERROR")
        {
            return Tone.Failed;
        }

        if (row.Type is "HEARTBEAT" or "OFFERS" or "DECLINE" or "ACKNOWLEDGE")
        {
            return Tone.Dim;
        }

        if (row.Record.IsCall)
        {
            return Tone.Accent;
        }

        return Tone.Text;
    }

    /// <summary>Writes a message's result: the effect of a fault, a refusal, or its
    /// acknowledgement.</summary>
    private static void WriteResult(TrafficRow row, TextLine line)
    {
        var record = row.Record;
        if (record.Interference is { } fault)
        {
            if (fault.IsWithheld)
            {
                line.Add(Tone.Lost, $"{ThemeMarks.Failed} {fault} ");
            }
            else
            {
                line.Add(Tone.Changing, $"{ThemeMarks.Changing} {fault} ");
            }
        }

        if (record.Status >= 400)
        {
            line.Add(Tone.Failed, $"{ThemeMarks.Failed} {record.Status} {record.Answer}");
        }
        else if (record.Note is { } note)
        {
            line.Add(Tone.Changing, $"{ThemeMarks.Changing} {note.FullText}");
        }
        else if (row is { Record.IsCall: false, Delay: not null })
        {
            line.Add(Tone.Running, "✓ ").Add(Tone.Dim, "acknowledged in ");
            WriteDelay(row, line);
        }
        else if (record is { IsCall: false, Interference: null, Message.UpdateUuid: not null })
        {
            line.Add(Tone.Changing, $"{ThemeMarks.Changing} not acknowledged");
        }
    }

    private static void WriteLabels(TrafficRow row, TextLine line)
    {
        if (row.Tasks.Count > 0)
        {
            line.Add(TrafficTexts.TasksOf(row, countMax: 1));
        }
        else
        {
            WriteTasks(row, line);
        }
    }

    /// <summary>Writes ids, which files get.</summary>
    private static void WriteTasks(TrafficRow row, TextLine line)
    {
        if (row.TaskIds.Count > 0)
        {
            line.Add(row.TaskIds[0]);
        }

        if (row.TaskIds.Count > 1)
        {
            line.Add(" +").Add(row.TaskIds.Count - 1);
        }
        else if (row.TaskIds.Count == 0 && row.Entry.Count > 0)
        {
            line.Add(Tone.Dim, "×").Add(row.Entry.Count);
        }
    }

    private static void WriteDelay(TrafficRow row, TextLine line)
    {
        if (row.Delay is { } delay)
        {
            if (delay.TotalSeconds < 1)
            {
                line.Add(delay.TotalMilliseconds, "0.0").Add(" ms");
            }
            else
            {
                line.Add(delay.TotalSeconds, "N2").Add(" s");
            }
        }
    }

    private static void WriteStatus(TrafficRow row, TextLine line)
    {
        if (row.Record.Status > 0)
        {
            line.In(ToneOf(row)).Add(row.Record.Status);
        }
    }
}
