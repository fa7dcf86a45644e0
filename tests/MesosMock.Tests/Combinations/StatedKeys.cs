namespace MesosMock.Tests.Combinations;

/// <summary>What the user has stated about the first framework. It is true of its design.</summary>
internal enum Statement
{
    Nothing,

    /// <summary>A condition that allows fewer tasks than the framework ever wants.</summary>
    Slack,

    /// <summary>A condition with the exact number of each app.</summary>
    Healthy,

    // Keys of the whole framework.
    Kind,
    CalmTime,
    Timeout,
    Replicas,

    // Keys of the whole framework that an app has, too.
    RetriesJobs,
    RepeatsJobs,
    ReplacesHealthyTasks,
    GangSize,
    UnreachableWait,

    // Keys of an app.
    AppReplicas,
    Versions,
    KeepsUnhealthyTasks,
    MaxAttempts,
    ConstantFlow,

    /// <summary>Each key of the whole framework, but no condition.</summary>
    AllKeys,
    AllAppKeys,
}

/// <summary>The lines of a statement, and what the manual says that they allow and forbid.
/// </summary>
internal sealed class StatedKeys(Statement statement, Member member)
{
    public IEnumerable<string> Lines =>
        Enum.GetValues<Statement>().Where(Names).SelectMany(LinesOf);

    /// <summary>Whether a condition replaces the comparison with earlier tasks.</summary>
    public bool HasCondition => Has(Statement.Slack) || Has(Statement.Healthy);

    /// <summary>The keys that forbid a harm.</summary>
    public static Statement[] Against(Member member) => member.Harm switch
    {
        Harm.RestartsAll => [Statement.GangSize, Statement.ReplacesHealthyTasks],
        Harm.Relaunches => [Statement.ReplacesHealthyTasks],
        Harm.EveryOffer when member.HasOwnNames => [Statement.ReplacesHealthyTasks],
        Harm.NoCommand or Harm.ChangesField => [Statement.Versions],
        Harm.KeepsUnhealthy => [Statement.KeepsUnhealthyTasks],
        Harm.LosesJob => [Statement.RetriesJobs],
        Harm.RepeatsJob => [Statement.RepeatsJobs],
        Harm.Stalls or Harm.LeaksSlot => [Statement.ConstantFlow],
        Harm.WrongApp => [Statement.AppReplicas, Statement.Healthy],
        Harm.GivesUp or Harm.Adds or Harm.Forgets or Harm.Twice or Harm.Suppresses
            or Harm.BlocksHost or Harm.KeepsCopy when !member.IsPool =>
            [Statement.Replicas, Statement.AppReplicas, Statement.Healthy],
        _ => [],
    };

    public bool Has(Statement key) => Names(key) && LinesOf(key).Any();

    private bool Names(Statement key) => statement switch
    {
        Statement.AllKeys => key is >= Statement.Kind and <= Statement.UnreachableWait,
        Statement.AllAppKeys => key is >= Statement.RetriesJobs and <= Statement.ConstantFlow,
        _ => key == statement,
    };

    private IEnumerable<string> LinesOf(Statement key) => key switch
    {
        Statement.Slack => [$"healthy = 'count(task(state=RUNNING)) >= {FindLeast()}'"],
        Statement.Healthy when member.HasFixedNumber =>
            [$"healthy = '{string.Join(" and ", member.Services.Select(ConditionOf))}'"],
        Statement.Kind when member.Shape == Shape.Queue => ["kind = 'queue'"],
        Statement.Kind when !member.HasJobs => ["kind = 'service'"],
        Statement.CalmTime => ["calm_time = '8s'"],
        Statement.Timeout => ["timeout = '100s'"],
        Statement.Replicas when member.HasFixedNumber =>
            [$"replicas = {member.Services.Sum(app => app.Count)}"],
        >= Statement.RetriesJobs and <= Statement.UnreachableWait
            when statement != Statement.AllAppKeys => member.Apps
                .SelectMany(app => KeysOf(key, app).List())
                .Select(one => $"{one.Key} = {one.Value}")
                .Distinct(),
        _ => member.Apps.SelectMany(app => new AppStatement(TitleOf(app), KeysOf(key, app)).Lines),
    };

    /// <summary>One task less than the framework ever wants.</summary>
    private int FindLeast() => member.IsDaemon || member.Shape == Shape.ShrinkingPool
        ? 1
        : Math.Max(0, member.Services.Sum(app => app.Count) - 1);

    private static string ConditionOf(PlannedApp app) =>
        $"count(task({app.Name}*,state=RUNNING)) == {app.Count}";

    /// <summary>A daemon's names have its hosts in them.</summary>
    private string TitleOf(PlannedApp app) =>
        member.Shape == Shape.Daemon ? AppDesign.All : app.Name;

    private AppDesign KeysOf(Statement key, PlannedApp app) => key switch
    {
        Statement.RetriesJobs when app == PlannedApp.Jobs => new() { RetriesJobs = true },
        Statement.RepeatsJobs when app == PlannedApp.Jobs => new() { RepeatsJobs = false },
        Statement.ConstantFlow when app == PlannedApp.Jobs => new() { ConstantFlow = true },
        Statement.MaxAttempts when app == PlannedApp.Jobs =>
            new() { MaxAttempts = AppDesign.AnyAttempts },
        Statement.ReplacesHealthyTasks when member.Shape == Shape.Upgrade =>
            new() { ReplacesHealthyTasks = true },
        Statement.ReplacesHealthyTasks when !member.KillsByDesign =>
            new() { ReplacesHealthyTasks = false },
        Statement.GangSize when member.Shape == Shape.Gang => new() { GangSize = app.Count },
        Statement.GangSize when !member.KillsByDesign => new() { GangSize = 1 },
        Statement.UnreachableWait when member.Shape == Shape.Patient =>
            new() { UnreachableWait = TimeSpan.FromSeconds(Member.Patience) },
        Statement.UnreachableWait when !member.IsDaemon =>
            new() { UnreachableWait = TimeSpan.FromSeconds(1) },
        _ when app == PlannedApp.Jobs => AppDesign.None,
        Statement.AppReplicas when member.IsDaemon => new() { Replicas = AppReplicas.PerAgent },
        Statement.AppReplicas when member.IsPool => new() { Replicas = AppReplicas.Any },
        Statement.AppReplicas => new() { Replicas = new(app.Count) },
        Statement.Versions when member.Shape == Shape.Upgrade =>
            new() { Versions = AppVersions.Rolling },
        Statement.Versions => new() { Versions = AppVersions.Fixed },
        Statement.KeepsUnhealthyTasks => new() { KeepsUnhealthyTasks = false },
        _ => AppDesign.None,
    };
}
