namespace MesosMock.Simulation.Judging;

/// <summary>The differences that make the newest story about a framework unclear. The framework's
/// line goes on showing one after the story's end, for as long as it is there.</summary>
internal sealed class AskedDifferences(Simulator simulator)
{
    private List<Asked> _asked = [];

    // Those that were still there at the last poll, with the numbers of that moment.
    private List<Asked> _present = [];

    /// <summary>Whether the story is unclear, or fails by the user's answer.</summary>
    public bool PreventsPass => _asked.Exists(one => one.Difference.WithAnswer(Design) is not null);

    /// <summary>Whether the user's answer forbids a difference that is still there.</summary>
    public bool HasFailed =>
        _present.Exists(one => one.Difference.WithAnswer(Design) is { IsFinal: true });

    private FrameworkDesign Design => simulator.Options.Design;

    public void OnStoryPoll(Judgement judgement, Framework framework)
    {
        var before = _asked;
        _asked = [.. judgement.Differences.Where(one => !one.IsOnlySlow).Select(Keep)];

        Asked Keep(Problem difference)
        {
            var known = before.Find(one =>
                one.Difference.Kind == difference.Kind && one.Difference.App == difference.App);

            return known is null
                ? new(difference, simulator.Now, framework.Launches)
                : known with { Difference = difference };
        }
    }

    public void Poll(Framework framework) =>
        _present = [.. _asked.Select(one => Follow(one, framework)).OfType<Asked>()];

    /// <summary>Adds to the health of a framework without a problem how it still differs.</summary>
    public FrameworkHealth AddTo(FrameworkHealth health)
    {
        foreach (var asked in _present)
        {
            if (asked.Difference.WithAnswer(Design) is not { } difference)
            {
                continue;
            }

            return health with
            {
                State = HasFailed ? HealthState.Failing : HealthState.Recovering,
                Difference = difference,
                Expected = health.Expected + _present.Sum(LackOf),
                Since = asked.Since,
            };
        }

        return health;
    }

    private int LackOf(Asked asked) =>
        asked.Difference.WithAnswer(Design) is { IsOfNumber: true } difference
            ? (int)(difference.Expected - difference.Found)
            : 0;

    /// <returns>Null if the difference is over, as a restart of healthy tasks is at once.</returns>
    private Asked? Follow(Asked asked, Framework framework)
    {
        var difference = asked.Difference;
        var live = framework.Tasks.Where(Steadiness.IsLive);
        if (difference.IsOfNumber)
        {
            var count = live.Count(task => !task.IsAccounted && task.App == difference.App);
            var differs = difference.Kind == ProblemKind.AppGrown
                ? count > difference.Expected
                : count < difference.Expected;

            return differs ? asked with { Difference = difference with { Found = count } } : null;
        }

        var jobs = simulator.Observers.Jobs.Of(framework);
        var isThere = difference.Kind switch
        {
            ProblemKind.JobsStopped => !(jobs.Flow.BeganAt > asked.Since),
            ProblemKind.FewerJobs =>
                !(jobs.Flow.FindMostSince(asked.Since, needsFinish: false) >= difference.Expected),
            ProblemKind.WorkMissing or ProblemKind.JobGivenUp =>
                jobs.Lost.Any(job => difference.Tasks.Contains(jobs.NameOf(job))),
            ProblemKind.VersionChanged =>
                live.Any(task => difference.Tasks.Contains(task.Id.Value)),
            ProblemKind.UpgradeUnfinished => framework.Launches == asked.Launches,
            _ => false,
        };

        return isThere ? asked : null;
    }

    /// <param name="Difference">The difference.</param>
    /// <param name="Since">When the story first had it.</param>
    /// <param name="Launches">How many tasks the framework had launched by then.</param>
    private sealed record Asked(Problem Difference, Instant Since, long Launches);
}
