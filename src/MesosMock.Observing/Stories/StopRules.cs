namespace MesosMock.Observing.Stories;

/// <summary>Why a framework's stream or process has ended.</summary>
internal enum StopReason
{
    User,

    /// <summary>It ended too soon after a failure for a person to have done it.</summary>
    Crash,

    /// <summary>The framework has given up a connection that a fault had hit.</summary>
    Fault,

    /// <summary>The same process has subscribed again, with its id.</summary>
    Reconnect,

    /// <summary>It looked like a crash, and another process has gone on with its id.</summary>
    RestartAfterCrash,
}

/// <summary>What the mock has seen since a framework's stream or process ended.</summary>
internal readonly record struct StopFacts
{
    /// <summary>It ended within <see cref="ManualStops.CrashTime"/> of a failure.</summary>
    public bool FollowsFailure { get; init; }

    /// <summary>The stream was silent, or a fault had recently hit it.</summary>
    public bool FollowsFault { get; init; }

    /// <summary>The watched process has ended, or another one has taken its place.</summary>
    public bool HasProcessEnded { get; init; }

    public bool IsBackWithId { get; init; }

    public bool IsBackInSameProcess { get; init; }
}

/// <summary>Where a story stands when its framework is back from a stop.</summary>
internal readonly record struct ReturnFacts
{
    public bool HadFailedAtStop { get; init; }

    /// <summary>At the stop, no pass was possible any more, or the framework stood in a debugger.
    /// </summary>
    public bool WasDebugged { get; init; }

    public bool IsBackWithId { get; init; }

    public bool HasFailed { get; init; }

    /// <summary>The story shows a problem that it had before the stop.</summary>
    public bool HasEarlierCause { get; init; }

    /// <summary>The story has no verdict yet, or its failure goes on.</summary>
    public bool IsPending { get; init; }
}

/// <summary>What the mock sees at a SUBSCRIBE that is no restart.</summary>
internal readonly record struct ReconnectFacts
{
    /// <summary>The framework of the SUBSCRIBE before had the same id.</summary>
    public bool HasSameId { get; init; }

    public bool HasSameName { get; init; }

    public bool IsSameProcess { get; init; }

    public bool IsRelay { get; init; }

    public bool IsProcessHidden { get; init; }

    /// <summary>It ends a stop whose reason is <see cref="StopReason.Crash"/>.</summary>
    public bool FollowsCrash { get; init; }
}

/// <summary>The rules for a stop by hand, as docs/contributing/EXPORTS.md lists them. The first
/// row that fits decides.</summary>
internal static class StopRules
{
    public static StopReason Decide(StopFacts facts) => facts switch
    {
        { IsBackWithId: true, IsBackInSameProcess: true } => StopReason.Reconnect,
        { FollowsFailure: true, HasProcessEnded: true, IsBackWithId: true } =>
            StopReason.RestartAfterCrash,
        { FollowsFailure: true } => StopReason.Crash,
        { HasProcessEnded: true } => StopReason.User,
        { FollowsFault: true } => StopReason.Fault,
        _ => StopReason.User,
    };

    /// <summary>Why a return may hide a restart; null for a new framework. A missed restart may
    /// also have cost the framework its id.</summary>
    public static ReconnectKind? FindDoubt(ReconnectFacts facts) => facts switch
    {
        { HasSameId: false, HasSameName: false } => null,
        { IsSameProcess: true } => ReconnectKind.SameProcess,
        { IsRelay: true } => ReconnectKind.BehindRelay,
        { IsProcessHidden: true } => ReconnectKind.ProcessHidden,
        { FollowsCrash: true } => ReconnectKind.AfterCrash,
        { HasSameId: true } => ReconnectKind.EarlierProcessHidden,
        _ => null,
    };

    /// <summary>Whether a test repeats a restart. It does not if that only ended the debugging.
    /// </summary>
    public static bool IsStep(ReturnFacts facts) => facts switch
    {
        { HadFailedAtStop: true } => false,
        { WasDebugged: true, IsBackWithId: false } => false,
        { HasFailed: true } => !facts.HasEarlierCause,
        _ => facts.IsPending,
    };
}
