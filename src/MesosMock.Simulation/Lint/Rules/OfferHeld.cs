namespace MesosMock.Simulation.Lint;

internal sealed class OfferHeld : FrameworkRule
{
    private static readonly LintRuleInfo Definition = new()
    {
        Id = "OFFER-HELD",
        Severity = Severity.Hint,
        Fires = "An offer has no answer for 60 s. It is a warning after 5 min, or while another "
            + "framework gets nothing of a finite cluster.",
        Spares = "The offer was rescinded; the stream is blocked; its role is suppressed.",
        Remedy = "DECLINE what you do not need, with a long refuse_seconds.",
        Source = HttpApi,
    };

    public override LintRuleInfo Info => Definition;

    public override void OnTick(SeenStream stream)
    {
        if (Framework.Since(stream.SubscribedAt) <= Repeats.Minute)
        {
            return;
        }

        var isStarving = Simulator.Options.Capacity == CapacityMode.Finite
            && Simulator.FrameworkTable.Known.Any(IsStarved);
        var held = Framework.Offers.Open.Where(offer => !(offer.HeldAs >= SeverityOf(offer))
            && Framework.Since(offer.At) > Repeats.Minute
            && Simulator.Offers.TryFind(offer.Id, out var known)
            && !known.Subscription.IsSuppressed
            && !offer.IsDisturbed).ToList();
        if (held.MinBy(offer => offer.At) is not { } oldest)
        {
            return;
        }

        held.ForEach(offer => offer.HeldAs = SeverityOf(offer));
        var message =
            $"{Name} has held {Count(held.Count, "offer")} for {Text(Framework.Since(oldest.At))}";
        Report(new("", message, oldest.Entry) { Severity = oldest.HeldAs });

        Severity SeverityOf(SeenOffer offer) =>
            isStarving || Framework.Since(offer.At) > Seconds(300)
                ? Severity.Warning
                : Severity.Hint;
    }

    /// <summary>One that has declined offers, or wants none, is not starved.</summary>
    private bool IsStarved(Framework other) => other != Framework.Record
        && other is { IsConnected: true, IsStarved: false, Metrics.OffersSent: 0 }
        && other.Roles.Exists(role => !role.IsSuppressed);
}
