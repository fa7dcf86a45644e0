using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Simulation.Lint;

internal sealed class OfferDeclineLoop : FrameworkRule
{
    private const int DeclinesMin = 30;

    private readonly Dictionary<AgentId, Repeats> _declines = [];

    public override LintRuleInfo Info => field ??= new()
    {
        Id = "OFFER-DECLINE-LOOP",
        Severity = Severity.Warning,
        Fires = "A framework declines one agent 30 times within 60 s, and launches nothing.",
        Spares = "refuse_seconds is 2 or more. Offers that came together count once.",
        Remedy = "Set refuse_seconds to about 60 and REVIVE when there is work, or SUPPRESS.",
        Source = HighAvailability,
    };

    public override Traffic Watches => Traffic.Use | Traffic.Decline;

    public override void OnCall(in SeenCall seen)
    {
        if (seen.Use is not null)
        {
            _declines.Clear();
        }

        if (seen is not { IsTaken: true, Call: { Type: CallType.Decline, Decline: { } decline } }
            || decline.Filters?.RefuseSeconds is not (>= 0 and < 2))
        {
            return;
        }

        // A framework of many roles gets as many offers of one agent at a time.
        foreach (var id in decline.OfferIds)
        {
            if (Framework.Offers.Find(id) is { Fate: OfferFate.Open, IsDisturbed: false } offer
                && _declines.GetValueOrDefault(offer.Agent) is var before
                && (before.Count == 0 || offer.At > before.Last))
            {
                Add(offer.Agent, seen.Entry);
            }
        }
    }

    private void Add(AgentId agent, long entry)
    {
        var declines = _declines.GetValueOrDefault(agent).With(Now, entry, Repeats.Minute);
        _declines[agent] = declines.Count < DeclinesMin ? declines : default;
        if (declines.Count == DeclinesMin)
        {
            Report(
                "",
                $"{Name} declined {Short(agent.Value)} {DeclinesMin} times in "
                    + Text(declines.Span),
                declines.FirstEntry,
                entry);
        }
    }
}
