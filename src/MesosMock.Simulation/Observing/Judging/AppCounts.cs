namespace MesosMock.Simulation.Judging;

/// <summary>Tells more of the same from another app. Beside <c>web-1</c> to <c>web-3</c>, a
/// <c>web-4</c> may be a replica that the framework adds at each failure, and a <c>mail-1</c> is a
/// deployment.</summary>
internal sealed class AppCounts
{
    // A new app may launch its tasks one by one, so it has no number until one is replaced.
    private readonly HashSet<string> _newApps = [];

    public bool HasNewApp => _newApps.Count > 0;

    /// <summary>An app's name for people: <c>web</c> for <c>web-*</c>.</summary>
    public static string TitleOf(string app) => app.Trim('*', '-', '_', '.', ' ');

    /// <summary>How many tasks run for new apps, and in the place of no other task.</summary>
    public static int CountDeployed(List<ClusterTask> before, List<ClusterTask> present)
    {
        var apps = before.Select(WorkLikeness.AppOf).ToHashSet();
        return present.Count(task => task is { RanAt: not null, Replaces: null, OverAt: null }
            && !apps.Contains(WorkLikeness.AppOf(task)));
    }

    /// <param name="before">The services of the baseline.</param>
    /// <param name="present">The live services.</param>
    /// <param name="since">The time of the baseline. Tasks that were being killed then do not
    /// count.</param>
    /// <param name="followsAgents">Whether new agents explain an app's further tasks.</param>
    /// <returns>The first app that has more tasks than before; null for none.</returns>
    public Problem? FindGrowth(
        List<ClusterTask> before,
        List<ClusterTask> present,
        Instant since,
        Predicate<string> followsAgents)
    {
        var leaving = before.FindAll(task => task.KillAskedAt <= since);
        var earlier = before.Except(leaving).ToLookup(WorkLikeness.AppOf);
        var apps = present.Except(leaving).GroupBy(WorkLikeness.AppOf).ToList();
        _newApps.UnionWith(apps.Select(app => app.Key).Where(app => !earlier.Contains(app)));
        foreach (var app in apps.Where(app => earlier.Contains(app.Key)))
        {
            var mayBeStarting = _newApps.Contains(app.Key)
                && !app.Any(task => task.Replaces is { IsCertain: true });
            var countBefore = earlier[app.Key].Count();
            if (app.Count() > countBefore && !mayBeStarting && !followsAgents(app.Key))
            {
                return new(ProblemKind.AppGrown, app.First().Framework.Info.Name)
                {
                    Found = app.Count(),
                    Expected = countBefore,
                    Least = before.Count - leaving.Count,
                    Detail = TitleOf(app.Key),
                    Guess = Guess.SameTasks,
                };
            }
        }

        return null;
    }
}
