namespace MesosMock.Simulation.Lint;

internal sealed class OfferHeld : FrameworkRule
{
    // The numbers of the newest offers that were reported.
    private long _hinted;
    private long _warned;

    public override LintRuleInfo Info => field ??= new()
    {
        Id = "OFFER-HELD",
        Severity = Severity.Hint,
        Fires = "An offer is unanswered for 60 s. This is a warning after 5 min, or if capacity is "
            + "finite and another framework still waits for its first offer.",
        Spares = "The offer was rescinded; the stream is blocked; the offer's role is suppressed.",
        Remedy = "DECLINE unneeded offers, with a long refuse_seconds.",
        Source = HttpApi,
    };

    public override void OnSubscribed(SeenStream stream) => _hinted = _warned = -1;

    public override void OnTick(SeenStream stream)
    {
        if (Framework.Record.Offers.Count == 0
            || Framework.Since(stream.SubscribedAt) <= Repeats.Minute)
        {
            return;
        }

        var isStarving = Framework.IsAnyStarved;
        _warned = ReportHeld(isStarving ? Repeats.Minute : Seconds(300), _warned, Severity.Warning);
        _hinted = ReportHeld(Repeats.Minute, Math.Max(_hinted, _warned), Severity.Hint);
    }

    /// <summary>Reports offers above a number that are held for too long.</summary>
    /// <returns>The number of the newest offer that is reported.</returns>
    private long ReportHeld(TimeSpan limit, long reported, Severity severity)
    {
        var (count, oldest) = (0, default(SeenOffer));
        foreach (var offer in Framework.Record.Offers)
        {
            if (offer.Number > reported && !offer.Subscription.IsSuppressed
                && Framework.Offers.Find(offer)
                    is { Fate: OfferFate.Open, IsDisturbed: false } seen)
            {
                // The master keeps them in the order of their age.
                if (Framework.Since(seen.At) <= limit)
                {
                    break;
                }

                (oldest, reported) = (count++ == 0 ? seen : oldest, offer.Number);
            }
        }

        if (count > 0)
        {
            var age = Text(Framework.Since(oldest.At));
            Report(new("", $"{Name} has held {Counts.Of(count, "offer")} for {age}", oldest.Entry)
            {
                Severity = severity,
            });
        }

        return reported;
    }
}
