namespace MesosMock.Simulation.Judging;

/// <summary>Finds the tasks that an app may lack by design: its framework has scaled it down, or it
/// had one task on each agent and has lost an agent. A bug looks the same, so either is weak.
/// </summary>
internal sealed class FewerTasks
{
    private readonly ILookup<string, ClusterTask> _apps;
    private readonly IEnumerable<Agent> _agents;

    // The apps that had one task on each agent.
    private readonly HashSet<string> _daemons;

    // How many tasks an app has had since a KILL of a healthy one, or since its upgrade.
    private readonly Dictionary<string, (int Count, ProblemKind Kind)> _scaledDown = [];

    // The services without a KILL at the last update, by app.
    private ILookup<string, ClusterTask> _wanted;
    private bool _hasLostAgent;

    /// <param name="services">The services of the baseline.</param>
    /// <param name="agents">The cluster's list of agents, which may change.</param>
    public FewerTasks(List<ClusterTask> services, IEnumerable<Agent> agents)
    {
        var wanted = services.FindAll(task => !task.IsKillAsked);
        _wanted = wanted.ToLookup(WorkLikeness.AppOf);
        _apps = wanted.DistinctBy(task => task.Replica).ToLookup(WorkLikeness.AppOf);
        _agents = agents;
        var active = wanted is [] ? [] : agents.Where(IsActive).ToList();
        _daemons = [.. _apps.Where(app => HasOneOnEach(app, active)).Select(app => app.Key)];
    }

    /// <summary>An app that its framework has scaled down; null for none.</summary>
    public Problem? Shrinkage { get; private set; }

    /// <summary>An app with one task on each agent, if only those of lost agents are missing; null
    /// for none.</summary>
    public Problem? PossibleDaemon { get; private set; }

    /// <summary>The time that it still has to replace them; null without such an app.</summary>
    public TimeSpan? TimeLeft { get; private set; }

    /// <summary>Such an app once that time is over; null for none.</summary>
    public Problem? Daemon { get; private set; }

    /// <summary>An app may have had a further task only for its upgrade.</summary>
    public void OnUpgradeEnd(Upgrade upgrade) =>
        _scaledDown[WorkLikeness.AppOf(upgrade.Old[0])] =
            (upgrade.Old.Count, ProblemKind.FewerAfterUpgrade);

    /// <summary>Follows the framework's KILLs; call it whenever its tasks have changed.</summary>
    /// <param name="present">The live services.</param>
    /// <param name="isUpgrading">Whether an upgrade explains the KILLs.</param>
    public void Update(List<ClusterTask> present, bool isUpgrading)
    {
        if (_apps.Count == 0)
        {
            return;
        }

        var withKills = _wanted
            .Where(app => !isUpgrading && app.Any(task => IsPartOfScaleDown(task, app.Key)))
            .Select(app => app.Key)
            .ToList();
        _wanted = present.Where(task => !task.IsKillAsked).ToLookup(WorkLikeness.AppOf);
        foreach (var app in withKills)
        {
            var left = _wanted[app].Count();
            _scaledDown[app] = (left, ProblemKind.FewerAfterKills);

            // A gang kills its other tasks to launch all of them again.
            if (_wanted.Count == 0 || (left == 0 && !_apps[app].All(Upgrade.WasKilledWhileWell)))
            {
                _scaledDown.Remove(app);
            }
        }

        foreach (var (app, (count, kind)) in _scaledDown.ToList())
        {
            // A task that comes back is no sign that the framework wants one more.
            var meant = _wanted[app].Count(task => !NeedlessKills.HasComeBack(task));
            _scaledDown[app] = (Math.Max(count, meant), kind);
        }
    }

    /// <summary>Whether an app had one task on each agent, and has that on today's agents.
    /// </summary>
    public bool FollowsAgents(string app) =>
        _daemons.Contains(app) && HasOneOnEach(_wanted[app], [.. _agents.Where(IsActive)]);

    /// <summary>Whether a task of the baseline is one that <see cref="Daemon"/> need not replace.
    /// </summary>
    public bool IsExcused(ClusterTask task) => Daemon is not null && !IsActive(task.Agent)
        && _daemons.Contains(WorkLikeness.AppOf(task));

