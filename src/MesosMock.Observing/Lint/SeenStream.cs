namespace MesosMock.Observing.Lint;

/// <summary>What the linter knows about the event stream of one SUBSCRIBE. Times are real, not
/// simulated.</summary>
internal sealed class SeenStream(string id, Attempt attempt)
{
    public string Id => id;

    public Attempt Attempt => attempt;

    /// <summary>The stream's framework; null until SUBSCRIBED is sent.</summary>
    public WatchedFramework? Framework { get; set; }

    /// <summary>Whether this stream's SUBSCRIBE took the framework id over from another open
    /// stream.</summary>
    public bool TakesOver { get; init; }

    /// <summary>Whether the stream that was taken over belonged to a rival scheduler that a fault
    /// simulates.</summary>
    public bool TakesOverInternalStream { get; init; }

    public TimeSpan SubscribedAt { get; set; }

    public long SubscribedEntry { get; set; }

    public TimeSpan LastEventAt { get; set; }

    public StreamShape Shape { get; set; } = StreamShape.Usual;

    /// <summary>When the stream went silent, even for heartbeats; null while heartbeats are
    /// sent.</summary>
    public TimeSpan? SilentSince { get; set; }

    public long SilenceEntry { get; set; }

    /// <summary>When the stream's socket stopped accepting bytes; null while it accepts
    /// them.</summary>
    public TimeSpan? StalledSince { get; set; }

    /// <summary>Whether a RecordIO record of the stream was corrupted, so that no later one may be
    /// understood.</summary>
    public bool IsCorrupted { get; set; }

    /// <summary>Whether a fault ever changed the stream or intercepted a call, or a scenario
    /// stopped the process that reads it.</summary>
    public bool WasDisturbed { get; set; }

    /// <summary>Whether a scenario has killed the process that reads the stream.</summary>
    public bool IsKilled { get; set; }

    /// <summary>The text of the stream's ERROR event; null without one.</summary>
    public string? Error { get; set; }

    /// <summary>Why the master refused the SUBSCRIBE, if it did.</summary>
    public RefusalKind RefusalKind { get; set; }

    /// <summary>When the stream ended; null while it is open.</summary>
    public TimeSpan? EndedAt { get; set; }

    public long EndEntry { get; set; }

    public bool IsEndedByClient { get; set; }

    /// <summary>The number of running tasks that the framework had when the stream ended.</summary>
    public int RunningAtEnd { get; set; }

    /// <summary>Whether events that are sent now may arrive late, or never.</summary>
    public bool IsBlocked => IsCorrupted || StalledSince is not null || Shape.IsSilent || IsSlowed;

    private bool IsSlowed =>
        Shape.BytesPerSecond is not null
        || Shape.Coalesce > 1
        || Shape.Latency > TimeSpan.Zero
        || Shape.Jitter > TimeSpan.Zero
        || Shape.PieceGap > TimeSpan.Zero;
}
