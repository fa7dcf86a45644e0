using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Judging;

/// <summary>Tracks the jobs that a framework has lost since its baseline workload was taken, until
/// they run again.</summary>
internal sealed class JobWatch
{
    private const int UnverifiedMax = 1000;

    // The lost jobs without a retry. They are kept here because a busy queue soon pushes them out
    // of the master's completed tasks.
    private readonly List<ClusterTask> _notRetried = [];
    private HashSet<ClusterTask> _seen = [];
    private bool _wasSteady;

    /// <summary>The names of lost jobs for which the judge cannot tell whether they were
    /// retried.</summary>
    public SortedSet<string> Unverified { get; } = new(StringComparer.Ordinal);

    public IReadOnlyList<ClusterTask> NotRetried => _notRetried;

    /// <summary>The framework is steady, so it may have dropped its unretried jobs on purpose. They
    /// become unverified instead of lost.</summary>
    public void OnSteady()
    {
        NoteUnverified(_notRetried);
        _notRetried.Clear();
        _wasSteady = true;
    }

    public void OnAction()
    {
        if (_wasSteady)
        {
            Unverified.Clear();
        }

        _wasSteady = false;
    }

    /// <param name="framework">The framework.</param>
    /// <param name="lost">The jobs that the framework has lost since it was last steady.</param>
    public void Update(Framework framework, List<ClusterTask> lost)
    {
        _notRetried.AddRange(lost.Except(_seen));
        _seen = [.. lost];
        _notRetried.RemoveAll(HasSurvived);
        if (_notRetried is [])
        {
            return;
        }

        var history = new WorkHistory(framework, _notRetried);
        var byOutcome = _notRetried.ToLookup(history.IsLaunchedAgain);
        NoteUnverified(byOutcome[null]);
        _notRetried.Clear();
        _notRetried.AddRange(byOutcome[false].Take(Steadiness.CensusTasksMax));
    }

    private void NoteUnverified(IEnumerable<ClusterTask> jobs) => Unverified.UnionWith(
        jobs.Select(job => job.Info.Name).Take(UnverifiedMax - Unverified.Count));

    private static bool HasSurvived(ClusterTask job) =>
        job.State == TaskState.Finished || Steadiness.IsLive(job) || job.HasFinishedAnyway;
}
