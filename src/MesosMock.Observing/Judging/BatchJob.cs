namespace MesosMock.Observing.Judging;

/// <summary>Judges a batch framework. It counts as steady once it has finished the same work as in
/// a run without faults.</summary>
/// <param name="presence">The framework.</param>
/// <param name="usual">The job's outcome without faults; null while that outcome is
/// learned.</param>
/// <param name="job">Its outcome so far.</param>
internal sealed class BatchJob(Presence presence, JobOutcome? usual, JobOutcome job)
{
    private Framework Framework => presence.Framework;

    private string Name => Framework.Info.Name;

    /// <returns>Null if the job's work is done.</returns>
    public Problem? Examine(Problem? absence, HostFacts host)
    {
        var difference = usual is null ? null : job.CompareWith(usual, Name);
        if (absence is { Kind: ProblemKind.ProcessEnded })
        {
            var hasOtherExitCode = usual is not null && usual.ExitCode != job.ExitCode;
            if (hasOtherExitCode)
            {
                return absence;
            }

            return difference is null ? null : difference with { IsFinal = true };
        }

        // Delay the verdict on a batch framework that has left with work undone, since its process
        // may yet report the failure.
        var mayYetReport = host.HasProcess && presence.AbsentFor <= Steadiness.JobEndTime;
        var isOver = absence is { Kind: ProblemKind.Left } && !mayYetReport;
        if (isOver && difference is not null)
        {
            return difference with { IsFinal = true };
        }

        // A batch framework may leave the cluster before its process exits.
        var isAbsentWithoutTeardown = absence is not null && !Framework.HasLeft;
        if (isAbsentWithoutTeardown)
        {
            return absence;
        }

        if (difference is not null)
        {
            return difference;
        }

        var shouldExit = usual?.ExitCode is not null;
        if (shouldExit)
        {
            return new(ProblemKind.NoExit, Name);
        }

        if (Framework.TaskCounts.Living > 0 || job.Finished.Count == 0)
        {
            return new(ProblemKind.JobNotOver, Name);
        }

        return null;
    }
}