    /// <param name="lack">How many tasks the framework lacks in all; null if its number is certain.
    /// </param>
    /// <param name="mayBeDaemon">False if the user has said that it replaces lost tasks.</param>
    /// <returns>How many tasks it need not run.</returns>
    public int Excuse(int? lack, bool mayBeDaemon)
    {
        var scaledDown = lack > 0
            ? KeepLacking(_scaledDown.Select(
                app => Describe(app.Value.Kind, app.Key, app.Value.Count)))
            : [];

        // An upgrade may have lowered the number since the baseline.
        var all = _apps.Sum(app => app.Count());
        var isExplained = lack <= 0 && _wanted.Sum(app => app.Count()) < all;
        var mayLack = lack is not null && mayBeDaemon && !isExplained;
        var candidates = mayLack ? _daemons.Except(_scaledDown.Keys) : [];
        var daemons = KeepLacking(candidates.Select(app => FindLostAgents(app, lack > 0)));
        var byKills = scaledDown.Sum(app => app.Lack);
        var byBoth = byKills + daemons.Sum(app => app.Lack);
        var daemon = FirstOf(daemons, least: all - byBoth);
        Shrinkage = FirstOf(scaledDown, least: all - byBoth);
        _hasLostAgent = daemon is not null;
        Daemon = TimeLeft <= TimeSpan.Zero ? daemon : null;
        PossibleDaemon = Daemon is null && lack <= byBoth ? daemon : null;
        return Daemon is null ? byKills : byBoth;
    }

    /// <summary>Most apps on each agent are replicas that will move, so their tasks count as
    /// missing for as long as a pass is possible.</summary>
    /// <param name="passed">The time since the last call in which the framework could act.</param>
    /// <param name="timeForPass">The time in which it must recover for a pass.</param>
    /// <returns>Whether that time has just run out.</returns>
    public bool PassTime(TimeSpan passed, TimeSpan timeForPass)
    {
        TimeLeft = _hasLostAgent ? TimeLeft - passed ?? timeForPass : null;
        return TimeLeft <= TimeSpan.Zero && Daemon is null;
    }

    private static Problem? FirstOf(List<Problem> apps, int least) =>
        apps is [var first, ..] ? first with { Least = least } : null;

    private static List<Problem> KeepLacking(IEnumerable<Problem?> apps) =>
        [.. apps.OfType<Problem>().Where(app => app.Lack > 0)];

    private static bool IsActive(Agent agent) =>
        agent is { IsReachable: true, IsDeactivated: false };

    private static bool HasOneOnEach(IEnumerable<ClusterTask> app, List<Agent> active)
    {
        var count = app.Count();
        return count >= active.Count
            && app.DistinctBy(task => task.Agent).Count() == count
            && !active.Except(app.Select(task => task.Agent)).Any();
    }

    /// <summary>A task that has come back may have counted at the first KILL.</summary>
    private bool IsPartOfScaleDown(ClusterTask task, string app) => Upgrade.WasKilledWhileWell(task)
        || (task is { IsKillAsked: true, IsReplaced: false }
            && Shrinkage is not null && _scaledDown.ContainsKey(app));

    /// <param name="app">An app that had one task on each agent.</param>
    /// <param name="lacksTasks">False if enough tasks run in all. Another app has then grown, or a
    /// replacement has a new name.</param>
    private Problem? FindLostAgents(string app, bool lacksTasks)
    {
        if (_apps[app].All(task => IsActive(task.Agent)))
        {
            return null;
        }

        var present = _wanted[app].ToList();
        var covered = present.Select(task => task.Agent).ToHashSet();
        var before = _apps[app].Select(task => task.Agent).ToList();
        var lost = _apps[app].Count(task => !IsActive(task.Agent) && !covered.Contains(task.Agent)
            && (lacksTasks || !task.IsReplaced));

        // A new agent needs its task, too.
        var expected = before.Count - lost + _agents.Where(IsActive).Except(before).Count();
        return covered.Count < present.Count || expected == 0 || before.Count == 1
            ? null
            : Describe(ProblemKind.DaemonLostAgent, app, expected);
    }

    private Problem? Describe(ProblemKind kind, string app, int least) =>
        _apps[app].FirstOrDefault() is { } task
            ? new(kind, task.Framework.Info.Name)
            {
                Found = Math.Max(least, _wanted[app].Count(one => !one.IsReplaced)),
                Expected = _apps[app].Count(),
                Detail = AppCounts.TitleOf(app),
                Guess = Guess.SameTasks,
            }
            : null;
}
