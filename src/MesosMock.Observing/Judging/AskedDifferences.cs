namespace MesosMock.Observing.Judging;

/// <summary>The differences that make the newest story about a framework unclear, or that fail it
/// by the user's answer. The framework's line shows one for as long as it is there.</summary>
/// <param name="Present">Those that are still there, with the numbers of this moment.</param>
/// <param name="Since">When the story's action ran.</param>
internal sealed record AskedDifferences(IReadOnlyList<Problem> Present, Instant Since)
{
    /// <summary>Whether the user's answer forbids a difference that is still there.</summary>
    public bool HasFailed => Present.Any(difference => difference.IsFinal);

    /// <returns>Null unless the newest story about the framework has such a difference.</returns>
    public static AskedDifferences? Find(Framework framework, Observers observers)
    {
        var name = framework.Info.Name;
        var story = observers.Stories.Drafts.LastOrDefault(one => one.IsAbout(name));
        var asked = story?.End.Differences.Where(one => !one.IsOnlySlow && one.Framework == name)
            .ToList();
        if (story is null || asked is null or [])
        {
            return null;
        }

        var jobs = observers.Jobs.Of(framework);
        var seenAt = story.EndedAt ?? observers.Cluster.Now;
        var present = asked.Select(difference => Follow(difference, seenAt, framework, jobs));

        return new([.. present.OfType<Problem>()], story.Head.Time);
    }

    /// <summary>Adds to the health of a framework without a problem how it still differs.</summary>
    public FrameworkHealth AddTo(FrameworkHealth health)
    {
        if (Present is [])
        {
            return health;
        }

        var lack = Present.Where(one => one.IsOfNumber).Sum(one => one.Expected - one.Found);

        return health with
        {
            State = HasFailed ? HealthState.Failing : HealthState.Recovering,
            Difference = Present.MaxBy(difference => difference.IsFinal),
            Expected = health.Expected + (int)lack,
            Since = Since,
        };
    }

    /// <returns>Null if the difference is over, as a restart of healthy tasks is at once.</returns>
    private static Problem? Follow(
        Problem difference, Instant seenAt, Framework framework, JobAccount jobs)
    {
        var live = framework.Tasks.Where(Steadiness.IsLive);
        var ofApp = live.Where(task => !task.Marks.IsAccounted && task.App == difference.App);
        if (difference.IsOfNumber)
        {
            var count = ofApp.Count();
            var differs = difference.Kind == ProblemKind.AppGrown
                ? count > difference.Expected
                : count < difference.Expected;

            return differs ? difference with { Found = count } : null;
        }

        var isOver = difference.Kind switch
        {
            ProblemKind.JobsStopped => jobs.Flow.BeganAt > seenAt,
            ProblemKind.FewerJobs =>
                jobs.Flow.FindMostSince(seenAt, needsFinish: false) >= difference.Expected,
            ProblemKind.WorkMissing or ProblemKind.JobGivenUp or ProblemKind.JobNeverStarted =>
                !jobs.Lost.Any(job => difference.Tasks.Contains(jobs.NameOf(job))),
            ProblemKind.VersionChanged or ProblemKind.SpreadLost =>
                !live.Any(task => difference.Tasks.Contains(task.Id.Value)),
            ProblemKind.UpgradeUnfinished => ofApp.Any(task => task.LaunchedAt > seenAt),
            _ => true,
        };

        return isOver ? null : difference;
    }
}
