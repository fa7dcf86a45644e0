namespace MesosMock.Console.Data;

/// <summary>
/// A call or event in the Traffic pane. Its texts are created on demand, because most rows of a
/// busy cluster are never shown. The sender is given only for a call that was refused before it was
/// parsed.
/// </summary>
internal sealed class TrafficRow(TrafficRecord record, string? sender = null)
{
    private const string TaskPrefix = "TASK_";

    public TrafficRecord Record => record;

    public JournalEntry Entry => Parsed.Entry;

    public string Id => field ??= $"{record.Sequence}";

    /// <summary>The call or event type, or a description of an unreadable body.</summary>
    public string Type => Parsed.Type;

    public string Framework => record.Framework ?? Entry.Framework ?? sender ?? "";

    /// <summary>Task state without its prefix; empty if there is none.</summary>
    public string State => Parsed.State;

    public IReadOnlyList<string> TaskIds => Parsed.TaskIds;

    /// <summary>The first of the message's tasks, with their names as far as they are known.
    /// </summary>
    public IReadOnlyList<TaskLabel> Tasks { get; set; } = [];

    /// <summary>Time until a call was answered or an update was acknowledged; null if not
    /// yet.</summary>
    public TimeSpan? Delay { get; set; } = record.IsCall ? record.Latency : null;

    /// <summary>Whether the message is an acknowledgement that is shown in its update's
    /// row.</summary>
    public bool IsFolded { get; set; }

    /// <summary>Whether the message was neither refused nor hit by a fault.</summary>
    public bool IsUndisturbed => record is { Interference: null, Status: < 300 };

    private ParsedMessage Parsed => field ??= Read();

    private ParsedMessage Read()
    {
        var entry = record.Message?.Describe() ?? default;
        var type = entry.Type ?? RefusedCall.TypeOf(record);
        var state = "";
        if (entry.State is { } name && name.StartsWith(TaskPrefix, StringComparison.Ordinal))
        {
            state = name[TaskPrefix.Length..];
        }

        var taskIds = record.Message?.TaskIds ?? [];
        return new ParsedMessage(entry, type, state, [.. taskIds]);
    }

    private sealed record ParsedMessage(
        JournalEntry Entry, string Type, string State, IReadOnlyList<string> TaskIds);
}
