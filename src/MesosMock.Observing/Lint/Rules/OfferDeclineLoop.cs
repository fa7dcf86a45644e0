using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Observing.Lint;

internal sealed class OfferDeclineLoop : FrameworkRule
{
    private const double RefuseSecondsMin = 2;
    private const int DeclinesMin = 30;

    private readonly Dictionary<AgentId, Repeats> _declines = [];

    public override LintRuleInfo Info => field ??= new()
    {
        Id = "OFFER-DECLINE-LOOP",
        Severity = Severity.Warning,
        Fires = "A framework declines one agent 30 times within 60 s, and launches nothing. An "
            + "ACCEPT without tasks or other operations declines, too.",
        Spares = "refuse_seconds is 2 or more. Offers that came together count once.",
        Remedy = "Set refuse_seconds to about 60 and REVIVE when there is work, or SUPPRESS.",
        Source = FrameworkGuide,
    };

    public override Traffic Watches => Traffic.Accept | Traffic.Decline;

    public override void OnCall(in SeenCall seen)
    {
        if (seen.UsesOffers)
        {
            _declines.Clear();
            return;
        }

        var call = seen.Call;
        var isDecline = call.Type == CallType.Decline;
        var filters = isDecline ? call.Decline?.Filters : call.Accept?.Filters;
        var hasShortFilter = filters?.RefuseSeconds is >= 0 and < RefuseSecondsMin;
        if (!seen.IsAccepted || !hasShortFilter)
        {
            return;
        }

        // A framework with many roles gets one offer of an agent for each role at a time.
        foreach (var id in seen.OfferIds)
        {
            if (Framework.Offers.Find(id) is not { State: SeenOfferState.Open } offer)
            {
                continue;
            }

            var earlier = _declines.GetValueOrDefault(offer.Agent);
            var isNewRound = earlier.Count == 0 || offer.At > earlier.Last;
            if (isNewRound && !offer.IsDisturbed)
            {
                CountDecline(offer.Agent, seen.Entry);
            }
        }
    }

    private void CountDecline(AgentId agent, long entry)
    {
        var declines = _declines.GetValueOrDefault(agent).Increment(Now, entry, Repeats.Minute);
        DropForgotten(_declines);
        _declines[agent] = declines.ResetIfReached(DeclinesMin);
        if (declines.Count == DeclinesMin)
        {
            Report(
                NoSubject,
                $"{Name} declined {Short(agent.Value)} {DeclinesMin} times in "
                    + Text(declines.Span),
                declines.FirstEntry,
                entry);
        }
    }
}
