namespace MesosMock.Observing.Judging;

/// <summary>The time that a lost job waits behind other jobs does not make a recovery slow. So the
/// time limit begins anew after that wait, unless another problem has ruled out a pass.</summary>
internal sealed class QueueTime
{
    private bool _wasQueued;
    private TimeSpan _otherTime;

    // The time of the last poll, if it has blamed the framework for more than the wait.
    private TimeSpan? _blamedAt;

    /// <summary>Follows a judge; call it at the end of each poll.</summary>
    /// <returns>Whether the time limit begins anew.</returns>
    public bool Track(Judge judge)
    {
        var jobs = judge.Jobs;
        var hasProblem = judge.Problem is { IsSettling: false };
        var isOfLostJob = judge.Problem == jobs.Problem && jobs.Problem is { Damage: Damage.Lost };
        var isBlamed = hasProblem && judge.Doubt is null && !(isOfLostJob && jobs.IsQueued);
        _otherTime += (judge.Now - _blamedAt).GetValueOrDefault();
        _blamedAt = isBlamed ? judge.Now : null;

        // A job that must run again, and no longer has others ahead, is simply late.
        _wasQueued = jobs.IsQueued || (_wasQueued && !(jobs.Owed is not [] && isOfLostJob));

        // Another problem keeps its limit.
        if (jobs.IsQueued || (hasProblem && !isOfLostJob))
        {
            return false;
        }

        var restarts = _wasQueued && _otherTime < Limits.TimeForPass(judge.Design);
        _wasQueued = false;
        if (judge.Problem is null)
        {
            _otherTime = TimeSpan.Zero;
        }

        return restarts;
    }
}
