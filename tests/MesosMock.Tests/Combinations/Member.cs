namespace MesosMock.Tests.Combinations;

/// <summary>The design of a correct framework.</summary>
internal enum Shape
{
    Replicas,
    OneName,
    SeveralApps,
    Queue,
    ServicesAndJobs,

    /// <summary>It restarts all its tasks if it loses one.</summary>
    Gang,

    /// <summary>It waits for an unreachable task before it replaces that.</summary>
    Patient,
    Daemon,
    DaemonOfOneName,
    ShrinkingPool,
    GrowingPool,
    Upgrade,
}

internal enum Harm
{
    None,

    // These come at their own time.
    GivesUp,
    Adds,
    Relaunches,
    Crashes,

    // These follow the loss of a service.
    Forgets,
    Twice,
    WrongApp,
    NoCommand,
    ChangesField,
    RestartsAll,
    EveryOffer,
    Suppresses,
    BlocksHost,
    Hangs,

    // These follow the loss of a job.
    LosesJob,
    RepeatsJob,
    Stalls,
    LeaksSlot,

    // These follow a task's return, a failed health check, or a broken stream.
    KeepsCopy,
    KeepsUnhealthy,
    NoReturn,
    StopsOffers,
}

/// <summary>How a correct framework may differ from the others of its shape.</summary>
[Flags]
internal enum Quirks
{
    None = 0,
    Unaware = 1,
    RandomIds = 2,
}

/// <summary>An app, or a queue of jobs.</summary>
/// <param name="Name">What the names of its tasks begin with.</param>
/// <param name="Count">How many of its tasks run at the start; 0 for one on each agent.</param>
internal sealed record PlannedApp(string Name, int Count)
{
    public static PlannedApp Jobs { get; } = new("job", 3);
}

/// <summary>One framework of a combination.</summary>
/// <param name="Shape">Its design.</param>
/// <param name="ChangeAt">The second at which a pool is scaled, or an upgrade begins. That
/// of the first framework is the cluster's seed, too.</param>
/// <param name="Harm">What it does wrong.</param>
/// <param name="HarmAfter">The seconds from the first action until it may do that.</param>
/// <param name="Quirks">Its capability and its ids.</param>
internal sealed record Member(Shape Shape, int ChangeAt, Harm Harm, int HarmAfter, Quirks Quirks)
{
    public const int PoolStep = 2;
    public const int Patience = 20;

    public PlannedApp[] Services => Shape switch
    {
        Shape.Queue => [],
        Shape.SeveralApps => [new("web", 2), new("api", 1)],
        Shape.Daemon or Shape.DaemonOfOneName => [new("logd", 0)],
        Shape.ShrinkingPool or Shape.GrowingPool => [new("worker", 4)],
        Shape.Upgrade => [new("shop", 3)],
        _ => [new("web", 3)],
    };

    public PlannedApp[] Apps => HasJobs ? [.. Services, PlannedApp.Jobs] : Services;

    /// <summary>Whether it must pass without a statement.</summary>
    public bool IsOrdinary => Shape <= Shape.ServicesAndJobs;

    public bool HasJobs => Shape is Shape.Queue or Shape.ServicesAndJobs;

    public bool IsDaemon => Shape is Shape.Daemon or Shape.DaemonOfOneName;

    public bool IsPool => Shape is Shape.ShrinkingPool or Shape.GrowingPool;

    public bool HasFixedNumber => Shape != Shape.Queue && !IsDaemon && !IsPool;

    /// <summary>Only a task with a name of its own has a copy; any other is one task more.
    /// </summary>
    public bool HasOwnNames => HasFixedNumber && Shape is not (Shape.OneName or Shape.Upgrade);

    public bool KillsByDesign => Shape is Shape.Gang or Shape.ShrinkingPool or Shape.Upgrade;

    public bool HarmsJobs => Harm is >= Harm.LosesJob and <= Harm.LeaksSlot;

    /// <summary>Whether its shape can do its harm, and would not do the same by design.</summary>
    public bool IsPossible => Harm switch
    {
        Harm.None or Harm.Crashes or Harm.NoReturn or Harm.StopsOffers or Harm.Hangs => true,
        _ when HarmsJobs => HasJobs,
        _ when Shape == Shape.Queue => false,
        Harm.GivesUp or Harm.Adds or Harm.KeepsUnhealthy => true,
        Harm.KeepsCopy or Harm.Forgets or Harm.Suppresses => !IsDaemon,
        Harm.BlocksHost => IsDaemon || IsOrdinary,
        Harm.WrongApp => Shape == Shape.SeveralApps,
        _ => IsOrdinary,
    };

    public override string ToString() => $"{Shape} {ChangeAt} {Harm} {HarmAfter}"
        + (Quirks == Quirks.None ? "" : $" {Quirks}".Replace(",", ""));
}
