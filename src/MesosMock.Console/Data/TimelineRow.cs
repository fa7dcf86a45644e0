namespace MesosMock.Console.Data;

/// <summary>A row of the timeline: one journal entry, several equal ones, or a line of the
/// framework's output. Its text is created once.</summary>
internal sealed class TimelineRow(JournalEntry entry)
{
    private const int EntriesMax = 50;

    private readonly List<JournalEntry> _entries = [entry];
    private int _count = 1;
    private string? _text;
    private string? _shownText;
    private IReadOnlyList<TaskLabel>? _tasks;
    private TaskLabel[] _hit = [];
    private string _effect = "";
    private string? _answer;

    /// <summary>The journal entry, or the first of several.</summary>
    public JournalEntry Entry => entry;

    /// <summary>The first few of the journal entries that this timeline row stands for.</summary>
    public IReadOnlyList<JournalEntry> Entries => _entries;

    /// <summary>The line of output; null for a row of the journal.</summary>
    public OutputLine? Output { get; private init; }

    public string Id => field ??= Output is null ? $"{entry.Sequence}" : $"line {Output.Number}";

    public string KindWord => Output is null ? JournalTrail.WordOf(entry.Kind) : "output";

    /// <summary>The text that files get: with ids, and with the line of an action.</summary>
    public string Text => _text ??= CreateText(entry, _effect);

    /// <summary>The text with the labels of its tasks.</summary>
    public string ShownText => Output is not null ? Text : _shownText ??= CreateShownText();

    /// <summary>The tasks of its first few entries, or those that its action hit.</summary>
    public IReadOnlyList<TaskLabel> Tasks => _tasks ??=
        [.. _entries.Select(one => one.Label).OfType<TaskLabel>(), .. _hit];

    /// <summary>The timeline row's subject: that of its journal entry, or the framework if it
    /// merges several entries.</summary>
    public string Subject => _count == 1 ? entry.Subject : entry.Framework ?? "";

    /// <summary>The subject, with a task's label in place of its id.</summary>
    public string ShownSubject =>
        _count == 1 && entry.Label is { } task ? task.Text : ShortNames.Of(Subject);

    /// <summary>A row for a line of output. Its entry only gives it a time and a place.</summary>
    public static TimelineRow Of(OutputLine line)
    {
        var (time, last) = line.At;
        return new(new() { Sequence = last, Time = time, Kind = JournalKind.Note, Type = "" })
        {
            Output = line,
            _text = line.Text,
        };
    }

    /// <summary>Adds an action's result to its timeline row, if the journal note contains
    /// it.</summary>
    public bool TryAddEffect(in JournalEntry note)
    {
        if (ActionSummary.Find(entry, note) is not { } effect)
        {
            return false;
        }

        var sign = effect.IsRefusal ? ThemeMarks.Failed : "✓";
        _effect = $" {sign} {effect.Text}";
        _hit = [.. effect.Facts.Tasks.Take(EntriesMax).Select(task => task.Label)];
        _answer = $"{sign} {effect.Text}";
        OnChange();
        return true;
    }

    public void Add(in JournalEntry another)
    {
        if (_entries.Count < EntriesMax)
        {
            _entries.Add(another);
        }

        _count++;
        OnChange();
    }

    private void OnChange()
    {
        _text = null;
        _shownText = null;
        _tasks = null;
    }

    private string CreateShownText()
    {
        if (_count > 1 && _count <= EntriesMax && Tasks.Count == _count)
        {
            return $"{Text}: {TaskLabel.List(Tasks, countMax: 1)}";
        }

        return _answer ?? CreateText(entry.WithLabel(), _effect);
    }

    private string CreateText(in JournalEntry first, string effect)
    {
        if (entry.KillsUnknownTask)
        {
            return $"{entry.Framework} sent KILL for unknown task {entry.Task}";
        }

        if (_count == 1)
        {
            return ShortNames.OfAgents(first.Text + effect);
        }

        return entry.Kind == JournalKind.Note
            ? $"{_count:N0} agents: each {AgentChange.TextOf(entry)}"
            : $"{entry.Type} ×{_count:N0} {entry.State} of {entry.Framework}";
    }
}
