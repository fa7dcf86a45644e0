namespace MesosMock.Observing.Stories;

/// <summary>What the mock has found at a framework's return that it does not count as a restart.
/// </summary>
internal enum ReconnectKind
{
    SameProcess,
    BehindRelay,
    ProcessHidden,

    /// <summary>The mock sees the new process, but did not see the one before it.</summary>
    EarlierProcessHidden,

    /// <summary>The earlier process has ended too soon after a failure for a stop by hand.
    /// </summary>
    AfterCrash,
}

/// <summary>A return of a framework that no export repeats. Only the user knows whether the mock
/// has watched the right process.</summary>
/// <param name="Time">When the framework subscribed again.</param>
/// <param name="Framework">The framework's name.</param>
/// <param name="Kind">Why it does not count as a restart.</param>
/// <param name="Process">The title of the process that has subscribed.</param>
/// <param name="Stories">The numbers of the stories that went on at that time.</param>
internal sealed record Reconnect(
    Instant Time, string Framework, ReconnectKind Kind, string Process, IReadOnlyList<long> Stories)
{
    public string Describe() => StorySteps.Keep(Kind switch
    {
        ReconnectKind.SameProcess => $"{Framework} reconnected from the same process, {Process}",
        ReconnectKind.BehindRelay =>
            $"{Framework} reconnected or restarted behind a proxy, {Process}",
        ReconnectKind.AfterCrash =>
            $"{Framework} is back as {Process}; its end just after a failure counts as a crash",
        ReconnectKind.EarlierProcessHidden =>
            $"{Framework} reconnected or restarted; the mock could not see its earlier process",
        _ => $"{Framework} reconnected or restarted; the mock cannot see its process",
    });
}
