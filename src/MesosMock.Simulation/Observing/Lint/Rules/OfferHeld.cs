namespace MesosMock.Simulation.Lint;

internal sealed class OfferHeld : FrameworkRule
{
    private const long NoOffer = -1;

    private static readonly TimeSpan HintAfter = Seconds(60);
    private static readonly TimeSpan WarningAfter = Seconds(300);

    // The numbers of the newest offers that were reported as held for too long.
    private long _newestHinted;
    private long _newestWarned;

    public override LintRuleInfo Info => field ??= new()
    {
        Id = "OFFER-HELD",
        Severity = Severity.Hint,
        Fires = "An offer is unanswered for 60 s. This is a warning after 5 min, or if capacity is "
            + "finite and another framework still waits for its first offer.",
        Spares = "The offer was rescinded; the stream is blocked.",
        Remedy = "DECLINE unneeded offers with a long refuse_seconds, and REVIVE when there is "
            + "work. SUPPRESS gives no offer back.",
        Source = FrameworkGuide,
    };

    public override void OnSubscribed(SeenStream stream)
    {
        _newestHinted = NoOffer;
        _newestWarned = NoOffer;
    }

    public override void OnTick(SeenStream stream)
    {
        if (Framework.Record.Offers.Count == 0
            || Framework.Since(stream.SubscribedAt) <= HintAfter)
        {
            return;
        }

        var warningAfter = Framework.IsAnyStarved ? HintAfter : WarningAfter;
        _newestWarned = ReportHeld(warningAfter, _newestWarned, Severity.Warning);
        var newestReported = Math.Max(_newestHinted, _newestWarned);
        _newestHinted = ReportHeld(HintAfter, newestReported, Severity.Hint);
    }

    /// <summary>Reports the offers that are held for too long and are newer than a given offer
    /// number.</summary>
    /// <returns>The number of the newest offer that is reported.</returns>
    private long ReportHeld(TimeSpan limit, long reportedUpTo, Severity severity)
    {
        var newestReported = reportedUpTo;
        var count = 0;
        SeenOffer oldest = default;
        foreach (var offer in Framework.Record.Offers)
        {
            if (offer.Number <= newestReported)
            {
                continue;
            }

            var found = Framework.Offers.Find(offer);
            if (found is not { State: SeenOfferState.Open } seen || seen.IsDisturbed)
            {
                continue;
            }

            // The master keeps offers oldest first, so all later offers are within the limit, too.
            if (Framework.Since(seen.At) <= limit)
            {
                break;
            }

            if (count == 0)
            {
                oldest = seen;
            }

            count++;
            newestReported = offer.Number;
        }

        if (count > 0)
        {
            var age = Text(Framework.Since(oldest.At));
            var message = $"{Name} has held {Counts.Of(count, "offer")} for {age}";
            Report(new Claim(NoSubject, message, oldest.Entry) { Severity = severity });
        }

        return newestReported;
    }
}
