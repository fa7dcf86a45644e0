namespace MesosMock.Observing.Judging;

/// <summary>Begins the polls of one history with what is the same for any framework: the time,
/// the standstills since the last poll, and the injected failures.</summary>
internal sealed class PollSource(Observers observers)
{
    private TimeSpan _lost = observers.RealTime.Lost;
    private TimeSpan _stalled = observers.RealTime.Stalled;
    private TimeSpan _skipped;

    /// <summary>The present on the scale of <see cref="Poll.At"/>.</summary>
    public TimeSpan Now => observers.RealTime.Now - _skipped;

    private IClusterFacts Cluster => observers.Cluster;

    /// <summary>Leaves some of the time since the last poll out of the history, because the user
    /// had stopped the cluster.</summary>
    public void Skip(TimeSpan span) => _skipped += span;

    public Poll Take()
    {
        var time = observers.RealTime;
        var failures = observers.Failures.State;
        var poll = new Poll(Now)
        {
            Lost = time.Lost - _lost,
            Stall = time.Stalled - _stalled,
            Failures = failures,
            StepDueAt = Now + failures.Planned?.FindDelay(Cluster),
        };
        _lost = time.Lost;
        _stalled = time.Stalled;
        return poll;
    }

    /// <summary>The linter's newest error about a framework, or about no known one; null for
    /// none.</summary>
    public LintError? FindLintError(string framework)
    {
        var errors = observers.Linter?.View.From(Severity.Error) ?? [];
        var newest = errors.Where(IsOwn).MaxBy(finding => finding.LastEntry);
        return newest is null ? null : new(newest.LastEntry, newest.Rule, newest.Message);

        bool IsOwn(Finding finding) => finding.Framework == framework
            || Cluster.FrameworkTable.Known.All(known => known.Info.Name != finding.Framework);
    }
}
