namespace MesosMock.Simulation.Judging;

/// <summary>Follows the rolling upgrades of one framework from a baseline on. It remembers them,
/// since a new master lists no ended task.</summary>
internal sealed class Upgrades(Presence presence, Simulator simulator)
{
    // Each upgrade is compared with all services at each change, so further ones are not followed.
    private const int UpgradesMax = 16;

    private readonly Instant _since = simulator.Now;
    private readonly List<Upgrade> _open = [];
    private List<ClusterTask> _justKilled = [];
    private long? _fingerprint;
    private long? _launches;
    private int _killsOfCompleted;

    /// <summary>The upgrades that have no old task left, the oldest first.</summary>
    public List<Upgrade> Completed { get; } = [];

    /// <summary>An upgrade that is half done; null for none.</summary>
    public Problem? Unfinished { get; private set; }

    /// <summary>How many services the framework had at the last update.</summary>
    public int Services { get; private set; }

    /// <summary>How many old tasks the upgrades have killed so far.</summary>
    public int Kills { get; private set; }

    private Framework Framework => presence.Framework;

    private TimeSpan Pause => Steadiness.LearningTime * simulator.Clock.Speed;

    /// <param name="tasks">The framework's present tasks.</param>
    /// <param name="takesCensus">False if they are too many to be compared.</param>
    public void Update(TaskSurvey tasks, bool takesCensus = true)
    {
        if (!takesCensus || tasks.Services is [])
        {
            Unfinished = null;
            _fingerprint = null;
            return;
        }

        if (tasks.Fingerprint == _fingerprint)
        {
            return;
        }

        _fingerprint = tasks.Fingerprint;
        Services = tasks.Services.Count;
        var killed = _justKilled.Union(Framework.ListedTasks.Where(Upgrade.WasKilledWhileWell));
        _justKilled = [.. killed.Where(task => simulator.Now - task.KillAskedAt <= Pause)];
        if (Framework.Launches != _launches)
        {
            _launches = Framework.Launches;
            _open.AddRange(FindNew(tasks).Take(UpgradesMax - _open.Count).ToList());
        }

        Unfinished = null;
        foreach (var upgrade in _open.ToList())
        {
            var live = tasks.Services.FindAll(task => upgrade.HasName(task.Info.Name));
            if (live.Any(upgrade.IsOld))
            {
                Unfinished ??= DescribeUnfinished(upgrade, live);
            }
            else
            {
                Complete(upgrade);
            }
        }

        Kills = _killsOfCompleted + _open.Sum(upgrade => upgrade.Kills);
    }

    /// <summary>Whether an open upgrade had begun by a moment.</summary>
    public bool HadBegunBy(Instant moment) => _open.Exists(upgrade => upgrade.HadBegunBy(moment));

    /// <returns>An old task of an upgrade that has begun since a moment; null for none.</returns>
    public ClusterTask? FindBegunAfter(Instant moment)
    {
        var begun = Unfinished is null ? Completed : _open.Concat(Completed);
        return begun.FirstOrDefault(upgrade => !upgrade.HadBegunBy(moment))?.Old[0];
    }

    private static Instant? EndOf(ClusterTask task) =>
        task.KillAskedAt ?? (Steadiness.IsLive(task) ? null : task.OverAt);

    private bool IsRecent(Instant? moment) =>
        _since - moment < Steadiness.RecoveryTimeout * simulator.Clock.Speed;

    /// <summary>An app is all tasks with alike names, such as <c>web-1</c> and <c>web-2</c>, or
    /// else those of one name.</summary>
    private IEnumerable<Upgrade> FindNew(TaskSurvey tasks)
    {
        var apps = Framework.ListedTasks.Concat(_justKilled)
            .Where(simulator.Observers.IsService)
            .Union(tasks.Services)
            .Where(task => !_open.Exists(upgrade => upgrade.HasName(task.Info.Name)))
            .OrderBy(task => task.LaunchedAt)
            .GroupBy(task => WorkLikeness.AppOf(task.Info.Name));
        return apps.SelectMany(FindInApp).Where(IsNew);
    }

    private IEnumerable<Upgrade> FindInApp(IGrouping<string, ClusterTask> app)
    {
        // Beside a single broker-0, a broker-1 with another command is only the next instance.
        var whole = Upgrade.Find([.. app], name => WorkLikeness.AppOf(name) == app.Key, Pause);
        if (whole is { Old.Count: > 1 })
        {
            return [whole];
        }

        return app.GroupBy(task => task.Info.Name)
            .Where(same => same.Count() > 1)
            .Select(same => Upgrade.Find([.. same], name => name == same.Key, Pause))
            .OfType<Upgrade>();
    }

    private bool IsNew(Upgrade upgrade)
    {
        var wasOver = upgrade.BeganAt <= _since
            && upgrade.Old.TrueForAll(task => _since - EndOf(task) > Pause);
        return !wasOver && !Completed.Exists(known => known.Old.Contains(upgrade.Old[0]));
    }

    private void Complete(Upgrade upgrade)
    {
        _open.Remove(upgrade);

        // If the old tasks have only failed and nothing has followed, each may need a replacement.
        if (upgrade.Kills > 0 || upgrade.Old.Exists(task => task.IsReplaced))
        {
            _killsOfCompleted += upgrade.Kills;
            Completed.Add(upgrade);
            Completed.RemoveRange(0, Math.Max(0, Completed.Count - UpgradesMax));
        }
    }

    /// <returns>Null if the two versions are more likely meant to run side by side: they have done
    /// so from the start or for long, or a failed task was merely replaced by another version.
    /// </returns>
    private Problem? DescribeUnfinished(Upgrade upgrade, List<ClusterTask> live)
    {
        var hasExtra = live.Count > upgrade.Old.Count;
        var isAfterStart = upgrade.Lead >= Pause || upgrade.BeganAt > _since;
        var hasRecentKill = upgrade.Old.Where(Upgrade.WasKilledWhileWell)
            .Any(task => IsRecent(task.KillAskedAt));
        if (!hasRecentKill && !(hasExtra && isAfterStart && IsRecent(upgrade.BeganAt)))
        {
            return null;
        }

        return new(ProblemKind.UpgradeUnfinished, Framework.Info.Name)
        {
            Found = live.Count(upgrade.IsOld),
            Expected = live.Count,
            Guess = live.Count == upgrade.Old.Count ? Guess.MayKeepTasks : Guess.SameTasks,
        };
    }
}
