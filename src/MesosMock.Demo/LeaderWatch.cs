namespace MesosMock.Demo;

/// <summary>
/// Detects a master that has lost leadership without knowing it (split brain). That master still
/// sends heartbeats and accepts calls, so only the other masters reveal it. But a master that
/// disagrees may itself be the deposed one, so we leave our master only if it does not answer a
/// RECONCILE either.
/// </summary>
/// <param name="client">Asks the masters.</param>
/// <param name="loop">Runs everything in order.</param>
internal sealed class LeaderWatch(MasterClient client, EventLoop loop)
{
    private static readonly TimeSpan QuietTime = TimeSpan.FromSeconds(5);

    // The minimum silence before we doubt the leader. It is in real time, since a fast clock does
    // not make the network faster.
    private static readonly TimeSpan QuietTimeMin = TimeSpan.FromSeconds(0.5);

    private TimeSpan _quietSince;
    private Uri? _rival;
    private bool _isAsking;

    /// <summary>Records an event other than a heartbeat, which proves that our master
    /// works.</summary>
    public void OnEvent()
    {
        _quietSince = loop.Now;
        _rival = null;
    }

    /// <summary>Asks the other masters who leads when ours has been quiet for a while.</summary>
    /// <returns>The master that leads instead of ours; null if ours seems to lead.</returns>
    public Uri? PollForSuccessor(Outbox outbox)
    {
        var wasHeardRecently = loop.Now < _quietSince + Max(QuietTime, QuietTimeMin * loop.Pace);
        if (client.Masters.Known.Count == 1 || _isAsking || wasHeardRecently)
        {
            return null;
        }

        if (_rival is not null)
        {
            // Our master has not answered the RECONCILE either, so switch to the rival leader.
            return _rival;
        }

        _ = AskAsync(outbox);
        return null;
    }

    private static TimeSpan Max(TimeSpan first, TimeSpan second) => first > second ? first : second;

    private async Task AskAsync(Outbox outbox)
    {
        _isAsking = true;
        var quietSinceWhenAsked = _quietSince;
        var rival = await client.FindRivalAsync().ConfigureAwait(false);
        loop.Post(() =>
        {
            _isAsking = false;
            var gotEventMeanwhile = _quietSince != quietSinceWhenAsked;
            if (gotEventMeanwhile)
            {
                return;
            }

            _quietSince = loop.Now;
            _rival = rival;
            if (rival is not null)
            {
                // If our master still works, its answer makes OnEvent forget the rival leader.
                outbox.Send(Calls.Reconcile([]));
            }
        });
    }
}
