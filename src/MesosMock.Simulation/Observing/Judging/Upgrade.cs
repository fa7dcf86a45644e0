using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Judging;

/// <summary>The rolling upgrade of one app: services that all had one version are replaced by
/// services of another. For example, three tasks run <c>serve v1</c>, a fourth is launched with
/// <c>serve v2</c>, and the framework then kills the first three one by one.</summary>
/// <param name="HasName">Whether a task name belongs to the app.</param>
/// <param name="IsOld">Whether a task of the app has the old version.</param>
/// <param name="Old">The tasks that the app had when the upgrade began.</param>
/// <param name="BeganAt">When the first task of the new version was launched.</param>
internal sealed record Upgrade(
    Func<string, bool> HasName,
    Func<ClusterTask, bool> IsOld,
    List<ClusterTask> Old,
    Instant BeganAt)
{
    // The parts of a task that may hold its version. Each is compared on its own, since another one
    // may differ at each launch.
    private static readonly Func<TaskInfo, object?>[] Versions =
    [
        task => task.Container?.Docker?.Image,
        task => task.Container?.Mesos?.Image,
        task => (task.Command?.Value, task.Command?.Arguments),
        task => task.Command?.Uris,
        task => task.Command?.Environment,
        task => task.Executor?.Command,
        task => task.Labels,
    ];

    /// <summary>Whether the baseline has been corrected for this upgrade.</summary>
    public bool IsCounted { get; set; }

    /// <summary>How many old tasks the framework has killed, although they were well.</summary>
    public int Kills => Old.Count(WasKilledWhileWell);

    /// <summary>How long the app had run before the upgrade.</summary>
    public TimeSpan Lead => BeganAt - Old[0].LaunchedAt;

    /// <summary>Whether it had taken its first step, a launch or a kill, by a moment.</summary>
    public bool HadBegunBy(Instant moment) =>
        BeganAt <= moment || Old.Where(WasKilledWhileWell).Any(task => task.KillAskedAt <= moment);

    public static bool WasKilledWhileWell(ClusterTask task) =>
        task is { IsKillAsked: true, RanAt: not null, Healthy: not false }
        && task.State is TaskState.Running or TaskState.Killing or TaskState.Killed
        && !IsStray(task);

    /// <summary>Finds the newest change of version among the tasks of one app.</summary>
    /// <param name="tasks">The app's live and ended tasks, the oldest launch first.</param>
    /// <param name="hasName">Whether a task name belongs to the app.</param>
    /// <param name="pause">The longest time between two launches that belong together.</param>
    /// <returns>Null if the tasks show no upgrade.</returns>
    public static Upgrade? Find(List<ClusterTask> tasks, Func<string, bool> hasName, TimeSpan pause)
    {
        foreach (var versionOf in Versions)
        {
            var newest = versionOf(tasks[^1].Info);
            var lastOld = tasks.FindLastIndex(task => !Equals(versionOf(task.Info), newest));
            if (lastOld < 0)
            {
                continue;
            }

            var version = versionOf(tasks[lastOld].Info);
            bool IsOld(ClusterTask task) => Equals(versionOf(task.Info), version);
            var beganAt = tasks[lastOld + 1].LaunchedAt;
            var old = tasks[..(lastOld + 1)].FindAll(task => WasWanted(task, beganAt, pause));
            if (!old.TrueForAll(IsOld) || !old.Exists(task => task.RanAt < beganAt))
            {
                continue;
            }

            // A second task right after the first is another instance, perhaps with another port.
            var upgrade = new Upgrade(hasName, IsOld, old, beganAt);
            if (old.Count > 1 || upgrade.Lead >= pause)
            {
                return upgrade;
            }
        }

        return null;
    }

    /// <summary>Whether a task was killed because it had been lost. One that the framework has
    /// taken back is like any other.</summary>
    private static bool IsStray(ClusterTask task) =>
        task.Earlier.Any(earlier => earlier.Status.State.IsFailure())
        && (task.ReplacedAt <= task.KillAskedAt
            || task.KillAskedAt - task.Earlier[^1].Time < Steadiness.LearningTime);

    /// <summary>Whether a task ran at a moment, or waited for its replacement. An upgrade may kill
    /// before it launches, but an earlier kill has scaled the app down.</summary>
    private static bool WasWanted(ClusterTask task, Instant moment, TimeSpan pause)
    {
        var wasReplaced = task.ReplacedAt < moment;
        var wasGivenUp = moment - task.KillAskedAt > pause;
        return !wasReplaced && !wasGivenUp;
    }
}
