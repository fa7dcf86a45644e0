namespace MesosMock.Simulation.Stories;

/// <summary>Follows the lost jobs of a weak story, also after its end. "job-1 did not run again"
/// must give way once it has.</summary>
internal sealed class LateRetries
{
    private List<(JobLaunch? Launch, Problem Weakness)> _lost = [];

    /// <summary>The first job that is still lost, or else the one that has waited longest.
    /// </summary>
    private (JobLaunch? Launch, Problem Weakness) Worst =>
        _lost.MaxBy(lost => lost.Launch?.Wait?.Length ?? TimeSpan.MaxValue);

    /// <summary>Notes which jobs are lost, unless the story is already weak for one.</summary>
    public void Follow(JobJudge jobs, Problem? weakness)
    {
        if (!Knows(weakness))
        {
            _lost = jobs.ListDoubtful();
        }
    }

    /// <returns>The same weakness if it is not about a lost job.</returns>
    public Problem? Revise(Problem? weakness)
    {
        if (weakness is null || !Knows(weakness))
        {
            return weakness;
        }

        var revised = Worst.Launch?.Wait?.Replace(Worst.Weakness) ?? Worst.Weakness;
        return weakness.BeginsWithOwner ? ProblemOwners.Name(revised) : revised;
    }

    public Judgement Revise(Judgement judgement) =>
        judgement with { Weakness = Revise(judgement.Weakness) };

    /// <summary>When a story's problem has ended. For a lost job, that is its retry, and not the
    /// moment at which the judge stopped waiting.</summary>
    /// <returns>Null while a job is lost.</returns>
    public Instant? FindEnd(Problem? weakness, Instant? byJudge) =>
        Knows(weakness) ? Worst.Launch?.LostAt + Worst.Launch?.Wait?.Length : byJudge;

    private bool Knows(Problem? weakness) => weakness is { Damage: Damage.Lost }
        && _lost.Exists(lost => lost.Weakness.Tasks.SequenceEqual(weakness.Tasks));
}
