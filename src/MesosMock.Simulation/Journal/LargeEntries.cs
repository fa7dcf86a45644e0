using System.Diagnostics.CodeAnalysis;

namespace MesosMock.Simulation.Journal;

/// <summary>
/// Limits the memory that a store's journal entries keep alive with what peers and users have sent.
/// The oldest large entries are shortened, not dropped, since readers expect no gaps.
/// </summary>
/// <param name="entries">The store's entries.</param>
/// <param name="indexOf">Finds an entry by its number; -1 if the store has dropped it.</param>
internal sealed class LargeEntries(List<JournalEntry> entries, Func<long, int> indexOf)
{
    /// <summary>The most bytes of all large entries, unless the newest alone has more.</summary>
    public const long BytesMax = 32L << 20;

    // The most bytes of an entry that does not count as large.
    private const long UsualMax = 1024;

    // Six texts of this length stay below UsualMax.
    private const int ShortLength = 80;

    // A string's header, and the reference to it.
    private const int TextOverhead = 32;

    private readonly Queue<(long Sequence, long Bytes)> _large = new();
    private long _bytes;

    /// <summary>The entry with the beginning of each text. Long launched names are left out.
    /// </summary>
    public static JournalEntry Clip(in JournalEntry entry, int lengthMax) => entry with
    {
        Type = Clip(entry.Type, lengthMax),
        Framework = Clip(entry.Framework, lengthMax),
        Agent = Clip(entry.Agent, lengthMax),
        Task = Clip(entry.Task, lengthMax),
        TaskName = Clip(entry.TaskName, lengthMax),
        Detail = Clip(entry.Detail, lengthMax),
        PublicDetail = Clip(entry.PublicDetail, lengthMax),
        LaunchedNames = entry.LaunchedNames.Any(name => name.Length > lengthMax)
            ? []
            : entry.LaunchedNames,
    };

    /// <summary>Counts an entry that the store has just added.</summary>
    public void OnAdded(in JournalEntry entry)
    {
        var bytes = SizeOf(entry);
        if (bytes > UsualMax)
        {
            _bytes += bytes;
            MakeRoom();
            _large.Enqueue((entry.Sequence, bytes));
        }
    }

    /// <summary>Starts anew, for a store that was emptied.</summary>
    public void Clear()
    {
        _large.Clear();
        _bytes = 0;
    }

    private void MakeRoom()
    {
        while (_large.TryPeek(out var oldest))
        {
            var index = indexOf(oldest.Sequence);
            var isKept = index >= 0;
            if (isKept && _bytes <= BytesMax)
            {
                return;
            }

            _bytes -= _large.Dequeue().Bytes;
            if (isKept)
            {
                entries[index] = Shorten(entries[index]);
            }
        }
    }

    /// <summary>An estimate in bytes. A text counts in full also if others share it.</summary>
    private static long SizeOf(in JournalEntry entry)
    {
        var bytes = SizeOf(entry.Type) + SizeOf(entry.Framework) + SizeOf(entry.Agent)
            + SizeOf(entry.Task) + SizeOf(entry.TaskName) + SizeOf(entry.Detail);
        foreach (var name in entry.LaunchedNames)
        {
            bytes += TextOverhead + SizeOf(name);
        }

        return entry.Content is ActionSummary action ? bytes + SizeOf(action.Facts) : bytes;
    }

    private static JournalEntry Shorten(in JournalEntry entry) => Clip(entry, ShortLength) with
    {
        LaunchedNames = [],
        Content = entry.Content is ActionSummary action ? Shorten(action) : null,
        IsShortened = true,
    };

    /// <summary>The Timeline still shows the answer of an action with a short line.</summary>
    private static ActionSummary? Shorten(ActionSummary action)
    {
        if (action.Line.Length > ShortLength)
        {
            return null;
        }

        var undone = Clip(action.Facts.UndoneLine, ShortLength);
        var facts = action.Facts with { Tasks = [], Agents = [], UndoneLine = undone };
        return new(action.Line, Clip(action.Text, ShortLength), action.IsRefusal, facts);
    }

    private static long SizeOf(string? text) => (long)sizeof(char) * (text?.Length ?? 0);

    private static long SizeOf(ActionFacts facts) =>
        facts.Tasks.Sum(SizeOf) + facts.Agents.Sum(agent => TextOverhead + SizeOf(agent));

    private static long SizeOf(TaskIdentity task) =>
        (4 * TextOverhead) + SizeOf(task.Id) + SizeOf(task.Name)
        + SizeOf(task.Selector) + SizeOf(task.Agent);

    [return: NotNullIfNotNull(nameof(text))]
    private static string? Clip(string? text, int lengthMax) =>
        text is null ? null : TextLengths.Clip(text, lengthMax);
}
