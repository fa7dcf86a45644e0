namespace MesosMock.Observing.Lint;

/// <summary>The number of occurrences within a window that began with the first
/// occurrence.</summary>
internal readonly record struct Repeats(
    int Count, TimeSpan First, TimeSpan Last, long FirstEntry)
{
    /// <summary>The usual time window in which lint rules count repetitions.</summary>
    public static readonly TimeSpan Minute = TimeSpan.FromMinutes(1);

    private TimeSpan FirstPause { get; init; }

    public TimeSpan LastPause { get; private init; }

    public TimeSpan Span => Last - First;

    /// <summary>Whether the framework backs off: its pauses have doubled twice, to 1 s or more.
    /// </summary>
    public bool PausesGrow => LastPause >= 4 * FirstPause && LastPause.TotalSeconds >= 1;

    /// <summary>Counts an occurrence. It starts a new window if the current one is over.</summary>
    public Repeats Increment(TimeSpan now, long entry, TimeSpan window)
    {
        if (Count == 0 || now - First > window)
        {
            return new Repeats(Count: 1, First: now, Last: now, FirstEntry: entry);
        }

        var pause = now - Last;
        var next = this with { Count = Count + 1, Last = now, LastPause = pause };
        if (Count == 1)
        {
            return next with { FirstPause = pause };
        }

        return next;
    }

    /// <summary>Starts counting anew once the count has reached a limit.</summary>
    public Repeats ResetIfReached(int limit) => Count < limit ? this : default;
}

/// <summary>A lint rule that reports a call which is sent too often for the same subject.</summary>
/// <param name="callsMin">The number of calls that makes a finding.</param>
/// <param name="sparesBackoff">Whether growing pauses excuse the calls.</param>
internal abstract class RepeatRule(int callsMin, bool sparesBackoff = true) : FrameworkRule
{
    protected RecentMap<Repeats> Calls { get; } = new();

    /// <summary>What the framework did, such as <c>sent REVIVE 30 times</c>.</summary>
    protected abstract string Describe(string subject);

    /// <param name="subject">What the call is about.</param>
    /// <param name="entry">The call's number in the journal.</param>
    /// <param name="window">The time within which the calls count; null for a minute.</param>
    /// <param name="key">What makes calls the same; null for their subject.</param>
    protected void Count(string subject, long entry, TimeSpan? window = null, string? key = null)
    {
        var calls = Calls.Find(key ?? subject).Increment(Now, entry, window ?? Repeats.Minute);
        Calls.Set(key ?? subject, calls.ResetIfReached(callsMin));
        if (calls.Count == callsMin && !(sparesBackoff && calls.PausesGrow))
        {
            var span = calls.Span.TotalSeconds < 1 ? "within a second" : $"in {Text(calls.Span)}";
            var message = $"{Name} {Describe(subject)} {span}";
            Report(subject, message, calls.FirstEntry, entry);
        }
    }
}

/// <summary>A dictionary that keeps only its most recent entries.</summary>
internal sealed class RecentMap<T>
{
    // At least this many values are kept, and at most twice as many.
    private const int Kept = 10_000;

    // Fewer are kept if their keys have more characters than this.
    private const long CharactersMax = 2_000_000;

    private Dictionary<string, T> _newGeneration = [];
    private Dictionary<string, T> _oldGeneration = [];
    private long _characters;

    public bool IsEmpty => _newGeneration.Count == 0 && _oldGeneration.Count == 0;

    public T? Find(string key) =>
        _newGeneration.TryGetValue(key, out var value)
            ? value
            : _oldGeneration.GetValueOrDefault(key);

    public void Set(string key, T value)
    {
        if (_newGeneration.Count >= Kept || _characters > CharactersMax)
        {
            // Swap the two dictionaries: the full one now holds the older values, and the other is
            // reused for new ones.
            (_newGeneration, _oldGeneration) = (_oldGeneration, _newGeneration);
            _newGeneration.Clear();
            _characters = 0;
        }

        var countBefore = _newGeneration.Count;
        _newGeneration[key] = value;
        if (_newGeneration.Count > countBefore)
        {
            _characters += key.Length;
        }
    }

    public void Remove(string key)
    {
        _oldGeneration.Remove(key);
        if (_newGeneration.Remove(key))
        {
            _characters -= key.Length;
        }
    }

    public void Clear()
    {
        _newGeneration.Clear();
        _oldGeneration.Clear();
        _characters = 0;
    }
}
