namespace MesosMock.Simulation.Lint;

/// <summary>How often something came within a window that began with its first time.</summary>
internal readonly record struct Repeats(
    int Count, TimeSpan First, TimeSpan Last, long FirstEntry)
{
    /// <summary>The usual window.</summary>
    public static readonly TimeSpan Minute = TimeSpan.FromMinutes(1);

    private TimeSpan FirstPause { get; init; }

    public TimeSpan LastPause { get; private init; }

    public TimeSpan Span => Last - First;

    /// <summary>Whether the framework backs off: its pauses have doubled twice, to 1 s or more.
    /// </summary>
    public bool PausesGrow => LastPause >= 4 * FirstPause && LastPause.TotalSeconds >= 1;

    /// <summary>One time more; the first of a new window if this one is over.</summary>
    public Repeats With(TimeSpan now, long entry, TimeSpan window) =>
        Count == 0 || now - First > window
            ? new(1, now, now, entry)
            : this with
            {
                Count = Count + 1,
                Last = now,
                FirstPause = Count == 1 ? now - Last : FirstPause,
                LastPause = now - Last,
            };
}

/// <summary>Values by key, of which only the newest are kept.</summary>
internal sealed class RecentMap<T>
{
    // At least so many are kept, and at most twice as many.
    private const int Kept = 10_000;

    private Dictionary<string, T> _new = [];
    private Dictionary<string, T> _old = [];

    public bool IsEmpty => _new.Count == 0;

    public T? Find(string key) =>
        _new.TryGetValue(key, out var value) ? value : _old.GetValueOrDefault(key);

    public void Set(string key, T value)
    {
        if (_new.Count >= Kept)
        {
            (_new, _old) = (_old, _new);
            _new.Clear();
        }

        _new[key] = value;
    }

    public void Clear()
    {
        _new.Clear();
        _old.Clear();
    }
}
