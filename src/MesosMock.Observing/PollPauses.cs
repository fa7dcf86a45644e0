namespace MesosMock.Observing;

/// <summary>How long judges, scenarios and waits rest between two polls. A poll reads every task,
/// and no call of a framework is answered meanwhile.</summary>
internal sealed class PollPauses(IClusterFacts cluster)
{
    /// <summary>A judge's poll costs about two microseconds per task, or 1 % of this.</summary>
    public static readonly TimeSpan PerTask = TimeSpan.FromMicroseconds(200);

    // Up to this many tasks, a poll is too short for a framework to notice.
    private const int SmallTasksMax = 1000;

    // A condition may hold only for a moment, so it is polled this much more often than a judge.
    private const int ConditionFactor = 4;

    private static readonly TimeSpan Max = TimeSpan.FromSeconds(1);

    /// <summary>The cost of the judges' poll: one unit per framework and per task.</summary>
    public int Cost
    {
        get
        {
            var frameworks = cluster.FrameworkTable.Known;
            var tasks = frameworks.Sum(framework => framework.Tasks.Count
                + framework.UnreachableTasks.Count + framework.CompletedTasks.Count);
            return frameworks.Count + tasks;
        }
    }

    public bool IsClusterLarge => LiveTasks > SmallTasksMax;

    /// <summary>The judges' pause while nobody waits for a verdict.</summary>
    public TimeSpan Uncapped => PerTask * Cost;

    /// <summary>The judges' pause while somebody waits for a verdict.</summary>
    public TimeSpan OfVerdicts => Durations.Min(Uncapped, Max);

    /// <summary>The pause of a scenario, or of a wait that counts tasks; zero in a small cluster.
    /// Without it, a scenario took four fifths of the loop's time at 20,000 tasks.</summary>
    public TimeSpan OfConditions =>
        IsClusterLarge ? Durations.Min(PerTask * LiveTasks / ConditionFactor, Max) : TimeSpan.Zero;

    private int LiveTasks => cluster.FrameworkTable.Known.Sum(framework => framework.Tasks.Count);
}
