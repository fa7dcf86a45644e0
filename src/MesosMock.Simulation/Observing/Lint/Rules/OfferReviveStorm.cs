using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Simulation.Lint;

internal sealed class OfferReviveStorm : FrameworkRule
{
    private const int RevivesMin = 30;

    private Repeats _revives;

    public override LintRuleInfo Info => field ??= new()
    {
        Id = "OFFER-REVIVE-STORM",
        Severity = Severity.Warning,
        Fires = "A framework sends 30 REVIVEs within 60 s, and launches nothing.",
        Spares = "REVIVEs that are followed by a launch.",
        Remedy = "REVIVE once when work arrives, and then with backoff.",
        Source = FrameworkGuide,
    };

    public override Traffic Watches => Traffic.Accept | Traffic.Revive;

    public override void OnCall(in SeenCall seen)
    {
        if (seen.UsesOffers)
        {
            _revives = default;
        }
        else if (seen is { IsAccepted: true, Call.Type: CallType.Revive })
        {
            _revives = _revives.Increment(Now, seen.Entry, Repeats.Minute);
        }

        if (_revives.Count == RevivesMin)
        {
            Report(
                NoSubject,
                $"{Name} revived {RevivesMin} times in {Text(_revives.Span)}",
                _revives.FirstEntry,
                seen.Entry);
            _revives = default;
        }
    }
}
