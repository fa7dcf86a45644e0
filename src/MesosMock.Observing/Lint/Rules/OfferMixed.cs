namespace MesosMock.Observing.Lint;

internal sealed class OfferMixed : FrameworkRule
{
    public override LintRuleInfo Info => field ??= new()
    {
        Id = "OFFER-MIXED",
        Severity = Severity.Error,
        Fires = "One ACCEPT has offers of several agents, or for several roles.",
        Spares = "Several offers of one agent for one role.",
        Remedy = "Send one ACCEPT for each agent and role.",
        Source = MasterValidation,
    };

    public override Traffic Watches => Traffic.Accept;

    protected override bool ExplainsRefusedLaunch => true;

    public override void OnCall(in SeenCall seen)
    {
        if (seen.Accept is not { OfferIds.Count: > 1 } accept)
        {
            return;
        }

        var offers = accept.OfferIds
            .Select(id => Framework.Offers.Find(id))
            .OfType<SeenOffer>()
            .Where(offer => !offer.IsDisturbed)
            .ToArray();
        var onePerAgent = offers.DistinctBy(offer => offer.Agent).ToArray();
        if (onePerAgent is [var first, var other, ..])
        {
            Report(
                NoSubject,
                $"one ACCEPT of {Name} has offers of {Short(first.Agent.Value)} and "
                    + $"{Short(other.Agent.Value)}, so none of its tasks was launched",
                first.Entry,
                other.Entry,
                seen.Entry);
            return;
        }

        // An offer that has ended may date from before a change of the framework's only role.
        var onePerRole = offers
            .Where(offer => offer is { State: SeenOfferState.Open, Role: not null })
            .DistinctBy(offer => offer.Role);
        if (onePerRole.ToArray() is [var one, var another, ..])
        {
            Report(
                NoSubject,
                $"one ACCEPT of {Name} has offers for the roles {one.Role} and {another.Role}, "
                    + "so none of its tasks was launched",
                one.Entry,
                another.Entry,
                seen.Entry);
        }
    }
}
