using MesosMock.Protocol.V1;
using MesosMock.Simulation.Master;

namespace MesosMock.Scenarios.Grading;

/// <summary>Says whether a correct policy for jobs would explain what a check has seen.</summary>
internal sealed class JobPolicies(
    Check check, CheckFile file, FrameworkFacts facts, ScenarioResult result)
{
    /// <summary>Whether a job was retried, has failed again, and was then left alone.</summary>
    public bool MayBeAtRetryLimit => Jobs is { AreAlike: true } alike
        ? JobRules.MayBeLimit(alike.FailedTasks) && check.MayGiveUp
        : Lost.Any(job => JobRules.MayBeLimit(job.Failures));

    /// <summary>A launch that got TASK_ERROR would be refused again, so no statement demands its
    /// retry.</summary>
    public bool HasLostOnlyRefusedJobs => check.MayGiveUp && Lost.Any()
        && Lost.All(job => job.Launches[^1].State == TaskState.Error);

    /// <summary>Whether the framework is known or stated to leave a failed job alone.</summary>
    public bool SkipsRetries => facts.MaySkipRetries || Stated.RetriesJobs is false;

    /// <summary>Whether a batch framework may end with an error.</summary>
    public bool AllowsErrorExit => MayBeAtRetryLimit || Stated.RetriesJobs switch
    {
        true => HasLostOnlyRefusedJobs,
        false => check.MayGiveUp || HasLostJob,
        null => check.MayGiveUp,
    };

    /// <summary>Whether the framework may stay, and leave work undone. A batch framework that
    /// usually ends may not: it hangs.</summary>
    public bool AllowsUndoneWork => facts.Kind switch
    {
        FrameworkKind.Queue => check is { MayGiveUp: true, CausesBackoff: true }
            && (MayBeAtRetryLimit || !MustRetry || !Lost.Any()),
        FrameworkKind.Batch when UsuallyStays => MayBeAtRetryLimit
            || (!MustRetry && (check.MayGiveUp || (facts.MaySkipRetries && HasLostJob))),
        _ => false,
    };

    /// <summary>Whether the run beside a job that has come back may be its next one, or another
    /// job, and no retry.</summary>
    public bool MayRunOtherJob => file.ProlongsJobs && (Jobs is { AreAlike: true }
        || Stated is { RepeatsJobs: true } or { RetriesJobs: false }
        || facts.Seen.Jobs is { Twice: > 0 });

    private JobsView? Jobs => result.Framework.Jobs;

    private IEnumerable<Lane> Tasks =>
        result.Timeline.Lanes.Where(lane => lane.Kind == LaneKind.Task);

    /// <summary>What the user has stated about the job that the check has hit.</summary>
    private AppDesign Stated => file.Design.Of(WorkLikeness.TitleOf(
        Lost.LastOrDefault()?.Launches[^1].TaskName
        ?? (Tasks.FirstOrDefault(lane => lane.WasLost) ?? Tasks.FirstOrDefault())?.TaskName
        ?? ""));

    private IEnumerable<JobView> Lost => Jobs?.Listed.Where(job => job.Fate == JobFate.Lost) ?? [];

    private bool HasLostJob => Jobs is { Lost: > 0 } or { AreAlike: true, FailedTasks: > 0 };

    private bool MustRetry => Stated.RetriesJobs is true;

    private bool UsuallyStays => facts.Seen.ExitCode is null && !facts.Calls.Contains("TEARDOWN");

    /// <summary>Finds the app of a job that the check kept running, that no failure has hit, and
    /// that the framework has copied or killed. Speculation, a time limit or a schedule would do
    /// that.</summary>
    /// <returns>Null for none.</returns>
    public string? FindReactionToLongJob()
    {
        // A batch framework may exit at its time limit, but a queue goes on.
        var problem = result.Framework.Problem;
        var isDeadQueue = facts.Kind == FrameworkKind.Queue && problem is { Damage: Damage.Dead };
        if (isDeadQueue || !file.ProlongsJobs)
        {
            return null;
        }

        var task = Tasks.GroupBy(lane => lane.Work).FirstOrDefault(IsKilledOrCopied)?.First();
        if (problem is { Kind: ProblemKind.HealthyTaskCopied or ProblemKind.WorkFinishedTwice })
        {
            task ??= Tasks.FirstOrDefault(lane => problem.Tasks.Contains(lane.Name)
                || problem.Tasks.Contains(lane.TaskName)) ?? Tasks.FirstOrDefault();
        }

        return task is null ? null : WorkLikeness.TitleOf(task.TaskName);
    }

    private bool IsKilledOrCopied(IEnumerable<Lane> work)
    {
        var runs = work.ToList();
        var unhit = runs.FindAll(run => !run.WasLost);
        var overlaps = unhit.Zip(unhit.Skip(1)).Any(pair => !pair.First.HasEnded
            || pair.Second.Stretches[0].From < pair.First.Stretches[^1].From);

        // Each lost run that comes back justifies one KILL.
        return runs.Count(run => run.GotKillWhileLive) > runs.Count - unhit.Count
            || (overlaps && Jobs is { AreAlike: false });
    }
}
