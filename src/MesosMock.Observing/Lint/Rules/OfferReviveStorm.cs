using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Observing.Lint;

internal sealed class OfferReviveStorm() : RepeatRule(RevivesMin, sparesBackoff: false)
{
    private const int RevivesMin = 30;

    public override LintRuleInfo Info => field ??= new()
    {
        Id = "OFFER-REVIVE-STORM",
        Severity = Severity.Warning,
        Fires = "A framework sends 30 REVIVEs within 60 s, and launches nothing.",
        Spares = "REVIVEs that are followed by a launch.",
        Remedy = "REVIVE once when work arrives, and then with backoff.",
        Source = FrameworkGuide,
        DependsOnTime = true,
    };

    public override Traffic Watches => Traffic.Accept | Traffic.Revive;

    public override void OnCall(in SeenCall seen)
    {
        if (seen.UsesOffers)
        {
            Calls.Clear();
        }
        else if (seen is { IsAccepted: true, Call.Type: CallType.Revive })
        {
            Count(NoSubject, seen.Entry);
        }
    }

    protected override string Describe(string subject) => $"sent REVIVE {RevivesMin} times";
}
