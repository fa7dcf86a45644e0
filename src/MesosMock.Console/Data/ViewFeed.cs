namespace MesosMock.Console.Data;

/// <summary>Requests snapshots one at a time. The more work the last one took, the later comes the
/// next, to save CPU time on busy or large clusters. All panes share one snapshot: a second one
/// would keep old objects in memory.</summary>
internal sealed class ViewFeed(IClusterConsole cluster, TimeProvider time)
{
    // Snapshots and rows use at most 1% of a processor, but the pause never exceeds this time.
    private const int RestShare = 100;
    private static readonly TimeSpan RestMax = TimeSpan.FromSeconds(2);

    private ClusterView? _view;
    private bool _isAsked;
    private long _asked;
    private long _came;
    private TimeSpan _rest;

    /// <summary>Returns the new snapshot; null if none has arrived.</summary>
    public ClusterView? Take() => Interlocked.Exchange(ref _view, null);

    public void Rest(TimeSpan cost)
    {
        var all = cost + time.GetElapsedTime(_asked, _came);
        _rest = all * RestShare < RestMax ? all * RestShare : RestMax;
        _isAsked = false;
    }

    /// <summary>Ends the pause, because the user waits for the effect of an action.</summary>
    public void EndPause() => _rest = TimeSpan.Zero;

    public void Ask(TimeSpan interval)
    {
        var passed = time.GetElapsedTime(_asked);
        if (_isAsked || passed < interval || passed < _rest)
        {
            return;
        }

        _isAsked = true;
        _asked = time.GetTimestamp();
        cluster.TakeView(view =>
        {
            _came = time.GetTimestamp();
            Volatile.Write(ref _view, view);
        });
    }
}
