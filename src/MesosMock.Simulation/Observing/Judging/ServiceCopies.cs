using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Judging;

/// <summary>Finds two services that do the same work in a workload that changes, where no baseline
/// names the work.</summary>
internal static class ServiceCopies
{
    /// <summary>Two live services with the same name, command and stem of their ids, the older one
    /// first; none if all work runs once.</summary>
    /// <param name="framework">The framework.</param>
    /// <param name="live">Its live services, which a new master may not know yet.</param>
    /// <param name="failedAt">When a failure has given the framework a chance to launch work twice;
    /// null for no such failure. Only earlier tasks show what is one piece.</param>
    public static ClusterTask[] Find(Framework framework, List<ClusterTask> live, Instant? failedAt)
    {
        var tasks = framework.ListedTasks.Union(live).OrderBy(task => task.LaunchedAt);
        var pieces = tasks.ToLookup(WorkOf);
        if (pieces.Count < 2)
        {
            return [];
        }

        var byApp = pieces.ToLookup(piece => (piece.Key.Name, piece.Key.Stem));
        var candidates = live.Where(Runs).ToHashSet();
        foreach (var piece in pieces)
        {
            var running = piece.Where(candidates.Contains).Take(2).ToArray();
            if (running is not [{ State: TaskState.Running }, _])
            {
                continue;
            }

            // The first task of a new version says nothing about how many of it will follow.
            var versions = byApp[(piece.Key.Name, piece.Key.Stem)];
            if (!versions.Any(version => HasInstances(version, isOwn: version == piece)))
            {
                return running;
            }
        }

        return [];

        bool HasInstances(IEnumerable<ClusterTask> version, bool isOwn)
        {
            var earlier = version.Where(task => task.LaunchedAt <= failedAt).ToList();
            return WorkCensus.RunConcurrently(earlier is [] && (isOwn || failedAt is null)
                ? version
                : earlier);
        }
    }

    public static (string Name, string Stem, string Command) WorkOf(ClusterTask task) => (
        SharedNameOf(task),
        WorkKey.OfLaunch(name: "", task.Id),
        task.Info.Command is { } command ? LargeTasks.DigestOf(command) : "");

    private static bool Runs(ClusterTask task) =>
        !task.AgentState.IsTerminal() && task.Kill is null;

    /// <summary>A task's name without the UUID that changes at each launch.</summary>
    private static string SharedNameOf(ClusterTask task) => Guid.TryParse(task.Id.Value, out _)
        ? task.Info.Name.Replace(task.Id.Value, "", StringComparison.Ordinal)
        : task.Info.Name;
}
