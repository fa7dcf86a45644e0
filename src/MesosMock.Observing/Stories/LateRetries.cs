namespace MesosMock.Observing.Stories;

/// <summary>Follows the lost jobs of an unclear story, also after its end. "job-1 did not run
/// again" must give way once it has.</summary>
internal sealed class LateRetries
{
    private List<(JobLaunch? Launch, Problem Difference)> _lost = [];

    /// <summary>The first job that is still lost, or else the one that has waited longest.
    /// </summary>
    private (JobLaunch? Launch, Problem Difference) Worst =>
        _lost.MaxBy(lost => lost.Launch?.Wait?.Length ?? TimeSpan.MaxValue);

    /// <summary>Notes which jobs are lost, unless the story is already unclear for one.</summary>
    public void Follow(JobJudge jobs, Problem? difference)
    {
        if (!Knows(difference))
        {
            _lost = jobs.ListDoubtful();
        }
    }

    /// <returns>The same difference if it is not about a lost job.</returns>
    public Problem Revise(Problem difference)
    {
        if (!Knows(difference))
        {
            return difference;
        }

        var revised = Worst.Launch?.Wait?.Replace(Worst.Difference) ?? Worst.Difference;
        var own = difference.Question is null ? revised with { Question = null } : revised;

        return (difference.BeginsWithOwner ? ProblemOwners.Name(own) : null) ?? own;
    }

    /// <summary>When a story's problem has ended. For a lost job, that is its retry, and not the
    /// moment at which the judge stopped waiting.</summary>
    /// <returns>Null while a job is lost.</returns>
    public Instant? FindEnd(Problem? difference, Instant? byJudge) =>
        Knows(difference) ? Worst.Launch?.LostAt + Worst.Launch?.Wait?.Length : byJudge;

    private bool Knows(Problem? difference) => difference is { Damage: Damage.Lost }
        && _lost.Exists(lost => lost.Difference.Tasks.SequenceEqual(difference.Tasks));
}
