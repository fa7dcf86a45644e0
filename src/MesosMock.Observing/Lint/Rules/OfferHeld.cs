using MesosMock.Protocol.V1;

namespace MesosMock.Observing.Lint;

internal sealed class OfferHeld : FrameworkRule
{
    private const long NoOffer = -1;

    private static readonly TimeSpan ForgottenAfter = Seconds(10);
    private static readonly TimeSpan HintAfter = Seconds(60);
    private static readonly TimeSpan WarningAfter = Seconds(300);

    // For each agent, the journal entry of its first offer that was declined at once.
    private readonly Dictionary<AgentId, long> _firstDeclined = [];
    private long _newestDeclined;
    private bool _hasDeclinedAll;
    private bool _holdsByDesign;
    private TimeSpan _retryAfter;

    // The numbers of the newest offers that were reported as held for too long.
    private long _newestHinted;
    private long _newestWarned;
    private long _newestForgotten;

    public override LintRuleInfo Info => field ??= new()
    {
        Id = "OFFER-HELD",
        Severity = Severity.Hint,
        Fires = "An offer is unanswered for 60 s. This is a warning after 5 min, or if capacity is "
            + "finite and another framework still waits for its first offer. An offer that the "
            + "framework has forgotten is a warning after only 10 s. It counts as forgotten if the "
            + "framework answers all other offers at once, and has either declined a later offer, "
            + "or not repeated an answer that the master refused.",
        Spares = "The offer was rescinded; the stream is blocked. An offer does not count as "
            + "forgotten if the framework seems to hold offers by design: it has taken more than 2 "
            + "s to answer one, always keeps one, or has never declined an offer of that agent.",
        Remedy = "DECLINE unneeded offers with a long refuse_seconds, and REVIVE when there is "
            + "work. SUPPRESS and a refused ACCEPT give no offer back.",
        Source = FrameworkGuide,
        DependsOnTime = true,
    };

    public override Traffic Watches => Traffic.Accept | Traffic.Decline;

    public override void OnSubscribed(SeenStream stream)
    {
        _newestHinted = NoOffer;
        _newestWarned = NoOffer;
        _newestForgotten = NoOffer;
    }

    public override void OnCall(in SeenCall seen)
    {
        if (seen.Reply.Content is ReplyContent.Spoilt { RetryAfter: { } pause })
        {
            _retryAfter = pause;
        }

        foreach (var id in seen.OfferIds)
        {
            if (Framework.Offers.Find(id) is not { State: SeenOfferState.Open } offer)
            {
                continue;
            }

            _holdsByDesign |= Framework.HasReceived(offer.At);
            if (seen.Accept is null)
            {
                DropForgotten(_firstDeclined);
                _firstDeclined.TryAdd(offer.Agent, offer.Entry);
                _newestDeclined = offer.Entry;
                _hasDeclinedAll |= Framework.Record.Offers.Count == 0;
            }
        }
    }

    public override bool IsWaiting(SeenStream stream) => Framework.Record.Offers.Count > 0;

    public override void OnTick(SeenStream stream)
    {
        if (_hasDeclinedAll && !_holdsByDesign)
        {
            _newestForgotten =
                ReportHeld(ForgottenAfter, _newestForgotten, Severity.Warning, IsForgotten);
        }

        var warningAfter = Framework.IsAnyStarved ? HintAfter : WarningAfter;
        _newestWarned = ReportHeld(warningAfter, _newestWarned, Severity.Warning, IsOpen);
        var newestReported = Math.Max(_newestHinted, _newestWarned);
        _newestHinted = ReportHeld(HintAfter, newestReported, Severity.Hint, IsOpen);
    }

    private static bool IsOpen(SeenOffer offer) => offer.State == SeenOfferState.Open;

    /// <summary>Whether the framework has gone on without an offer. One that pools the offers of
    /// suitable agents has not declined this agent before.</summary>
    private bool IsForgotten(SeenOffer offer) => offer.State switch
    {
        SeenOfferState.Refused => Framework.LastCallAt > offer.StateAt
            && Framework.Since(offer.StateAt) > Durations.Max(ForgottenAfter, 2 * _retryAfter),
        SeenOfferState.Open => _newestDeclined > offer.Entry
            && _firstDeclined.GetValueOrDefault(offer.Agent, long.MaxValue) < offer.Entry,
        _ => false,
    };

    /// <summary>Reports the offers that are held for too long and are newer than a given offer
    /// number.</summary>
    /// <returns>The number of the newest offer that is reported.</returns>
    private long ReportHeld(
        TimeSpan limit, long reportedUpTo, Severity severity, Func<SeenOffer, bool> isHeld)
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

            if (Framework.Offers.Find(offer) is not { IsDisturbed: false } seen || !isHeld(seen))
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
            Report(new Claim(NoSubject, message, oldest.Entry, oldest.StateEntry)
            {
                Severity = severity,
                Waited = limit,
            });
        }

        return newestReported;
    }
}
