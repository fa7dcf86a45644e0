namespace MesosMock.Console.Data;

/// <summary>
/// Requests snapshots one at a time. The more work the last snapshot took, the later the next is
/// requested, to save CPU time on busy or large clusters. All panes share one snapshot: a second
/// one would keep old objects in memory.
/// </summary>
internal sealed class ViewFeed(IClusterConsole cluster, TimeProvider time)
{
    // Snapshots and building their rows use at most 1% of a processor, but the pause between
    // snapshots is capped.
    private const int PauseFactor = 100;
    private static readonly TimeSpan PauseMax = TimeSpan.FromSeconds(2);

    private ObservedView? _view;
    private bool _isPending;
    private long _requestedAt;
    private long _receivedAt;
    private TimeSpan _pause;

    /// <summary>Whether at least this much remains of the pause between snapshot
    /// requests.</summary>
    public bool RestsFor(TimeSpan span) =>
        !_isPending && time.GetElapsedTime(_requestedAt) + span < _pause;

    /// <summary>Returns the new snapshot; null if none has arrived.</summary>
    public ObservedView? Take() => Interlocked.Exchange(ref _view, null);

    public void Rest(TimeSpan cost)
    {
        var work = cost + time.GetElapsedTime(_requestedAt, _receivedAt);
        _pause = Durations.Min(work * PauseFactor, PauseMax);
        _isPending = false;
    }

    /// <summary>Ends the pause between snapshot requests, because the user waits for the effect of
    /// an action.</summary>
    public void EndPause() => _pause = TimeSpan.Zero;

    /// <param name="interval">The shortest time between two requests.</param>
    /// <param name="described">The ID of the agent or framework whose description the user is
    /// waiting for; null for none.</param>
    public void Ask(TimeSpan interval, string? described = null)
    {
        if (_isPending)
        {
            return;
        }

        var isNewQuestion = false;
        if (cluster is IOfferDescriptions descriptions && descriptions.Described != described)
        {
            descriptions.Described = described;
            isNewQuestion = described is not null;
        }

        var passed = time.GetElapsedTime(_requestedAt);
        if (!isNewQuestion && (passed < interval || passed < _pause))
        {
            return;
        }

        _isPending = true;
        _requestedAt = time.GetTimestamp();
        cluster.TakeView(view =>
        {
            _receivedAt = time.GetTimestamp();
            Volatile.Write(ref _view, view);
        });
    }
}
