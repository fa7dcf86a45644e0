namespace MesosMock.Observing.Lint;

/// <summary>All rules of the linter.</summary>
internal static class LintCatalogue
{
    private static readonly Func<LintRule>[] Rules =
    [
        () => new SubNewId(),
        () => new SubDeadId(),
        () => new SubNoFailover(),
        () => new SubStreamId(),
        () => new SubRefused(),
        () => new SubHotLoop(),
        () => new SubFight(),
        () => new SubNotPartitionAware(),
        () => new SubNoCheckpoint(),
        () => new SubIgnoredChange(),
        () => new HbIgnored(),
        () => new HbHasty(),
        () => new CallStreamId(),
        () => new CallDeaf(),
        () => new CallMalformed(),
        () => new CallUnknownId(),
        () => new CallNoTimeout(),
        () => new CallRepeated(),
        () => new OfferRescinded(),
        () => new OfferOldMaster(),
        () => new OfferTwice(),
        () => new OfferMixed(),
        () => new OfferInvalid(),
        () => new OfferHeld(),
        () => new OfferDeclineLoop(),
        () => new OfferReviveStorm(),
        () => new OfferOperationDropped(),
        () => new LaunchSameId(),
        () => new LaunchInvalid(),
        () => new LaunchUnconfirmed(),
        () => new LaunchNoPause(),
        () => new AckMissing(),
        () => new AckUnknown(),
        () => new OpAckMissing(),
        () => new KillStorm(),
        () => new KillEnded(),
        () => new KillForgotten(),
        () => new KillReconnected(),
        () => new ReconMissing(),
        () => new ReconNever(),
        () => new ReconStorm(),
        () => new TaskTwoCopies(),
        () => new VolumeAbandoned(),
        () => new ReservationLeak(),
        () => new EventFatal(),
        () => new SlowReader(),
    ];

    /// <summary>The lint rules in the order of the manual.</summary>
    public static IReadOnlyList<LintRuleInfo> All { get; } = [.. Rules.Select(make => make().Info)];

    internal static IEnumerable<T> Create<T>() => Rules.Select(make => make()).OfType<T>();
}
