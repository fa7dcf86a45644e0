namespace MesosMock.Simulation.Lint;

internal sealed class OfferMixed : FrameworkRule
{
    public override LintRuleInfo Info => field ??= new()
    {
        Id = "OFFER-MIXED",
        Severity = Severity.Error,
        Fires = "One ACCEPT has offers of several agents.",
        Spares = "Several offers of one agent.",
        Remedy = "Send one ACCEPT for each agent and role.",
        Source = MasterValidation,
    };

    public override Traffic Watches => Traffic.Accept;

    public override void OnCall(in SeenCall seen)
    {
        if (seen.Accept is not { OfferIds.Count: > 1 } accept)
        {
            return;
        }

        var offers = accept.OfferIds
            .Select(id => Framework.Offers.Find(id))
            .OfType<SeenOffer>()
            .Where(offer => !offer.IsDisturbed);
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
        }
    }
}
