namespace MesosMock.Demo;

/// <summary>Exponential backoff: each pause is twice the last one, up to a limit.</summary>
internal sealed class Backoff(TimeSpan first, TimeSpan longest)
{
    private const int DoublingsMax = 20;

    private int _failures;

    public TimeSpan Next()
    {
        var pause = first * Math.Pow(2, Math.Min(_failures, DoublingsMax));
        _failures++;
        return pause < longest ? pause : longest;
    }

    public void Reset() => _failures = 0;
}

/// <summary>Tasks for which a call must be retried, each with its own backoff.</summary>
internal sealed class RetryList(TimeSpan first, TimeSpan longest)
{
    private readonly Dictionary<string, Entry> _entries = new(StringComparer.Ordinal);

    /// <summary>The agent's ID for each listed task.</summary>
    public Dictionary<string, string?> ToDictionary() =>
        _entries.ToDictionary(entry => entry.Key, entry => entry.Value.AgentId);

    public bool Contains(string taskId) => _entries.ContainsKey(taskId);

    /// <summary>Adds a task, unless it is listed.</summary>
    public void Add(string taskId, string? agentId, TimeSpan due)
    {
        if (!_entries.ContainsKey(taskId))
        {
            _entries.Add(taskId, new Entry(agentId, new Backoff(first, longest)) { Due = due });
        }
    }

    /// <summary>Adds a task with a new backoff, even if it is listed.</summary>
    public void Restart(string taskId, string? agentId, TimeSpan due)
    {
        _entries.Remove(taskId);
        Add(taskId, agentId, due);
    }

    public void Remove(string taskId) => _entries.Remove(taskId);

    public void Clear() => _entries.Clear();

    /// <summary>Returns the tasks that are due now, and schedules their next retry.</summary>
    public IReadOnlyList<(string TaskId, string? AgentId)> TakeDue(TimeSpan now)
    {
        List<(string, string?)> due = [];
        foreach (var (taskId, entry) in _entries)
        {
            if (entry.Due <= now)
            {
                entry.Due = now + entry.Pauses.Next();
                due.Add((taskId, entry.AgentId));
            }
        }

        return due;
    }

    private sealed record Entry(string? AgentId, Backoff Pauses)
    {
        public TimeSpan Due { get; set; }
    }
}
