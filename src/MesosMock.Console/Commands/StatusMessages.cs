namespace MesosMock.Console.Commands;

/// <summary>A message in the line above the key bar.</summary>
internal sealed record StatusMessage(string Text, Tone Tone)
{
    /// <summary>Whether the next key ends it: a hint or a refusal is only about the key before.
    /// </summary>
    public bool EndsAtKey { get; init; }

    /// <summary>The number of the action that it answers; null for another message.</summary>
    public long? Action { get; init; }
}

/// <summary>Holds one message at a time. A message that has gone never comes back.</summary>
internal sealed class StatusMessages(TimeProvider time)
{
    public static readonly TimeSpan Lifetime = TimeSpan.FromSeconds(8);

    private long _shownAt;
    private bool _wasNextUndo;

    /// <summary>The message; null for none.</summary>
    public StatusMessage? Current { get; private set; }

    /// <summary>The message that the user saw when pressing the last key; null for none.</summary>
    public StatusMessage? BeforeKey { get; private set; }

    public void Show(StatusMessage message)
    {
        Current = message;
        _shownAt = time.GetTimestamp();
        _wasNextUndo = false;
    }

    public void Clear() => Current = null;

    public void Expire()
    {
        if (time.GetElapsedTime(_shownAt) >= Lifetime)
        {
            Clear();
        }
    }

    public void OnKey()
    {
        Expire();
        BeforeKey = Current;
        if (Current is { EndsAtKey: true })
        {
            Clear();
        }
    }

    /// <summary>Ends an answer early if its action has ended by itself. A snapshot from before the
    /// action does not have it either, so one must have shown it first.</summary>
    public void Update(ObservedView view)
    {
        var isNextUndo = Current?.Action is { } action && view.NextUndo?.Sequence == action;
        if (_wasNextUndo && !isNextUndo)
        {
            Clear();
        }

        _wasNextUndo = isNextUndo;
    }
}
