using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Console.Data;

/// <summary>The newest calls and events of frameworks, slowly enough to be read: the lines change
/// at most once in <see cref="Interval"/>, and messages of one kind in that time share a line.
/// </summary>
internal sealed class MessageDigest(ConsoleSources sources)
{
    public static readonly TimeSpan Interval = TimeSpan.FromSeconds(2);

    // More lines than the highest panel has rows.
    private const int LinesMax = 60;

    // A line names this many tasks or offers, and counts the others.
    private const int NamedMax = 2;

    private const int NameWidthMax = 20;

    private readonly List<ToneText> _lines = [];
    private long _lastSequence;
    private long? _changedAt;

    /// <summary>A line for each of the last messages of frameworks, the newest last.</summary>
    public static IEnumerable<ToneText> WriteEach(
        IEnumerable<TrafficRecord> records, ObservedView view, int count)
    {
        var labels = new ViewLabels(view);
        var rows = records.OrderBy(record => record.Time).Select(record => FindRow(record, view));
        return rows.OfType<TrafficRow>().TakeLast(count).Select(row => Write([row], labels));
    }

    /// <returns>The lines, the newest last.</returns>
    public IReadOnlyList<ToneText> Read(ObservedView view)
    {
        var isResting = _changedAt is { } time && sources.Time.GetElapsedTime(time) < Interval;
        if (isResting || sources.Traffic?.Read(_lastSequence) is not [.., var last] records)
        {
            return _lines;
        }

        _lastSequence = last.Sequence;

        // A call is recorded when it is answered, which may be after the events that it caused.
        var kinds = records.OrderBy(record => record.Time)
            .Select(record => FindRow(record, view))
            .OfType<TrafficRow>()
            .GroupBy(KindOf)
            .OrderBy(rows => rows.Last().Record.Time)
            .TakeLast(LinesMax)
            .ToList();
        if (kinds.Count > 0)
        {
            _changedAt = sources.Time.GetTimestamp();
            var labels = new ViewLabels(view);
            _lines.AddRange(kinds.Select(rows => Write([.. rows], labels)));
            _lines.RemoveRange(0, Math.Max(0, _lines.Count - LinesMax));
        }

        return _lines;
    }

    /// <returns>Null for a message that is not from or to a framework, and for a heartbeat that no
    /// fault has hit.</returns>
    private static TrafficRow? FindRow(TrafficRecord record, ObservedView view)
    {
        if (record.Message is TrafficMessage.ToScheduler { Event.Type: EventType.Heartbeat }
            && record.Interference is null)
        {
            return null;
        }

        if (record.Message is TrafficMessage.OfScheduler or TrafficMessage.ToScheduler)
        {
            return new(record);
        }

        var sender = record.Message is null ? RefusedCall.SenderOf(record, view) : null;
        return sender is null ? null : new(record, sender);
    }

    private static (string, string, string, int, InterferenceKind?) KindOf(TrafficRow row) =>
        (row.Framework, row.Type, row.State, row.Record.Status, row.Record.Interference?.Kind);

    private static ToneText Write(TrafficRow[] rows, ViewLabels labels)
    {
        var newest = rows[^1];
        var record = newest.Record;
        var name = newest.Framework is "" ? "framework" : SafeText.Of(newest.Framework);
        name = TextColumns.Fit(name, NameWidthMax);
        var line = new TextLine()
            .Add(Tone.Dim, record.IsCall ? $"  {name} → master  " : $"  master → {name}  ")
            .Add(record.IsCall ? Tone.Accent : Tone.Text, newest.Type);
        if (newest.State is not "")
        {
            line.Add(' ').Add(TaskStateText.ProblemToneOf(newest.State), newest.State);
        }

        var subjects = DescribeSubjects(rows, labels);
        if (subjects is not "")
        {
            line.Add(Tone.Dim, $"  {subjects}");
        }
        else if (rows.Length > 1)
        {
            line.Add(Tone.Dim, $"  {rows.Length:N0} times");
        }

        if (record.Status >= 400)
        {
            line.Add(Tone.Failed, $"  {ThemeMarks.Failed} {record.Status} {record.Answer}");
        }
        else if (record.Interference is { } fault)
        {
            line.Add(Tone.Lost, $"  ({fault})");
        }

        return line.Finish();
    }

    private static string DescribeSubjects(TrafficRow[] rows, ViewLabels labels)
    {
        string[] offerNames = [.. rows.SelectMany(row => OffersOf(row.Record.Message))];
        string[] ids = [.. rows.SelectMany(TasksOf).Distinct()];
        var offers = List(offerNames, offerNames.Length);
        var tasks = List(labels.Of([.. ids.Take(NamedMax)]).Select(task => task.Text), ids.Length);
        return offers is not "" && tasks is not "" ? $"{offers}: launch {tasks}" : offers + tasks;
    }

    /// <summary>The master ignores an operation without a type, so that launches nothing.</summary>
    private static IEnumerable<string> TasksOf(TrafficRow row) =>
        row.Record.Message is TrafficMessage.OfScheduler { Call.Accept: { } accept }
        && accept.Operations.All(operation => operation.Type is null)
            ? []
            : row.TaskIds;

    private static IEnumerable<string> OffersOf(TrafficMessage? message)
    {
        return message switch
        {
            TrafficMessage.ToScheduler { Event.Offers.Offers: var offers } =>
                offers.Select(one => $"{NameOf(one.Id)} of {ShortId.Of(one.AgentId.Value)}"),
            TrafficMessage.ToScheduler { Event.Rescind.OfferId: var id } => [NameOf(id)],
            TrafficMessage.OfScheduler { Call.Accept.OfferIds: var ids } => ids.Select(NameOf),
            TrafficMessage.OfScheduler { Call.Decline.OfferIds: var ids } => ids.Select(NameOf),
            _ => [],
        };

        static string NameOf(OfferId id) => $"{ShortId.Of(id.Value)}";
    }

    private static string List(IEnumerable<string> names, int count)
    {
        var first = string.Join(", ", names.Take(NamedMax));
        return count > NamedMax ? $"{first} and {count - NamedMax:N0} more" : first;
    }
}
