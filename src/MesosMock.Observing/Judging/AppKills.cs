namespace MesosMock.Observing.Judging;

/// <summary>The conditions of the rows for the healthy tasks that a framework has killed in one
/// app.</summary>
internal sealed class AppKills(ServiceCase found)
{
    private readonly List<ServiceKill> _kills =
        FindUnexplained(found.App, found.Stated, found.Facts);

    public bool IsExplained => _kills is [] || Gang.Sum() <= Facts.Hits * (Stated.GangSize - 1);

    public bool IsForbidden =>
        (Stated.ReplacesHealthyTasks is false && (Restarts is not [] || !Scales))
        || (IsAfterHit && Stated.GangSize is not null && Restarts is not []);

    public bool IsLeftToOtherRow => (Restarts is [] && !IsWipedOut)
        || (Facts.HasStatedHealth && !(Facts.Account.UnhealthyAt >= _kills[0].At && IsInterrupted));

    /// <summary>A pool may have been scaled down, and up again later.</summary>
    public bool IsOfForgottenTasks => IsWipedOut || (IsInterrupted && Restarts.Exists(
        kill => kill.Task.LaunchedAt < Facts.Baseline.At
            && (App.Before.HasOwnNames || App.Before.Tasks is [_]
                || IsPrompt(kill) || !kill.Task.IsReplaced)));

    private AppState App => found.App;

    private AppDesign Stated => found.Stated;

    private ServiceFacts Facts => found.Facts;

    private bool Scales => Stated.Replicas?.Varies is true;

    private bool IsAfterHit => Facts.Hits > 0 && _kills.Exists(kill => kill.FollowsHit);

    private bool IsInterrupted =>
        Facts.Hits == 0 && _kills.Exists(kill => kill.InterruptedAt >= Facts.Baseline.At);

    private bool IsWipedOut => IsInterrupted && !Facts.HasStatedHealth
        && (Facts.Settings.HasRunUndisturbed || Facts.Framework.Tasks.All(one => one.IsKillAsked));

    private List<ServiceKill> Restarts
    {
        get
        {
            var isRefilled = App.Live.Count(task => !task.IsKillAsked) >= App.Before.Least;
            return field ??= _kills.FindAll(
                kill => Scales ? IsPrompt(kill) : kill.Task.IsReplaced || isRefilled);
        }
    }

    /// <summary>The number of kills in each app that shares this one's <c>gang_size</c>.</summary>
    private List<int> Gang => SharesSize(App, Facts)
        ? Facts.SharedKills ??=
            [.. found.Difference.KilledApps.Select(CountShared).Where(count => count > 0)]
        : [_kills.Count];

    public Problem Describe() =>
        found.Describe(ProblemKind.HealthyTaskKilled, _kills.Select(kill => kill.Task));

    public Question Ask()
    {
        if (!IsAfterHit)
        {
            return Questions.OfRestart(App.Name);
        }

        var size = 1 + (int)Math.Ceiling(Gang.Sum() / (double)Facts.Hits);
        return Questions.OfGang(Gang.Count > 1 ? AppDesign.All : App.Name, size);
    }

    /// <summary>The kills that neither another row nor Mesos's protocol explains.</summary>
    private static List<ServiceKill> FindUnexplained(
        AppState app, AppDesign stated, ServiceFacts facts)
    {
        var mayGrow = facts.Baseline.MayGrow;
        var mayUpgrade =
            stated.ReplacesHealthyTasks is not false || stated.Versions > AppVersions.Fixed;
        return app.Kills.FindAll(kill => kill.IsAmidFailure && !IsStray(kill) && !IsOfCopy(kill)
            && !(mayUpgrade && IsUpgraded(kill, app)));

        bool IsStray(ServiceKill kill)
        {
            // A broken stream hides a launch, but explains none that nothing had called for.
            var wasUncalledFor = kill.Task is { Replaces: null, Marks.IsLaunchedAmidFailure: true }
                && !mayGrow && !facts.Account.MayBeMisledAbout(kill.Task, facts.Cluster);
            return kill.WasStuck || (facts.IsNew(kill.Task) && kill.MayBeUnaware && !wasUncalledFor)
                || (mayGrow && app.Before.Tasks is []);
        }

        bool IsOfCopy(ServiceKill kill) => kill.Copy is { Newer.Marks.IsLaunchedAmidFailure: true }
            && app.Before.HasOwnNames
            && TaskVersion.AreSame(kill.Copy.Older, kill.Copy.Newer);
    }

    private static bool IsUpgraded(ServiceKill kill, AppState app) =>
        (app.Before.Upgrade is { } upgrade && (upgrade.IsOld(kill.Task) || !kill.Task.IsReplaced))
        || (app.HasNewVersion && app.Before.Versions.FindChange(kill.Task) is null);

    private static bool SharesSize(AppState app, ServiceFacts facts) =>
        facts.Design.Of(app.Name) is { Replicas: null or { Varies: false } } stated
        && !facts.MayRestart(app, stated)
        && !facts.Design.Apps.Any(own => own.App == app.Name && own.Keys.GangSize is not null);

    private int CountShared(AppState app) => SharesSize(app, Facts)
        ? FindUnexplained(app, Facts.Design.Of(app.Name), Facts).Count
        : 0;

    private bool IsPrompt(ServiceKill kill) => kill.Task.ReplacedAt - kill.At < Facts.LearningTime;
}
